package aeterna.chaos.draft;

import aeterna.chaos.manifest.KubeObjects;
import aeterna.chaos.yaml.Yaml;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * One rule of an Ingress or an HTTPRoute.
 *
 * @param host empty for any host
 * @param path the part of its path before any regular expression
 * @param strips whether the backend gets the request without that path
 * @param port the number or the name of the Service's port
 */
record RouteRule(
        Yaml route, Optional<String> host, String path, boolean exact, boolean strips, String service, String port) {
    /** The rules that a GET without further headers can match; none for other kinds. */
    static List<RouteRule> of(Yaml route) {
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
                path.at("backend", "service")
                        .ifPresent(backend -> rules.add(toBackend(
                                ingress, rule.textAt("host").filter(host -> !host.isEmpty()), path, strips, backend)));
            }
        }
        ingress.at("spec", "defaultBackend", "service")
                .ifPresent(backend -> rules.add(toBackend(ingress, Optional.empty(), backend, false, backend)));
        return rules;
    }

    private static RouteRule toBackend(Yaml ingress, Optional<String> host, Yaml path, boolean strips, Yaml backend) {
        return new RouteRule(
                ingress,
                host,
                literal(path.textAt("path")),
                path.is("Exact", "pathType"),
                strips,
                backend.textAt("name").orElse(""),
                backend.textAt("port", "number")
                        .or(() -> backend.textAt("port", "name"))
                        .orElse(""));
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
                                && !backend.is("0", "weight"))
                        .forEach(match -> rules.add(new RouteRule(
                                route,
                                host,
                                literal(match.textAt("path", "value")),
                                match.is("Exact", "path", "type"),
                                strips,
                                backend.textAt("name").orElse(""),
                                backend.textAt("port").orElse(""))));
            }
        }
        return rules;
    }

    private static String literal(Optional<String> path) {
        return "/" + path.orElse("").replaceFirst("^\\^?/*", "").replaceFirst("(/\\?|\\.[*+]|[^\\w./~-]).*", "");
    }

    /** Whether it matches a request's path. */
    boolean matches(String request) {
        var bare = request.replaceFirst("\\?.*", "");
        return exact ? bare.equals(path) : (bare + "/").startsWith(path.replaceFirst("/?$", "/"));
    }

    /** The path of the request that the backend receives with that path; empty if the rule routes none. */
    Optional<String> requestFor(String atBackend) {
        return Optional.of(strips ? path.replaceFirst("/$", "") + atBackend : atBackend)
                .filter(this::matches);
    }
}
