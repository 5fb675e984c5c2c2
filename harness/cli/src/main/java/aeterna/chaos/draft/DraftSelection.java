package aeterna.chaos.draft;

import aeterna.chaos.client.ClientDraft;
import aeterna.chaos.client.ClientDraft.PortMatch;
import aeterna.chaos.client.ClientProtocol.Feature;
import aeterna.chaos.client.protocol.BuiltInProtocols;
import aeterna.chaos.custom.connect.ClientPolicies;
import aeterna.chaos.custom.connect.NodePortClaims;
import aeterna.chaos.custom.connect.ServiceRouting;
import aeterna.chaos.custom.deploy.DataOwners;
import aeterna.chaos.draft.DraftedClient.Entrance;
import aeterna.chaos.manifest.KubeObjects;
import aeterna.chaos.stackfile.StackFile;
import aeterna.chaos.yaml.Yaml;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Chooses the Services that get a client and the groups that have a leader, and records why each other Service is omitted. */
final class DraftSelection {
    private static final Pattern FRONT_END =
            Pattern.compile("\\b(front(-?end)?|storefront|web(app|site)?|www|ui|gateway|kong)\\b");

    /** How many Services have each such word in their name. */
    private final Map<String, Long> frontEndWords;

    private final DraftRoutes routes;
    private final boolean inCluster;
    private final Optional<DraftedClient> entryPoint;
    private final Map<Object, List<DraftPort>> chosen = new HashMap<>();
    private final Map<DraftedClient, DraftPort> ports = new HashMap<>();
    private final List<DraftedClient> clients = new ArrayList<>();
    private final Map<String, DraftLeader> leaders = new LinkedHashMap<>();
    private final Map<String, String> omitted = new LinkedHashMap<>();

    /**
     * Chooses among the Services of the stack's namespace.
     *
     * @param all the Services that may get a client, in all namespaces
     * @param inCluster whether clients will run in pods of an existing cluster
     */
    DraftSelection(
            List<DraftService> all, ManifestIndex manifests, DraftRoutes routes, DraftHosts hosts, boolean inCluster) {
        this.routes = routes;
        this.inCluster = inCluster;
        var operators = new DraftOperators(manifests);
        operators.leaders().forEach(leader -> leaders.put(leader.keys(), leader));
        var operated = operators.clients().stream().map(DraftedClient::name).collect(Collectors.toSet());
        var entrances =
                routes.controllers().stream().map(IngressController::service).collect(Collectors.toSet());
        var services = all.stream()
                .filter(service -> service.manifests().equals(manifests) && !entrances.contains(service))
                .filter(service -> !service.name().startsWith(NodePortClaims.service("")))
                .filter(service -> !operated.contains(service.name()))
                .sorted(Comparator.comparing((DraftService service) -> !service.forWrites())
                        .thenComparing(DraftService::selectsReplicas)
                        .thenComparing(DraftService::isForNewVersion)
                        .thenComparing(service -> !service.exposed())
                        .thenComparing(DraftService::headless)
                        .thenComparing(DraftService::publishesUnready)
                        .thenComparing(service -> service.leaderLabel().isEmpty()))
                .toList();
        frontEndWords = services.stream()
                .filter(service -> !service.headless())
                .flatMap(service -> FRONT_END.matcher(service.name()).results())
                .collect(Collectors.groupingBy(MatchResult::group, Collectors.counting()));
        var members = services.stream()
                .filter(DraftService::selectsOnePod)
                .collect(Collectors.groupingBy(
                        DraftService::workloads, Collectors.mapping(DraftService::selector, Collectors.toSet())));
        var byLeaderLabel = services.stream().collect(Collectors.groupingBy(DraftService::leaderLabel));
        for (var service : services) {
            var member = service.addressesMember()
                    || (service.selectsOnePod()
                            && !service.namedForWrites()
                            && members.get(service.workloads()).size() >= Math.max(2, service.replicas())
                            && service.manifests()
                                    .object("StatefulSet", service.name())
                                    .isEmpty());
            (member ? Optional.of("it selects a single pod") : consider(service, false))
                    .ifPresent(reason -> omitted.put(service.name(), reason));
            leader(service, byLeaderLabel.get(service.leaderLabel()));
        }
        // One client that fails from the start would end every run.
        if (clients.stream().anyMatch(client -> client.draft().match() == PortMatch.WEB_PROBE)) {
            clients.replaceAll(client -> client.guessesInternalPort() && !client.blocked()
                    ? client.blockedBy("its pods are probed on another port, so no path is known for this one")
                    : client);
        }
        clients.addAll(operators.clients());
        if (clients.stream().anyMatch(client -> !client.reachesUnreadyPods() && !client.blocked())) {
            clients.replaceAll(client -> client.reachesUnreadyPods()
                            && client.service().orElseThrow().headless()
                            && !client.writes()
                    ? client.blockedBy("this Service is for peers, and also routes to pods that are not Ready")
                    : client);
        }
        entryPoint = entryPoint(hosts);
        if (clients.isEmpty()) {
            fallBack(services, manifests);
        }
        all.stream()
                .filter(service -> !service.manifests().equals(manifests) && !entrances.contains(service))
                .forEach(service -> omitted.put(
                        service.name() + "." + service.manifests().namespace(),
                        "it is in another namespace. To test it, add a client with this name as its address"));
    }

