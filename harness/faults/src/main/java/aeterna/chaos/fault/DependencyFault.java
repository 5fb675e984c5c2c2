package aeterna.chaos.fault;

import aeterna.chaos.cluster.Testbed;
import aeterna.chaos.cluster.state.PodStatus;
import aeterna.chaos.fault.parts.BlastRadiusCheck;
import aeterna.chaos.fault.parts.NetworkSide;
import aeterna.chaos.fault.parts.PodLinks;
import aeterna.chaos.fault.parts.PreparedAct;
import aeterna.chaos.fault.parts.PreparedFault;
import aeterna.chaos.fault.parts.Tag;
import aeterna.chaos.model.Observation;
import aeterna.chaos.model.Observation.Extent;
import aeterna.chaos.model.Target;
import aeterna.chaos.model.Words;
import aeterna.chaos.model.testbed.Capability;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.random.RandomGenerator;

/**
 * Cuts the pods of a caller off from the pods of one dependency, or delays what the dependency sends to them. Other callers of the
 * dependency are not affected. Both targets must select all their Ready pods, and resolve to nothing if there are none.
 */
public final class DependencyFault implements HeldFault {
    /** The witness cannot tell a shorter delay from a busy host. */
    private static final Duration SHORTEST = Duration.ofMillis(20);

    /** The witness waits for delayed connections, and one look has a time limit. */
    private static final Duration LONGEST = Duration.ofSeconds(3);

    private final Target caller;
    private final Target dependency;

    /** Zero for a cut. */
    private final Duration delay;

    private DependencyFault(Target caller, Target dependency, Duration delay) {
        this.caller = caller;
        this.dependency = dependency;
        this.delay = delay;
    }

    public static DependencyFault cut(Target caller, Target dependency) {
        return new DependencyFault(caller, dependency, Duration.ZERO);
    }

    /** Adds the delay to each round trip. */
    public static DependencyFault delay(Target caller, Target dependency, Duration delay) {
        if (delay.compareTo(SHORTEST) < 0 || delay.compareTo(LONGEST) > 0) {
            throw new IllegalArgumentException("the delay of a dependency must be from 20 ms to 3 s");
        }
        return new DependencyFault(caller, dependency, delay);
    }

    @Override
    public Set<Capability> requires() {
        return Set.of(Capability.TRAFFIC);
    }

    @Override
    public PreparedFault prepare(Testbed testbed, RandomGenerator random) {
        var callers = NetworkSide.of(testbed, caller, random);
        var callees = NetworkSide.of(testbed, dependency, random);
        // Refuses a pod that is on both sides.
        NetworkSide.hit(testbed, callers, callees);
        var links = PodLinks.between(
                testbed, new PodLinks.PodSides(callers.pods(), callees.pods(), List.of()), Tag.draw(random));
        // A replacement that is already Ready may have served the caller, so it ends the proof.
        Predicate<PodStatus> starting = pod -> !pod.ready();
        return delay.isZero()
                ? new PreparedAct(
                        links.planned(),
                        () -> complete(links.lookAtCut(), links),
                        links::cut,
                        () -> links.followCut(starting))
                : new PreparedAct(
                        links.planned(),
                        () -> complete(links.lookAtDelay(delay), links),
                        () -> links.delay(delay),
                        () -> links.followDelay(delay, starting));
    }

    /** A pod that joins either side has no rules. The caller would recover through it, without having survived the fault. */
    private Observation complete(Observation seen, PodLinks links) {
        if (!seen.ofTargets().stayed()) {
            return seen;
        }
        var unaffected = new TreeSet<>(selected(caller));
        unaffected.addAll(selected(dependency));
        links.covered().forEach(unaffected::remove);
        return unaffected.isEmpty()
                ? seen
                : seen.downgradedTo(
                        seen.seen() == Extent.REMEDIED ? Extent.NOTHING : Extent.PARTLY,
                        "not affected, because they joined a side after the injection: "
                                + BlastRadiusCheck.some(unaffected));
    }

    private static Set<String> selected(Target side) {
        return side.resolve(new SplittableRandom(0)).pods();
    }

    @Override
    public String toString() {
        return delay.isZero()
                ? "cut " + caller + " off from " + dependency
                : "delay the packets from " + dependency + " to " + caller + " by " + Words.of(delay);
    }
}
