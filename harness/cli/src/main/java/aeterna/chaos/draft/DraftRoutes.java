package aeterna.chaos.draft;

import aeterna.chaos.client.ClientDraft;
import aeterna.chaos.client.ClientKeys;
import aeterna.chaos.client.protocol.BuiltInProtocols;
import aeterna.chaos.manifest.KubeObjects;
import aeterna.chaos.manifest.RouteRule;
import aeterna.chaos.model.Words;
import aeterna.chaos.yaml.Yaml;
import aeterna.chaos.yaml.YamlText;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Leads HTTP clients through the stack's Ingresses and HTTPRoutes, and says which of them no client passes. */
final class DraftRoutes {

    private static final String RESTRICTS = ".*/(auth-(type|url|tls-secret)|(white|allow)-?list(-source-range)?)";

    private final Map<String, ManifestIndex> namespaces;
    private final ManifestIndex stack;
    private final List<IngressController> controllers;
    private final Map<String, List<RouteRule>> byService = new HashMap<>();
    private final Map<List<Object>, List<RouteRule>> byHostAndPath = new HashMap<>();

    /**
     * A port of a controller that serves a route.
     *
     * @param host the listener's host, for a route that has none
     * @param certificate the Secret with the certificate; empty for the controller's default
     */
    private record Listener(
            IngressController controller,
            DraftPort port,
            boolean secure,
            Optional<String> host,
            Optional<String> certificate) {}

    DraftRoutes(Map<String, ManifestIndex> namespaces, String namespace) {
        this.namespaces = namespaces;
        stack = namespaces.get(namespace);
        controllers = IngressController.in(namespaces.values());
        stack.objects().stream()
                .flatMap(object -> RouteRule.of(object).stream())
                .forEach(rule -> {
                    ManifestIndex.append(byService, rule.service(), rule);
                    ManifestIndex.append(byHostAndPath, List.of(rule.host(), trimmed(rule.path())), rule);
                });
    }

    private static String trimmed(String path) {
        return path.replaceFirst("/$", "");
    }

    List<IngressController> controllers() {
        return controllers;
    }

    /** Whether a route leads to that port. */
    boolean leadTo(DraftPort port) {
        return rulesTo(port).findAny().isPresent();
    }

    private Stream<RouteRule> rulesTo(DraftPort port) {
        return byService.getOrDefault(port.service().name(), List.of()).stream()
                .filter(rule -> rule.leadsTo(port.port()));
    }

    /** Whether a route sends the root path of a host to the Service. */
    boolean servesRoot(String service) {
        return byService.getOrDefault(service, List.of()).stream().anyMatch(rule -> rule.matches("/"));
    }

    /** The client that reaches the port as users do, as far as the manifests allow. */
    DraftedClient client(DraftPort port, ClientDraft direct) {
        return through(port, direct)
                .orElseGet(() -> new DraftedClient(withRoutedPath(port, direct), port.service(), Optional.empty()));
    }

    /** A direct client whose root path is only a guess asks for a path that a route sends to the port instead. */
    private ClientDraft withRoutedPath(DraftPort port, ClientDraft direct) {
        var settings = new ArrayList<>(direct.settings());
        var address = settings.get(0);
        if (!address.comment().isEmpty() && address.value().equals(YamlText.of(port.address() + "/"))) {
            var path = rulesTo(port)
                    .map(rule -> rule.strips() ? "/" : rule.path())
                    .min(Comparator.comparing(String::length))
                    .orElse("/");
            settings.set(
                    0, new ClientDraft.DraftKey(address.key(), YamlText.of(port.address() + path), address.comment()));
        }
        return new ClientDraft(direct.protocol(), direct.service(), settings, direct.obstacle(), direct.match());
    }

    /** The client that reaches the port as users do, in place of the direct one. A rule that routes the direct client's path is best. */
    private Optional<DraftedClient> through(DraftPort port, ClientDraft direct) {
        if (!direct.protocol().name().matches("https?")) {
            return Optional.empty();
        }
        var address = Yaml.parse("address", direct.settings().get(0).value()).text();
        var wanted = address.substring(address.indexOf('/'));
        return rulesTo(port)
                .filter(rule -> !restricted(rule.route()))
                .filter(rule -> request(rule, wanted).isPresent() || decides(rule, rule.path()))
                .sorted(Comparator.comparing(rule -> request(rule, wanted).isEmpty()))
                .flatMap(rule -> listener(rule).stream().map(listener -> {
                    var known = request(rule, wanted);
                    var certain = known.isPresent()
                            && direct.settings().get(0).comment().isEmpty();
                    var draft = entering(listener, rule, known.orElse(rule.path()), certain);
                    return new DraftedClient(
                            draft,
                            port.service(),
                            Optional.of(new DraftedClient.Entrance(rule.route(), listener.port())));
                }))
                .findFirst();
    }

