package aeterna.chaos.driver.amqp;

import aeterna.chaos.client.QueueConsumer;
import aeterna.chaos.client.QueueMessage;
import com.rabbitmq.client.Delivery;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;

/**
 * Consumes a queue with manual acknowledgements. Not thread-safe.
 *
 * <p>A message count of zero does not prove the end: it leaves out what a dead connection holds, and a quorum queue without a leader
 * reports it too. The end is therefore a marker message, sent when the broker knows no other consumer.
 *
 * <p>A consumer count of zero proves nothing either: a quorum queue reports it whenever its leader takes more than 250 ms to respond.
 */
final class AmqpConsumer implements QueueConsumer {
    /** Small, because a message that has left the broker can no longer be lost. */
    static final int PREFETCH = 32;

    private static final Duration BRIEFLY = Duration.ofMillis(100);

    private final AmqpBroker broker;
    private final AmqpQueue queue;
    private final int prefetch;
    private final Runnable onClose;
    private ConsumerLink current;

    /** @param prefetch 0 for no limit */
    AmqpConsumer(AmqpBroker broker, AmqpQueue queue, int prefetch, Runnable onClose) {
        this.broker = broker;
        this.queue = queue;
        this.prefetch = prefetch;
        this.onClose = onClose;
        current = new ConsumerLink();
    }

    /** What is valid only on one connection. */
    private final class ConsumerLink {
        final AmqpLink link = new AmqpLink(broker);
        final BlockingQueue<Delivery> arrived = new LinkedBlockingQueue<>();
        volatile boolean cancelled;
        long unacknowledged;
        boolean draining;
        String marker = "";
        boolean ended;
        boolean silentSinceMarker;
    }

    private <T> T call(Duration within, AmqpLink.ChannelWork<T> work) throws IOException {
        if (current.link.isOpen() && !current.cancelled) {
            return current.link.call(within, work);
        }
        current.link.close();
        var fresh = new ConsumerLink();
        current = fresh;
        return fresh.link.call(within, channel -> {
            queue.declare(channel);
            channel.basicQos(prefetch);
            channel.basicConsume(
                    queue.name(), false, (tag, delivery) -> fresh.arrived.add(delivery), tag -> fresh.cancelled = true);
            return work.on(channel);
        });
    }

    void connect(Duration within) throws IOException {
        call(within, channel -> true);
    }

    @Override
    public List<QueueMessage> poll(int most, Duration within) throws IOException {
        return call(within, channel -> {
            if (current.arrived.isEmpty()) {
                // Only a request tells an empty queue from a dead connection.
                channel.queueDeclarePassive(queue.name());
            }
            var messages = new ArrayList<QueueMessage>();
            var next = current.arrived.poll(BRIEFLY.toMillis(), TimeUnit.MILLISECONDS);
            while (next != null) {
                var key = queue.key(next.getProperties(), next.getBody());
                messages.add(new QueueMessage(
                        key, 0, QueueMessage.NO_OFFSET, next.getEnvelope().isRedeliver()));
                current.unacknowledged = next.getEnvelope().getDeliveryTag();
                current.ended |= !current.marker.isEmpty() && key.equals(current.marker);
                current.silentSinceMarker = false;
                next = messages.size() < most ? current.arrived.poll() : null;
            }
            return messages;
        });
    }

    @Override
    public void acknowledge(Duration within) throws IOException {
        call(within, channel -> {
            if (current.unacknowledged > 0) {
                channel.basicAck(current.unacknowledged, true);
                current.unacknowledged = 0;
            }
            return true;
        });
    }

    @Override
    public void markEnd(Duration within) throws IOException {
        if (current.silentSinceMarker) {
            current.link.close();
        }
        connect(within);
        current.draining = true;
        current.ended = false;
        current.marker = "";
        current.silentSinceMarker = true;
        sendMarkerIfAlone(within);
    }

    private void sendMarkerIfAlone(Duration within) throws IOException {
        long consumers = current.link.call(within, channel -> {
            var count = channel.consumerCount(queue.name());
            if (count == 1) {
                current.marker = "end-" + UUID.randomUUID();
                queue.publish(channel, current.marker);
            }
            return count;
        });
        if (consumers > 1) {
            current.silentSinceMarker = false;
            throw new IOException("the queue " + queue.name() + " reports " + consumers + " consumers instead of 1");
        }
    }

    @Override
    public boolean reachedEnd(Duration within) throws IOException {
        if (!current.draining) {
            throw new IOException("the consumer of " + queue.name() + " lost its connection during the drain");
        }
        if (current.marker.isEmpty()) {
            sendMarkerIfAlone(within);
        }
        return current.ended;
    }

    @Override
    public void close() {
        current.link.close();
        onClose.run();
    }
}
