package aeterna.chaos.wiring.testbed;

import aeterna.chaos.cluster.Testbed;
import aeterna.chaos.journal.Journal;
import aeterna.chaos.model.Mark;
import aeterna.chaos.model.Problem;
import java.util.List;

/**
 * Records in the journal that a run has started in an existing cluster. The key is the cluster's UID, because the context may point to
 * another cluster by the time of the cleanup.
 *
 * @param cluster the uid of its namespace {@code kube-system}
 */
public record ExistingClusterRun(Journal journal, String cluster) {
    private static final String END = "kubectl delete jobs -n " + Mark.NAMESPACE + " -l " + Mark.RUN;

    /** For the owner, who may not have the harness. */
    public static final String HOW_TO_END = "the cluster's owner can stop this run at any time with: " + END;

    /** The command that ends one run and removes all that it made, by its label's value. */
    public static String end(String run) {
        return END + "=" + run;
    }

    /** Writes it down, before anything is made there. */
    public static ExistingClusterRun begin(Journal journal, Testbed testbed) {
        var run = new ExistingClusterRun(journal, testbed.cluster().uid());
        journal.announce(run.cluster, "a run in the context " + testbed.name(), List.of());
        return run;
    }

    /** All that it made is removed. */
    public void end() {
        journal.heal(cluster, undo -> {});
    }

    /**
     * Refuses when a run in this context was in another cluster, and never ended.
     *
     * @param context under which its faults are in the journal: they are where the run is
     */
    public void demandNoOther(String context) {
        journal.open().stream()
                .filter(run -> !run.testbed().equals(cluster) && !run.testbed().equals(context))
                .findFirst()
                .ifPresent(other -> {
                    throw new Problem(
                            "the context points to the cluster " + cluster + ", but " + other.fault() + " ("
                                    + other.wallTime() + ") left objects in the cluster " + other.testbed(),
                            "Specify a context for that cluster. If it no longer exists, delete " + journal.file()
                                    + ".");
                });
    }
}
