package aeterna.chaos.workload;

import aeterna.chaos.client.Endpoint;
import aeterna.chaos.client.Entrance;
import aeterna.chaos.model.Op.Connection;
import aeterna.chaos.model.Op.Kind;
import aeterna.chaos.model.SteadyCheck;
import java.time.Duration;

/** Reads of something that is always there. */
public final class Reads {
    /** Of a thousand requests a second the clients themselves would take most of a core. */
    private static final int MOST_WAVES = 3;

    /** So many requests over a reused connection for one over a new one. */
    private static final int REUSED_FOR_ONE_NEW = 4;

    private Reads() {}

    /** As {@link #through(Endpoint)}, with a spacing, a deadline and a latency limit that can be changed. */
    public static Clients from(Endpoint endpoint) {
        return Clients.of(Kind.READ, endpoint);
    }

    /** Read over new and over reused connections, thirty a second together. */
    public static Workload through(Endpoint endpoint) {
        return from(endpoint);
    }

    /** The same, with that time between two requests of each of the two clients. */
    public static Workload through(Endpoint endpoint, Duration spacing) {
        return from(endpoint).every(spacing);
    }

    /**
     * Reads that become more for as long as the check holds, such as that an autoscaler leaves as few replicas as it may.
     *
     * <p>Most of them reuse their connections: with hundreds of new ones a second a machine's 28 000 ports come round
     * within two minutes, and the network still knows them as connections to a server that has died meanwhile.
     *
     * @param spacing between two requests of each client that reuses its connections
     */
    public static Workload rising(Endpoint endpoint, Duration spacing, SteadyCheck untouched) {
        return new Rising(
                wave -> wave == 1
                        ? from(endpoint)
                                .spaced(connection -> connection == Connection.NEW
                                        ? spacing.multipliedBy(REUSED_FOR_ONE_NEW)
                                        : spacing)
                        : from(endpoint).every(spacing).reusing(wave),
                MOST_WAVES,
                untouched);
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

    /** @deprecated the type is called {@link Endpoint} */
    @Deprecated
    public static Workload rising(Entrance entrance, Duration spacing, SteadyCheck untouched) {
        return rising(entrance.endpoint(), spacing, untouched);
    }
}
