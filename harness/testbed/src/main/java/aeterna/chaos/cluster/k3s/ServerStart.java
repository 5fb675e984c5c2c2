package aeterna.chaos.cluster.k3s;

import java.time.Duration;
import org.testcontainers.containers.ContainerLaunchException;
import org.testcontainers.containers.wait.strategy.AbstractWaitStrategy;
import org.testcontainers.containers.wait.strategy.Wait;

/** Waits for the control plane to start. It tolerates a slow host, but fails early if the container exits. */
final class ServerStart extends AbstractWaitStrategy {
    private static final Duration BETWEEN = Duration.ofSeconds(10);

    /** Startup usually takes 30 s, but six minutes on a host with one slow CPU. */
    private static final int LOOKS = 60;

    @Override
    protected void waitUntilReady() {
        var announced =
                Wait.forLogMessage(".*Node controller sync successful.*", 1).withStartupTimeout(BETWEEN);
        for (int look = 1; look <= LOOKS; look++) {
            try {
                announced.waitUntilReady(waitStrategyTarget);
                return;
            } catch (ContainerLaunchException notYet) {
                if (!waitStrategyTarget.isRunning()) {
                    throw new ContainerLaunchException("the control plane exited");
                }
            }
        }
        throw new ContainerLaunchException("the control plane is not ready after "
                + BETWEEN.multipliedBy(LOOKS).toMinutes() + " min");
    }
}
