package aeterna.chaos.fault.parts;

import aeterna.chaos.cluster.Flow;
import aeterna.chaos.cluster.Prober.Dial;
import aeterna.chaos.cluster.Prober.ProbeResult;
import aeterna.chaos.cluster.Testbed;
import aeterna.chaos.cluster.TrafficCount;
import aeterna.chaos.cluster.state.NodeStatus;
import aeterna.chaos.cluster.state.PodStatus;
import aeterna.chaos.fault.parts.Reachability.Route;
import aeterna.chaos.model.Degradation;
import aeterna.chaos.model.Injected;
import aeterna.chaos.model.Observation;
import aeterna.chaos.model.Observation.Extent;
import aeterna.chaos.model.Place;
import aeterna.chaos.model.Problem;
import aeterna.chaos.model.Undo;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Drops or degrades the packets of pods on their nodes, and verifies that. There a packet has the addresses of both pods, whichever
 * Service it passes, and the pod's own loopback traffic is not affected.
 */
public final class PodTraffic {
    private static final String API = "the API server";

    /** One look has a time limit. */
    private static final Duration LONGEST_WAIT = Duration.ofSeconds(4);

    /** The most connections that one look opens in order to see a packet lost. */
    private static final int MOST_TRIES = 200;

    private final Testbed testbed;
    private final List<PodStatus> pods;
    private final List<PodStatus> bystanders;
    private final PodRoutes routes;
    private final List<Flow> flows = new ArrayList<>();
    private final Set<Route> targeted = new TreeSet<>();

    /** Whose traffic with the target pods is affected. */
    public enum Peers {
        ALL,
        API_SERVER
    }

    private PodTraffic(Testbed testbed, List<PodStatus> pods) {
        this.testbed = testbed;
        this.pods = pods;
        bystanders = PodLinks.bystanders(testbed, pods);
        routes = PodRoutes.find(testbed, pods, bystanders);
    }

    /** What the pods send to those peers. */
    public static PodTraffic to(Testbed testbed, List<PodStatus> pods, Peers peers) {
        var traffic = new PodTraffic(testbed, pods);
        if (peers == Peers.API_SERVER) {
            traffic.selectApiServer();
        } else {
            pods.forEach(pod -> traffic.flows.add(Flow.arriving(Place.of(pod.node()), network(pod))));
            traffic.targeted.addAll(traffic.routes.open().keySet());
        }
        return traffic;
    }

    private void selectApiServer() {
        var controlPlane = testbed.topology().controlPlane().name();
        var address = testbed.cluster().nodes().stream()
                .filter(node -> node.name().equals(controlPlane))
                .map(NodeStatus::address)
                .findFirst()
                .orElseThrow();
        for (var pod : pods) {
            var route = new Route(pod.id(), API);
            flows.add(new Flow(
                    Place.of(pod.node()),
                    Flow.Direction.OUT,
                    network(pod),
                    address + "/32",
                    "tcp",
                    Reachability.API_SERVER));
            var test = Map.entry(route, Dial.connect(TargetResolver.place(pod), address, Reachability.API_SERVER));
            // Twice, because a busy host may answer late.
            routes.keepOpen(List.of(test));
            routes.keepOpen(List.of(test));
            if (routes.open().containsKey(route)) {
                targeted.add(route);
            }
        }
    }

    /** What the pods of each side send to those of the other. A pod may be on both sides. */
    public static PodTraffic between(Testbed testbed, List<PodStatus> one, List<PodStatus> other) {
        var both = new TreeMap<String, PodStatus>();
        Stream.concat(one.stream(), other.stream()).forEach(pod -> both.put(pod.id(), pod));
        var traffic = new PodTraffic(testbed, List.copyOf(both.values()));
        for (var pod : one) {
            for (var peer : other) {
                if (!pod.id().equals(peer.id())) {
                    traffic.flows.addAll(List.of(flow(pod, peer), flow(peer, pod)));
                    traffic.targeted.addAll(traffic.routes.between(pod, peer));
                }
            }
        }
        return traffic;
    }

    private static Flow flow(PodStatus sender, PodStatus receiver) {
        return new Flow(Place.of(sender.node()), Flow.Direction.OUT, network(sender), network(receiver), "", 0);
    }

    private static String network(PodStatus pod) {
        return pod.address() + "/32";
    }

    /** Drops these packets, and with {@code arriving} also all that are sent to the pods. */
    public PreparedFault cut(String tag, boolean arriving) {
        var dropped = Stream.concat(
                        flows.stream(),
                        pods.stream()
                                .filter(pod -> arriving)
                                .map(pod -> Flow.leaving(Place.of(pod.node()), network(pod))))
                .toList();
        return prepared(
                planned(tag),
                live -> lookAtCut(tag, live),
                () -> testbed.traffic().block(tag, dropped));
    }

