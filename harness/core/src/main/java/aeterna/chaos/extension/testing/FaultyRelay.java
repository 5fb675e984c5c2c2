package aeterna.chaos.extension.testing;

import java.io.IOException;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import org.apache.commons.lang3.function.FailableRunnable;

/** A TCP relay on loopback that can withhold a server's responses. Thread-safe. */
final class FaultyRelay implements AutoCloseable {
    /** What happens to the bytes that the server sends. */
    enum RelayMode {
        PASS,
        DISCARD,
        DISCONNECT,
        DISCONNECT_ONCE
    }

    final AtomicReference<RelayMode> mode = new AtomicReference<>(RelayMode.PASS);
    final AtomicInteger connections = new AtomicInteger();
    private final ServerSocket listener = new ServerSocket(0, 100, InetAddress.getByAddress(new byte[] {127, 0, 0, 1}));
    private final List<Socket> sockets = new CopyOnWriteArrayList<>();

    FaultyRelay(InetSocketAddress server) throws IOException {
        start(() -> {
            while (true) {
                var client = listener.accept();
                connections.incrementAndGet();
                sockets.add(client);
                start(() -> relay(client, server));
            }
        });
    }

    InetSocketAddress socketAddress() {
        return (InetSocketAddress) listener.getLocalSocketAddress();
    }

    String address() {
        return "127.0.0.1:" + listener.getLocalPort();
    }

    private void relay(Socket client, InetSocketAddress address) throws IOException {
        try (client;
                var server = new Socket(Proxy.NO_PROXY)) {
            server.connect(address);
            start(() -> {
                try (server) {
                    client.getInputStream().transferTo(server.getOutputStream());
                }
            });
            var responses = server.getInputStream();
            var buffer = new byte[8192];
            for (var count = responses.read(buffer); count >= 0; count = responses.read(buffer)) {
                if (mode.get() == RelayMode.DISCONNECT
                        || mode.compareAndSet(RelayMode.DISCONNECT_ONCE, RelayMode.PASS)) {
                    return;
                }
                if (mode.get() == RelayMode.PASS) {
                    client.getOutputStream().write(buffer, 0, count);
                }
            }
            if (mode.get() == RelayMode.DISCARD) {
                // The server's end of the stream is withheld too.
                client.getInputStream().transferTo(OutputStream.nullOutputStream());
            }
        }
    }

    private static void start(FailableRunnable<IOException> task) {
        var thread = new Thread(() -> {
            try {
                task.run();
            } catch (IOException closed) {
                // The client under test sees the closed connection.
            }
        });
        thread.setDaemon(true);
        thread.start();
    }

    @Override
    public void close() throws IOException {
        listener.close();
        for (var socket : sockets) {
            socket.close();
        }
    }
}
