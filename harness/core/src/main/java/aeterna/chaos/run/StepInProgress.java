package aeterna.chaos.run;

import aeterna.chaos.cluster.state.PodStatus;
import aeterna.chaos.fault.parts.PreparedFault;
import aeterna.chaos.model.BlastRadius;
import aeterna.chaos.model.Observation;
import aeterna.chaos.model.Observation.Extent;
import aeterna.chaos.model.StepEvent;
import aeterna.chaos.model.Undo;
import aeterna.chaos.time.Timekeeper;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/** One step of a schedule, from its preparation until its witness has nothing more to verify. */
final class StepInProgress {
    /** The witness's interval while the fault is in place. Each poll scans all processes of the host. */
    static final Duration STAYS = Duration.ofSeconds(3);

    /** While a fault takes effect or ends, the polling interval is the elapsed time divided by this. */
    static final int BACKOFF_DIVISOR = 5;

    /** What the step waits for. */
    enum StepState {
        /** Injected, and not yet verified. */
        LANDING,
        IN_PLACE,
        /** Rolled back, and not yet seen to have ended. */
        ENDING,
        DONE
    }

    private final int number;
    private final boolean held;
    private final PreparedFault fault;
    private final Set<String> nodes;
    private final List<PodStatus> pods;
    private final Timekeeper time;
    private final AttemptRecorder notes;

    /** Whether another step, such as a kill, hit its pods or nodes while it was active. That may end its effect. */
    private boolean disturbed;

    /** Whether another network fault affected its pods or nodes. That cannot end its effect, but can hide a part of it. */
    private boolean overlaid;

    private StepState state = StepState.LANDING;
    private long since;
    private long lookedAt;
    private Observation last = new Observation(Extent.NOTHING, "the witness never responded");

    /** @param pods all pods of the cluster */
    StepInProgress(
            int number,
            boolean held,
            PreparedFault fault,
            List<PodStatus> pods,
            Timekeeper time,
            AttemptRecorder notes) {
        this.number = number;
        this.held = held;
        this.fault = fault;
        this.time = time;
        this.notes = notes;
        this.pods = pods.stream()
                .filter(pod -> hit().pods().contains(pod.id()) || hit().nodes().contains(pod.node()))
                .toList();
        nodes = new TreeSet<>(hit().nodes());
        pods.stream().filter(pod -> hit().pods().contains(pod.id())).forEach(pod -> nodes.add(pod.node()));
    }

    int number() {
        return number;
    }

    boolean held() {
        return held;
    }

    PreparedFault fault() {
        return fault;
    }

    BlastRadius hit() {
        return fault.planned().hit();
    }

    /** The pods that it hits, or that are on its nodes, as they were before the injection. */
    List<PodStatus> pods() {
        return pods;
    }

    boolean powersOff() {
        return fault.planned().undo().stream().anyMatch(Undo.PowerOn.class::isInstance);
    }

    /** How long it has been in its current state. */
    Duration age() {
        return time.since(since);
    }

    /** Postpones the next poll as if this one had been made. */
    void omitPoll() {
        lookedAt = time.nanos();
    }

    boolean is(StepState wanted) {
        return state == wanted;
    }

    boolean active() {
        return is(StepState.LANDING) || is(StepState.IN_PLACE);
    }

    /** What the witness saw last. */
    Observation last() {
        return last;
    }

    void enter(StepState next) {
        state = next;
        since = time.nanos();
    }

    /** Notes another step that is active at the same time. */
    void overlaps(StepInProgress other) {
        if (!Collections.disjoint(hit().pods(), other.hit().pods())
                || !Collections.disjoint(nodes, other.hit().nodes())) {
            disturbed |= !other.network();
            overlaid |= other.network() && network();
        }
    }

    /** Whether it consists of traffic rules only. */
    private boolean network() {
        return held && fault.planned().undo().stream().allMatch(Undo.ClearTraffic.class::isInstance);
    }

    /** Whether it is time for the next poll. */
    boolean due() {
        var pause = is(StepState.IN_PLACE) ? STAYS : time.since(since).dividedBy(BACKOFF_DIVISOR);
        return !is(StepState.DONE)
                && (time.since(lookedAt).compareTo(pause) >= 0 || (lookedAt < since && !is(StepState.IN_PLACE)));
    }

    /** Polls the witness; empty if it fails or times out. */
    Optional<Observation> sight() throws InterruptedException {
        var began = time.nanos();
        var seen = notes.attempt("witness of step " + number, AttemptRecorder.LOOK, fault.witness()::look);
        lookedAt = time.nanos();
        seen.ifPresent(observation -> {
            last = observation;
            notes.record(new StepEvent.StepSighted(began, lookedAt, number, observation));
        });
        return seen;
    }

    /**
     * Polls once, and moves on to the next state if the witness allows it. Only the step's own targets count: other steps, and the stack's
     * reactions to them, affect other pods and nodes.
     *
     * @return false if the fault is disproved, or should be in place and is not seen to be
     */
    boolean look() throws InterruptedException {
        var seen = sight().map(Observation::ofTargets);
        if (last.seen() == Extent.DISPROVED) {
            return false;
        }
        if (is(StepState.IN_PLACE)) {
            return disturbed
                    || seen.filter(extent -> extent.stayed() || (overlaid && extent == Extent.PARTLY))
                            .isPresent();
        }
        if (is(StepState.LANDING) && seen.equals(Optional.of(Extent.LANDED))) {
            enter(held ? StepState.IN_PLACE : StepState.DONE);
        } else if (is(StepState.ENDING) && seen.filter(this::ended).isPresent()) {
            enter(StepState.DONE);
        }
        return true;
    }

    /** After another step has changed the address of a pod, its old connections fail for good, although the traffic rules are gone. */
    private boolean ended(Extent seen) {

        return seen.over() || (network() && disturbed && seen == Extent.PARTLY);
    }
}
