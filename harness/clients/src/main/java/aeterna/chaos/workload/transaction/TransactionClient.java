package aeterna.chaos.workload.transaction;

import aeterna.chaos.client.Endpoint;
import aeterna.chaos.client.TransactionStore;
import aeterna.chaos.cluster.UserProgram;
import aeterna.chaos.model.Problem;
import aeterna.chaos.time.Timekeeper;
import java.time.Duration;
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
}