    /** The application that users call. Routes decide first, then which Services call each other, and then names. */
    private Optional<DraftedClient> entryPoint(DraftHosts hosts) {
        var calls = new HashMap<String, List<String>>();
        clients.forEach(client -> calls.put(
                client.name(),
                client.owners().stream()
                        .flatMap(hosts::calledBy)
                        .distinct()
                        .filter(name -> !name.equals(client.name()))
                        .toList()));
        var applications = clients.stream()
                .filter(DraftedClient::mayBeApplication)
                .map(DraftedClient::name)
                .collect(Collectors.toSet());
        var called = calls.values().stream().flatMap(List::stream).collect(Collectors.toSet());
        return clients.stream()
                .filter(client -> client.mayBeApplication() && !client.blocked())
                // Where not all clients fit, the stores must not displace every application.
                .filter(client -> clients.size() > StackFile.MAX_CLIENTS
                        || client.isExposed()
                        || isFrontEnd(client.name())
                        || (!called.contains(client.name())
                                && !calls.get(client.name()).isEmpty()))
                .min(Comparator.comparing(
                                (DraftedClient client) -> client.entrance().isEmpty())
                        .thenComparing(client -> !client.isRouted())
                        .thenComparing(client -> !routes.servesRoot(client.name()))
                        .thenComparing(client -> !client.isExposed())
                        .thenComparing(client -> called.contains(client.name()))
                        .thenComparing(client -> !client.has(Feature.HEADERS))
                        // A worker also calls its queue and its stores, but rarely several applications.
                        .thenComparing(client -> calls.get(client.name()).stream()
                                        .filter(applications::contains)
                                        .count()
                                < 2)
                        .thenComparing(client -> !isFrontEnd(client.name()))
                        .thenComparing(client -> -calls.get(client.name()).size()));
    }

    /** A word that several Services share is their release's name, unless it comes last. */
    private boolean isFrontEnd(String service) {
        return FRONT_END
                .matcher(service)
                .results()
                .anyMatch(word -> word.end() == service.length() || frontEndWords.getOrDefault(word.group(), 0L) == 1);
    }

    /** Without an application, the stack is an ingress controller, an unknown operator's resource, or an exporter. */
    private void fallBack(List<DraftService> services, ManifestIndex manifests) {
        routes.controllers().stream()
                .limit(1)
                .forEach(controller -> routes.unrouted(controller)
                        .ifPresent(draft ->
                                clients.add(new DraftedClient(draft, controller.service(), Optional.empty()))));
        if (clients.isEmpty()) {
            manifests.objects().stream()
                    .filter(DataOwners::hasOperatorPods)
                    .forEach(resource -> clients.add(skeleton(resource)));
        }
        if (clients.isEmpty()) {
            for (var service : services) {
                if (DraftPort.METRICS.equals(omitted.get(service.name()))) {
                    consider(service, true)
                            .ifPresentOrElse(
                                    reason -> omitted.put(service.name(), reason),
                                    () -> omitted.remove(service.name()));
                }
            }
        }
    }

