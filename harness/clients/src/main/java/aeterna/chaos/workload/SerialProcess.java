package aeterna.chaos.workload;

import aeterna.chaos.client.Reply;
import aeterna.chaos.time.Timekeeper;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;

/**
 * One process of a register or transaction workload. It has at most one request in flight. Thread-safe: it holds its own lock while it
 * calls {@link #next}, {@link #ended} and {@link #failed}.
 *
 * @param <Q> a request
 * @param <R> a reply
 */
public abstract class SerialProcess<Q, R> {
    private final Timekeeper time;
    private final R abandoned;
    private Q inFlight;
    private long sent;
    private boolean stopped;

    /** @param replies converts a reply without data */
    protected SerialProcess(Timekeeper time, Function<Reply, R> replies) {
        this.time = time;
        abandoned = replies.apply(Reply.unknown("abandoned"));
    }

    /** Empty if there is nothing to do now. */
    protected abstract Optional<Q> next();

    /** May block. The stage fails only if the client itself is broken. */
    protected abstract CompletionStage<R> send(Q request);

    /** Records a request. Errors are expected once the process is stopped. */
    protected abstract void ended(Q request, long sentAt, R reply, boolean afterStop);

    /** Makes the attempt VOID. A broken client observes nothing more, which must not pass for a store that did nothing wrong. */
    protected abstract void failed(String why);

    protected abstract void disconnect();

    /** Starts the next request on another thread, unless one is in flight then. */
    public final void wake() {
        time.at(time.nanos(), this::operate);
    }

    private void operate() {
        Q request;
        synchronized (this) {
            request = stopped || inFlight != null ? null : next().orElse(null);
            if (request == null) {
                return;
            }
            inFlight = request;
            sent = time.nanos();
        }
        var _ = ClientCalls.send(() -> send(request)).whenComplete((reply, broken) -> {
            if (broken == null) {
                end(reply);
            } else {
                fail(broken);
            }
        });
    }

    private synchronized void end(R reply) {
        var request = inFlight;
        if (request != null) {
            inFlight = null;
            ended(request, sent, reply, stopped);
        }
    }

    private synchronized void fail(Throwable broken) {
        if (!stopped) {
            failed(ClientCalls.why(broken));
        }
        abandon();
    }

    final synchronized void stop() {
        stopped = true;
    }

    final synchronized boolean idle() {
        return stopped && inFlight == null;
    }

    /** A request in flight may still take effect. Unless it is recorded, its values look as if nobody wrote them. */
    final synchronized void abandon() {
        stopped = true;
        end(abandoned);
    }

    final void close() {
        abandon();
        disconnect();
    }
}
