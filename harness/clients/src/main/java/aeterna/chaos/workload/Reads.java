package aeterna.chaos.workload;

import static org.apiguardian.api.API.Status.STABLE;

import aeterna.chaos.client.Endpoint;
import aeterna.chaos.client.Entrance;
import aeterna.chaos.model.ExperimentConditions;
import aeterna.chaos.model.Op.Connection;
import aeterna.chaos.model.Op.Kind;
import aeterna.chaos.model.SteadyCheck;
import java.time.Duration;
import java.util.function.IntSupplier;
import org.apiguardian.api.API;

/** Clients that read data that always exists. */
@API(status = STABLE)
public final class Reads {
    /** At 1,000 requests per second, the clients would use most of a core. */
    private static final int MOST_WAVES = 3;

    /** The ratio of requests over reused connections to those over new ones. */
    private static final int REUSED_FOR_ONE_NEW = 4;

    private Reads() {}

    /** As {@link #through(Endpoint)}, with an adjustable request interval, deadline and latency limit. */
    public static Clients from(Endpoint endpoint) {
        return Clients.of(Kind.READ, endpoint);
    }

    /** Sends 30 reads per second over new and reused connections. */
    public static Workload through(Endpoint endpoint) {
        return from(endpoint);
    }

    /** As {@link #through(Endpoint)}, with that request interval for each of the two clients. */
    public static Workload through(Endpoint endpoint, Duration spacing) {
        return from(endpoint).every(spacing);
    }

    /**
     * Adds reading clients while {@code untouched} passes, such as until an autoscaler adds a replica.
     *
     * <p>Most of them reuse connections. Hundreds of new connections per second would cycle through the 28,000 ephemeral ports within two
     * minutes, and hit stale conntrack entries for servers that no longer exist.
     *
     * @param spacing the request interval of each client that reuses connections
     */
    public static Workload rising(Endpoint endpoint, Duration spacing, SteadyCheck untouched) {
        return rising(endpoint, spacing, untouched, () -> ExperimentConditions.FULL_RATE);
    }

    /**
     * As {@link #rising(Endpoint, Duration, SteadyCheck)}, but adds only as much load as is missing.
     *
     * @param nextPercent the rate of a further client, from 0 to 100 % of that of {@code spacing}
     */
    public static Workload rising(Endpoint endpoint, Duration spacing, SteadyCheck untouched, IntSupplier nextPercent) {
        return new Rising(
                wave -> wave == 1
                        ? from(endpoint)
                                .spaced(connection -> connection == Connection.NEW
                                        ? spacing.multipliedBy(REUSED_FOR_ONE_NEW)
                                        : spacing)
                        : from(endpoint).every(spacing).reusing(wave),
                MOST_WAVES,
                untouched,
                nextPercent);
    }

    /** @deprecated use the overload that takes an {@link Endpoint} */
    @Deprecated
    public static Workload through(Entrance entrance) {
        return through(entrance.endpoint());
    }

    /** @deprecated use the overload that takes an {@link Endpoint} */
    @Deprecated
    public static Workload through(Entrance entrance, Duration spacing) {
        return through(entrance.endpoint(), spacing);
    }

    /** @deprecated use the overload that takes an {@link Endpoint} */
    @Deprecated
    public static Workload rising(Entrance entrance, Duration spacing, SteadyCheck untouched) {
        return rising(entrance.endpoint(), spacing, untouched);
    }
}
