package aeterna.chaos.client.redis;

import aeterna.chaos.client.CacheEndpoint;
import aeterna.chaos.client.IdleConnections;
import aeterna.chaos.client.Reply;
import aeterna.chaos.client.redis.RedisDiscovery.SlotOwners;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import java.util.regex.Pattern;
import redis.clients.jedis.HostAndPort;
import redis.clients.jedis.Protocol;
import redis.clients.jedis.exceptions.JedisException;

/** Remembers the primaries, and sends each request to the one for its key. Thread-safe. */
final class RedisRouter {
    /** The server has not run a command that it redirects, so following it is not a retry. */
    private static final Pattern REDIRECTION = Pattern.compile("(MOVED|ASK) \\d+ (\\S+:\\d{1,5})");

    private static final int REDIRECTIONS = 3;

    private final RedisDiscovery discovery;

    /** Several, because the Service may send some to a pod that is down. */
    private final Semaphore refreshes = new Semaphore(4);

    private final AtomicLong questions = new AtomicLong();
    private long answered;
    private volatile SlotOwners known;

    RedisRouter(RedisDiscovery discovery) {
        this.discovery = discovery;
    }

    SlotOwners refresh() {
        var question = questions.incrementAndGet();
        var owners = discovery.discover();
        synchronized (this) {
            if (question > answered) {
                answered = question;
                known = owners;
            }
        }
        return owners;
    }

    /** No request waits for it: as for an application, a Sentinel that is down is no outage while the primary is known. */
    void refreshInBackground() {
        if (refreshes.tryAcquire()) {
            inBackground(() -> {
                try {
                    refresh();
                } catch (JedisException unavailable) {
                    // The known primaries stay in use.
                } finally {
                    refreshes.release();
                }
            });
        }
    }

    static void inBackground(Runnable question) {
        var thread = new Thread(question, "redis-discovery");
        thread.setDaemon(true);
        thread.start();
    }

    /** One caller's link to each primary, such as a session. */
    final class PrimaryLinks<L extends AutoCloseable> {
        private final Map<HostAndPort, L> links = new ConcurrentHashMap<>();
        private final Function<RedisMember, L> open;
        private volatile boolean closed;

        PrimaryLinks(Function<RedisMember, L> open) {
            this.open = open;
        }

        /**
         * @param error a result's error; empty if it has none
         * @param unsent converts the result of a request that was not sent
         */
        <R> R send(String key, Function<L, R> request, Function<R, String> error, Function<Reply, R> unsent) {
            try {
                var owners = known == null ? refresh() : known;
                keepOnly(owners.primaries());
                var result = request.apply(
                        links.computeIfAbsent(owners.of(key), address -> open.apply(discovery.primary(address))));
                if (!error.apply(result).isEmpty()) {
                    refreshInBackground();
                }
                for (var followed = 0; followed < REDIRECTIONS; followed++) {
                    var redirection = REDIRECTION.matcher(error.apply(result));
                    if (!redirection.matches()) {
                        break;
                    }
                    var target = discovery.primary(HostAndPort.from(redirection.group(2)));
                    var link = open.apply(
                            redirection.group(1).equals("ASK")
                                    ? target.greeting(server -> server.executeCommand(Protocol.Command.ASKING))
                                    : target);
                    result = request.apply(link);
                    IdleConnections.discard(link);
                }
                return result;
            } catch (JedisException unreachable) {
                refreshInBackground();
                return unsent.apply(Reply.fail("not sent: " + CacheEndpoint.said(unreachable)));
            } finally {
                if (closed) {
                    close();
                }
            }
        }

        private void keepOnly(List<HostAndPort> primaries) {
            links.forEach((address, link) -> {
                if (!primaries.contains(address) && links.remove(address, link)) {
                    IdleConnections.discard(link);
                }
            });
        }

        void close() {
            closed = true;
            keepOnly(List.of());
        }
    }
}
