package aeterna.chaos.workload;

import aeterna.chaos.client.Endpoint;
import aeterna.chaos.client.Entrance;
import aeterna.chaos.model.Op.Kind;
import java.time.Duration;

/** Writes with keys of their own, read back after healing: whatever was acknowledged must be there. */
public final class AckedWrites {
    private AckedWrites() {}

    /** As {@link #through(Endpoint)}, with a spacing, a deadline and a latency limit that can be changed. */
    public static Clients to(Endpoint endpoint) {
        return Clients.of(Kind.WRITE, endpoint);
    }

    /** Written over new and over reused connections, thirty a second together; read back the same way in. */
    public static Workload through(Endpoint endpoint) {
        return to(endpoint);
    }

    /** The same, with that time between two requests of each of the two clients: the closer, the finer an outage is measured. */
    public static Workload through(Endpoint endpoint, Duration spacing) {
        return to(endpoint).every(spacing);
    }

    /** @deprecated the type is called {@link Endpoint} */
    @Deprecated
    public static Workload through(Entrance entrance) {
        return through(entrance.endpoint());
    }

    /** @deprecated the type is called {@link Endpoint} */
    @Deprecated
    public static Workload through(Entrance entrance, Duration spacing) {
        return through(entrance.endpoint(), spacing);
    }
}
