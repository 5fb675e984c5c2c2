package aeterna.chaos.cluster.existing;

import aeterna.chaos.cluster.Access;
import aeterna.chaos.cluster.Cluster;
import aeterna.chaos.format.Shell;
import aeterna.chaos.model.Problem;
import aeterna.chaos.model.Words;
import java.nio.file.Path;
import java.util.concurrent.Semaphore;
import java.util.function.Supplier;

/**
 * The Kubernetes API of an existing cluster, without the restrictions of {@link GuardedCluster}.
 *
 * @param kubeconfig a file that defines the context
 */
public record ExistingClusterApi(String context, Path kubeconfig, Cluster cluster, Access access)
        implements AutoCloseable {
    /** The maximum number of concurrent requests per connection. */
    private static final int AT_ONCE = 5;

    public ExistingClusterApi {
        var turns = new Semaphore(AT_ONCE, true);
        cluster = RequestLimiter.of(Cluster.class, cluster, turns);
        access = RequestLimiter.of(Access.class, access, turns);
    }

    /** Runs a request, and converts a failure to a {@link Problem}. */
    public <T> T ask(Supplier<T> question) {
        try {
            return question.get();
        } catch (Problem known) {
            throw known;
        } catch (RuntimeException refused) {
            throw new Problem(
                    "a request to the cluster of the context " + context + " failed: " + Words.of(refused),
                    "Run `./chaos doctor --context " + Shell.quote(context)
                            + "` with your --stack to see what is missing.",
                    refused);
        }
    }

    @Override
    public void close() {
        cluster.close();
    }
}
