package aeterna.chaos.workload.process;

import aeterna.chaos.client.IdleConnections;
import aeterna.chaos.cluster.UserProgram;
import aeterna.chaos.model.Problem;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.Arrays;
import java.util.Base64;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;

/**
 * Makes pod addresses reachable from this process. Each route is a port on the loopback interface, whose connections are carried over
 * the standard streams of {@code netops relay} on the control-plane node. It needs neither a published port nor the Kubernetes API.
 * Thread-safe.
 */
public final class PodRelay implements AutoCloseable {
    private static final int CHUNK = 16 * 1024;

    /** A client's requests in flight may all connect at once. */
    private static final int BACKLOG = 1024;

    /** How many chunks may wait for a client that does not read. Its connection is then closed. */
    private static final int UNREAD_CHUNKS = 4096;

    /** The relay drops what it has not sent when a connection closes, such as a write that expects no response. */
    private static final long LINGER_MILLIS = 500;

    private final ExecutorService threads = Executors.newCachedThreadPool(task -> {
        var thread = new Thread(task, "pod-relay");
        thread.setDaemon(true);
        return thread;
    });

    private final Map<String, RelayedSocket> sockets = new ConcurrentHashMap<>();
    private final AtomicLong ids = new AtomicLong();
    private final UserProgram.RunningProgram program;
    private volatile String failure;

    public PodRelay(UserProgram relay) {
        program = relay.start(new ProgramOutput(relay, this::printed, (code, how) -> fail(how)));
    }

    /** Opens a local port that leads to that address. */
    public RelayRoute route(String host, int port) {
        return route(() -> Optional.of(host), port);
    }

    /**
     * Opens a loopback port that leads to a port in the cluster.
     *
     * @param host gives the IP address for each new connection; without one, the connection is closed
     */
    public RelayRoute route(Supplier<Optional<String>> host, int port) {
        try {
            var route = new RelayRoute(
                    new ServerSocket(0, BACKLOG, InetAddress.getByAddress(new byte[] {127, 0, 0, 1})),
                    () -> host.get().map(ip -> (ip.contains(":") ? "[" + ip + "]" : ip) + ":" + port));
            threads.execute(route::accept);
            return route;
        } catch (IOException noPort) {
            throw new Problem(
                    "cannot open a local port: " + noPort.getMessage(), "Check the limit of open files.", noPort);
        }
    }

    private void printed(String line) {
        var words = line.split(" ", 3);
        var relayed = words.length == 3 ? sockets.get(words[1]) : null;
        if (relayed == null) {
            return;
        }
        if (words[0].equals("close")) {
            // After an EOF, the server's own last message says more.
            relayed.route().error.set(words[2].equals("EOF") ? null : words[2]);
            relayed.end();
        } else {
            relayed.receive(Base64.getDecoder().decode(words[2]));
        }
    }

    /** How the relay ended; empty while it runs. */
    public Optional<String> failure() {
        return Optional.ofNullable(failure);
    }

    private void fail(String how) {
        failure = how;
        sockets.values().forEach(relayed -> IdleConnections.discard(relayed.socket()));
    }

    @Override
    public void close() {
        fail("was stopped");
        program.close();
    }

    /** One connection. It has its own queue, so that a client that reads slowly does not delay the others. */
    private record RelayedSocket(
            Socket socket,
            RelayRoute route,
            BlockingQueue<byte[]> unread,
            CountDownLatch ended,
            AtomicBoolean unanswered) {
        void receive(byte[] chunk) {
            unanswered.set(false);
            if (!unread.offer(chunk)) {
                IdleConnections.discard(socket);
            }
        }

        void end() {
            receive(new byte[0]);
            ended.countDown();
        }

        void deliver() {
            try (socket) {
                for (var chunk = unread.take(); chunk.length > 0; chunk = unread.take()) {
                    socket.getOutputStream().write(chunk);
                }
            } catch (IOException gone) {
                // The client has closed the connection.
            } catch (InterruptedException stopped) {
                Thread.currentThread().interrupt();
            }
        }

        void linger() {
            try {
                var _ = ended.await(LINGER_MILLIS, TimeUnit.MILLISECONDS);
            } catch (InterruptedException stopped) {
                Thread.currentThread().interrupt();
            }
        }
    }

    /** A local port that leads to one address. */
    public final class RelayRoute implements AutoCloseable {
        private final ServerSocket server;
        private final Supplier<Optional<String>> target;
        private final AtomicReference<String> error = new AtomicReference<>();

        private RelayRoute(ServerSocket server, Supplier<Optional<String>> target) {
            this.server = server;
            this.target = target;
        }

        public InetSocketAddress socketAddress() {
            return new InetSocketAddress(server.getInetAddress(), server.getLocalPort());
        }

        /** The local host and port. */
        public String address() {
            return "127.0.0.1:" + server.getLocalPort();
        }

        /**
         * Why the latest connection broke, if the relay reported it since the last call.
         *
         * @throws IllegalStateException if the relay itself has ended, which must not pass for an unreachable pod
         */
        public Optional<String> takeError() {
            if (failure != null) {
                throw new IllegalStateException("the relay to the pods " + failure);
            }
            return Optional.ofNullable(error.getAndSet(null));
        }

        private void accept() {
            try {
                while (true) {
                    var socket = server.accept();
                    threads.execute(() -> target.get()
                            .ifPresentOrElse(
                                    address -> forward(socket, address), () -> IdleConnections.discard(socket)));
                }
            } catch (IOException closed) {
                IdleConnections.discard(server);
            }
        }

        private void forward(Socket socket, String address) {
            var id = Long.toString(ids.incrementAndGet());
            var relayed = new RelayedSocket(
                    socket, this, new LinkedBlockingQueue<>(UNREAD_CHUNKS), new CountDownLatch(1), new AtomicBoolean());
            sockets.put(id, relayed);
            program.send("open " + id + " " + address);
            threads.execute(relayed::deliver);
            try (socket) {
                socket.setTcpNoDelay(true);
                var buffer = new byte[CHUNK];
                for (int count;
                        failure == null && (count = socket.getInputStream().read(buffer)) > 0; ) {
                    relayed.unanswered().set(true);
                    program.send("data " + id + " " + Base64.getEncoder().encodeToString(Arrays.copyOf(buffer, count)));
                }
            } catch (IOException ended) {
                // The driver notices that its connection is closed.
            }
            if (relayed.unanswered().get()) {
                relayed.linger();
            }
            sockets.remove(id);
            relayed.end();
            program.send("close " + id);
        }

        @Override
        public void close() {
            IdleConnections.discard(server);
        }
    }
}
