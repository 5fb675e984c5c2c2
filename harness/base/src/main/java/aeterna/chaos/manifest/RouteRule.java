package aeterna.chaos.manifest;

import aeterna.chaos.yaml.Yaml;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * One rule of an Ingress or an HTTPRoute.
 *
 * @param host empty for any host
 * @param path the part of its path before any regular expression
 * @param strips whether the backend gets the request without that path
 * @param backend its reference to a Service
 */
public record RouteRule(Yaml route, Optional<String> host, String path, boolean exact, boolean strips, Yaml backend) {
    /** The kinds that route external traffic. Only the rules of the first two are read. */
    public static final Set<String> KINDS = Set.of(
            "Ingress",
            "HTTPRoute",
            "GRPCRoute",
            "TLSRoute",
            "TCPRoute",
            "Route",
            "IngressRoute",
            "HTTPProxy",
            "VirtualService");

    /** The names of the Services that an object of one of the {@link #KINDS} leads to. */
    public static Stream<String> services(Yaml route) {
        return Stream.of(route)
                .filter(object -> KINDS.contains(KubeObjects.kind(object)))
                .flatMap(object -> KubeObjects.specValues(object, "services?|backend(Refs)?|to|destination"))
                .flatMap(value -> value.isList() ? value.list().stream() : Stream.of(value))
                .filter(backend -> isLocal(backend, route))
                .flatMap(backend -> serviceName(backend).or(() -> backend.textAt("host")).stream())
                .map(host -> host.replaceFirst("\\..*", ""));
    }

    /** Whether a backend gets requests, and can be in its route's namespace. */
    private static boolean isLocal(Yaml backend, Yaml route) {
        var home = KubeObjects.namespace(route);
        return !backend.is("0", "weight")
                && (home.isEmpty() || backend.textAt("namespace").orElse(home).equals(home));
    }

    /** The name of its Service. */
    public String service() {
        return serviceName(backend).orElse("");
    }

    /** Before v1, an Ingress had {@code serviceName} and {@code servicePort}. */
    private static Optional<String> serviceName(Yaml backend) {
        return backend.textAt("name").or(() -> backend.textAt("serviceName"));
    }

    /** The number or the name of the Service's port. */
    public String port() {
        return backend.textAt("port")
                .or(() -> backend.textAt("port", "number"))
                .or(() -> backend.textAt("port", "name"))
                .or(() -> backend.textAt("servicePort"))
                .orElse("");
    }

    /** Whether it leads to this port of its Service. */
    public boolean leadsTo(Yaml servicePort) {
        return servicePort.is(port(), "port") || servicePort.is(port(), "name");
    }

    /** The rules that a GET without further headers can match; none for other kinds. */
    public static List<RouteRule> of(Yaml route) {
        return switch (KubeObjects.kind(route)) {
            case "Ingress" -> ofIngress(route);
            case "HTTPRoute" -> ofHttpRoute(route);
            default -> List.of();
        };
    }

    private static List<RouteRule> ofIngress(Yaml ingress) {
        var strips = ingress.textsAt("metadata", "annotations").entrySet().stream()
                .anyMatch(one -> one.getKey().endsWith("/rewrite-target")
                        || (one.getKey().endsWith("/strip-path")
                                && one.getValue().equals("true")));
        var rules = new ArrayList<RouteRule>();
        for (var rule : ingress.listAt("spec", "rules")) {
            for (var path : rule.listAt("http", "paths")) {
                path.at("backend")
                        .flatMap(RouteRule::serviceIn)
                        .ifPresent(backend -> rules.add(toBackend(
                                ingress, rule.textAt("host").filter(host -> !host.isEmpty()), path, strips, backend)));
            }
        }
        ingress.at("spec", "defaultBackend")
                .or(() -> ingress.at("spec", "backend"))
                .flatMap(RouteRule::serviceIn)
                .ifPresent(backend -> rules.add(toBackend(ingress, Optional.empty(), backend, false, backend)));
        return rules;
    }

    private static Optional<Yaml> serviceIn(Yaml backend) {
        return backend.has("serviceName") ? Optional.of(backend) : backend.at("service");
    }

    private static RouteRule toBackend(Yaml ingress, Optional<String> host, Yaml path, boolean strips, Yaml backend) {
        return new RouteRule(
                ingress, host, literal(path.textAt("path")), path.is("Exact", "pathType"), strips, backend);
    }

    private static List<RouteRule> ofHttpRoute(Yaml route) {
        var host = route.textListAt("spec", "hostnames").stream().findFirst();
        var rules = new ArrayList<RouteRule>();
        for (var rule : route.listAt("spec", "rules")) {
            var strips = rule.listAt("filters").stream()
                    .anyMatch(filter -> filter.is("/", "urlRewrite", "path", "replacePrefixMatch"));
            var matches = rule.listAt("matches").isEmpty() ? List.of(rule) : rule.listAt("matches");
            for (var backend : rule.listAt("backendRefs")) {
                matches.stream()
                        .filter(match -> Stream.of("headers", "queryParams")
                                        .allMatch(key -> match.listAt(key).isEmpty())
                                && match.textAt("method").orElse("GET").equals("GET")
                                && isLocal(backend, route))
                        .forEach(match -> rules.add(new RouteRule(
                                route,
                                host,
                                literal(match.textAt("path", "value")),
                                match.is("Exact", "path", "type"),
                                strips,
                                backend)));
            }
        }
        return rules;
    }

    private static String literal(Optional<String> path) {
        return "/" + path.orElse("").replaceFirst("^\\^?/*", "").replaceFirst("(/\\?|\\.[*+]|[^\\w./~-]).*", "");
    }

    /** Whether it matches a request's path. */
    public boolean matches(String request) {
        var bare = request.replaceFirst("\\?.*", "");
        return exact ? bare.equals(path) : (bare + "/").startsWith(path.replaceFirst("/?$", "/"));
    }

    /** The path of the request that the backend receives with that path; empty if the rule routes none. */
    public Optional<String> requestFor(String atBackend) {
        return Optional.of(strips ? path.replaceFirst("/$", "") + atBackend : atBackend)
                .filter(this::matches);
    }
}