    private Optional<String> request(RouteRule rule, String atBackend) {
        return rule.requestFor(atBackend).filter(request -> decides(rule, request));
    }

    /** False if a rule with a longer or an exact path sends the request to another Service. */
    private boolean decides(RouteRule rule, String request) {
        var path = trimmed(request.replaceFirst("\\?.*", "")) + "/";
        return IntStream.range(trimmed(rule.path()).length(), path.length())
                .filter(end -> path.charAt(end) == '/')
                .mapToObj(end -> byHostAndPath.getOrDefault(List.of(rule.host(), path.substring(0, end)), List.of()))
                .flatMap(List::stream)
                .filter(other -> (other.exact() && !rule.exact())
                        || !trimmed(other.path()).equals(trimmed(rule.path())))
                .noneMatch(other -> other.matches(request) && !other.service().equals(rule.service()));
    }

    private static boolean restricted(Yaml route) {
        return route.textsAt("metadata", "annotations").keySet().stream().anyMatch(key -> key.matches(RESTRICTS));
    }

    private ClientDraft entering(Listener listener, RouteRule rule, String path, boolean certain) {
        var host = rule.host()
                .or(listener::host)
                .map(name -> name.replaceFirst("^\\*", "www"))
                .filter(ClientKeys::isServerName);
        var draft = ClientDraft.of(
                        BuiltInProtocols.named(listener.secure() ? "https" : "http"), address(listener.port()) + path)
                .guessedUnless(certain, "a path that returns 2xx")
                .matchedBy(certain ? ClientDraft.PortMatch.WEB_PROBE : ClientDraft.PortMatch.WEB_NAME);
        if (!listener.secure()) {
            return host.map(name -> draft.withYaml("headers", "{Host: " + YamlText.of(name) + "}"))
                    .orElse(draft);
        }
        var serverName = host.map(name -> ", serverName: " + YamlText.of(name)).orElse("");
        return listener.certificate()
                .filter(secret -> host.isPresent())
                .flatMap(secret -> DraftTls.trusting(stack, secret))
                .map(trust -> draft.withYaml("tls", "{" + trust + serverName + "}"))
                .orElseGet(() -> draft.withYaml("tls", "{verify: false" + serverName + "}")
                        .guessed("the manifests have no certificate for the host, so the controller signs its own"));
    }

    private String address(DraftPort port) {
        var namespace = port.service().manifests().namespace();
        return namespace.equals(stack.namespace())
                ? port.address()
                : port.address().replace(":", "." + namespace + ":");
    }

    private Optional<Listener> listener(RouteRule rule) {
        return KubeObjects.kind(rule.route()).equals("Ingress") ? ofIngress(rule) : ofGateway(rule.route());
    }

    /** With TLS for the host, controllers redirect plain requests or do not route them. */
    private Optional<Listener> ofIngress(RouteRule rule) {
        var ingress = rule.route();
        var tls = ingress.listAt("spec", "tls").stream()
                .filter(entry -> entry.listAt("hosts").isEmpty()
                        || entry.textListAt("hosts").stream().anyMatch(host -> covers(host, rule.host())))
                .findFirst();
        var forced = ingress.textsAt("metadata", "annotations").entrySet().stream()
                .anyMatch(one -> (one.getKey() + "=" + one.getValue())
                        .matches(".*/(force-ssl-redirect=true|router\\.tls=true|router\\.entrypoints=websecure)"));
        return controllers.stream()
                .filter(controller -> controller.servesIngress(className(ingress)))
                .flatMap(controller -> {
                    var secure = tls.isPresent() || forced || controller.redirects();
                    return controller.port(secure).stream()
                            .map(port -> new Listener(
                                    controller,
                                    port,
                                    secure,
                                    Optional.empty(),
                                    tls.flatMap(entry -> entry.textAt("secretName"))));
                })
                .findFirst();
    }

    private static boolean covers(String pattern, Optional<String> host) {
        return host.filter(name ->
                        name.equals(pattern) || name.replaceFirst("^[^.]+", "*").equals(pattern))
                .isPresent();
    }

