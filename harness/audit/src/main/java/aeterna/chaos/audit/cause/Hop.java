package aeterna.chaos.audit.cause;

import aeterna.chaos.manifest.Backends;
import aeterna.chaos.model.Client;
import aeterna.chaos.model.Entry;
import aeterna.chaos.model.RunEvent;
import aeterna.chaos.yaml.Yaml;
import aeterna.chaos.yaml.YamlText;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A Service on the way of a client's requests.
 *
 * @param routes its endpoints over time
 * @param behind the workloads that had endpoints in it before the fault; at least one
 * @param caller empty for the first Service in the namespace
 */
record Hop(String service, List<Entry.RouteSeen> routes, List<PodSet> behind, Optional<PodSet> caller) {
    private static final String ENTRY = Entry.RouteSeen.CLIENT_SERVICE;

    /** The client's Service, and then those of the dependencies, nearest first. */
    static List<Hop> of(Facts facts, Client client) {
        var all = facts.namespaces()
                .flatMap(namespace -> servicesIn(facts, namespace).stream())
                .toList();
        var own = all.stream().filter(hop -> !hop.service.startsWith(ENTRY)).toList();
        var path = new ArrayList<>(entry(facts, client, all, own));
        if (path.isEmpty()) {
            path.addAll(ofDisturbedDeployment(facts, own));
        }
        for (var i = 0; i < path.size(); i++) {
            for (var caller : path.get(i).behind) {
                for (var next : calledBy(facts, caller, own)) {
                    if (path.stream().noneMatch(next::isSameAs)) {
                        path.add(new Hop(next.service, next.routes, next.behind, Optional.of(caller)));
                    }
                }
            }
        }
        return path;
    }

    /** The stack's Services in front of a workload, whether or not a client uses them. */
    static Stream<Hop> servicesOf(Facts facts, PodSet workload) {
        return servicesIn(facts, workload.namespace()).stream()
                .filter(hop -> !hop.service.startsWith(ENTRY) && hop.behind.contains(workload));
    }

    private static List<Hop> servicesIn(Facts facts, String namespace) {
        var all = new ArrayList<Hop>();
        facts.in(namespace, Entry.RouteSeen.class)
                .collect(Collectors.groupingBy(Entry.RouteSeen::service, TreeMap::new, Collectors.toList()))
                .forEach((service, routes) -> {
                    var first = new Hop(service, routes, List.of(), Optional.empty()).endpointsAt(facts.fault);
                    var behind = facts.workloads.stream()
                            .filter(workload -> workload.namespace().equals(namespace))
                            .filter(workload -> workload.before().stream().anyMatch(pod -> first.contains(pod.name())))
                            .toList();
                    if (!behind.isEmpty()) {
                        all.add(new Hop(service, routes, behind, Optional.empty()));
                    }
                });
        return all;
    }

    private String namespace() {
        return behind.get(0).namespace();
    }

    private boolean isSameAs(Hop other) {
        return service.equals(other.service) && namespace().equals(other.namespace());
    }

    private boolean isNamedBy(PodSet workload) {
        return workload.mentions(workload.namespace().equals(namespace()) ? service : service + "." + namespace());
    }

    private static List<Hop> entry(Facts facts, Client client, List<Hop> all, List<Hop> own) {
        var named = own.stream().filter(hop -> hop.routes.get(0).ofClient()).toList();
        var copy = all.stream()
                .filter(hop -> hop.service.startsWith(ENTRY)
                        && client.origin().belongsTo(hop.service.substring(ENTRY.length())))
                .findFirst();
        if (copy.isPresent()) {
            var pods = copy.get().endpointsAt(facts.fault);
            return named.stream()
                    .filter(hop -> hop.endpointsAt(facts.fault).equals(pods))
                    .limit(1)
                    .toList();
        }
        return named.isEmpty() ? behindProxy(facts, own) : named.size() == 1 ? named : List.of();
    }

    /** For a client whose way is not known. If the fault touched only one Deployment, the requests can only have failed through it. */
    private static List<Hop> ofDisturbedDeployment(Facts facts, List<Hop> own) {
        var disturbed = facts.workloads.stream()
                .filter(workload -> workload.rolledOut() || facts.hit().contains(workload))
                .toList();
        if (disturbed.size() != 1
                || facts.hitNodes()
                || facts.hitUnobserved()
                || !disturbed.get(0).kind().equals("Deployment")) {
            return List.of();
        }
        var services = own.stream().filter(hop -> hop.behind.equals(disturbed)).toList();
        return services.size() == 1 ? services : List.of();
    }

    /** The Services that a client reaches through another namespace, such as that of an ingress controller. */
    private static List<Hop> behindProxy(Facts facts, List<Hop> own) {
        return looks(facts).stream()
                .flatMap(look -> look.entered().stream()
                        .filter(proxy -> facts.workload(proxy)
                                .filter(found -> found.namespace().equals(facts.namespace))
                                .isEmpty())
                        .flatMap(proxy -> look.calls().getOrDefault(proxy, Set.of()).stream()))
                .distinct()
                .flatMap(name -> facts.workload(name).stream())
                .flatMap(called -> widest(
                        facts,
                        own.stream().filter(hop -> hop.behind.contains(called)).toList()))
                .toList();
    }

