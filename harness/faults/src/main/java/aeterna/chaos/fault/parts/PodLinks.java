package aeterna.chaos.fault.parts;

import aeterna.chaos.cluster.Flow;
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
import aeterna.chaos.model.Words;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The network between two sets of pods: cuts or delays it, and verifies that. The witness tests the connections between the sides, which
 * must be affected, and the sides' other connections, which must not be.
 */
public final class PodLinks {
    /** Each bystander adds two connection tests for each targeted pod. */
    private static final int MOST_BYSTANDERS = 6;

    private final Testbed testbed;
    private final PodSides sides;
    private final List<PodStatus> watched;
    private final String tag;
    private final PodRoutes routes;
    private final PodSuccessors successors;
    private final Set<Route> targeted = new TreeSet<>();
    /** The ids of the pods that had no replacement when the fault last followed one. */
    private volatile Set<String> vacant = Set.of();

    /**
     * The pods of a network fault.
     *
     * @param bridges pods that must keep reaching both sides
     * @param oneWay whether a cut drops only what the first side sends
     */
    public record PodSides(List<PodStatus> one, List<PodStatus> other, List<PodStatus> bridges, boolean oneWay) {
        public PodSides(List<PodStatus> one, List<PodStatus> other, List<PodStatus> bridges) {
            this(one, other, bridges, false);
        }

        private List<PodStatus> both() {
            return Stream.concat(one.stream(), other.stream()).toList();
        }
    }

    private PodLinks(Testbed testbed, PodSides sides, List<PodStatus> bystanders, String tag) {
        this.testbed = testbed;
        this.sides = sides;
        this.tag = tag;
        successors = new PodSuccessors(testbed.cluster(), sides.both());
        watched = Stream.concat(sides.both().stream(), bystanders.stream()).toList();
        routes = PodRoutes.find(testbed, sides.both(), bystanders);
        sides.one().forEach(pod -> sides.other().forEach(peer -> targeted.addAll(requireOpen(pod, peer))));
        if (targeted.isEmpty()) {
            throw new Problem("another fault already separates the two sides", "Let that fault end first.");
        }
        sides.bridges().forEach(bridge -> sides.both().forEach(pod -> requireOpen(bridge, pod)));
    }

    /**
     * Finds out which connections work now. Changes nothing.
     *
     * @throws Problem if a pod uses its node's network, or two pods cannot reach each other even without the fault
     */
    public static PodLinks between(Testbed testbed, PodSides sides, String tag) {
        var others = bystanders(
                testbed,
                Stream.concat(sides.both().stream(), sides.bridges().stream()).toList());
        return new PodLinks(
                testbed,
                sides,
                Stream.concat(sides.bridges().stream(), others.stream()).toList(),
                tag);
    }

    /** Some other pods of the members' namespaces. Throws a {@link Problem} if a member uses its node's network. */
    static List<PodStatus> bystanders(Testbed testbed, List<PodStatus> members) {
        var nodes = testbed.cluster().nodes().stream().map(NodeStatus::address).collect(Collectors.toSet());
        for (var pod : members) {
            if (nodes.contains(pod.address())) {
                throw new Problem(
                        pod.id() + " uses the network of its node, so its traffic cannot be told from the node's",
                        "Use a fault between nodes instead.");
            }
        }
        var ids = TargetResolver.ids(members);
        var namespaces = members.stream().map(PodStatus::namespace).collect(Collectors.toSet());
        return testbed.cluster().pods().stream()
                .filter(pod -> namespaces.contains(pod.namespace()) && !ids.contains(pod.id()))
                .filter(pod -> pod.ready() && !pod.terminating() && !nodes.contains(pod.address()))
                .filter(pod -> !pod.owner().startsWith("Job/"))
                .limit(MOST_BYSTANDERS)
                .toList();
    }

    private List<Route> requireOpen(PodStatus one, PodStatus other) {
        var open = routes.between(one, other);
        if (open.isEmpty() && !cutByAnotherFault(one, other)) {
            throw new Problem(
                    one.id() + " and " + other.id() + " cannot connect to each other even without the fault",
                    "Check the targets. If a NetworkPolicy allows only some ports, declare them as containerPorts.");
        }
        return open;
    }

    /** In a schedule, an earlier partition may separate some of the pairs already. The other pairs show this fault's effect. */
    private boolean cutByAnotherFault(PodStatus one, PodStatus other) {
        var places = testbed.traffic().look().stream().map(TrafficCount::at).collect(Collectors.toSet());
        return Stream.of(one, other)
                .allMatch(pod -> places.contains(TargetResolver.place(pod)) || places.contains(Place.of(pod.node())));
    }

    /** The pods of both sides, and the rollback. */
    public Injected planned() {
        return TargetResolver.onPods(sides.both(), List.of(new Undo.ClearTraffic(tag)));
    }

    /** Drops packets where they arrive. There they have the sender's address, even if they came through a Service. */
    public void cut() {
        var flows = new ArrayList<Flow>();
        for (var pod : present(sides.one())) {
            for (var peer : present(sides.other())) {
                if (!sides.oneWay()) {
                    flows.add(Flow.arriving(TargetResolver.place(pod), peer.address() + "/32"));
                }
                flows.add(Flow.arriving(TargetResolver.place(peer), pod.address() + "/32"));
            }
        }
        if (!flows.isEmpty()) {
            testbed.traffic().block(tag, flows);
        }
    }

