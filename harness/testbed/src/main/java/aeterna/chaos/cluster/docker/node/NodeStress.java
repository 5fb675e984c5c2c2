package aeterna.chaos.cluster.docker.node;

import aeterna.chaos.cluster.ContainerLoads;
import aeterna.chaos.cluster.ContainerLoads.ContainerLoad;
import aeterna.chaos.cluster.NodeLoad;
import aeterna.chaos.cluster.Strain;
import aeterna.chaos.model.Place;
import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Stresses CPU and memory with processes inside the cgroups of nodes and containers. Thread-safe. */
public record NodeStress(Netops netops) implements Strain {

    @Override
    public void stressCpu(String tag, Collection<String> nodes, int threads, int millicores) {
        var containers = netops.nodes();
        // Set the limit first, or the busy threads would starve the whole host.
        limit(nodes.stream().map(node -> Netops.container(containers, node)).toList(), millicores);
        nodes.forEach(node -> start(tag, Netops.container(containers, node), "--cores", threads));
    }

    @Override
    public void stressMemory(String tag, Collection<String> nodes, int mebibytes) {
        var containers = netops.nodes();
        nodes.forEach(node -> start(tag, Netops.container(containers, node), "--mebibytes", mebibytes));
    }

    @Override
    public void stressContainerCpu(String tag, Place pod, String container, int threads, int percent) {
        hold(tag, pod, container, "--threads", Integer.toString(threads), "--percent", Integer.toString(percent));
    }

    @Override
    public void stressContainerMemory(String tag, Place pod, String container, int mebibytes) {
        hold(tag, pod, container, "--mebibytes", Integer.toString(mebibytes));
    }

    private void hold(String tag, Place pod, String container, String... load) {
        var node = netops.container(pod.node());
        var command = Stream.of(
                "stress", "hold", "--tag", tag, "--container", node, "--pod", pod.podUid(), "--member", container);
        netops.start(Stream.concat(command, Stream.of(load)));
    }

    @Override
    public ContainerLoads containers() {
        var report = netops.runOn(netops.running().values(), "stress", "look").get(0);
        var loads = new HashMap<String, ContainerLoad>();
        for (var line : report.get("containers")) {
            loads.put(
                    line.get("member").asString(),
                    new ContainerLoad(
                            line.get("millicores").asInt(),
                            line.get("limit_bytes").asLong(),
                            Duration.ofNanos(line.get("throttled_nanos").asLong()),
                            Duration.ofNanos(line.get("stress_nanos").asLong()),
                            line.get("stress_bytes").asLong()));
        }
        return new ContainerLoads(
                loads,
                report.get("oom_kills").asLong(),
                report.get("free_bytes").asLong());
    }

    private void start(String tag, String container, String what, int howMuch) {
        netops.start(Stream.of("burn", "--tag", tag, "--container", container, what, Integer.toString(howMuch)));
    }

    private void limit(List<String> containers, int millicores) {
        netops.runOn(containers, "load", "limit", "--millicores", Integer.toString(millicores));
    }

    @Override
    public void end(String tag, Collection<String> nodes) {
        var containers = netops.nodes();
        netops.runOn(containers.values(), "end", "--tag", tag);
        var limited = nodes.stream()
                .filter(containers::containsKey)
                .map(containers::get)
                .toList();
        if (!limited.isEmpty()) {
            limit(limited, 0);
        }
    }

    @Override
    public Map<String, NodeLoad> look() {
        var running = netops.running();
        var names = running.entrySet().stream().collect(Collectors.toMap(Map.Entry::getValue, Map.Entry::getKey));
        var loads = new TreeMap<String, NodeLoad>();
        netops.runOn(running.values(), "load", "look")
                .forEach(line -> loads.put(
                        names.get(line.get("container").asString()),
                        new NodeLoad(
                                Duration.ofNanos(line.get("throttled_nanos").asLong()),
                                line.get("memory_bytes").asLong(),
                                line.get("millicores").asInt(),
                                line.get("free_bytes").asLong())));
        return loads;
    }
}
