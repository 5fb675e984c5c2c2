package aeterna.chaos.cluster.docker.node;

import aeterna.chaos.cluster.Machines;
import aeterna.chaos.cluster.Usage;
import aeterna.chaos.cluster.docker.DockerEngine;
import aeterna.chaos.cluster.docker.Labels;
import aeterna.chaos.cluster.docker.VerifiedNodes;
import aeterna.chaos.model.Node;
import aeterna.chaos.model.Problem;
import aeterna.chaos.model.Topology;
import aeterna.chaos.model.testbed.Machine;
import aeterna.chaos.model.testbed.Machine.Network;
import aeterna.chaos.model.testbed.Machine.Power;
import com.github.dockerjava.api.exception.NotModifiedException;
import com.github.dockerjava.api.model.Container;
import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/**
 * Controls node containers through the netops helper, independently of the node image. A freeze uses the cgroup freezer, and isolation acts
 * on the host's end of the veth pair. A power-off isolates the node, and then sends SIGKILL to its init process. Thread-safe.
 */
public record DockerMachines(DockerEngine engine, String testbed, Topology topology, VerifiedNodes own, Netops netops)
        implements Machines {
    /** Docker normally notices a container's exit at once, but can lag on a busy host. */
    private static final Duration NOTICES = Duration.ofSeconds(30);

    @Override
    public List<Machine> all() {
        var containers = own.byName();
        var running = topology.nodes().stream()
                .map(Node::name)
                .filter(node -> power(containers.get(node)) != Power.OFF)
                .toList();
        var cables = links("state", running, containers);
        return topology.nodes().stream()
                .map(Node::name)
                .map(node -> new Machine(
                        node,
                        own.address(node, containers.get(node)),
                        cables.frozen().contains(node) ? Power.FROZEN : power(containers.get(node)),
                        cables.links().getOrDefault(node, Network.UNKNOWN)))
                .toList();
    }

    @Override
    public Usage usage() {
        var all = engine.containers(testbed).parallelStream()
                .filter(container -> power(container) != Power.OFF)
                .filter(container ->
                        !Labels.USER_CONTAINER.equals(container.getLabels().get(Labels.ROLE)))
                .filter(container -> !Labels.RELAY.equals(container.getLabels().get(Labels.ROLE)))
                .map(container -> engine.usage(container.getId()))
                .toList();
        return new Usage(
                all.stream().map(Usage::cpu).reduce(Duration.ZERO, Duration::plus),
                all.stream().mapToLong(Usage::memoryBytes).sum());
    }

    private static Power power(Container container) {
        return switch (container.getState()) {
            case "running" -> Power.ON;
            case "paused" -> Power.FROZEN;
            default -> Power.OFF;
        };
    }

    @Override
    public Duration freeze(Collection<String> nodes) {
        return skew(power("freeze", running(nodes)));
    }

    @Override
    public void thaw(Collection<String> nodes) {
        var running = running(nodes);
        yieldCpu(running);
        // A container that Docker paused must be unpaused through Docker.
        each(running, container -> {
            if (power(container) == Power.FROZEN) {
                engine.client().unpauseContainerCmd(container.getId()).exec();
            }
        });
        var switchedOff = power("thaw", running).stream()
                .flatMap(report -> report.path("switched_off").valueStream())
                .map(JsonNode::asString)
                .toList();
        if (!switchedOff.isEmpty()) {
            awaitOff(running.stream()
                    .filter(container -> switchedOff.contains(pid(container)))
                    .toList());
        }
    }

    /** A killed kubelet would be restarted by the node's supervisor. The script needs only a shell, which every node image has. */
    @Override
    public void suspendKubelet(Collection<String> nodes, boolean suspended) {
        var script = """
                for process in /proc/[0-9]*; do
                  if read -r name <"$process/comm" && [ "$name" = kubelet ]; then kill -s "$0" "${process#/proc/}" || exit; fi
                done
                """;
        each(running(nodes), container -> {
            var exec = engine.client()
                    .execCreateCmd(container.getId())
                    .withAttachStdout(true)
                    .withAttachStderr(true)
                    .withCmd("sh", "-c", script, suspended ? "STOP" : "CONT")
                    .exec()
                    .getId();
            var ended = DockerEngine.ask(
                    "signal a kubelet",
                    () -> engine.client()
                            .execStartCmd(exec)
                            .start()
                            .awaitCompletion(NOTICES.toSeconds(), TimeUnit.SECONDS));
            var exitCode = engine.client().inspectExecCmd(exec).exec().getExitCodeLong();
            if (!ended || (exitCode != null && exitCode != 0)) {
                throw new Problem(
                        "cannot signal the kubelet of " + container.getLabels().get(Labels.NODE),
                        "Check the nodes with `./chaos status`.");
            }
        });
    }

    private List<Container> running(Collection<String> nodes) {
        return workers(nodes).stream()
                .filter(container -> power(container) != Power.OFF)
                .toList();
    }

    /** Acts on all nodes at once through the kernel. Docker would handle them one by one. */
    private Optional<JsonNode> power(String act, List<Container> containers) {
        // Docker reports PID 0 for a container that has exited.
        var pids = containers.parallelStream()
                .map(this::pid)
                .filter(pid -> !pid.equals("0"))
                .toList();
        if (pids.isEmpty()) {
            return Optional.empty();
        }
        var arguments =
                Stream.concat(Stream.of("power", act), pids.stream().flatMap(pid -> Stream.of("--container-pid", pid)));
        return Optional.of(netops.run(arguments).get(0));
    }

    private static Duration skew(Optional<JsonNode> report) {
        return Duration.ofNanos(
                report.map(line -> line.get("skew_nanos").asLong()).orElse(0L));
    }

    private String pid(Container container) {
        return Long.toString(engine.inspect(container.getId()).getState().getPidLong());
    }

    @Override
    public Duration powerOff(Collection<String> nodes) {
        var running = running(nodes);
        suppressArpErrors();
        var skew = skew(power("off", running));
        awaitOff(running);
        return skew;
    }

    /** Keeps every running node from answering "no route to host" for a lost one. A node forgets this setting when it boots. */
    void suppressArpErrors() {
        netops.runOn(netops.running().values(), "arp");
    }

    /** Waits until the engine has noticed that the containers were killed. */
    void awaitOff(List<Container> killed) {
        each(
                killed,
                container -> engine.client()
                        .waitContainerCmd(container.getId())
                        .start()
                        .awaitStatusCode(NOTICES.toSeconds(), TimeUnit.SECONDS));
    }

    @Override
    public void powerOn(Collection<String> nodes) {
        each(workers(nodes), container -> {
            if (power(container) == Power.OFF) {
                own.dynamicAddress(container.getLabels().get(Labels.NODE), container)
                        .ifPresent(address -> engine.assignAddress(container.getId(), testbed, address));
            }
            try {
                engine.client().startContainerCmd(container.getId()).exec();
                yieldCpu(List.of(container));
            } catch (NotModifiedException runsAlready) {
                // An interrupted power-off may have disconnected the node without killing it.
                links("up", names(List.of(container)), own.byName());
            }
        });
        try {
            // Other nodes may still be lost.
            suppressArpErrors();
        } catch (Problem unchanged) {
            // A rollback must not depend on this. The next fault repeats it.
        }
    }

    @Override
    public Duration cutOff(Collection<String> nodes) {
        suppressArpErrors();
        return links("down", names(running(nodes)), own.byName()).skew();
    }

    @Override
    public void reconnect(Collection<String> nodes) {
        var running = running(nodes);
        yieldCpu(running);
        links("up", names(running), own.byName());
    }

    /** On separate machines, a node that boots or catches up would take no CPU time from the nodes that serve. */
    private void yieldCpu(List<Container> returning) {
        try {
            netops.runOn(returning.stream().map(Container::getId).toList(), "yield");
        } catch (Problem unchanged) {
            // A rollback must not depend on this. Any resulting starvation is measured.
        }
    }

    /** Only running nodes have a veth pair. A restarted node gets a new, connected one. */
    private static List<String> names(List<Container> running) {
        return running.stream()
                .map(container -> container.getLabels().get(Labels.NODE))
                .toList();
    }

    private record LinkStates(Map<String, Network> links, Set<String> frozen, Duration skew) {}

    private LinkStates links(String act, List<String> nodes, Map<String, Container> containers) {
        if (nodes.isEmpty()) {
            return new LinkStates(Map.of(), Set.of(), Duration.ZERO);
        }
        var nodeByPid = nodes.parallelStream()
                .collect(Collectors.toConcurrentMap(node -> pid(containers.get(node)), Function.identity()));
        var arguments = Stream.concat(
                Stream.of("link", act), nodeByPid.keySet().stream().flatMap(pid -> Stream.of("--pid", pid)));
        var links = new HashMap<String, Network>();
        var frozen = new HashSet<String>();
        var skew = Duration.ZERO;
        for (var line : netops.run(arguments)) {
            if (!line.has("pid")) {
                skew = skew.plusNanos(line.get("skew_nanos").asLong());
                continue;
            }
            var node = nodeByPid.get(line.get("pid").asString());
            links.put(node, line.get("state").asString().equals("up") ? Network.CONNECTED : Network.CUT_OFF);
            if (line.get("frozen").asBoolean()) {
                frozen.add(node);
            }
        }
        return new LinkStates(links, frozen, skew);
    }

    /** The containers of these nodes; refuses the control plane. */
    List<Container> workers(Collection<String> nodes) {
        if (nodes.isEmpty()) {
            throw new Problem("no node was specified", "Specify at least one worker node of the testbed.");
        }
        if (nodes.contains(topology.controlPlane().name())) {
            throw new Problem(
                    topology.controlPlane().name() + " is the control plane, which node faults cannot target",
                    "Specify only worker nodes.");
        }
        var containers = own.byName();
        return new TreeSet<>(nodes)
                .stream()
                        .map(node -> containers.get(topology.node(node).name()))
                        .toList();
    }

    /** All at once, each on its own thread. All are tried even if one cannot be reached. */
    private static void each(List<Container> containers, Consumer<Container> act) {
        var acts = containers.stream()
                .map(container -> CompletableFuture.runAsync(
                        () -> DockerEngine.ask(
                                "change the state of "
                                        + Stream.of(container.getNames())
                                                .findFirst()
                                                .orElse("?"),
                                () -> {
                                    act.accept(container);
                                    return null;
                                }),
                        command -> new Thread(command, "machine-act").start()))
                .toList();
        Problem failed = null;
        for (var one : acts) {
            try {
                one.join();
            } catch (CompletionException broken) {
                failed = broken.getCause() instanceof Problem problem
                        ? problem
                        : new Problem(
                                "an operation on a node container failed",
                                "Check the nodes with `./chaos status`.",
                                broken);
            }
        }
        if (failed != null) {
            throw failed;
        }
    }
}
