package aeterna.chaos.driver.amqp;

import aeterna.chaos.client.ClientSession;
import aeterna.chaos.client.IdleConnections;
import aeterna.chaos.client.Reply;
import aeterna.chaos.model.Op;
import aeterna.chaos.model.Words;
import aeterna.chaos.time.Clock;
import com.rabbitmq.client.Channel;
import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;

/** Publishes messages. Each request has a connection to itself, so a confirm or a return can only be its own. Thread-safe. */
final class AmqpSession implements ClientSession {
    /** Without a limit, a brief delay makes every request connect, and the logins keep the broker overloaded. */
    private static final int MOST_CONNECTING = 2;

    private final AmqpBroker broker;
    private final AmqpQueue queue;
    private final IdleConnections<AmqpLink> idle;
    private final Semaphore connecting;
    private final Clock clock;

    AmqpSession(AmqpBroker broker, AmqpQueue queue, Op.Connection connection, Clock clock) {
        this.broker = broker;
        this.queue = queue;
        this.clock = clock;
        idle = new IdleConnections<>(connection);
        connecting = new Semaphore(connection == Op.Connection.REUSED ? MOST_CONNECTING : Integer.MAX_VALUE);
    }

    @Override
    public Reply write(String key, Duration within) {
        var sent = new AtomicBoolean();
        var reply = request(within, channel -> {
            if (queue.confirms() && channel.getNextPublishSeqNo() == 0) {
                channel.confirmSelect();
            }
            sent.set(true);
            return publish(channel, key);
        });
        return sent.get() ? reply : Reply.fail(reply.error());
    }

    private Reply publish(Channel channel, String key) throws IOException, InterruptedException {
        var returned = new AtomicBoolean();
        channel.clearReturnListeners();
        channel.addReturnListener(message -> returned.set(true));
        queue.publish(channel, key);
        if (queue.confirms() && !channel.waitForConfirms()) {
            // A queue that fails after it has stored the message also causes a nack.
            return Reply.unknown("the broker sent a negative confirm");
        }
        // The broker returns an unroutable message, and then confirms it.
        return returned.get()
                ? Reply.fail("NO_ROUTE - the queue " + queue.name() + " is missing or down")
                : Reply.ok("", 0);
    }

    @Override
    public Reply read(Duration within) {
        return request(within, channel -> {
                    queue.read(channel);
                    return Reply.ok("", 0);
                })
                .ofRead();
    }

    private Reply request(Duration within, AmqpLink.ChannelWork<Reply> work) {
        var began = clock.nanos();
        Supplier<Duration> left = () -> within.minus(clock.since(began));
        try {
            var link = idleLink();
            link = link != null ? link : connect(within, left);
            try {
                return link.call(within, left.get(), work);
            } finally {
                idle.release(link);
            }
        } catch (IOException failed) {
            return Reply.unknown(failed.getMessage());
        } catch (InterruptedException stopped) {
            Thread.currentThread().interrupt();
            return Reply.fail("interrupted");
        }
    }

    /** Takes an idle connection instead if one was released during the wait. */
    private AmqpLink connect(Duration within, Supplier<Duration> left) throws IOException, InterruptedException {
        // The other half is for the request: with less, it would time out and close a working connection.
        if (!connecting.tryAcquire(within.toNanos() / 2, TimeUnit.NANOSECONDS)) {
            throw new IOException("no connection within " + Words.of(within.dividedBy(2)));
        }
        try {
            var link = idleLink();
            if (link == null) {
                link = new AmqpLink(broker, !broker.reconnectsOnError());
                link.call(within, left.get(), channel -> true);
            }
            return link;
        } finally {
            connecting.release();
        }
    }

    /** Null if there is none. The driver notices when an idle connection ends, so an application would not use that one either. */
    private AmqpLink idleLink() {
        var link = idle.poll();
        while (link != null && !link.isOpen()) {
            link.close();
            link = idle.poll();
        }
        return link;
    }

    @Override
    public void close() {
        idle.close();
    }
}
