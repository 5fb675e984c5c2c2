package aeterna.chaos.aeterna.client;

import aeterna.chaos.client.ClientSession;
import aeterna.chaos.client.Endpoint;
import aeterna.chaos.client.Reply;
import aeterna.chaos.client.http.HttpOnce;
import aeterna.chaos.model.Op;
import aeterna.chaos.model.Op.Outcome;
import java.io.IOException;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import okhttp3.HttpUrl;
import okhttp3.Request;
import okhttp3.Response;

/**
 * An OPAL endpoint. Updates are published to any server, and one listener on each server must receive them.
 *
 * <p>A write publishes an update. It counts as stored when every listener has received it, or has fetched all data after reconnecting. A
 * read also publishes, and succeeds when every listener receives the update in time.
 */
public final class OpalEndpoint implements Endpoint {
    private static final Duration QUESTION = Duration.ofSeconds(3);

    /** The timeout for the listeners to connect and fetch all data. */
    private static final Duration JOINING = Duration.ofSeconds(10);

    /** A server subscribes to broadcasts only when its first client connects, so it can miss the first updates. */
    private static final int ATTEMPTS = 5;

    private static final Duration ATTEMPT = Duration.ofMillis(300);

    private final String name;
    private final HttpUrl any;
    private final List<HttpUrl> servers;
    private final AtomicLong probes = new AtomicLong();
    private final Updates updates;
    private int sessions;

    /**
     * @param name as in reports
     * @param any leads to any server, such as {@code http://127.0.0.1:30702}
     * @param servers each leads to one server
     */
    public OpalEndpoint(String name, String any, List<String> servers) {
        this(name, HttpUrl.get(any), servers.stream().map(HttpUrl::get).toList(), new Updates(false));
    }

    private OpalEndpoint(String name, HttpUrl any, List<HttpUrl> servers, Updates updates) {
        this.name = name;
        this.any = any;
        this.servers = servers;
        this.updates = updates;
    }

    /** An endpoint for servers that do not broadcast: an update counts as delivered once any one listener has it. */
    public OpalEndpoint withoutBackbone() {
        return new OpalEndpoint(name, any, servers, new Updates(true));
    }

    @Override
    public synchronized ClientSession open(Op.Connection connection) throws IOException, InterruptedException {
        if (sessions == 0) {
            updates.listen(IntStream.range(0, servers.size())
                    .mapToObj(number -> new OpalListener(
                            name + " " + number,
                            // Prefers its own server, and falls back to any.
                            List.of(servers.get(number), any),
                            updates))
                    .toList());
        }
        sessions++;
        var session = new OpalSession(new HttpOnce(connection));
        try {
            updates.awaitListeners(JOINING);
            return session;
        } catch (IOException | InterruptedException alone) {
            session.close();
            throw alone;
        }
    }

    private synchronized void leave() {
        sessions--;
        if (sessions == 0) {
            updates.hangUp();
        }
    }

    @Override
    public Map<String, Integer> storedKeys(String prefix) {
        return updates.knownToAll(prefix);
    }

    /** The servers pass updates on, and keep none. */
    @Override
    public boolean keepsKeys() {
        return false;
    }

    /** Forgets every update that was ever published here; the servers keep none. */
    public void forget() {
        updates.clear();
    }

    @Override
    public Reply ping() {
        var healthcheck = new Request.Builder()
                .url(any.newBuilder().addPathSegment("healthcheck").build())
                .build();
        return SingleRequests.ping(healthcheck, OpalEndpoint::answered);
    }

    /** Publishes through one server and listens on another. The reply is OK if the update arrives. */
    public Reply across(int from, int to) {
        var heard = new Updates(false);
        heard.listen(List.of(new OpalListener(name + " " + to, List.of(servers.get(to)), heard)));
        try (var http = new HttpOnce(Op.Connection.NEW)) {
            heard.awaitListeners(QUESTION);
            for (var attempt = 0; attempt < ATTEMPTS; attempt++) {
                var update = heard.register(probe());
                var published = publish(servers.get(from), http, update.key(), QUESTION);
                if (published.outcome() != Outcome.OK || update.knownWithin(ATTEMPT)) {
                    return published.ofRead();
                }
            }
            return Reply.fail("updates from server " + from + " do not reach a client of server " + to);
        } catch (IOException unreachable) {
            return Reply.fail(unreachable.getMessage());
        } catch (InterruptedException stopped) {
            Thread.currentThread().interrupt();
            return Reply.fail("interrupted");
        } finally {
            heard.hangUp();
        }
    }

    private String probe() {
        return "probe-" + probes.incrementAndGet();
    }

    private static Reply publish(HttpUrl server, HttpOnce http, String key, Duration within) {
        // OPAL's own clients would fetch the data from that address; an update carries no data itself.
        var entry = Map.of(
                "url",
                server.newBuilder().addPathSegment("healthcheck").build().toString(),
                "topics",
                List.of(OpalListener.TOPIC),
                "dst_path",
                "/chaos/" + key);
        var update = Map.of("id", key, "reason", "aeterna-chaos", "entries", List.of(entry));
        return http.send(
                new Request.Builder()
                        .url(server.newBuilder().addPathSegments("data/config").build())
                        .post(HttpOnce.json(update))
                        .build(),
                within,
                OpalEndpoint::answered);
    }

