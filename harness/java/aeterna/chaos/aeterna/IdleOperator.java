package aeterna.chaos.aeterna;

import aeterna.chaos.cluster.Cluster;
import aeterna.chaos.cluster.PodStatus;
import aeterna.chaos.model.Problem;
import aeterna.chaos.model.SteadyCheck;
import aeterna.chaos.model.Words;
import aeterna.chaos.stack.Selection;
import aeterna.chaos.time.Timekeeper;
import java.time.Duration;
import java.util.Optional;

/**
 * CloudNativePG's operator has left the instances alone for so long that it keeps no connection to them. On one whose other end falls
 * silent it waits for thirty seconds, on a new one for two: without this, chance decides which of the two a fault meets. Thread-safe.
 */
final class IdleOperator implements SteadyCheck {
    private static final int METRICS_PORT = 8080;

    /** How often it has looked at a Cluster, which is when it asks all its instances. */
    private static final String LOOKS = "controller_runtime_reconcile_total{controller=\"cluster\"";

    /** An instance closes a connection on which it was asked nothing for twenty seconds. */
    private static final Duration KEPT = Duration.ofSeconds(21);

    /** Where an instance answers the operator, 8000, as {@code /proc/net/tcp} writes it. */
    private static final String STATUS_PORT = ":1F40";

    private static final String LISTENING = "0A";
    private static final String ESTABLISHED = "01";

    private final Cluster cluster;
    private final Selection instances;
    private final Timekeeper time;
    private Optional<Double> looks = Optional.empty();
    private long since;

    IdleOperator(Cluster cluster, Selection instances, Timekeeper time) {
        this.instances = instances;
        this.cluster = cluster;
        this.time = time;
    }

    @Override
    public synchronized Look look() {
        var operators = new PostgresOperator(cluster).ready();
        if (operators.isEmpty()) {
            return new Look(false, "the operator is not Ready");
        }
        var now = Optional.of(operators.stream().mapToDouble(this::looks).sum());
        if (!now.equals(looks)) {
            looks = now;
            since = time.nanos();
        }
        var rested = time.since(since);
        if (rested.compareTo(KEPT) < 0 && disconnected()) {
            return new Look(true, "the operator has no connection to the primary");
        }
        return new Look(
                rested.compareTo(KEPT) >= 0, "the operator last queried the instances " + Words.of(rested) + " ago");
    }

    /**
     * The counter does not say when the operator last looked, so it costs the whole wait after every experiment. The primary's sockets
     * show it at once, and the operator asks all instances together. If they cannot be read, the counter decides.
     */
    private boolean disconnected() {
        try {
            var states = instances.alive().stream()
                    .filter(pod -> "primary".equals(pod.labels().get(Postgres.ROLE)))
                    .flatMap(pod -> cluster.exec(pod.namespace(), pod.name(), "sh", "-c", "cat /proc/net/tcp*")
                            .lines())
                    .map(line -> line.strip().split("\\s+"))
                    .filter(socket -> socket.length > 3 && socket[1].endsWith(STATUS_PORT))
                    .map(socket -> socket[3])
                    .toList();
            return states.contains(LISTENING) && !states.contains(ESTABLISHED);
        } catch (Problem unreadable) {
            return false;
        }
    }

    /** Only the one that leads has any. */
    private double looks(PodStatus operator) {
        return cluster.httpGet(operator.namespace(), operator.name(), METRICS_PORT, "/metrics")
                .lines()
                .filter(line -> line.startsWith(LOOKS))
                .mapToDouble(line -> Double.parseDouble(line.substring(line.lastIndexOf(' ') + 1)))
                .sum();
    }

    @Override
    public String toString() {
        return "postgres: the operator is idle";
    }
}