    /** A placeholder, for manifests whose only Services are those that an unknown operator creates. */
    private static DraftedClient skeleton(Yaml resource) {
        return new DraftedClient(
                ClientDraft.of(BuiltInProtocols.named("tcp"), StackDraft.validName(KubeObjects.name(resource)) + ":1")
                        .blockedBy("replace this address with the Service and port that the operator creates for "
                                + KubeObjects.title(resource)),
                List.of());
    }

    /** The clients, the most informative first. */
    List<DraftedClient> clients() {
        return clients.stream()
                .sorted(Comparator.comparing(DraftedClient::blocked)
                        .thenComparing(client -> !entryPoint.equals(Optional.of(client)))
                        .thenComparing(client -> !client.writes())
                        .thenComparing(client -> client.entrance().isEmpty())
                        .thenComparing(client -> !client.isExposed())
                        .thenComparing(client -> client.owners().stream().noneMatch(DataOwners::holdsData))
                        .thenComparing(client -> client.has(Feature.RAW)))
                .toList();
    }

    /** The leaders that a label identifies. */
    List<DraftLeader> leaders() {
        return List.copyOf(leaders.values());
    }

    /** Reasons by Service name. */
    Map<String, String> omitted() {
        return omitted;
    }

    /** Adds a client for the Service, or returns why not. */
    private Optional<String> consider(DraftService service, boolean evenMetrics) {
        if (!service.name().matches("[a-z0-9][a-z0-9-]*")) {
            return Optional.of("its name is invalid");
        }
        if (service.selector().isEmpty() || service.withoutPods()) {
            return Optional.of("it selects no pods");
        }
        var protocols = service.manifests().protocols();
        var drafts = new LinkedHashMap<DraftPort, ClientDraft>();
        service.ports().forEach(port -> drafts.put(port, clientOf(port, evenMetrics)));
        Function<DraftPort, Optional<String>> exclusion = port -> port.exclusion()
                .filter(reason -> !(reason.equals(DraftPort.METRICS) && (evenMetrics || routes.leadTo(port))));
        var best = drafts.keySet().stream()
                .min(Comparator.comparing(
                                (DraftPort port) -> exclusion.apply(port).isPresent())
                        .thenComparing(port -> drafts.get(port).match().rank() > PortMatch.STORE_NAME.rank())
                        .thenComparing(port -> !routes.leadTo(port))
                        .thenComparing(port -> drafts.get(port).match().rank())
                        .thenComparing(DraftPort::isForManagement)
                        .thenComparing(
                                port -> protocols.indexOf(drafts.get(port).protocol()))
                        .thenComparing(port -> port.probe("httpGet").isEmpty()));
        if (best.isEmpty()) {
            return Optional.of("it has no valid port");
        }
        var port = best.get();
        var draft = drafts.get(port);
        var reason = exclusion.apply(port).or(() -> readOnly(service, draft)).or(() -> duplicate(port));
        if (reason.isEmpty()) {
            podsOf(port.service()).forEach(pods -> ManifestIndex.append(chosen, pods, port));
            var client = DraftPages.withAnyStatusIfGuessed(routes.client(port, draft));
            ports.put(client, port);
            clients.add(obstacle(client, client.entrance().map(Entrance::port).orElse(port))
                    .map(client::blockedBy)
                    .orElse(client));
        }
        return reason;
    }

    /** A second client for an application whose own one polls a health path. */
    Optional<ClientDraft> homePage(DraftedClient client) {
        return Optional.ofNullable(ports.get(client)).flatMap(port -> DraftPages.home(client, port, routes));
    }

    private boolean isOnlyPortOfFrontEnd(DraftPort port) {
        var service = port.service();
        return isFrontEnd(service.name())
                && service.ports().size() == 1
                && service.workloads().stream().noneMatch(workload -> workload.is("StatefulSet", "kind"));
    }

