package aeterna.chaos.workload;

import static org.apiguardian.api.API.Status.STABLE;

import aeterna.chaos.client.Endpoint;
import aeterna.chaos.model.Op.Kind;
import java.time.Duration;
import org.apiguardian.api.API;

/** Clients that write unique keys. The ledger records each acknowledged key, and the runner reads all keys back at the end. */
@API(status = STABLE)
public final class AckedWrites {
    private AckedWrites() {}

    /** As {@link #through(Endpoint)}, with an adjustable request interval, deadline and latency limit. */
    public static Clients to(Endpoint endpoint) {
        return Clients.of(Kind.WRITE, endpoint);
    }

    /** Sends 30 writes per second over new and reused connections, and reads them back through the same endpoint. */
    public static Workload through(Endpoint endpoint) {
        return to(endpoint);
    }

    /** As {@link #through(Endpoint)}, with that request interval for each client. A shorter one measures outages more precisely. */
    public static Workload through(Endpoint endpoint, Duration spacing) {
        return to(endpoint).every(spacing);
    }
}