    /** Delays these packets, or drops a share of them. */
    public PreparedFault degrade(String tag, Degradation how) {
        return prepared(
                planned(tag).degrading(how),
                live -> lookAtDegradation(tag, how, live),
                () -> testbed.traffic().degrade(tag, flows.stream().distinct().toList(), how));
    }

    private Injected planned(String tag) {
        return TargetResolver.onPods(pods, List.of(new Undo.ClearTraffic(tag)));
    }

    private PreparedFault prepared(Injected planned, Function<List<Route>, Observation> look, PreparedAct.Act act) {
        if (targeted.isEmpty()) {
            throw new Problem(
                    "no targeted connection of " + BlastRadiusCheck.some(TargetResolver.ids(pods))
                            + " works even without the fault",
                    "Check that the targets are different pods. If a NetworkPolicy allows only some ports,"
                            + " declare them as containerPorts.");
        }
        return new PreparedAct(
                planned,
                () -> {
                    var live = live(targeted);
                    return live.isEmpty()
                            ? new Observation(Extent.REMEDIED, "the targeted pods were replaced")
                            : look.apply(live);
                },
                act);
    }

    /** The routes whose pods still exist. */
    private List<Route> live(Collection<Route> some) {
        var alive = testbed.cluster().pods().stream()
                .filter(pod -> !pod.terminating())
                .map(PodStatus::uid)
                .collect(Collectors.toSet());
        var gone = TargetResolver.ids(Stream.concat(pods.stream(), bystanders.stream())
                .filter(pod -> !alive.contains(pod.uid()))
                .toList());
        return some.stream()
                .filter(route -> !gone.contains(route.from()) && !gone.contains(route.to()))
                .toList();
    }

    private Observation lookAtCut(String tag, List<Route> wanted) {
        var dark = Reachability.dark(routes.test(routes.open().keySet(), PodRoutes.TIMEOUT));
        if (!dark.isEmpty() && !dark.equals(Set.copyOf(wanted))) {
            // On a busy host a single answer may be late.
            dark = Reachability.dark(routes.test(dark, PodRoutes.TIMEOUT));
        }
        var failing = names(live(dark));
        var seen = BlastRadiusCheck.compare(
                names(wanted),
                failing,
                failing.size() + " of " + routes.open().size() + " tested connections fail: "
                        + BlastRadiusCheck.some(failing));
        return seen.ofTargets() == Extent.LANDED && counts(tag).isEmpty()
                ? seen.downgradedTo(Extent.PARTLY, "no node has traffic rules")
                : seen;
    }

    /** A few connections cannot show a small delay or loss on a busy host, so the kernels' counters decide. */
    private Observation lookAtDegradation(String tag, Degradation how, List<Route> wanted) {
        var slowest = how.latency().plus(how.jitter()).multipliedBy(2);
        var timeout = Collections.min(List.of(slowest, LONGEST_WAIT)).plus(PodRoutes.TIMEOUT);
        var answered = routes.test(wanted, timeout).values().stream()
                .filter(ProbeResult::answered)
                .map(ProbeResult::took)
                .sorted()
                .toList();
        var counts = counts(tag);
        if (how.lossPercent() > 0 && counts.stream().anyMatch(count -> count.packets() == 0)) {
            routes.test(
                    Stream.generate(() -> wanted)
                            .flatMap(List::stream)
                            .limit(Math.max(MOST_TRIES, wanted.size()))
                            .toList(),
                    PodRoutes.TIMEOUT);
            counts = counts(tag);
        }
        var acting = counts.stream()
                .filter(count -> count.packets() > 0)
                .map(count -> count.at().toString())
                .toList();
        var seen = BlastRadiusCheck.compare(
                flows.stream().map(flow -> flow.at().toString()).distinct().toList(),
                acting,
                "using " + testbed.traffic().means(how) + ": "
                        + counts.stream().mapToLong(TrafficCount::packets).sum()
                        + " packets affected on " + BlastRadiusCheck.some(acting) + "; " + answered.size() + " of "
                        + wanted.size()
                        + " targeted connections were answered"
                        + (answered.isEmpty()
                                ? ""
                                : ", the fastest after " + answered.get(0).toMillis() + " ms"));
        var fast = answered.stream()
                .filter(took -> took.compareTo(how.latency().minus(how.jitter())) < 0)
                .count();
        return seen.ofTargets() == Extent.LANDED && fast > 0
                ? seen.downgradedTo(Extent.PARTLY, fast + " were not delayed")
                : seen;
    }

    private List<TrafficCount> counts(String tag) {
        return testbed.traffic().look().stream()
                .filter(count -> count.tag().equals(tag))
                .toList();
    }

    private static List<String> names(Collection<Route> some) {
        return some.stream().map(Route::toString).toList();
    }
}
