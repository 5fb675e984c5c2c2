package aeterna.chaos.time;

import java.util.concurrent.CancellationException;
import java.util.concurrent.ExecutionException;

/** Waits for asynchronous results and unwraps their exceptions. */
public final class AsyncResults {
    private AsyncResults() {}

    /** A blocking call, such as {@code Future::get}. */
    @FunctionalInterface
    public interface PendingResult<T> {
        T get() throws ExecutionException, InterruptedException;
    }

    /**
     * Waits for a result, and rethrows the task's unchecked exception.
     *
     * @throws CancellationException with the message {@code interrupted}, if this thread is interrupted
     */
    public static <T> T result(PendingResult<T> pending, String interrupted) {
        try {
            return pending.get();
        } catch (ExecutionException failed) {
            if (failed.getCause() instanceof RuntimeException cause) {
                throw cause;
            }
            throw new IllegalStateException(failed.getCause());
        } catch (InterruptedException stopped) {
            Thread.currentThread().interrupt();
            throw (CancellationException) new CancellationException(interrupted).initCause(stopped);
        }
    }
}
