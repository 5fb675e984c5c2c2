package aeterna.chaos.client.http;

import aeterna.chaos.client.EndpointTraits;
import aeterna.chaos.client.LocalPorts;
import aeterna.chaos.client.Redaction;
import aeterna.chaos.client.Reply;
import aeterna.chaos.client.ResponseMemory;
import aeterna.chaos.client.Timeouts;
import aeterna.chaos.model.Op;
import aeterna.chaos.model.Words;
import java.io.IOException;
import java.net.Proxy;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import okhttp3.Call;
import okhttp3.Connection;
import okhttp3.ConnectionPool;
import okhttp3.Dispatcher;
import okhttp3.EventListener;
import okhttp3.MediaType;
import okhttp3.OkHttpClient;
import okhttp3.Request;
import okhttp3.RequestBody;
import okhttp3.Response;
import okhttp3.WebSocket;
import okhttp3.WebSocketListener;
import tools.jackson.databind.json.JsonMapper;

/** Sends the HTTP requests of one client, each exactly once: no retries, redirects or parallel connection attempts. Thread-safe. */
public final class HttpOnce implements AutoCloseable {
    public static final JsonMapper JSON = JsonMapper.shared();

    private static final MediaType JSON_TEXT = MediaType.get("application/json");

    /** Request Timeout, Conflict, Precondition Failed, Failed Dependency, and a proxy's Client Closed Request. */
    private static final Set<Integer> INCONCLUSIVE = Set.of(408, 409, 412, 424, 499);

    private static final Pattern TAKEN = Pattern.compile("already|duplicate|unique", Pattern.CASE_INSENSITIVE);

    private final OkHttpClient http;
    private final Optional<Http2Connections> http2;
    private final Redaction redaction;
    private final LocalPorts ports = new LocalPorts();
    private final UnaryOperator<Duration> connectTimeout;
    /** Clients by timeouts. Building one costs more than a request. */
    private final Map<List<Duration>, OkHttpClient> clients = new ConcurrentHashMap<>();

    private volatile boolean oversizedSuccess;

    /** For plain HTTP/1.1. */
    public HttpOnce(Op.Connection connection) {
        this(connection, HttpTransport.PLAIN);
    }

    public HttpOnce(Op.Connection connection, HttpTransport transport) {
        this(connection, transport, Timeouts::connect);
    }

    /** For a read-back, whose long timeout is for a busy server and not for one that is gone. */
    public static HttpOnce forReadBack(HttpTransport transport) {
        return new HttpOnce(Op.Connection.REUSED, transport, any -> Timeouts.CONNECT);
    }

    private HttpOnce(Op.Connection connection, HttpTransport transport, UnaryOperator<Duration> connectTimeout) {
        this.connectTimeout = connectTimeout;
        http2 = transport.http2() ? Optional.of(new Http2Connections(connection)) : Optional.empty();
        redaction = transport.redaction();
        // A pool of size 0 makes every request open a connection.
        var kept = connection == Op.Connection.NEW ? 0 : EndpointTraits.DEFAULT.maxInFlight();
        var builder = transport.builder();
        var checksIdle = connection == Op.Connection.REUSED && !transport.http2();
        if (checksIdle) {
            ClosedConnections.replaceIn(builder);
        }
        http = builder.connectionPool(new ConnectionPool(kept, 5, TimeUnit.MINUTES))
                // A system proxy would be measured instead of the stack.
                .proxy(Proxy.NO_PROXY)
                .retryOnConnectionFailure(false)
                .followRedirects(false)
                .followSslRedirects(false)
                .fastFallback(false)
                .connectTimeout(Timeouts.CONNECT)
                .socketFactory(new HttpSockets(ports, checksIdle))
                .eventListener(new Departures(ports))
                .build();
    }

    public LocalPorts localPorts() {
        return ports;
    }

    /** Whether a request got a 2xx response that was over the size limit. */
    public boolean gotOversizedSuccess() {
        return oversizedSuccess;
    }

    /** Interprets a response. */
    @FunctionalInterface
    public interface Meaning {
        Reply of(Response response, String body);
    }

    /** Reads a response to its end. */
    @FunctionalInterface
    public interface ResponseReader<T> {
        T read(Response response) throws IOException;
    }

    public static RequestBody json(Object value) {
        return RequestBody.create(JSON.writeValueAsBytes(value), JSON_TEXT);
    }

    /** Without a complete response, the result is UNKNOWN, or FAIL when it was never sent. */
    public Reply send(Request bare, Duration within, Meaning meaning) {
        return exchange(
                bare,
                within,
                response -> ResponseMemory.readText(response, within, body -> meaning.of(response, body)));
    }

