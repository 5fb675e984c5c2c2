package aeterna.chaos.check;

import aeterna.chaos.check.cluster.NeverTwoPrimaries;
import aeterna.chaos.check.cluster.SingleLeader;
import aeterna.chaos.check.data.LedgerPromise;
import aeterna.chaos.check.data.NoAcknowledgedWriteLost;
import aeterna.chaos.check.data.NoWrongRead;
import aeterna.chaos.model.Finding;
import aeterna.chaos.model.History;
import aeterna.chaos.model.Op;
import aeterna.chaos.model.Promise;
import aeterna.chaos.model.PromiseIds;
import aeterna.chaos.model.Verdict;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** What is judged in every experiment, whether it was promised or not. A check appears among the findings only if it failed. */
public final class ImplicitChecks {
    /** Their ids. */
    public static final List<String> IDS = List.of(
            "noDataLoss",
            "noDuplicateWrites",
            "noRefusedWriteStored",
            "noWrongRead",
            "singlePrimary",
            "singleLeader",
            "faultCompletes",
            "healthyAtEnd",
            "latencyRestored",
            PromiseIds.OPERATIONS);

    private ImplicitChecks() {}

    /** The safety checks that no declared promise replaces. */
    public static List<Promise> safety(History history, List<Finding> declared) {
        var checks = new ArrayList<Promise>(List.of(
                LedgerPromise.NO_DUPLICATES, LedgerPromise.NO_REFUSED_STORED, new NoWrongRead(), new SingleLeader("")));
        var windows = named(declared, LossWindowWithin.ID).map(Finding::id).toList();
        if (!windows.contains(LossWindowWithin.ID)) {
            checks.add(new NoAcknowledgedWriteLost(windows.stream()
                    .map(id -> id.substring(LossWindowWithin.ID.length() + 1))
                    .collect(Collectors.toSet())));
        }
        if (named(declared, "singlePrimary").findAny().isEmpty()) {
            history.all(Op.class)
                    .filter(op -> op.acknowledged() && op.timeline() > 0)
                    .map(Op::client)
                    .map(history.endpoints())
                    .distinct()
                    .forEach(endpoint -> checks.add(new NeverTwoPrimaries(endpoint)));
        }
        checks.add(new FaultCompletes());
        checks.removeIf(
                check -> declared.stream().anyMatch(finding -> finding.id().equals(check.id())));
        return checks;
    }

    /** The checks of the final state, without what a BROKEN promise reports already. */
    public static List<Promise> finalState(List<Finding> declared) {
        var down = broken(declared, "recoveryTime", "recoveryAfterHealing");
        // The runner may give up on the clients before the time that is promised for redundancy has passed.
        var pending = down && named(declared, "redundancyTime").anyMatch(finding -> finding.verdict() == Verdict.VOID);
        var healthy = new HealthyAtEnd(!broken(declared, "redundancyTime") && !pending, !down);
        var operations = new OperationsKeepWorking(!down);
        return named(declared, "latency").findAny().isPresent()
                ? List.of(operations, healthy)
                : List.of(operations, healthy, new LatencyRestored());
    }

    /**
     * How much longer to observe before latency can be judged; empty if it is back near its baseline when the history ends.
     *
     * @param extensions how often the observation was extended already
     */
    public static Optional<Duration> latencyUndecided(History history, int extensions) {
        return LatencyRestored.undecided(history, extensions);
    }

    private static boolean broken(List<Finding> declared, String... ids) {
        return named(declared, ids).anyMatch(finding -> finding.verdict() == Verdict.BROKEN);
    }

    /** The findings of the promises with these ids, and of their variants. */
    static Stream<Finding> named(List<Finding> declared, String... ids) {
        return declared.stream().filter(finding -> Stream.of(ids).anyMatch(id -> PromiseIds.covers(id, finding.id())));
    }
}