    private static Reply answered(Response response, String body) {
        if (response.code() == 200) {
            return Reply.ok("", 0);
        }
        var error = HttpOnce.said(response.code(), body);
        // 4xx refuses; 5xx can come in the middle of the work.
        return HttpOnce.refuses(response.code(), body) ? Reply.fail(error) : Reply.unknown(error);
    }

    @Override
    public String toString() {
        return name;
    }

    /** Tracks which listeners have received each update. */
    private static final class Updates implements OpalListener.Known {
        private final Map<String, Update> byKey = new ConcurrentHashMap<>();
        private final Set<String> refused = ConcurrentHashMap.newKeySet();
        private final boolean oneIsEnough;
        private volatile List<OpalListener> listeners = List.of();

        Updates(boolean oneIsEnough) {
            this.oneIsEnough = oneIsEnough;
        }

        void listen(List<OpalListener> those) {
            listeners = List.copyOf(those);
            those.forEach(OpalListener::start);
        }

        void awaitListeners(Duration timeout) throws IOException, InterruptedException {
            for (var listener : listeners) {
                if (!listener.joined(timeout)) {
                    throw new IOException("the client " + listener + " could not subscribe at any server");
                }
            }
        }

        void hangUp() {
            listeners.forEach(OpalListener::close);
            listeners = List.of();
        }

        Update register(String key) {
            var audience = Set.copyOf(listeners);
            var update = new Update(key, audience, oneIsEnough ? 1 : audience.size());
            byKey.put(key, update);
            return update;
        }

        void withdraw(Update update) {
            byKey.remove(update.key());
        }

        /** Fetches never include a refused update, so it counts only if a server delivered it. */
        void refuse(Update update) {
            refused.add(update.key());
        }

        Map<String, Integer> knownToAll(String prefix) {
            var keys = new TreeMap<String, Integer>();
            byKey.forEach((key, update) -> {
                if (key.startsWith(prefix) && (refused.contains(key) ? update.delivered() : update.known.isDone())) {
                    keys.put(key, update.copies());
                }
            });
            return keys;
        }

        void clear() {
            byKey.clear();
            refused.clear();
        }

        @Override
        public void heard(OpalListener listener, String key, int times) {
            var update = byKey.get(key);
            if (update != null) {
                update.learned(listener, times);
            }
        }

        /** Includes every registered update, because a publisher changes the data before it publishes. */
        @Override
        public Set<String> current() {
            return new HashSet<>(byKey.keySet());
        }

        @Override
        public void fetched(OpalListener listener, Set<String> keys) {
            keys.forEach(key -> heard(listener, key, 0));
        }
    }

    /**
     * One published update.
     *
     * @param audience the listeners that should receive it
     * @param enough how many of them must receive it
     * @param times each listener's deliveries over one connection; zero if it only fetched the update
     * @param known completes when enough listeners have it
     */
    private record Update(
            String key,
            Set<OpalListener> audience,
            int enough,
            Map<OpalListener, Integer> times,
            CompletableFuture<Void> known) {
        Update(String key, Set<OpalListener> audience, int enough) {
            this(key, audience, enough, new ConcurrentHashMap<>(), new CompletableFuture<>());
        }

        void learned(OpalListener listener, int heard) {
            times.merge(listener, heard, Math::max);
            if (audience.stream().filter(times::containsKey).count() >= enough) {
                known.complete(null);
            }
        }

        boolean delivered() {
            return times.values().stream().anyMatch(heard -> heard > 0);
        }

        int copies() {
            return times.values().stream().mapToInt(Integer::intValue).max().orElse(1) > 1 ? 2 : 1;
        }

        boolean knownWithin(Duration timeout) throws InterruptedException {
            try {
                known.get(timeout.toNanos(), TimeUnit.NANOSECONDS);
                return true;
            } catch (TimeoutException notYet) {
                return false;
            } catch (ExecutionException impossible) {
                throw new IllegalStateException(impossible);
            }
        }

        String missing() {
            return audience.stream()
                    .filter(listener -> !times.containsKey(listener))
                    .map(OpalListener::toString)
                    .sorted()
                    .collect(Collectors.joining(" and "));
        }
    }

    private final class OpalSession implements ClientSession {
        private final HttpOnce http;
        private boolean closed;

        OpalSession(HttpOnce http) {
            this.http = http;
        }

        @Override
        public Reply write(String key, Duration within) {
            var update = updates.register(key);
            var reply = publish(any, http, key, within);
            if (reply.outcome() == Outcome.FAIL) {
                updates.refuse(update);
            }
            return reply;
        }

        /** Can take twice the timeout, which is harmless because the reply is then late anyway. */
        @Override
        public Reply read(Duration within) {
            var update = updates.register(probe());
            try {
                var reply = publish(any, http, update.key(), within);
                if (reply.outcome() != Outcome.OK) {
                    return reply.ofRead();
                }
                return update.knownWithin(within)
                        ? reply
                        : Reply.fail("published, but not delivered to client " + update.missing());
            } catch (InterruptedException stopped) {
                Thread.currentThread().interrupt();
                return Reply.fail("interrupted");
            } finally {
                updates.withdraw(update);
            }
        }

        @Override
        public void close() {
            synchronized (this) {
                if (closed) {
                    return;
                }
                closed = true;
            }
            http.close();
            leave();
        }
    }
}
