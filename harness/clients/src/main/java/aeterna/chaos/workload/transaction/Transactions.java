package aeterna.chaos.workload.transaction;

import static org.apiguardian.api.API.Status.INTERNAL;
import static org.apiguardian.api.API.Status.STABLE;

import aeterna.chaos.client.Endpoint;
import aeterna.chaos.model.Recorder;
import aeterna.chaos.model.SqlIsolation;
import aeterna.chaos.model.Transaction.TransactionWorkload;
import aeterna.chaos.time.Timekeeper;
import aeterna.chaos.workload.Clients;
import aeterna.chaos.workload.LedgerKeys;
import aeterna.chaos.workload.Workload;
import java.time.Duration;
import org.apiguardian.api.API;

/**
 * Four processes that run concurrent transactions on a few keys. Their requests do not count for the recovery time, so an experiment
 * needs other clients too.
 */
@API(status = STABLE)
public final class Transactions implements Workload {
    private static final Duration INTERVAL = Duration.ofMillis(100);

    private final TransactionClient client;
    private final TransactionWorkload workload;
    private final SqlIsolation isolation;

    @API(status = INTERNAL)
    public Transactions(TransactionClient client, TransactionWorkload workload, SqlIsolation isolation) {
        this.client = client;
        this.workload = workload;
        this.isolation = isolation;
    }

    /** Reads and appends to lists in PostgreSQL or MySQL, for the promise {@code isolation}. */
    public static Workload listAppend(Endpoint endpoint, SqlIsolation isolation) {
        return new Transactions(
                TransactionClient.of(endpoint, INTERVAL, Clients.DEFAULT_DEADLINE),
                TransactionWorkload.LIST_APPEND,
                isolation);
    }

    /** Moves amounts between accounts in PostgreSQL or MySQL, for the promise {@code transfers}. */
    public static Workload transfers(Endpoint endpoint, SqlIsolation isolation) {
        return new Transactions(
                TransactionClient.of(endpoint, INTERVAL, Clients.DEFAULT_DEADLINE),
                TransactionWorkload.TRANSFERS,
                isolation);
    }

    @Override
    @API(status = INTERNAL)
    public Running start(Timekeeper time, Recorder recorder) {
        var prefix = LedgerKeys.of(toString(), time.wallTime()).prefix();
        return RunningTransactions.start(new TransactionContext(
                client, client.store().apply(time), workload, isolation, prefix, time, recorder));
    }

    @Override
    public String toString() {
        return client.name() + (workload == TransactionWorkload.TRANSFERS ? " transfers" : " list-append") + " at "
                + isolation.sql();
    }
}
