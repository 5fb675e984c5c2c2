package aeterna.chaos.stackfile;

import aeterna.chaos.client.ClientKeys;
import aeterna.chaos.client.ClientProtocol;
import aeterna.chaos.yaml.Yaml;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * The address of a client: {@code SERVICE:PORT/PATH}, or a URL. The Service may be given by its DNS name.
 *
 * @param namespace the namespace of the Service; empty if it is the stack's
 * @param host the name of the Service as it is written
 * @param tls whether the key or the scheme requires TLS
 * @param port a number or a name; empty if the address has none
 * @param path the text after the first slash
 */
public record ClientAddress(
        String service, Optional<String> namespace, String host, boolean tls, String port, String path) {
    private static final String LABEL = "[a-z0-9][a-z0-9-]*";
    private static final Pattern FORM =
            Pattern.compile("(?i)(?:(?<scheme>[a-z][a-z0-9+]*)://)?(?<host>(?<service>" + LABEL
                    + ")(?:\\.(?<namespace>" + LABEL + ")(?:\\.svc(?:\\.cluster\\.local\\.?)?)?)?)(?::(?<port>" + LABEL
                    + "))?(?:/(?<path>.*)|(?<query>\\?.*))?");

    /** @param namespace the stack's namespace; empty if the file's value is invalid */
    static ClientAddress read(Yaml address, ClientProtocol protocol, Optional<String> namespace) {
        var text = address.text().strip();
        if (text.matches("(\\w+://)?[^/]*@.*")) {
            throw address.problem(
                    "the client address contains credentials", "Put them in a Secret, and specify secret: NAME.");
        }
        var parts = FORM.matcher(text);
        if (!parts.matches()) {
            throw address.problem(
                    "invalid client address '" + text + "'",
                    "Use SERVICE:PORT/PATH with the name of a Service, such as \"web:8080/orders\".");
        }
        var service = lower(parts.group("service"));
        var stated = lower(parts.group("namespace"));
        var scheme = lower(parts.group("scheme"));
        var known = protocol.schemes().stream()
                .filter(one -> one.name().equals(scheme.isEmpty() ? protocol.name() : scheme))
                .findFirst();
        if (!scheme.isEmpty() && known.isEmpty()) {
            throw address.problem(
                    "the scheme " + scheme + ":// does not match the key '" + protocol.name() + "'",
                    schemeRemedy(scheme, protocol));
        }
        var defaultPort = known.filter(one -> !scheme.isEmpty() && one.port() > 0)
                .map(one -> String.valueOf(one.port()))
                .orElse("");
        var port = parts.group("port") == null ? defaultPort : lower(parts.group("port"));
        if (port.matches("\\d+") && (!port.matches("[1-9]\\d{0,4}") || Integer.parseInt(port) > 65_535)) {
            throw address.problem(
                    "invalid port " + port, "Use a number from 1 to 65535, or the name of a Service port.");
        }
        var host = lower(parts.group("host")).replaceFirst("\\.$", "");
        if (!ClientKeys.isServerName(host)) {
            throw address.problem(
                    "invalid Service name '" + host + "'", "Use at most 63 characters, with no dash at the end.");
        }
        var tls = known.filter(ClientProtocol.UrlScheme::tls).isPresent();
        var path = Optional.ofNullable(parts.group("path"))
                .or(() -> Optional.ofNullable(parts.group("query")))
                .orElse("");
        return new ClientAddress(
                service,
                Optional.of(stated).filter(other -> !other.isEmpty() && !namespace.equals(Optional.of(other))),
                host,
                tls,
                port,
                path);
    }

    ServiceRef serviceRef(Yaml place) {
        return new ServiceRef(service, namespace, Optional.of(port).filter(stated -> !stated.isEmpty()), place);
    }

    /** Without its scheme, the address would be tested with another protocol than the user meant. */
    private static String schemeRemedy(String scheme, ClientProtocol protocol) {
        var own = protocol.schemes().stream()
                .findFirst()
                .map(one -> " For " + protocol.name() + ", use " + one.name() + "://.")
                .orElse("");
        return ClientSection.protocols().all().stream()
                        .filter(other -> other.schemes().stream()
                                .anyMatch(one -> one.name().equals(scheme)))
                        .findFirst()
                        .map(other -> "For " + scheme + "://, use a client with the key '" + other.name() + "'.")
                        .orElse("For " + scheme + "://, use a container client (docs/guides/custom-clients.md).")
                + own;
    }

    private static String lower(String group) {
        return group == null ? "" : group.toLowerCase(Locale.ROOT);
    }
}