    private static Optional<String> className(Yaml ingress) {
        return ingress.textAt("spec", "ingressClassName")
                .or(() -> ingress.textAt("metadata", "annotations", "kubernetes.io/ingress.class"))
                .filter(name -> !name.isEmpty());
    }

    private Optional<Listener> ofGateway(Yaml route) {
        var listeners = new ArrayList<Listener>();
        for (var parent : route.listAt("spec", "parentRefs")) {
            var home = namespaces.get(parent.textAt("namespace").orElse(stack.namespace()));
            Optional.ofNullable(home)
                    .flatMap(index ->
                            index.object("Gateway", parent.textAt("name").orElse("")))
                    .ifPresent(gateway -> gateway.listAt("spec", "listeners").stream()
                            .filter(one -> one.textAt("protocol").orElse("").matches("HTTPS?"))
                            .filter(one -> !parent.has("sectionName")
                                    || parent.textAt("sectionName").equals(one.textAt("name")))
                            .filter(one ->
                                    !parent.has("port") || parent.textAt("port").equals(one.textAt("port")))
                            .forEach(one -> listeners.addAll(serving(gateway, one, home.equals(stack)))));
        }
        return listeners.stream()
                .min(Comparator.comparing(
                        one -> one.secure() != one.controller().redirects()));
    }

    private List<Listener> serving(Yaml gateway, Yaml listener, boolean local) {
        var certificate = listener.listAt("tls", "certificateRefs").stream()
                .filter(reference -> local)
                .flatMap(reference -> reference.textAt("name").stream())
                .findFirst();
        return controllers.stream()
                .filter(controller -> controller.serves(
                        "GatewayClass",
                        gateway.textAt("spec", "gatewayClassName").orElse("")))
                .flatMap(controller -> controller
                        .listener(listener.textAt("port").orElse(""))
                        .stream()
                        .map(port -> new Listener(
                                controller,
                                port,
                                listener.is("HTTPS", "protocol"),
                                listener.textAt("hostname"),
                                certificate)))
                .toList();
    }

    /** A client for a controller that has nothing to route. */
    Optional<ClientDraft> unrouted(IngressController controller) {
        return controller
                .port(false)
                .map(port -> ClientDraft.of(BuiltInProtocols.named("http"), address(port) + "/")
                        .withYaml("expect", controller.redirects() ? "{status: 301}" : "{status: 404}")
                        .guessed("the controller's own answer, because no route matches")
                        .matchedBy(ClientDraft.PortMatch.WEB_NAME));
    }

    /** One sentence or two for the routes that none of the clients passes, grouped by the remedy. */
    List<String> bypassed(Iterable<DraftedClient> clients) {
        var passed = new HashSet<Yaml>();
        clients.forEach(client -> client.entrance().ifPresent(entrance -> passed.add(entrance.route())));
        return stack.objects().stream()
                .filter(object -> RouteRule.KINDS.contains(KubeObjects.kind(object)))
                .filter(route -> !passed.contains(route))
                .collect(Collectors.groupingBy(
                        this::remedy, LinkedHashMap::new, Collectors.mapping(KubeObjects::title, Collectors.toList())))
                .entrySet()
                .stream()
                .map(same -> "no client passes " + Words.first(DraftGaps.MOST_NAMES, same.getValue())
                        + ", so a run can be HELD while " + (same.getValue().size() == 1 ? "it" : "one")
                        + " returns errors. " + same.getKey())
                .toList();
    }

    private String remedy(Yaml route) {
        var rules = RouteRule.of(route);
        if (restricted(route)) {
            return "It restricts access; add a client with its credentials on the controller's Service.";
        }
        if (rules.isEmpty() || rules.stream().anyMatch(rule -> listener(rule).isPresent())) {
            return "Add a client on the controller's Service, with the Host header.";
        }
        if (KubeObjects.kind(route).equals("Ingress") && className(route).isEmpty() && !controllers.isEmpty()) {
            return "No controller serves it, because it has no class and no IngressClass is the default; set its ingressClassName.";
        }
        return KubeObjects.kind(route).equals("Ingress")
                ? "The manifests have no controller for "
                        + className(route).map(name -> "the class " + name).orElse("an Ingress without a class")
                        + "; pass one to init as the first source."
                : "The manifests have no Service for its Gateway; if a controller creates one, add a client on it.";
    }
}
