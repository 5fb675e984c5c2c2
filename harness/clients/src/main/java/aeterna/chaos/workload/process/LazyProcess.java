package aeterna.chaos.workload.process;

import aeterna.chaos.client.Reply;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.Supplier;

/** An instance of a container client that starts with its first request, and never after it is closed. Thread-safe. */
public final class LazyProcess implements AutoCloseable {
    private final Supplier<ClientProcess> starter;
    private ClientProcess process;
    private boolean closed;

    public LazyProcess(Supplier<ClientProcess> starter) {
        this.starter = starter;
    }

    /**
     * Sends a request, or fails it if the instance is closed.
     *
     * @param replies converts that failure
     */
    public synchronized <R> CompletableFuture<R> ask(
            Function<ClientProcess, CompletableFuture<R>> request, Function<Reply, R> replies) {
        if (closed) {
            return CompletableFuture.completedFuture(replies.apply(Reply.fail("not sent: the client was stopped")));
        }
        if (process == null) {
            process = starter.get();
        }
        return request.apply(process);
    }

    @Override
    public void close() {
        ClientProcess started;
        synchronized (this) {
            closed = true;
            started = process;
        }
        if (started != null) {
            started.close();
        }
    }
}
