package aeterna.chaos.driver.amqp;

import aeterna.chaos.client.ClientOperation;
import aeterna.chaos.client.ClientSession;
import aeterna.chaos.client.CustomEndpoint;
import aeterna.chaos.client.EndpointSpec;
import aeterna.chaos.client.MessageQueue;
import aeterna.chaos.client.QueueConsumer;
import aeterna.chaos.client.QueueMessage;
import aeterna.chaos.client.Reply;
import aeterna.chaos.client.Timeouts;
import aeterna.chaos.model.Op;
import aeterna.chaos.time.Clock;
import java.io.IOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicBoolean;

/** A client's queue on a broker. Thread-safe. */
final class AmqpEndpoint implements CustomEndpoint, MessageQueue, AutoCloseable {
    /** A poll waits for 100 ms. */
    private static final long POLLS_PER_SECOND = 10;

    private final AmqpBroker broker;
    private final EndpointSpec client;
    private final Clock clock;
    private final AmqpQueue queue;

    /** Health checks run during an experiment, and must not take messages from its consumer. */
    private final AmqpQueue checks;

    private final AtomicBoolean consuming = new AtomicBoolean();

    AmqpEndpoint(EndpointSpec client, Clock clock) {
        this.clock = clock;
        this.client = client;
        broker = new AmqpBroker(client);
        // Probes and simultaneous runs must not receive each other's messages.
        var id = UUID.randomUUID().toString().substring(0, 8);
        queue = AmqpQueue.of(client, id);
        checks = AmqpQueue.of(client, id + ".check");
    }

    private <T> T once(AmqpLink.ChannelWork<T> work) throws IOException {
        try (var link = new AmqpLink(broker)) {
            return link.call(timeout(), work);
        }
    }

    @Override
    public ClientSession open(Op.Connection connection) throws IOException {
        once(queue::declareWithReads);
        return new AmqpSession(broker, queue, connection, clock);
    }

    @Override
    public Reply ping() {
        try {
            once(channel -> {
                queue.declareWithReads(channel);
                return queue.read(channel);
            });
            return Reply.ok(broker.leader(queue.name(), timeout()), 0);
        } catch (IOException failed) {
            return Reply.fail(failed.getMessage());
        }
    }

    @Override
    public synchronized Reply prove(String written, String neverWritten) {
        try {
            return once(channel -> {
                checks.declare(channel);
                channel.confirmSelect();
                checks.publish(channel, written);
                channel.waitForConfirmsOrDie();
                for (var got = channel.basicGet(checks.name(), false);
                        got != null;
                        got = channel.basicGet(checks.name(), false)) {
                    var key = checks.key(got.getProps(), got.getBody());
                    channel.basicAck(got.getEnvelope().getDeliveryTag(), false);
                    if (key.equals(written)) {
                        return Reply.ok("", 0);
                    }
                }
                return Reply.fail("a confirmed message did not arrive in " + checks.name());
            });
        } catch (IOException failed) {
            return Reply.fail(failed.getMessage());
        }
    }

    /** Receives all messages and acknowledges none, so the broker requeues them. */
    @Override
    public Map<String, Integer> storedKeys(String prefix) throws IOException {
        var found = new HashMap<String, Integer>();
        try (var consumer = consumer(0)) {
            consumer.markEnd(timeout());
            var empty = 0;
            while (!consumer.reachedEnd(timeout())) {
                var batch = consumer.poll(Integer.MAX_VALUE, timeout());
                batch.stream()
                        .map(QueueMessage::key)
                        .filter(key -> key.startsWith(prefix))
                        .forEach(key -> found.merge(key, 1, Integer::sum));
                empty = batch.isEmpty() ? empty + 1 : 0;
                if (empty > timeout().toSeconds() * POLLS_PER_SECOND) {
                    throw new IOException("the queue " + queue.name() + " stopped delivering before its end");
                }
            }
        }
        return found;
    }

    /** A purge is not enough: a quorum queue that was declared while the cluster was forming has too few members. */
    @Override
    public synchronized void deleteAll() throws IOException {
        for (var own : List.of(checks, queue.forReads(), queue)) {
            once(channel -> channel.queueDelete(own.name()));
        }
    }

    @Override
    public Optional<MessageQueue> queue() {
        return Optional.of(this);
    }

    @Override
    public boolean retainsMessages() {
        return false;
    }

    @Override
    public boolean confirmsSends() {
        return queue.confirms();
    }

    @Override
    public QueueConsumer subscribe(Duration within) throws IOException {
        var consumer = consumer(AmqpConsumer.PREFETCH);
        try {
            consumer.connect(within);
            return consumer;
        } catch (IOException failed) {
            consumer.close();
            throw failed;
        }
    }

    /** Two consumers would each report the other's share as lost. */
    private AmqpConsumer consumer(int prefetch) throws IOException {
        if (!consuming.compareAndSet(false, true)) {
            throw new IOException("another workload already consumes the queue " + queue.name());
        }
        return new AmqpConsumer(broker, queue, prefetch, () -> consuming.set(false));
    }

    @Override
    public String describe(ClientOperation operation) {
        return operation == ClientOperation.WRITE ? "basic.publish" : "basic.get";
    }

    @Override
    public Duration timeout() {
        return Timeouts.question(client.deadline());
    }

    @Override
    public void close() throws IOException {
        // A running consumer would report the deleted messages as lost.
        if (!consuming.get()) {
            deleteAll();
        }
    }
}
