package aeterna.chaos.workload;

import aeterna.chaos.client.ApiSource;
import aeterna.chaos.client.Endpoint;
import java.time.Duration;
import java.util.Optional;

/**
 * The requests of a custom stack's client, sent over both new and reused connections.
 *
 * @param writes true to write, read the written keys, and read them all back at the end; false to only read
 * @param every the request interval of each of the two connection types
 * @param deadline the request timeout
 * @param latencyLimit a slower response counts as bad; at most the deadline
 * @param expiry how long the store keeps a write, if not for ever
 * @param uncheckedWrites true to write beside the reads, without a data check
 */
public record ClientWork(
        boolean writes,
        Duration every,
        Duration deadline,
        Duration latencyLimit,
        Optional<Duration> expiry,
        boolean uncheckedWrites) {
    public ClientWork(boolean writes, Duration every, Duration deadline, Duration latencyLimit) {
        this(writes, every, deadline, latencyLimit, Optional.empty(), false);
    }

    public ClientWork(boolean writes, Duration every) {
        this(writes, every, Clients.DEFAULT_DEADLINE, Clients.DEFAULT_DEADLINE);
    }

    /**
     * The same for a client that may have an OpenAPI document.
     *
     * @param release the document of the version that the fault deploys, if it deploys one
     */
    public Workload through(Endpoint endpoint, Optional<ApiSource> api, Optional<ApiSource> release) {
        // The operations come first, because they show what the client can write.
        return api.map(source ->
                        Workload.together(new OperationChecks(endpoint, source, release, writes), through(endpoint)))
                .orElseGet(() -> through(endpoint));
    }

    /** The workload that sends these requests to an endpoint. */
    public Workload through(Endpoint endpoint) {
        var clients = (writes ? AckedWrites.to(endpoint) : Reads.from(endpoint))
                .every(every)
                .deadline(deadline)
                .latencyLimit(latencyLimit);
        if (uncheckedWrites) {
            return Workload.together(clients, clients.uncheckedWrites());
        }
        return writes ? expiry.map(clients::expiry).orElse(clients).withReads() : clients;
    }
}
