package aeterna.chaos.session.testbed;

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

    /** Instructions for the cluster's owner, who may not have the harness. */
    public static final String HOW_TO_END = "the cluster's owner can stop this run at any time with: " + END;

    /** The command that stops the run with that label and deletes its objects. */
    public static String end(String run) {
        return END + "=" + run;
    }

    /** Records the run. Call it before creating anything in the cluster. */
    public static ExistingClusterRun begin(Journal journal, Testbed testbed) {
        var run = new ExistingClusterRun(journal, testbed.cluster().uid());
        journal.announce(run.cluster, "a run in the context " + testbed.name(), List.of());
        return run;
    }

    /** Records that the run's objects have been deleted. */
    public void end() {
        journal.heal(cluster, undo -> {});
    }

    /**
     * Rejects a context that pointed to another cluster during an unfinished run.
     *
     * @param context the name under which the journal has that run's faults
     */
    public void requireNoOther(String context) {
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
