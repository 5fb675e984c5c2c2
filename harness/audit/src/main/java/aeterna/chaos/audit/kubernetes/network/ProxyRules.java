package aeterna.chaos.audit.kubernetes.network;

import aeterna.chaos.audit.Findings;
import aeterna.chaos.audit.Manifests;
import aeterna.chaos.audit.Rule;
import aeterna.chaos.audit.Severity;
import aeterna.chaos.manifest.Backends;
import aeterna.chaos.manifest.Containers;
import aeterna.chaos.manifest.KubeObjects;
import aeterna.chaos.manifest.PodController;
import aeterna.chaos.yaml.Yaml;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The rules for the configuration of reverse proxies. */
public final class ProxyRules {
    private ProxyRules() {}

    /** An nginx or HAProxy configuration that resolves a headless Service only at startup. */
    public static final Rule PROXY_CACHES_ADDRESSES = new Rule(
            "proxy-caches-addresses",
            Severity.WARNING,
            "The proxy keeps the pod addresses from its start. After these pods are replaced, it returns errors until it is reloaded.",
            "Point the proxy at a Service with a cluster IP, or make it resolve names at run time: in nginx with a"
                    + " resolver and a variable or the resolve parameter, in HAProxy with resolvers.",
            "https://nginx.org/en/docs/http/ngx_http_upstream_module.html#resolve",
            "RollingUpdateScenario",
            Rule.forEach(Manifests::podControllers, ProxyRules::proxyCachesAddresses));

    private static final Pattern NGINX = Pattern.compile("nginx|openresty|tengine");
    private static final Pattern COMMENT = Pattern.compile("#[^\\n]*");
    private static final Pattern UPSTREAM = Pattern.compile("\\bupstream\\s+([\\w.-]+)");

    /** With a variable anywhere in the address, nginx resolves the name for each request. */
    private static final Pattern NGINX_PASS = Pattern.compile(
            "\\b(?:proxy|grpc|fastcgi|uwsgi|scgi|memcached)_pass\\s+(?:\\w+://)?([\\w.-]++)[^;$\\s]*+\\s*;");

    private static final Pattern NGINX_SERVER =
            Pattern.compile("(?<![\\w-])server\\s+([\\w.-]++)(?![^;{]{0,200}\\bresolve\\b)[^;{]{0,200};");
    private static final Pattern HAPROXY_SERVER = Pattern.compile(
            "(?m)^[ \\t]*server(?:-template[ \\t]+\\S+)?[ \\t]+\\S+[ \\t]+([\\w.-]++)(?![^\\n]*\\bresolvers\\b)");
    private static final Pattern HAPROXY_RESOLVES = Pattern.compile("\\bdefault-server\\b[^\\n]{0,500}\\bresolvers\\b");

    private static void proxyCachesAddresses(PodController pods, Manifests manifests, Findings findings) {
        var images = pods.containers().stream().map(Containers::imageName).collect(Collectors.joining(" "));
        var nginx = NGINX.matcher(images).find();
        if (!nginx && !images.contains("haproxy")) {
            return;
        }
        var upstreams = pods.config().texts().stream()
                .flatMap(text -> found(UPSTREAM, text))
                .collect(Collectors.toSet());
        for (var text : pods.config().texts()) {
            var hosts = nginx
                    ? Stream.concat(
                            found(NGINX_PASS, text).filter(host -> !upstreams.contains(host)),
                            found(NGINX_SERVER, text))
                    : found(HAPROXY_SERVER, text).filter(host -> !pods.config().contains(HAPROXY_RESOLVES));
            var services = hosts.distinct()
                    .flatMap(host -> headless(host, pods, manifests).stream())
                    .map(KubeObjects::displayName)
                    .distinct()
                    .toList();
            if (!services.isEmpty()) {
                findings.of(pods)
                        .at(
                                text,
                                pods.id(),
                                (nginx ? "nginx" : "HAProxy") + " resolves the headless Service "
                                        + String.join(", ", services) + " only at startup");
            }
        }
    }

    private static Stream<String> found(Pattern pattern, Yaml text) {
        return pattern.matcher(COMMENT.matcher(text.text()).replaceAll(""))
                .results()
                .map(match -> match.group(1));
    }

    /** A host is {@code [pod.]service[.namespace[.svc[.domain]]]}. */
    private static Optional<Yaml> headless(String host, PodController proxy, Manifests manifests) {
        var labels = List.of(host.split("\\.", -1));
        var parts = labels.size() > 1 && labels.get(0).matches(".*-\\d+")
                ? List.of(labels, labels.subList(1, labels.size()))
                : List.of(labels);
        return parts.stream()
                .filter(name -> name.size() < 3 || name.get(2).equals("svc"))
                .flatMap(name -> manifests
                        .named(
                                "Service",
                                name.get(0),
                                name.size() > 1 ? name.get(1) : KubeObjects.namespace(proxy.object()))
                        .stream())
                .filter(service -> Backends.isHeadless(service) && Backends.hasPods(service))
                .findFirst();
    }
}