    /** A port speaks HTTP if a route leads to it, if it is a front end's, or if it serves metrics. */
    private ClientDraft clientOf(DraftPort port, boolean metrics) {
        var draft = port.client();
        var unknown = draft.match() == PortMatch.UNKNOWN;
        return (metrics
                        ? unknown || (draft.match() == PortMatch.WEB_NAME && !port.tls())
                        : unknown && (routes.leadTo(port) || isOnlyPortOfFrontEnd(port)))
                ? ClientDraft.of(BuiltInProtocols.named("http"), port.address() + (metrics ? "/metrics" : "/"))
                        .guessed("a path that returns 2xx")
                        .matchedBy(PortMatch.WEB_NAME)
                : draft;
    }

    /** Why the client cannot run, if the port that it connects to or its login is the cause. */
    private Optional<String> obstacle(DraftedClient client, DraftPort port) {
        if (inCluster && client.settings().has("configMap")) {
            return Optional.of("in an existing cluster, the login must be in a Secret");
        }
        return blockingPolicy(port)
                .filter(any -> inCluster)
                .or(() -> Optional.of(
                                "with internalTrafficPolicy: Local, a client reaches only the pods on its own node")
                        .filter(local -> new ServiceRouting(port.service().object()).nodeLocal()));
    }

    private static Optional<String> readOnly(DraftService service, ClientDraft client) {
        var store = client.match() == PortMatch.STORE_NAME
                || client.match() == PortMatch.KNOWN_GREETING
                || (client.match() == PortMatch.SPECIFIC
                        && client.protocol().features().contains(Feature.WRITES));
        return store && service.selectsReplicas() ? Optional.of("it selects read-only replicas") : Optional.empty();
    }

    /** A headless Service beside a regular one is for peer discovery. */
    private Optional<String> duplicate(DraftPort port) {
        var service = port.service();
        return podsOf(service).stream()
                .flatMap(key -> chosen.getOrDefault(key, List.of()).stream())
                .filter(other -> Collections.disjoint(other.target(), port.target())
                        ? service.headless()
                                && other.service().workloads().size()
                                        <= service.workloads().size()
                                && other.client().match() != PortMatch.UNKNOWN
                        : service.headless() || samePods(other.service(), service))
                .findFirst()
                .map(other -> "the Service " + other.service().name() + " reaches the same workload");
    }

    private static List<?> podsOf(DraftService service) {
        return service.workloads().isEmpty() ? List.of(service.selector()) : service.workloads();
    }

    private static boolean samePods(DraftService one, DraftService other) {
        return one.selector().entrySet().containsAll(other.selector().entrySet())
                || (!one.workloads().isEmpty() && one.workloads().equals(other.workloads()));
    }

    /** Adds the leader that the Service selects. {@code services} are all those with the same leader label. */
    private void leader(DraftService service, List<DraftService> services) {
        if (service.withoutPods() || omitted.getOrDefault(service.name(), "").equals(DraftPort.METRICS)) {
            return;
        }
        service.leaderLabel().ifPresent(label -> {
            var shared = services.stream().anyMatch(other -> !samePods(service, other));
            var selector = shared
                    ? service.selector().entrySet().stream()
                            .map(one -> one.getKey() + "=" + one.getValue())
                            .collect(Collectors.joining(","))
                    : label;
            var leader = DraftLeader.byLabel(service.name(), selector, service.workloads());
            leaders.putIfAbsent(leader.keys(), leader);
        });
    }

    /** Clients in an existing cluster run in pods of another namespace. A testbed admits its own. */
    private Optional<String> blockingPolicy(DraftPort port) {
        var service = port.service();
        var labels = new HashMap<>(service.selector());
        var pods = service.pods().stream().findFirst();
        pods.ifPresent(workload -> workload.labels().forEach(labels::putIfAbsent));
        var policies = pods.map(workload -> service.manifests().selecting("NetworkPolicy", workload))
                .orElse(service.manifests().ofKind("NetworkPolicy"));
        return ClientPolicies.blocking(policies, labels, port.target(), true).stream()
                .findFirst()
                .map(policy -> "the NetworkPolicy " + policy
                        + " admits no client from outside the namespace. Allow ingress to this port for the test");
    }
}
