package aeterna.chaos.client;

import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

/** A PostgreSQL server that answers every statement with one row of two columns. It serves one connection at a time. */
final class FakePostgres implements AutoCloseable {
    private static final int STARTUP = 3 << 16;
    private static final String COLUMN = "c\0" + "\0".repeat(6) + "\0\0\0\27" + "\0\4" + "\0".repeat(6);

    private final ServerSocket server = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
    final List<Socket> connections = new CopyOnWriteArrayList<>();

    /** Whether statements about the clients' table fail, as they do after its loss. */
    volatile boolean tableLost;

    FakePostgres() throws IOException {
        var thread = new Thread(() -> {
            while (!server.isClosed()) {
                try (var client = server.accept()) {
                    connections.add(client);
                    serve(new DataInputStream(client.getInputStream()), new DataOutputStream(client.getOutputStream()));
                } catch (IOException ended) {
                    // The client or the test has closed the connection.
                }
            }
        });
        thread.setDaemon(true);
        thread.start();
    }

    String address() {
        return "127.0.0.1:" + server.getLocalPort();
    }

    private void serve(DataInputStream in, DataOutputStream out) throws IOException {
        while (ByteBuffer.wrap(in.readNBytes(in.readInt() - 4)).getInt() != STARTUP) {
            // Declines encryption.
            out.write('N');
        }
        send(out, 'R', "\0\0\0\0");
        send(out, 'S', "server_version\0" + "18.0\0");
        send(out, 'Z', "I");
        while (true) {
            var type = in.readByte();
            var body = new String(in.readNBytes(in.readInt() - 4), StandardCharsets.UTF_8);
            if (tableLost && body.contains(SqlEndpoint.TABLE)) {
                send(out, 'E', "SERROR\0" + "C42P01\0" + "Mno such table\0\0");
                // After an error, the server skips all messages up to the next Sync.
                while (type != 'S') {
                    type = in.readByte();
                    in.skipNBytes(in.readInt() - 4L);
                }
            }
            switch (type) {
                case 'P' -> send(out, '1', "");
                case 'B' -> send(out, '2', "");
                case 'D' -> send(out, 'T', "\0\2" + COLUMN.repeat(2));
                case 'E' -> {
                    send(out, 'D', "\0\2" + ("\0\0\0\1" + "7").repeat(2));
                    send(out, 'C', "SELECT 1\0");
                }
                case 'Q' -> {
                    send(out, 'C', "SET\0");
                    send(out, 'Z', "I");
                }
                default -> send(out, 'Z', "I");
            }
        }
    }

    private static void send(DataOutputStream out, char type, String body) throws IOException {
        out.write(type);
        out.writeInt(body.length() + 4);
        out.writeBytes(body);
    }

    @Override
    public void close() throws IOException {
        server.close();
    }
}
