package aeterna.chaos.cluster.docker.node;

import aeterna.chaos.cluster.CpuWaitListener;
import aeterna.chaos.cluster.docker.CpuShares;
import aeterna.chaos.cluster.state.Subscription;
import aeterna.chaos.model.Diagnostic;
import aeterna.chaos.model.RunEvent;
import aeterna.chaos.model.Topology;
import aeterna.chaos.time.Clock;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/** Follows {@code netops cpuwait}, which runs on the engine's machine and also maintains the nodes' CPU weights. */
public final class NodeCpuWaits {
    private NodeCpuWaits() {}

    public static Subscription watch(Netops netops, Topology topology, Clock clock, CpuWaitListener listener) {
        var containers = netops.nodes();
        var ahead = netops.ahead(clock);
        var nodes = topology.nodes().stream()
                .flatMap(node -> Stream.of(
                        "--container",
                        Netops.container(containers, node.name()),
                        "--weight",
                        "" + CpuShares.weight(node)));
        var harness = new HarnessCpu(clock);
        return netops.follow(
                Stream.concat(Stream.of("cpuwait"), nodes),
                line -> tell(line, containers, ahead, harness.sinceLastCall(), listener),
                listener::lost);
    }

    /**
     * Translates one line.
     *
     * @param containers the container ids by node name
     * @param ahead how far the run's clock is ahead of the engine's, in nanoseconds
     * @param harness how many CPUs the harness used meanwhile
     */
    static void tell(
            JsonNode line, Map<String, String> containers, long ahead, double harness, CpuWaitListener listener) {
        line.optional("throttled")
                .ifPresent(pods -> listener.throttled(
                        new Diagnostic.CpuThrottled(line.get("ended_nanos").asLong() + ahead, durations(pods))));
        var daemons = new HashMap<String, Duration>();
        containers.forEach((node, container) ->
                line.get("daemons").optional(container).ifPresent(wait -> daemons.put(node, duration(wait))));
        listener.measured(
                new RunEvent.CpuWaited(
                        line.get("began_nanos").asLong() + ahead,
                        line.get("ended_nanos").asLong() + ahead,
                        durations(line.get("pods")),
                        daemons,
                        line.optional("host")
                                .map(host -> new RunEvent.HostLoad(
                                        host.get("cpus").asInt(),
                                        host.get("demand").asDouble(),
                                        host.optional("idle").map(JsonNode::asDouble),
                                        host.optional("nodes").map(nodes -> nodes.asDouble() + harness),
                                        users(host, harness)))),
                duration(line.get("stolen_nanos")),
                line.get("saturated").asBoolean());
    }

    private static Optional<RunEvent.CpuUsers> users(JsonNode host, double harness) {
        return host.optional("pods").map(JsonNode::asDouble).map(pods -> {
            var nodes = host.get("nodes").asDouble();
            var busy = host.get("cpus").asInt() - host.get("idle").asDouble();
            // The counters are read at slightly different moments, and the harness may run outside Docker's machine.
            return new RunEvent.CpuUsers(pods, Math.max(0, nodes - pods), harness, Math.max(0, busy - nodes - harness));
        });
    }

    /** The CPU use of this process, which runs the clients. */
    private static final class HarnessCpu {
        private final Clock clock;
        private long at;
        private long used;

        HarnessCpu(Clock clock) {
            this.clock = clock;
            at = clock.nanos();
            used = total();
        }

        double sinceLastCall() {
            var elapsed = Math.max(1, clock.nanos() - at);
            var grown = total() - used;
            at += elapsed;
            used += grown;
            return (double) grown / elapsed;
        }

        private static long total() {
            return ProcessHandle.current()
                    .info()
                    .totalCpuDuration()
                    .orElse(Duration.ZERO)
                    .toNanos();
        }
    }

    private static Duration duration(JsonNode nanos) {
        return Duration.ofNanos(nanos.asLong());
    }

    private static Map<String, Duration> durations(JsonNode byPod) {
        var pods = new HashMap<String, Duration>();
        byPod.properties().forEach(pod -> pods.put(pod.getKey(), duration(pod.getValue())));
        return pods;
    }
}