    /** Delays what the second side sends to the first. Requests could not be matched: they leave for a Service's address. */
    public void delay(Duration delay) {
        var flows = present(sides.other()).stream()
                .flatMap(peer -> present(sides.one()).stream()
                        .map(pod -> Flow.leaving(TargetResolver.place(peer), pod.address() + "/32")))
                .toList();
        if (!flows.isEmpty()) {
            testbed.traffic().degrade(tag, flows, new Degradation(delay, Duration.ZERO, 0, 0));
        }
    }

    /** A deleted pod has no network in which rules could be set. */
    private List<PodStatus> present(List<PodStatus> side) {
        return successors.current(
                side.stream().filter(pod -> !vacant.contains(pod.id())).toList());
    }

    /** Extends a {@link #cut} to the eligible replacements of its pods. */
    public void followCut(Predicate<PodStatus> eligible) {
        if (advance(eligible)) {
            cut();
        }
    }

    /** The same for a {@link #delay}. A pod can have only one delay queue, so all are started again. */
    public void followDelay(Duration delay, Predicate<PodStatus> eligible) {
        if (advance(eligible)) {
            testbed.traffic().clear(tag);
            delay(delay);
        }
    }

    private boolean advance(Predicate<PodStatus> eligible) {
        if (successors.advance(eligible).isEmpty()) {
            return false;
        }
        sides.both().forEach(pod -> routes.redirect(pod.id(), successors.current(pod)));
        vacant = replaced();
        return true;
    }

    /** The ids of the pods that the fault covers now. */
    public List<String> covered() {
        var replaced = replaced();
        return sides.both().stream()
                .filter(pod -> !replaced.contains(pod.id()))
                .map(pod -> successors.current(pod).id())
                .toList();
    }

    /** The witness of {@link #cut}. */
    public Observation lookAtCut() {
        return look(
                PodRoutes.TIMEOUT,
                contact -> !contact.answered(),
                contact -> true,
                "fail",
                sides.oneWay() ? sides.other() : sides.both());
    }

    /** The witness of {@link #delay}. A connection that fails is affected, but not as intended. */
    public Observation lookAtDelay(Duration delay) {
        return look(
                delay.plus(PodRoutes.TIMEOUT),
                contact -> !contact.answered() || contact.took().compareTo(delay) >= 0,
                ProbeResult::answered,
                "take " + Words.of(delay) + " or more",
                sides.other());
    }

    /** The tested pods that no longer exist, and whose replacements the fault has not followed. */
    private Set<String> replaced() {
        var alive = testbed.cluster().pods().stream()
                .filter(pod -> !pod.terminating())
                .map(PodStatus::uid)
                .collect(Collectors.toSet());
        return watched.stream()
                .filter(pod -> !alive.contains(successors.current(pod).uid()))
                .map(PodStatus::id)
                .collect(Collectors.toCollection(TreeSet::new));
    }

    private Observation look(
            Duration timeout,
            Predicate<ProbeResult> affected,
            Predicate<ProbeResult> asIntended,
            String effect,
            List<PodStatus> withRules) {
        var contacts = routes.test(routes.open().keySet(), timeout);
        // Asked after the tests, so that a pod that ended during them does not count.
        var replaced = replaced();
        contacts.keySet().removeIf(route -> replaced.contains(route.from()) || replaced.contains(route.to()));
        var wanted = targeted.stream().filter(contacts::containsKey).collect(Collectors.toSet());
        if (wanted.isEmpty()) {
            return new Observation(Extent.REMEDIED, "the stack replaced " + BlastRadiusCheck.some(replaced));
        }
        var seen = where(contacts, affected);
        if (!seen.isEmpty()
                && (!seen.equals(wanted) || !where(contacts, asIntended).containsAll(wanted))) {
            // On a busy host a single answer may be late.
            contacts.putAll(routes.test(seen, timeout));
            seen = where(contacts, affected);
        }
        var hit = seen.stream().filter(wanted::contains).toList();
        var others = contacts.size() - wanted.size();
        var observation = BlastRadiusCheck.compare(
                names(wanted),
                names(seen),
                hit.size() + " of " + wanted.size() + " targeted connections " + effect + " ("
                        + BlastRadiusCheck.some(names(hit)) + "); " + (others - (seen.size() - hit.size())) + " of "
                        + others + " other connections are not affected"
                        + (replaced.isEmpty() ? "" : "; replaced: " + BlastRadiusCheck.some(replaced)));
        if (observation.ofTargets() != Extent.LANDED) {
            return observation;
        }
        if (!where(contacts, asIntended).containsAll(wanted)) {
            return observation.downgradedTo(Extent.PARTLY, "some get no answer at all");
        }
        return confirmed(
                observation,
                withRules.stream().filter(pod -> !replaced.contains(pod.id())).toList());
    }

    /** A connection also fails if only one of its two ends drops packets, or for another reason. Only the kernels can tell. */
    private Observation confirmed(Observation observation, List<PodStatus> withRules) {
        var places = testbed.traffic().look().stream()
                .filter(count -> count.tag().equals(tag))
                .map(TrafficCount::at)
                .collect(Collectors.toSet());
        var without = successors.current(withRules).stream()
                .filter(pod -> !places.contains(TargetResolver.place(pod)))
                .toList();
        return without.isEmpty()
                ? observation
                : observation.downgradedTo(
                        Extent.PARTLY, "no traffic rules in " + BlastRadiusCheck.some(TargetResolver.ids(without)));
    }

    private static Set<Route> where(Map<Route, ProbeResult> contacts, Predicate<ProbeResult> test) {
        return contacts.keySet().stream()
                .filter(route -> test.test(contacts.get(route)))
                .collect(Collectors.toSet());
    }

    private static List<String> names(Collection<Route> routes) {
        return routes.stream().map(Route::toString).toList();
    }
}
