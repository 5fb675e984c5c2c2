package aeterna.chaos.workload.transaction;

import aeterna.chaos.client.Endpoint;
import aeterna.chaos.client.TransactionReply;
import aeterna.chaos.client.TransactionRequest;
import aeterna.chaos.client.TransactionStore;
import aeterna.chaos.client.TransactionStore.TransactionSession;
import aeterna.chaos.cluster.UserProgram;
import aeterna.chaos.model.Problem;
import aeterna.chaos.time.Timekeeper;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.Function;

/**
 * A client that runs transactions.
 *
 * @param store provides the database when the workload starts; an endpoint may not be reachable earlier
 * @param interval how often each process starts a transaction
 */
public record TransactionClient(
        String name, Function<Timekeeper, TransactionStore> store, Duration interval, Duration deadline) {
    /** A built-in client. */
    public static TransactionClient of(Endpoint endpoint, Duration interval, Duration deadline) {
        return new TransactionClient(
                endpoint.toString(),
                time -> endpoint.transactions()
                        .orElseThrow(() -> new Problem(
                                "the endpoint " + endpoint + " does not support transactions",
                                "Use a PostgreSQL or MySQL endpoint.")),
                interval,
                deadline);
    }

    /** A container client. */
    public static TransactionClient of(String name, UserProgram program, Duration interval, Duration deadline) {
        return new TransactionClient(name, time -> new ContainerTransactions(program, time), interval, deadline);
    }

    /** Turns an exception of the session into a failed result. */
    static CompletableFuture<TransactionReply> send(TransactionSession session, TransactionRequest request) {
        try {
            return session.run(request);
        } catch (RuntimeException broken) {
            return CompletableFuture.failedFuture(broken);
        }
    }

    /** The message of a failed result. */
    static String why(Throwable broken) {
        return String.valueOf((broken instanceof CompletionException ? broken.getCause() : broken).getMessage());
    }

    /** @throws Problem if the client itself is broken */
    TransactionReply await(TransactionSession session, TransactionRequest request, Timekeeper time)
            throws InterruptedException {
        var reply = send(session, request);
        while (!reply.isDone()) {
            time.pause(Duration.ofMillis(10));
        }
        try {
            return reply.join();
        } catch (CompletionException broken) {
            throw new Problem(
                    "a transaction of '" + name + "' failed: " + why(broken),
                    "See docs/guides/transactions.md.",
                    broken);
        }
    }
}