    private static List<RunEvent.ConnectionsSeen> looks(Facts facts) {
        return facts.history
                .all(RunEvent.ConnectionsSeen.class)
                .filter(RunEvent.ConnectionsSeen::observed)
                .toList();
    }

    private static Stream<Hop> widest(Facts facts, List<Hop> services) {
        return services.stream()
                .max(Comparator.comparingInt(hop -> hop.endpointsAt(facts.fault).size()))
                .stream();
    }

    /** Connections show the called workloads, and the caller's settings which of their Services it uses. */
    private static List<Hop> calledBy(Facts facts, PodSet caller, List<Hop> own) {
        var looks = looks(facts);
        var others = own.stream().filter(hop -> !hop.behind.contains(caller)).toList();
        if (looks.isEmpty()) {
            return others.stream().filter(hop -> hop.isNamedBy(caller)).toList();
        }
        return looks.stream()
                .flatMap(look -> look.calls().getOrDefault(caller.id(), Set.of()).stream())
                .distinct()
                .flatMap(name -> facts.workload(name).stream())
                .flatMap(called -> {
                    var its = others.stream()
                            .filter(hop -> hop.behind.contains(called))
                            .toList();
                    var mentioned =
                            its.stream().filter(hop -> hop.isNamedBy(caller)).toList();
                    return mentioned.isEmpty() ? widest(facts, its) : mentioned.stream();
                })
                .toList();
    }

    /** Whether the client itself connects to it. */
    boolean isEntry() {
        return caller.isEmpty() && routes.get(0).ofClient();
    }

    List<String> endpointsAt(long moment) {
        return routes.stream()
                .filter(route -> route.at() < moment)
                .reduce((earlier, later) -> later)
                .map(Entry.RouteSeen::ready)
                .orElse(List.of());
    }

    Stream<PodLife> pods() {
        return behind.stream().flatMap(workload -> workload.pods().stream());
    }

    /** While the pod was an endpoint. A StatefulSet reuses its pods' names. */
    Spans routedTo(PodLife pod) {
        return Spans.during(routes, route -> route.ready().contains(pod.name()))
                .and(Spans.of(pod.isNew() ? pod.created() : 0, Math.min(pod.deleted(), pod.stopped())));
    }

    /** When pods that had just started became endpoints. */
    List<Long> joins(Facts facts, PodSet workload) {
        return workload.pods().stream()
                .flatMap(pod -> Stream.concat(
                                pod.isNew() ? Stream.of(pod.created()) : Stream.empty(), pod.restarts().stream())
                        .map(start -> routedTo(pod).since(start).start()))
                .filter(at -> at < facts.end)
                .sorted()
                .toList();
    }

    Spans sinceJoining(Facts facts, PodSet workload) {
        return joins(facts, workload).stream()
                .findFirst()
                .map(first -> Spans.of(first, facts.end))
                .orElse(Spans.NONE);
    }

    /** While it had no endpoint that was Ready and could run. */
    Spans empty(Facts facts) {
        var serving = facts.workloads.stream()
                .filter(workload -> workload.namespace().equals(namespace()))
                .flatMap(workload -> workload.pods().stream())
                .map(pod -> routedTo(pod).and(facts.working(pod)))
                .toList();
        return Spans.fewerThan(1, serving).and(Spans.of(facts.fault, facts.end));
    }

    Optional<Yaml> manifest(Facts facts) {
        return facts.manifests.named("Service", service, namespace());
    }

    /** The workload's container that gets the requests. */
    Optional<Yaml> container(Facts facts, PodSet workload) {
        return workload.written()
                .flatMap(pods -> Backends.containers(manifest(facts).stream().toList(), pods).stream()
                        .findFirst());
    }

    /** Whether the fault hit one of its pods, or one was replaced. */
    boolean wasDisturbed(Facts facts) {
        return pods().anyMatch(pod -> facts.isHit(pod) || pod.isNew());
    }

    /** The number of the container port that gets the requests; empty if the Service has several. */
    Optional<Integer> portNumber(Facts facts, PodSet workload) {
        var targets = manifest(facts).stream()
                .flatMap(Backends::clientPorts)
                .map(Backends::target)
                .toList();
        return targets.stream()
                .filter(any -> targets.size() == 1)
                .flatMap(target -> target.matches("\\d{1,5}")
                        ? Stream.of(Integer.valueOf(target))
                        : workload.written().stream()
                                .flatMap(pods -> Backends.ports(pods).stream())
                                .filter(port -> port.is(target, "name"))
                                .flatMap(port -> port.numberAt("containerPort").stream()))
                .findFirst();
    }

    /** The container port that gets the requests, as YAML. */
    Optional<String> port(Facts facts) {
        return manifest(facts).stream()
                .flatMap(Backends::clientPorts)
                .map(Backends::target)
                .findFirst()
                .map(port -> port.matches("\\d+") ? port : YamlText.of(port));
    }
}
