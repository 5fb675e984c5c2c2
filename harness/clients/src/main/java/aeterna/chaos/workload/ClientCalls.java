package aeterna.chaos.workload;

import aeterna.chaos.model.Problem;
import aeterna.chaos.time.Timekeeper;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;

/** Calls a register or transaction client. An exception or a failed stage means that the client itself is broken, not the store. */
public final class ClientCalls {
    private static final Duration POLL = Duration.ofMillis(10);

    private ClientCalls() {}

    /** Waits for the reply, and throws a {@link Problem} about the subject if the client is broken. */
    public static <R> R await(Supplier<CompletionStage<R>> call, Timekeeper time, String subject, String remedy)
            throws InterruptedException {
        var reply = send(call);
        while (!reply.isDone()) {
            time.pause(POLL);
        }
        try {
            return reply.join();
        } catch (CompletionException broken) {
            throw new Problem(subject + " failed: " + why(broken), remedy, broken);
        }
    }

    /** Turns an exception of the call into a failed stage. */
    static <R> CompletableFuture<R> send(Supplier<CompletionStage<R>> call) {
        try {
            return call.get().toCompletableFuture();
        } catch (RuntimeException broken) {
            return CompletableFuture.failedFuture(broken);
        }
    }

    /** The message of a failed stage. */
    static String why(Throwable broken) {
        return String.valueOf((broken instanceof CompletionException ? broken.getCause() : broken).getMessage());
    }
}
