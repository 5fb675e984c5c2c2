package aeterna.chaos.own;

import aeterna.chaos.client.EndpointSpec.Protocol;
import aeterna.chaos.client.TemplateEndpoint;
import aeterna.chaos.yaml.Yaml;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * The address of a client: {@code SERVICE:PORT/PATH}, or a URL. The Service may be given by its DNS name.
 *
 * @param port a number or a name; empty if the address has none
 * @param path the text after the first slash
 */
record ClientAddress(String service, String port, String path) {
    private static final String LABEL = "[a-z0-9][a-z0-9-]*";
    private static final Pattern FORM = Pattern.compile("(?i)(?:(?<scheme>[a-z][a-z0-9+]*)://)?(?<service>" + LABEL
            + ")(?:\\.(?<namespace>" + LABEL + ")(?:\\.svc(?:\\.cluster\\.local\\.?)?)?)?(?::(?<port>" + LABEL
            + "))?(?:/(?<path>.*)|(?<query>\\?.*))?");

    /** @param namespace the stack's namespace; empty if the file's value is invalid */
    static ClientAddress read(Yaml address, Protocol protocol, Optional<String> namespace) {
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
        if (!stated.isEmpty() && namespace.filter(own -> !own.equals(stated)).isPresent()) {
            throw address.problem(
                    "'" + service + "." + stated + "' is not a Service in the stack's namespace, " + namespace.get(),
                    "Clients can use only Services in that namespace. If the stack runs in " + stated
                            + ", set namespace: " + stated + ".");
        }
        var scheme = lower(parts.group("scheme"));
        var defaultPort = scheme.isEmpty() ? "" : defaultPort(address, scheme, protocol);
        var port = parts.group("port") == null ? defaultPort : lower(parts.group("port"));
        if (port.matches("\\d+") && (!port.matches("[1-9]\\d{0,4}") || Integer.parseInt(port) > 65_535)) {
            throw address.problem(
                    "invalid port " + port, "Use a number from 1 to 65535, or the name of a Service port.");
        }
        var path = Optional.ofNullable(parts.group("path"))
                .or(() -> Optional.ofNullable(parts.group("query")))
                .orElse("");
        return new ClientAddress(service, port, path(address, protocol, path));
    }

    private static String lower(String group) {
        return group == null ? "" : group.toLowerCase(Locale.ROOT);
    }

    private static String defaultPort(Yaml address, String scheme, Protocol protocol) {
        if (scheme.equals("https") || scheme.equals("rediss")) {
            throw address.problem(
                    "clients do not support TLS (" + scheme + "://)",
                    "Use a port of the Service that accepts plain text.");
        }
        if (!scheme.replace("postgresql", "postgres").equals(protocol.toString())) {
            throw address.problem(
                    "the scheme " + scheme + ":// does not match the key '" + protocol + "'",
                    "Use " + protocol + "://, or omit the scheme.");
        }
        return switch (protocol) {
            case HTTP -> "80";
            case POSTGRES -> "5432";
            case REDIS -> "6379";
            case TCP -> "";
        };
    }

    private static String path(Yaml address, Protocol protocol, String path) {
        if (protocol == Protocol.HTTP) {
            // A read requests this path without a value.
            httpPath(address, "/" + path.replace(TemplateEndpoint.ID, ""));
            return path;
        }
        if (protocol == Protocol.POSTGRES) {
            if (path.isEmpty() || path.startsWith("?")) {
                throw address.problem(
                        "the address has no database name", "Use SERVICE:PORT/DATABASE, such as \"db-rw:5432/shop\".");
            }
            // The JDBC driver gets the parameters, and lets these override the address.
            if (path.matches("(?i).*[?&]((pg)?(host|port)|service)=.*")) {
                throw address.problem(
                        "a connection parameter cannot change the host or port", "Use SERVICE:PORT/DATABASE.");
            }
            return path;
        }
        if (!path.isEmpty() && !(protocol == Protocol.REDIS && path.equals("0"))) {
            throw address.problem(
                    protocol == Protocol.REDIS
                            ? "a redis client uses only database 0"
                            : "a tcp address cannot have a path",
                    "Use SERVICE:PORT.");
        }
        return "";
    }

    /** Checks that a path stays on the client's Service. A URL, or a path that starts with two slashes, names another host. */
    static String httpPath(Yaml place, String path) {
        if (!path.matches("/(?![/\\\\])\\P{Cntrl}*")) {
            throw place.problem(
                    "invalid path '" + path + "'",
                    "Use a path on the client's Service that starts with a single slash, such as /orders.");
        }
        return path;
    }
}
