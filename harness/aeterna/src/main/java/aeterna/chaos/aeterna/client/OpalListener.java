package aeterna.chaos.aeterna.client;

import aeterna.chaos.client.http.HttpOnce;
import aeterna.chaos.model.Op;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import okhttp3.HttpUrl;
import okhttp3.Request;
import okhttp3.Response;
import okhttp3.WebSocket;
import okhttp3.WebSocketListener;
import tools.jackson.core.JacksonException;

/**
 * Behaves like an OPAL client: it subscribes over a WebSocket and fetches all data. After a disconnect it does both again on any server.
 *
 * <p>It uses the JSON RPC protocol of fastapi_websocket_pubsub: it calls {@code subscribe}, and answers the server's {@code notify} calls.
 */
final class OpalListener implements AutoCloseable {
    /** The default topic of OPAL clients. */
    static final String TOPIC = "policy_data";

    /** Between two attempts to connect; OPAL's own client waits about as long at first. */
    private static final Duration PAUSE = Duration.ofMillis(200);

    /** The ping timeout. Without pings, a silent server would never be detected. */
    private static final Duration PING = Duration.ofSeconds(2);

    /** The timeout for connecting and subscribing, and for fetching. */
    private static final Duration TIMEOUT = Duration.ofSeconds(2);

    private static final int GOING_AWAY = 1001;
    private final String name;
    private final List<HttpUrl> servers;
    private final HttpOnce http = new HttpOnce(Op.Connection.NEW);
    private final Known known;
    private final CountDownLatch joined = new CountDownLatch(1);
    private final CountDownLatch closed = new CountDownLatch(1);
    private final Thread thread;

    /** Receives the listeners' events, on their threads. */
    interface Known {
        /**
         * An update was delivered.
         *
         * @param times the count on this connection; a redelivery after a move to another server is legitimate
         */
        void heard(OpalListener listener, String update, int times);

        /** The updates that a full fetch would include now. */
        Set<String> current();

        /** A full fetch completed, and included these updates. */
        void fetched(OpalListener listener, Set<String> updates);
    }

    /** @param servers where to connect to, in the order of preference */
    OpalListener(String name, List<HttpUrl> servers, Known known) {
        this.name = name;
        this.servers = List.copyOf(servers);
        this.known = known;
        thread = new Thread(this::listen, "opal listener " + name);
        thread.setDaemon(true);
    }

    void start() {
        thread.start();
    }

    /** Waits until it has subscribed and fetched everything for the first time; false when that takes longer. */
    boolean joined(Duration within) throws InterruptedException {
        return joined.await(within.toMillis(), TimeUnit.MILLISECONDS);
    }

    private void listen() {
        try {
            while (closed.getCount() > 0) {
                for (var server : servers) {
                    if (session(server)) {
                        // An established session ended: start again with the preferred server.
                        break;
                    }
                }
                closed.await(PAUSE.toMillis(), TimeUnit.MILLISECONDS);
            }
        } catch (InterruptedException stopped) {
            // Closed in the middle of a session, which has ended its connection.
            Thread.currentThread().interrupt();
        }
    }

    /** Listens at one server until it is cut off; false when it never got as far as listening. */
    private boolean session(HttpUrl server) throws InterruptedException {
        var conversation = new Conversation();
        var socket = http.converse(request(server, "ws"), PING, conversation);
        try {
            var served = conversation.subscribed.await(TIMEOUT.toMillis(), TimeUnit.MILLISECONDS)
                    && conversation.ended.getCount() > 0
                    && fetch(server);
            if (served) {
                joined.countDown();
                conversation.ended.await();
            }
            return served;
        } finally {
            socket.cancel();
        }
    }

    private static Request request(HttpUrl server, String path) {
        return new Request.Builder()
                .url(server.newBuilder().addPathSegments(path).build())
                .build();
    }

    private boolean fetch(HttpUrl server) {
        // Snapshot between subscribing and fetching: later updates arrive as notifications.
        var current = known.current();
        try {
            http.fetch(request(server, "data/config"), TIMEOUT);
        } catch (IOException unreachable) {
            return false;
        }
        known.fetched(this, current);
        return true;
    }

    @Override
    public void close() {
        closed.countDown();
        thread.interrupt();
        http.close();
    }

    @Override
    public String toString() {
        return name;
    }

    /** Handles the messages of one connection. */
    private final class Conversation extends WebSocketListener {
        final CountDownLatch subscribed = new CountDownLatch(1);
        final CountDownLatch ended = new CountDownLatch(1);
        private final Map<String, Integer> heard = new ConcurrentHashMap<>();

        @Override
        public void onOpen(WebSocket socket, Response response) {
            socket.send(HttpOnce.JSON.writeValueAsString(Map.of(
                    "request",
                    Map.of("method", "subscribe", "arguments", Map.of("topics", List.of(TOPIC)), "call_id", "1"))));
        }

        @Override
        public void onMessage(WebSocket socket, String text) {
            try {
                var message = HttpOnce.JSON.readTree(text);
                if (message.path("response").path("result").asBoolean(false)) {
                    subscribed.countDown();
                }
                var request = message.path("request");
                if (request.isObject()) {
                    // The server waits for this response before it notifies its next client.
                    socket.send(HttpOnce.JSON.writeValueAsString(Map.of(
                            "response",
                            Map.of(
                                    "call_id",
                                    request.path("call_id").asString(""),
                                    "result",
                                    "None",
                                    "result_type",
                                    "str"))));
                }
                if (request.path("method").asString("").equals("notify")) {
                    var update =
                            request.path("arguments").path("data").path("id").asString("");
                    known.heard(OpalListener.this, update, heard.merge(update, 1, Integer::sum));
                }
            } catch (JacksonException nonsense) {
                // A server whose messages cannot be read is given up.
                socket.close(GOING_AWAY, null);
                end();
            }
        }

        @Override
        public void onClosing(WebSocket socket, int code, String reason) {
            socket.close(code == 1005 || code == 1006 ? GOING_AWAY : code, null);
            end();
        }

        @Override
        public void onFailure(WebSocket socket, Throwable failure, Response response) {
            end();
        }

        private void end() {
            ended.countDown();
            // Ends the wait for a subscription that cannot come any more.
            subscribed.countDown();
        }
    }
}
