package aeterna.chaos.cluster.existing;

import aeterna.chaos.cluster.Access;
import aeterna.chaos.cluster.Cluster;
import aeterna.chaos.model.Problem;
import aeterna.chaos.model.Words;
import java.nio.file.Path;
import java.util.concurrent.Semaphore;
import java.util.function.Supplier;

/**
 * The Kubernetes API of a cluster that is not the harness's own, unguarded.
 *
 * @param context the context of the user's kubeconfig that leads there
 * @param kubeconfig a file that has it
 * @param access what may be done there
 */
public record ExistingClusterApi(String context, Path kubeconfig, Cluster cluster, Access access)
        implements AutoCloseable {
    /** How many requests its API server gets at once from one connection. */
    private static final int AT_ONCE = 5;

    public ExistingClusterApi {
        var turns = new Semaphore(AT_ONCE, true);
        cluster = RequestLimiter.of(Cluster.class, cluster, turns);
        access = RequestLimiter.of(Access.class, access, turns);
    }

    /**
     * What it answers to a question.
     *
     * @throws Problem when it does not answer, or refuses to
     */
    public <T> T ask(Supplier<T> question) {
        try {
            return question.get();
        } catch (Problem known) {
            throw known;
        } catch (RuntimeException refused) {
            throw new Problem(
                    "a request to the cluster of the context " + context + " failed: " + Words.of(refused),
                    "Run `./chaos doctor --context " + context + "` with your --stack to see what is missing.",
                    refused);
        }
    }

    @Override
    public void close() {
        cluster.close();
    }
}
