package aeterna.chaos.workload.queue;

import aeterna.chaos.client.ClientSession;
import aeterna.chaos.client.Endpoint;
import aeterna.chaos.client.ForwardingEndpoint;
import aeterna.chaos.client.QueueConsumer;
import aeterna.chaos.client.Replicas;
import aeterna.chaos.client.Reply;
import aeterna.chaos.client.Timeouts;
import aeterna.chaos.model.ClientOrigin;
import aeterna.chaos.model.Op;
import aeterna.chaos.model.Problem;
import aeterna.chaos.model.Recorder;
import aeterna.chaos.time.Timekeeper;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/** A queue's endpoint with a running consumer. Its read-back drains the queue, and finds only messages that were delivered. Thread-safe. */
public final class ConsumedEndpoint implements ForwardingEndpoint, AutoCloseable {
    private static final Duration STARTUP = Duration.ofSeconds(10);
    private static final Duration AGAIN = Duration.ofMillis(250);

    private final Endpoint delegate;
    private final boolean retains;
    private final ConsumerLoop consumer;
    private final Set<String> acknowledged = ConcurrentHashMap.newKeySet();

    private ConsumedEndpoint(Endpoint delegate, boolean retains, ConsumerLoop consumer) {
        this.delegate = delegate;
        this.retains = retains;
        this.consumer = consumer;
    }

    /** Starts a consumer on an endpoint that has a {@link Endpoint#queue}. */
    public static ConsumedEndpoint start(Endpoint endpoint, Duration deadline, Timekeeper time, Recorder recorder) {
        var queue = endpoint.queue().orElseThrow();
        var timeout = Timeouts.question(deadline);
        Supplier<QueueConsumer> subscribe = () -> {
            try {
                return queue.subscribe(timeout);
            } catch (Exception failed) {
                throw new Problem(
                        "the client " + endpoint + " cannot consume: " + failed.getMessage(),
                        "Check the broker's pods with `./chaos status`, and that the login may read.",
                        failed);
            }
        };
        var opened =
                time.eventually(STARTUP, AGAIN, subscribe::get, any -> true).orElseGet(subscribe);
        var loop = new ConsumerLoop(endpoint.clientOrigin().toString(), queue, opened, timeout, time, recorder);
        loop.start();
        return new ConsumedEndpoint(endpoint, queue.retainsMessages(), loop);
    }

    /** Completes when the messages that became due since the previous call have been delivered. */
    public CompletionStage<Reply> awaitDueMessages(Duration within) {
        return consumer.due().request(within);
    }

    @Override
    public Endpoint delegate() {
        return delegate;
    }

    @Override
    public ClientSession open(Op.Connection connection) throws Exception {
        var session = delegate.open(connection);
        return new ClientSession() {
            @Override
            public Reply write(String key, Duration within) {
                consumer.sending(key);
                var reply = session.write(key, within);
                if (reply.outcome() == Op.Outcome.OK) {
                    acknowledged.add(key);
                    consumer.due().acknowledged(key);
                }
                return reply;
            }

            @Override
            public Reply read(Duration within) {
                return session.read(within);
            }

            @Override
            public Reply readKey(String key, Duration within) {
                return session.readKey(key, within);
            }

            @Override
            public CompletionStage<Reply> deliver(Reply reply) {
                return session.deliver(reply);
            }

            @Override
            public void close() {
                session.close();
            }
        };
    }

    /** Repeated deliveries do not count as copies: they have a promise of their own. */
    @Override
    public Map<String, Integer> storedKeys(String prefix) throws Exception {
        if (retains) {
            return storedAndDelivered(prefix);
        }
        consumer.drain();
        return consumer.received().stream()
                .filter(key -> key.startsWith(prefix))
                .collect(Collectors.toMap(key -> key, key -> 1));
    }

    @Override
    public Map<String, Integer> storedKeys(String prefix, Predicate<String> wanted, int concurrency) throws Exception {
        return storedKeys(prefix);
    }

    /** The log is read first, so that all it returns precedes the end of the drain. */
    private Map<String, Integer> storedAndDelivered(String prefix) throws Exception {
        var stored = new HashMap<>(delegate.storedKeys(prefix));
        if (acknowledged.stream().noneMatch(key -> key.startsWith(prefix))) {
            // A search also reads the keys of earlier experiments, which are not owed to this consumer.
            return stored;
        }
        try {
            consumer.drain();
            stored.keySet()
                    .removeIf(key ->
                            acknowledged.contains(key) && !consumer.received().contains(key));
        } catch (InterruptedException stopped) {
            throw stopped;
        } catch (Exception unfinished) {
            // A consumer that is stuck must not hide what the log has lost.
            if (acknowledged.stream().filter(key -> key.startsWith(prefix)).allMatch(stored::containsKey)) {
                throw unfinished;
            }
        }
        return stored;
    }

    @Override
    public Optional<Replicas> replicas() {
        return delegate.replicas();
    }

    @Override
    public void close() {
        consumer.close();
    }

    @Override
    public ClientOrigin clientOrigin() {
        return delegate.clientOrigin();
    }

    @Override
    public String toString() {
        return delegate.toString();
    }
}
