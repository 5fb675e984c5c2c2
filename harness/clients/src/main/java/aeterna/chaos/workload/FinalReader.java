package aeterna.chaos.workload;

import aeterna.chaos.client.Reply;
import aeterna.chaos.model.Entry;
import aeterna.chaos.model.Problem;
import aeterna.chaos.model.Recorder;
import aeterna.chaos.time.Timekeeper;
import java.io.IOException;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.function.Function;

/**
 * Reads a workload's keys once more, after its processes have stopped. {@link LedgerReader} repeats the attempt. A read that lacks
 * acknowledged values is repeated for as long as {@link Arrivals} takes that for lag. Thread-safe: it holds its own lock while it calls
 * {@link #pending}, {@link #connect}, {@link #ended} and {@link #giveUp}.
 *
 * @param <Q> a read
 * @param <R> its reply
 */
public abstract class FinalReader<Q, R> {
    /** How long failing reads are repeated. */
    private static final Duration TIMEOUT = Duration.ofSeconds(60);

    protected final Arrivals arrivals = new Arrivals();
    private final String client;
    private final Timekeeper time;
    private final Recorder recorder;
    private final Function<Reply, R> replies;
    private final Object attempt = new Object();
    private ReadChannel<Q, R> channel;
    private boolean closed;

    /** Sends a read, and waits for its reply. It throws a {@link Problem} if the client itself is broken. */
    @FunctionalInterface
    public interface ReadCall<Q, R> {
        R await(Q read) throws InterruptedException;
    }

    /**
     * The connection to the store.
     *
     * @param reused whether its reads share a connection. Each attempt then opens another, so that a repeated read may reach another pod
     */
    public record ReadChannel<Q, R>(ReadCall<Q, R> call, Runnable close, boolean reused) {}

    /** @param replies converts a reply without data */
    protected FinalReader(String client, Timekeeper time, Recorder recorder, Function<Reply, R> replies) {
        this.client = client;
        this.time = time;
        this.recorder = recorder;
        this.replies = replies;
    }

    /** The reads that have no final result yet. */
    protected abstract Collection<Q> pending();

    protected abstract ReadChannel<Q, R> connect();

    /** Takes the reply to a pending read. */
    protected abstract void ended(Q read, long sent, R reply) throws IOException;

    /** Records the incomplete reads that stand, and leaves none pending. */
    protected abstract void giveUp();

    /**
     * Records a failed read and gives up, once reads have made no progress for too long.
     *
     * @throws IOException if the read may be repeated
     */
    protected final void failed(Entry read, long nanosWithoutProgress, String error) throws IOException {
        if (nanosWithoutProgress < TIMEOUT.toNanos()) {
            throw new IOException("the final read of " + client + " failed: " + error);
        }
        recorder.record(read);
        giveUp();
    }

    final synchronized boolean unfinished() {
        return !pending().isEmpty();
    }

    /** @throws IOException if a read failed, and may be repeated */
    final void read() throws IOException, InterruptedException {
        // An attempt that timed out may still be running, and a channel takes one read at a time.
        synchronized (attempt) {
            for (var read : remaining()) {
                if (!unfinished()) {
                    return;
                }
                var sent = time.nanos();
                end(read, sent, send(read));
            }
            if (reusing()) {
                disconnect();
            }
        }
    }

    private synchronized List<Q> remaining() {
        return List.copyOf(pending());
    }

    private synchronized boolean reusing() {
        return channel != null && channel.reused();
    }

    private R send(Q read) throws InterruptedException {
        try {
            return channel().call().await(read);
        } catch (InterruptedException stopped) {
            disconnect();
            throw stopped;
        } catch (Problem broken) {
            disconnect();
            return replies.apply(Reply.fail(broken.getMessage()));
        }
    }

    private synchronized ReadChannel<Q, R> channel() throws InterruptedException {
        if (closed) {
            throw new InterruptedException();
        }
        if (channel == null) {
            channel = connect();
        }
        return channel;
    }

    private synchronized void end(Q read, long sent, R reply) throws IOException {
        if (pending().contains(read)) {
            ended(read, sent, reply);
        }
    }

    private void disconnect() {
        ReadChannel<Q, R> open;
        synchronized (this) {
            open = channel;
            channel = null;
        }
        if (open != null) {
            open.close().run();
        }
    }

    final void close() {
        synchronized (this) {
            closed = true;
            giveUp();
        }
        disconnect();
    }
}
