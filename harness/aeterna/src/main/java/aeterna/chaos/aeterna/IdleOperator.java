package aeterna.chaos.aeterna;

import aeterna.chaos.cluster.Cluster;
import aeterna.chaos.cluster.state.PodStatus;
import aeterna.chaos.model.Problem;
import aeterna.chaos.model.SteadyCheck;
import aeterna.chaos.model.Words;
import aeterna.chaos.stack.Selection;
import aeterna.chaos.time.Timekeeper;
import java.time.Duration;
import java.util.Optional;

/**
 * Passes once the CloudNativePG operator has no open connections to the instances. It waits 30 s for a silent peer on an open connection,
 * but 2 s on a new one, so recovery times would otherwise vary at random. Thread-safe.
 */
final class IdleOperator implements SteadyCheck {
    private static final int METRICS_PORT = 8080;

    /** The reconcile counter. Each reconcile queries all instances. */
    private static final String LOOKS = "controller_runtime_reconcile_total{controller=\"cluster\"";

    /** An instance closes a connection after 20 s of idleness. */
    private static final Duration KEPT = Duration.ofSeconds(21);

    /** The instances' status port, 8000, in the notation of {@code /proc/net/tcp}. */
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
        if (disconnected()) {
            return new Look(true, "the operator has no connection to the primary");
        }
        var now = Optional.of(operators.stream().mapToDouble(this::looks).sum());
        if (!now.equals(looks)) {
            looks = now;
            since = time.nanos();
        }
        var rested = time.since(since);

        return new Look(
                rested.compareTo(KEPT) >= 0, "the operator last queried the instances " + Words.of(rested) + " ago");
    }

    /**
     * A shortcut: the counter has no timestamp, so it needs the full wait after every experiment. The primary's sockets show idleness at
     * once, and stand for all instances. If they cannot be read, the counter decides.
     */
    private boolean disconnected() {
        try {
            var states = instances.recent().stream()
                    .filter(pod -> pod.ready()
                            && !pod.terminating()
                            && "primary".equals(pod.labels().get(Postgres.ROLE)))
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

    /** Only the leading operator pod reconciles. */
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
