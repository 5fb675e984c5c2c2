package aeterna.chaos.fault.change;

import java.util.List;

/** Deploys one version of a stack over another, as the stack's own tools would. */
public interface VersionStep {
    /** The objects that either direction may touch. */
    ChangeScope scope();

    /**
     * Runs once, while the earlier version is deployed and has no clients.
     *
     * @return the commands without {@code once} that neither direction will run, because they load data or fail when repeated
     */
    List<String> prepare() throws InterruptedException;

    /**
     * Deploys the later version, and returns when it is ready.
     *
     * @param restartReaders restarts the pods that still have an earlier configuration. It must run before the last wait
     * @throws Problem if the cluster or a tool refuses, or the version never becomes ready
     */
    void forward(Runnable restartReaders) throws InterruptedException;

    /** The same for the earlier version. */
    void back(Runnable restartReaders) throws InterruptedException;
}