    /** Like {@link #send}, for a body that is not text. */
    public Reply exchange(Request bare, Duration within, ResponseReader<Reply> reader) {
        var departure = new Departure();
        var request = bare.newBuilder().tag(Departure.class, departure).build();
        try {
            return redaction.reply(call(within(within, connectTimeout.apply(within)), request, response -> {
                departure.status = response.code();
                return reader.read(response);
            }));
        } catch (ResponseMemory.TooLarge tooLarge) {
            oversizedSuccess |= departure.status / 100 == 2;
            return Reply.unknown("HTTP " + departure.status + ": " + tooLarge.getMessage());
        } catch (IOException broken) {
            var error = redaction.of((departure.status == 0
                            ? broken.getClass().getSimpleName()
                            : "HTTP " + departure.status + " with a truncated body")
                    + ": " + broken.getMessage());
            return departure.left ? Reply.unknown(error) : Reply.fail("not sent: " + error);
        }
    }

    private <T> T call(OkHttpClient client, Request request, ResponseReader<T> reader) throws IOException {
        Http2Connections.HttpExchange<T> exchange = chosen -> {
            var call = chosen.newCall(request);
            try (var response = call.execute()) {
                try {
                    return reader.read(response);
                } catch (IOException unread) {
                    // Otherwise, closing the response reads on, to keep the connection.
                    call.cancel();
                    throw unread;
                }
            }
        };
        return http2.isPresent() ? http2.get().run(client, exchange) : exchange.with(client);
    }

    /** Returns the response body, and throws unless the status is 200. */
    public String fetch(Request request, Duration within) throws IOException {
        return call(within(within, Timeouts.CONNECT), request, response -> {
            var text = ResponseMemory.readText(response, within, body -> body);
            if (response.code() != 200) {
                var answer = redaction.of(said(response.code(), text));
                throw new IOException(request.method() + " " + request.url() + " answered " + answer);
            }
            return text;
        });
    }

    static boolean notFound(int code) {
        return code == 404 || code == 410;
    }

    /** Opens a WebSocket. {@code ping} is both the interval and the timeout of its pings. */
    public WebSocket converse(Request request, Duration ping, WebSocketListener listener) {
        return http.newBuilder().pingInterval(ping).build().newWebSocket(request, listener);
    }

    /** A client for any number of responses that never end. The caller cancels them. */
    public OkHttpClient streaming(Duration deadline) {
        var dispatcher = new Dispatcher(http.dispatcher().executorService());
        dispatcher.setMaxRequests(Integer.MAX_VALUE);
        dispatcher.setMaxRequestsPerHost(Integer.MAX_VALUE);
        return http.newBuilder()
                .dispatcher(dispatcher)
                .connectTimeout(Timeouts.connect(deadline))
                .readTimeout(Duration.ZERO)
                .webSocketCloseTimeout(deadline)
                .build();
    }

    /** A response's status and the start of its body, or the title of an HTML page, for errors. */
    public static String said(int code, String body) {
        var text = HtmlPage.summary(body)
                .map(title -> title.replaceFirst("^" + code + "\\b\\W*", ""))
                .orElse(body);
        return "HTTP " + code + (text.isBlank() ? "" : " " + Words.shortened(text, 160));
    }

    /**
     * Whether an answer says that a write had no effect. That is what 4xx means, except where the request may have been cut short or
     * repeated on its way: the key was new, so only this very request can have taken it.
     */
    public static boolean refuses(int code, String body) {
        return code / 100 == 4
                && !INCONCLUSIVE.contains(code)
                && !TAKEN.matcher(body).find();
    }

    /** A client with those timeouts that shares the connection pool. */
    private OkHttpClient within(Duration within, Duration connect) {
        return clients.computeIfAbsent(
                List.of(within, connect),
                // One timer for the whole call: timed reads and writes cost three system calls each instead of one.
                _ -> http.newBuilder()
                        .readTimeout(Duration.ZERO)
                        .writeTimeout(Duration.ZERO)
                        .connectTimeout(connect)
                        .callTimeout(within)
                        .build());
    }

    @Override
    public void close() {
        http.dispatcher().executorService().shutdown();
        http.connectionPool().evictAll();
        http2.ifPresent(Http2Connections::close);
    }

    /** Whether any byte of a request went out: before that, it certainly had no effect. */
    private static final class Departure {
        volatile boolean left;

        /** The status of its response; 0 until that arrives. */
        int status;
    }

    private static final class Departures extends EventListener {
        private final LocalPorts ports;

        Departures(LocalPorts ports) {
            this.ports = ports;
        }

        @Override
        public void connectionAcquired(Call call, Connection connection) {
            ports.using(connection.socket());
        }

        @Override
        public void requestHeadersStart(Call call) {
            var departure = call.request().tag(Departure.class);
            if (departure != null) {
                departure.left = true;
            }
        }
    }
}
