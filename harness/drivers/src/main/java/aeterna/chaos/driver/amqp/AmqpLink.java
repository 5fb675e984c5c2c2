package aeterna.chaos.driver.amqp;

import aeterna.chaos.client.IdleConnections;
import aeterna.chaos.model.Words;
import com.rabbitmq.client.AMQP;
import com.rabbitmq.client.Channel;
import com.rabbitmq.client.ShutdownSignalException;
import java.io.EOFException;
import java.io.IOException;
import java.net.Proxy;
import java.net.Socket;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/** A connection with one channel. It connects on first use. One thread uses it at a time. */
final class AmqpLink implements AutoCloseable {
    private static final Duration GOODBYE = Duration.ofMillis(500);

    private final AmqpBroker broker;
    private final Socket socket = new Socket(Proxy.NO_PROXY);
    private final boolean reopensChannel;
    private Channel channel;

    /** Any failure closes it for good. */
    AmqpLink(AmqpBroker broker) {
        this(broker, false);
    }

    /** @param reopensChannel whether the connection outlives an error for which the broker closes only the channel */
    AmqpLink(AmqpBroker broker, boolean reopensChannel) {
        this.reopensChannel = reopensChannel;
        this.broker = broker;
    }

    /** Requests on a channel. */
    @FunctionalInterface
    interface ChannelWork<T> {
        T on(Channel channel) throws IOException, InterruptedException;
    }

    <T> T call(Duration within, ChannelWork<T> work) throws IOException {
        return call(within, within, work);
    }

    /** The driver's timeouts cover neither a whole request nor a blocked write, so the deadline closes the socket. */
    <T> T call(Duration within, Duration left, ChannelWork<T> work) throws IOException {
        var done = new CompletableFuture<Boolean>();
        var _ = done.orTimeout(left.toNanos(), TimeUnit.NANOSECONDS).exceptionally(late -> {
            IdleConnections.discard(socket);
            return false;
        });
        try {
            if (channel == null) {
                channel = broker.connect(socket).createChannel();
            } else if (canReopenChannel()) {
                channel = channel.getConnection().createChannel();
            }
            return work.on(channel);
        } catch (IOException | InterruptedException | TimeoutException | RuntimeException failed) {
            if (failed instanceof InterruptedException) {
                Thread.currentThread().interrupt();
            }
            if (!canReopenChannel()) {
                IdleConnections.discard(socket);
            }
            throw new IOException(done.isDone() ? "no response within " + Words.of(within) : describe(failed), failed);
        } finally {
            done.complete(true);
        }
    }

    private static String describe(Throwable failed) {
        if (failed instanceof ShutdownSignalException signal) {
            if (signal.getReason() instanceof AMQP.Channel.Close close) {
                return close.getReplyText();
            }
            if (signal.getReason() instanceof AMQP.Connection.Close close) {
                return close.getReplyText();
            }
        }
        if (failed.getCause() != null && (failed.getMessage() == null || failed instanceof ShutdownSignalException)) {
            return describe(failed.getCause());
        }
        return failed instanceof EOFException
                ? "the broker closed the connection"
                : String.valueOf(failed.getMessage());
    }

    private boolean canReopenChannel() {
        return reopensChannel
                && channel != null
                && !channel.isOpen()
                && channel.getConnection().isOpen();
    }

    boolean isOpen() {
        return channel != null && (channel.isOpen() || canReopenChannel()) && !socket.isClosed();
    }

    /** Closes in order if it can, so that the broker processes what was sent and logs no warning. */
    @Override
    public void close() {
        if (isOpen()) {
            IdleConnections.discard(() -> call(GOODBYE, open -> {
                open.getConnection().abort((int) GOODBYE.toMillis());
                return true;
            }));
        }
        IdleConnections.discard(socket);
    }
}
