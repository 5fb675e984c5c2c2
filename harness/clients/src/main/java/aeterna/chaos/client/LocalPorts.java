package aeterna.chaos.client;

import java.io.IOException;
import java.net.Socket;

/**
 * The local port of the connection that each thread has last used. With the nodes' connection tracking, it shows which pod got a request.
 * Thread-safe.
 */
public final class LocalPorts {
    private final ThreadLocal<Integer> last = new ThreadLocal<>();
    private volatile boolean binding;

    /** From now on, a connection that is refused or times out has a port too. Each port is then reserved for a minute after its use. */
    public void includeFailedConnections() {
        binding = true;
    }

    /** Takes a new socket before it connects. Java reports no port after a failure, unless the socket was bound. */
    public Socket opening(Socket socket) throws IOException {
        if (binding) {
            try {
                socket.bind(null);
            } catch (IOException failed) {
                socket.close();
                throw failed;
            }
            using(socket);
        }
        return socket;
    }

    public void using(Socket socket) {
        last.set(socket.getLocalPort());
    }

    /** The port since the last call; 0 if there is none. */
    public int take() {
        var port = last.get();
        last.remove();
        return port == null ? 0 : Math.max(0, port);
    }
}
