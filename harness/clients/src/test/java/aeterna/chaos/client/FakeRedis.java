package aeterna.chaos.client;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import javax.net.ServerSocketFactory;

/** A server of Redis's protocol over a map, three keys a page. */
public final class FakeRedis implements AutoCloseable {
    public static final String HANGS_UP = "hangs up";
    static final String SILENT = "silent";
    private static final int PAGE = 3;

    public final Map<String, String> keys =
            new TreeMap<>(Map.of("dragonfly-operator:promotion", "4 aeterna-dragonfly-1"));
    public final AtomicInteger connections = new AtomicInteger();
    public volatile String trouble = "";
    public volatile String role = "master";

    /** What a client must say with AUTH first: a password, or a user and a password; empty where all may come in. */
    public volatile String login = "";

    /** Commands that its ACL forbids. */
    public volatile Set<String> forbidden = Set.of();

    /** Fixed responses by a command's first words: a list, a number, a string, or an error that starts with a dash. */
    public final Map<String, Object> scripted = new ConcurrentHashMap<>();

    public final Queue<String> heard = new ConcurrentLinkedQueue<>();

    private final Queue<Socket> clients = new ConcurrentLinkedQueue<>();
    private final ServerSocket server;
    private final Thread accepting;

    public FakeRedis() {
        this(ServerSocketFactory.getDefault());
    }

    public FakeRedis(ServerSocketFactory sockets) {
        try {
            server = sockets.createServerSocket(0, 50, InetAddress.getLoopbackAddress());
        } catch (IOException noPort) {
            throw new UncheckedIOException(noPort);
        }
        accepting = start(() -> {
            while (true) {
                var client = server.accept();
                connections.incrementAndGet();
                clients.add(client);
                start(() -> serve(client));
            }
        });
    }

    public int port() {
        return server.getLocalPort();
    }

    void closeConnections() {
        clients.forEach(IdleConnections::discard);
    }

    private interface Work {
        void run() throws IOException;
    }

    private static Thread start(Work work) {
        var thread = new Thread(() -> {
            try {
                work.run();
            } catch (IOException ended) {
                // The other side, or the test, is done.
            }
        });
        thread.setDaemon(true);
        thread.start();
        return thread;
    }

    private void serve(Socket client) throws IOException {
        try (client) {
            var in = new BufferedReader(new InputStreamReader(client.getInputStream(), StandardCharsets.UTF_8));
            var known = login.isEmpty();
            for (var line = in.readLine(); line != null; line = in.readLine()) {
                var command = new ArrayList<String>();
                for (var left = Integer.parseInt(line.substring(1)); left > 0; left--) {
                    in.readLine();
                    command.add(in.readLine());
                }
                if (trouble.equals(HANGS_UP)) {
                    return;
                }
                known |= command.equals(List.of(("AUTH " + login).split(" ")));
                if (!trouble.equals(SILENT)) {
                    client.getOutputStream()
                            .write((known ? answer(command) : refused(command)).getBytes(StandardCharsets.UTF_8));
                }
            }
        }
    }

    private static String refused(List<String> command) {
        return command.get(0).equals("AUTH")
                ? "-WRONGPASS invalid username-password pair or user is disabled.\r\n"
                : "-NOAUTH Authentication required.\r\n";
    }

    private static String encoded(Object value) {
        if (value instanceof List<?> list) {
            return "*" + list.size() + "\r\n"
                    + list.stream().map(FakeRedis::encoded).collect(Collectors.joining());
        }
        if (value instanceof String text) {
            return text.startsWith("-") ? text + "\r\n" : bulk(text);
        }
        return ":" + value + "\r\n";
    }

    private synchronized String answer(List<String> command) {
        heard.add(command.get(0));
        for (var response : scripted.entrySet()) {
            if (String.join(" ", command).startsWith(response.getKey())) {
                return encoded(response.getValue());
            }
        }
        if (forbidden.contains(command.get(0))) {
            return "-NOPERM this user has no permissions to run the '" + command.get(0) + "' command\r\n";
        }
        return switch (command.get(0)) {
            case "SET" -> set(command.get(1), command.get(2));
            case "GET" -> keys.containsKey(command.get(1)) ? bulk(keys.get(command.get(1))) : "$-1\r\n";
            case "EVAL" -> keys.replace(command.get(3), command.get(4), command.get(5)) ? ":1\r\n" : ":0\r\n";
            case "AUTH" -> "+OK\r\n";
            case "CLIENT" -> bulk("id=3 addr=10.42.0.1:51000 laddr=10.42.0.7:6379 fd=8 name=\n");
            case "INFO" -> bulk("# Replication\r\nrole:" + role + "\r\n");
            case "UNLINK" -> {
                if (role.equals("slave")) {
                    yield "-READONLY You can't write against a read only replica.\r\n";
                }
                yield ":"
                        + command.stream()
                                .skip(1)
                                .filter(key -> keys.remove(key) != null)
                                .count() + "\r\n";
            }
            case "SCAN" -> page(Integer.parseInt(command.get(1)), command.get(command.indexOf("MATCH") + 1));
            default -> "-ERR unknown command " + command.get(0) + "\r\n";
        };
    }

    private String set(String key, String value) {
        if (!trouble.isEmpty()) {
            return trouble + "\r\n";
        }
        keys.put(key, value);
        return "+OK\r\n";
    }

    /** The cursor counts the pages of what there was at first; what is removed meanwhile is passed over, as Redis does. */
    private String page(int cursor, String pattern) {
        var prefix = pattern.substring(0, pattern.length() - 1);
        if (cursor == 0) {
            scanned = List.copyOf(keys.keySet());
        }
        var from = cursor * PAGE;
        var to = Math.min(from + PAGE, scanned.size());
        var found = scanned.subList(from, to).stream()
                .filter(key -> key.startsWith(prefix))
                .toList();
        var text = new StringBuilder(
                "*2\r\n" + bulk(to == scanned.size() ? "0" : String.valueOf(cursor + 1)) + "*" + found.size() + "\r\n");
        found.forEach(key -> text.append(bulk(key)));
        return text.toString();
    }

    private List<String> scanned = List.of();

    private static String bulk(String text) {
        return "$" + text.length() + "\r\n" + text + "\r\n";
    }

    @Override
    public void close() throws IOException {
        server.close();
        try {
            // Until that call has returned, the kernel still lets somebody in.
            accepting.join();
        } catch (InterruptedException stopped) {
            Thread.currentThread().interrupt();
        }
    }
}
