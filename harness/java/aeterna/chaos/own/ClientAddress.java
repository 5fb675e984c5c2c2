package aeterna.chaos.own;

import aeterna.chaos.client.EndpointSpec.Protocol;
import aeterna.chaos.client.TemplateEndpoint;
import aeterna.chaos.yaml.Yaml;
import java.util.Locale;
import java.util.Map;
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
record ClientAddress(String service, Optional<String> namespace, String host, boolean tls, String port, String path) {
    private static final String LABEL = "[a-z0-9][a-z0-9-]*";
    private static final Pattern FORM =
            Pattern.compile("(?i)(?:(?<scheme>[a-z][a-z0-9+]*)://)?(?<host>(?<service>" + LABEL
                    + ")(?:\\.(?<namespace>" + LABEL + ")(?:\\.svc(?:\\.cluster\\.local\\.?)?)?)?)(?::(?<port>" + LABEL
                    + "))?(?:/(?<path>.*)|(?<query>\\?.*))?");

    /** The keys and schemes that imply TLS, and the protocols that they stand for. */
    private static final Map<String, String> SECURE = Map.of("https", "http", "rediss", "redis", "grpcs", "grpc");

    /** The protocol that a client's key stands for. */
    static Protocol protocol(String key) {
        return Protocol.valueOf(SECURE.getOrDefault(key, key).toUpperCase(Locale.ROOT));
    }

    /**
     * @param key the client's key that has the address
     * @param namespace the stack's namespace; empty if the file's value is invalid
     */
    static ClientAddress read(Yaml address, String key, Optional<String> namespace) {
        var protocol = protocol(key);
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
        var defaultPort = scheme.isEmpty() ? "" : defaultPort(address, scheme, key);
        var port = parts.group("port") == null ? defaultPort : lower(parts.group("port"));
        if (port.matches("\\d+") && (!port.matches("[1-9]\\d{0,4}") || Integer.parseInt(port) > 65_535)) {
            throw address.problem(
                    "invalid port " + port, "Use a number from 1 to 65535, or the name of a Service port.");
        }
        var host = lower(parts.group("host")).replaceFirst("\\.$", "");
        if (!ClientTls.isServerName(host)) {
            throw address.problem(
                    "invalid Service name '" + host + "'", "Use at most 63 characters, with no dash at the end.");
        }
        var tls = SECURE.containsKey(key) || SECURE.containsKey(scheme);
        var path = Optional.ofNullable(parts.group("path"))
                .or(() -> Optional.ofNullable(parts.group("query")))
                .orElse("");
        return new ClientAddress(
                service,
                Optional.of(stated).filter(other -> !other.isEmpty() && !namespace.equals(Optional.of(other))),
                host,
                tls,
                port,
                path(address, protocol, path));
    }

    private static String lower(String group) {
        return group == null ? "" : group.toLowerCase(Locale.ROOT);
    }

    private static String defaultPort(Yaml address, String scheme, String key) {
        if (!scheme.replace("postgresql", "postgres").equals(key) && !key.equals(SECURE.get(scheme))) {
            throw address.problem(
                    "the scheme " + scheme + ":// does not match the key '" + key + "'",
                    "Use " + key + "://, or omit the scheme.");
        }
        return switch (protocol(key)) {
            case HTTP -> scheme.equals("https") ? "443" : "80";
            case POSTGRES -> "5432";
            case REDIS -> "6379";
            case TCP, GRPC -> "";
        };
    }

    private static String path(Yaml address, Protocol protocol, String path) {
        if (protocol == Protocol.HTTP) {
            // A read requests this path without a value.
            httpPath(address, "/" + path.replace(TemplateEndpoint.ID, ""));
            return path;
        }
        if (protocol == Protocol.GRPC) {
            if (!path.matches("[\\w.-]*")) {
                throw address.problem(
                        "invalid gRPC service name '" + path + "'",
                        "The client calls only the health check. Use SERVICE:PORT, or add a name that it knows: quote:8080/shop.Quotes.");
            }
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
