package aeterna.chaos.draft;

import aeterna.chaos.draft.DraftExperiment.DraftLimit;
import aeterna.chaos.model.FailureMode;
import aeterna.chaos.model.Hold;
import aeterna.chaos.model.Words;
import aeterna.chaos.plan.DeclaredExperiments;
import aeterna.chaos.yaml.YamlText;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.apache.commons.lang3.compare.ComparableUtils;

/** Builds each kind of experiment for a target, with the limit that a sound stack can keep in it. */
final class DraftFaults {

    private static final Duration USUAL_LIMIT = Duration.ofSeconds(30);

    /** Shows that an outage outlasts the usual limit, without waiting for a recovery that cannot happen. */
    private static final Duration SHORT_FAULT = Duration.ofSeconds(45);

    /** For a node's boot, a database's crash recovery and its callers' reconnects. */
    private static final Duration BOOT = Duration.ofSeconds(60);

    private final List<DraftTarget> targets;
    private final DraftLimits limits;
    private final DraftLimit longest;
    private final List<String> stuck;
    private final List<String> interruptible;

    /**
     * @param targets those of the clients
     * @param fragile the stores and single pods that the clients may depend on, whether or not they are targets
     * @param testbed false for an existing cluster, where no node fails
     */
    DraftFaults(List<DraftTarget> targets, List<String> fragile, DraftLimits limits, boolean testbed) {
        this.targets = targets;
        this.limits = limits;
        longest = DraftLimit.recovery(longest(targets, limits, testbed));
        stuck = targets.stream().filter(this::isStuck).map(DraftTarget::name).toList();
        var unreplicated = targets.stream()
                .filter(target -> !isReplicated(target))
                .map(DraftTarget::name)
                .toList();
        interruptible = unreplicated.isEmpty() ? fragile : unreplicated;
    }

    /** A node can have pods of any target, so the slowest one decides. */
    static Duration longest(List<DraftTarget> targets, DraftLimits under, boolean withNodeFailures) {
        var modes = withNodeFailures ? List.of(FailureMode.ABRUPT, FailureMode.SILENT) : List.of(FailureMode.ABRUPT);
        return targets.stream()
                .flatMap(target -> modes.stream().flatMap(mode -> under.after(mode, target).stream()))
                .reduce(USUAL_LIMIT, ComparableUtils::max);
    }

    /** The limit that fits every fault. */
    DraftLimit longest() {
        return longest;
    }

    /** The single pod whose node failure makes that limit so long; empty if another fault needs it. */
    Optional<DraftTarget> slowestToReplace() {
        return targets.stream()
                .filter(target -> target.single()
                        && limits.after(FailureMode.SILENT, target).equals(Optional.of(longest.time())))
                .findFirst();
    }

    boolean isStuck(DraftTarget target) {
        return limits.after(FailureMode.SILENT, target).isEmpty();
    }

    boolean anyIsStuck() {
        return !stuck.isEmpty();
    }

    /** Whether its other pods can serve at once while one stops. */
    boolean isReplicated(DraftTarget target) {
        return target.pods().isPresent() && !target.single() && !target.isStore() && !isStuck(target);
    }

    /** Whether that holds for whatever a node may have. */
    boolean allAreReplicated() {
        return interruptible.isEmpty();
    }

    DraftExperiment crash(DraftTarget target) {
        return ofPods(DraftEvent.CRASH, target, restart(target));
    }

    DraftExperiment stop(DraftTarget target) {
        return ofPods(DraftEvent.STOP, target, planned(target));
    }

    /** A store's rollout is a series of failovers, which one recovery time cannot describe. It gets one of them. */
    DraftExperiment replacement(DraftTarget target) {
        return target.canRollOut() && (target.single() || !target.isStore()) ? rollout(target) : stop(target);
    }

    DraftExperiment rollout(DraftTarget target) {
        return ofPods(DraftEvent.ROLLOUT, target, planned(target)).aimedAt(target.keysOfOwner());
    }

    private static DraftExperiment ofPods(DraftEvent event, DraftTarget target, DraftLimit limit) {
        return new DraftExperiment(event, target, Hold.oneShot(), limit)
                .noting(
                        target.single()
                                ? List.of("Only one pod serves " + target.name()
                                        + ", so the limit allows for its restart.")
                                : List.of());
    }

    private DraftLimit planned(DraftTarget target) {
        return isReplicated(target) ? DraftLimit.PLANNED : restart(target);
    }

    private DraftLimit restart(DraftTarget target) {
        return limits.after(FailureMode.ABRUPT, target)
                .map(DraftLimit::recovery)
                .orElse(longest);
    }

    /** A pod that cannot leave its node would stay down during a drain. An eviction lets it return. */
    DraftExperiment drain(DraftTarget target) {
        var limit = allAreReplicated() ? DraftLimit.PLANNED : DraftLimit.recovery(longest(targets, limits, false));
        var experiment = anyIsStuck()
                ? new DraftExperiment(DraftEvent.EVICTION, target, Hold.oneShot(), limit)
                : new DraftExperiment(DraftEvent.DRAIN, target, DeclaredExperiments.USUAL_HOLD, limit);
        return experiment.noting(
                allAreReplicated()
                        ? List.of()
                        : List.of("The node may have a pod of " + Words.first(3, interruptible)
                                + ", so the limit allows for a restart."));
    }

    DraftExperiment nodeFailure(DraftTarget target) {
        if (isStuck(target)) {
            return new DraftExperiment(
                            DraftEvent.NODE_FAILURE,
                            target,
                            Hold.holdFor(SHORT_FAULT),
                            DraftLimit.recovery(USUAL_LIMIT))
                    .noting(List.of(
                            target.single()
                                    ? "Expect BROKEN: only one pod serves " + target.name()
                                            + ", and it cannot leave a failed node."
                                    : "Expect BROKEN: a ReadWriteOnce claim keeps all pods of " + target.name()
                                            + " on one node.",
                            "If that is acceptable, promise recoveryAfterHealing instead of recoveryTime."));
        }
        return new DraftExperiment(DraftEvent.NODE_FAILURE, target, DeclaredExperiments.USUAL_HOLD, longest)
                .noting(
                        anyIsStuck()
                                ? List.of("Expect BROKEN if that node also has the only pod of " + Words.first(3, stuck)
                                        + ".")
                                : List.of());
    }

    DraftExperiment inFlight(DraftTarget database) {
        var failover = limits.after(FailureMode.SILENT, database);
        var time = ComparableUtils.max(longest.time(), failover.orElse(BOOT.plus(DraftLimits.probeDelay(database))));
        var experiment = failover.isPresent()
                ? new DraftExperiment(
                        DraftEvent.IN_FLIGHT, database, DeclaredExperiments.USUAL_HOLD, DraftLimit.recovery(time))
                : new DraftExperiment(
                        DraftEvent.IN_FLIGHT, database, Hold.holdFor(USUAL_LIMIT), DraftLimit.afterHealing(time));
        return experiment
                .aimedAt(database.keys() + ", inFlight: true")
                .noting(List.of(
                        "Finds connection pools that hang. It needs a client whose requests make the application query "
                                + database.name() + "."));
    }

    DraftExperiment zoneFailure(DraftTarget target) {
        return new DraftExperiment(DraftEvent.ZONE_FAILURE, target, DeclaredExperiments.USUAL_HOLD, longest);
    }

    DraftExperiment standbyFailure(DraftTarget group) {
        return new DraftExperiment(DraftEvent.STANDBY_FAILURE, group, DeclaredExperiments.USUAL_HOLD, restart(group))
                .aimedAt("follower: " + YamlText.of(group.name()));
    }
}
