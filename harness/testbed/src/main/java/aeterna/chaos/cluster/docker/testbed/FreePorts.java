package aeterna.chaos.cluster.docker.testbed;

import aeterna.chaos.model.PortMapping;
import aeterna.chaos.model.Problem;
import aeterna.chaos.model.Progress;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.Set;
import java.util.function.Supplier;

/**
 * The host ports that are available to a new testbed.
 *
 * @param published the ports that Docker already publishes
 * @param here whether Docker runs on this host, so that local listeners conflict too
 */
record FreePorts(Set<Integer> published, boolean here) {
    private static final int ATTEMPTS = 3;

    /** Whether an error of the engine says that it could not publish a port. */
    static boolean wasTaken(String error) {
        return error.contains("port is already allocated") || error.contains("address already in use");
    }

    /** Repeats a creation whose ports another program took after they were chosen, such as a testbed that starts at the same time. */
    static <T> T retrying(Progress progress, Supplier<T> creation) {
        for (int attempt = 1; ; attempt++) {
            try {
                return creation.get();
            } catch (Problem failed) {
                if (attempt == ATTEMPTS || !wasTaken(failed.getMessage())) {
                    throw failed;
                }
                progress.report("another program took one of the testbed's ports; choosing the ports again");
            }
        }
    }

    boolean has(int port) {
        return !published.contains(port) && !(here && listens(port));
    }

    private static boolean listens(int port) {
        try (var own = new ServerSocket(port, 1, InetAddress.getLoopbackAddress())) {
            return !own.isBound();
        } catch (IOException refused) {
            // Only root can bind a privileged port, even a free one. Docker can, so test by connecting.
            return port >= PortMapping.PRIVILEGED || answers(port);
        }
    }

    private static boolean answers(int port) {
        try (var connection = new Socket(InetAddress.getLoopbackAddress(), port)) {
            return connection.isConnected();
        } catch (IOException refused) {
            return false;
        }
    }
}
