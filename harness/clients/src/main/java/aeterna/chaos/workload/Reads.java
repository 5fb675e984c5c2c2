package aeterna.chaos.workload;

import static org.apiguardian.api.API.Status.STABLE;

import aeterna.chaos.client.Endpoint;
import aeterna.chaos.model.Op.Connection;
import aeterna.chaos.model.Op.Kind;
import aeterna.chaos.model.SteadyCheck;
import java.time.Duration;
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
     * A surge that takes a Deployment or StatefulSet over the CPU threshold of its HorizontalPodAutoscaler. It measures what a request
     * costs, and adds the rate that is missing, as far as the host has CPU to spare. The experiment must promise {@code scaledOutWithin}
     * for the same workload, which provides the measurements.
     *
     * @param spacing the request interval of the first client that reuses connections
     */
    public static Workload untilScaledOut(String workload, Endpoint endpoint, Duration spacing) {
        return new ScaleOutSurge(
                workload,
                mostlyReusing(endpoint, spacing),
                (number, interval) ->
                        from(endpoint).spaced(connection -> interval).reusing(number));
    }

    /**
     * Adds up to two further reading clients while {@code untouched} passes. For an autoscaler, use {@link #untilScaledOut}.
     *
     * @param spacing the request interval of each client that reuses connections
     */
    public static Workload rising(Endpoint endpoint, Duration spacing, SteadyCheck untouched) {

        return new Rising(
                wave -> wave == 1
                        ? mostlyReusing(endpoint, spacing)
                        : from(endpoint).spaced(connection -> spacing).reusing(wave),
                MOST_WAVES,
                untouched);
    }

    /**
     * Hundreds of new connections per second would cycle through the 28,000 ephemeral ports within two minutes, and hit stale conntrack
     * entries for servers that no longer exist.
     */
    private static Clients mostlyReusing(Endpoint endpoint, Duration spacing) {
        return from(endpoint)
                .spaced(connection ->
                        connection == Connection.NEW ? spacing.multipliedBy(REUSED_FOR_ONE_NEW) : spacing);
    }
}
