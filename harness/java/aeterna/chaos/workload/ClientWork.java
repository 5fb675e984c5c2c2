package aeterna.chaos.workload;

import aeterna.chaos.client.Endpoint;
import java.time.Duration;

/**
 * What a client of a stack of one's own does all the time, over new and over reused connections.
 *
 * @param writes whether it writes, and what was acknowledged must be there afterwards; else it reads
 * @param every the time between two requests of each of its two connections
 * @param deadline when a request counts as failed
 * @param latencyLimit when an answer counts as too slow; at most the deadline
 */
public record ClientWork(boolean writes, Duration every, Duration deadline, Duration latencyLimit) {
    /** With the default deadline. */
    public ClientWork(boolean writes, Duration every) {
        this(writes, every, Clients.DEFAULT_DEADLINE, Clients.DEFAULT_DEADLINE);
    }

    /** That work through one way in. */
    public Workload through(Endpoint endpoint) {
        return (writes ? AckedWrites.to(endpoint) : Reads.from(endpoint))
                .every(every)
                .deadline(deadline)
                .latencyLimit(latencyLimit);
    }
}
