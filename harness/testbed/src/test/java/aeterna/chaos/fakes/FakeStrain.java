package aeterna.chaos.fakes;

import aeterna.chaos.cluster.ContainerLoads;
import aeterna.chaos.cluster.ContainerLoads.ContainerLoad;
import aeterna.chaos.cluster.NodeLoad;
import aeterna.chaos.cluster.Strain;
import aeterna.chaos.model.Place;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/** What the machines of a {@link FakeWorld} use. */
final class FakeStrain implements Strain {
    private final FakeWorld world;
    private final Set<String> nodes;
    private final Map<String, Set<String>> burning = new TreeMap<>();
    private final Map<String, Map<String, Integer>> hoarding = new TreeMap<>();
    private final Map<String, Map<String, ContainerLoad>> inContainers = new TreeMap<>();
    private long oomKills;
    private long looks;

    /** Of all those nodes. */
    FakeStrain(FakeWorld world, Set<String> nodes) {
        this.world = world;
        this.nodes = nodes;
    }

    @Override
    public void stressCpu(String tag, Collection<String> victims, int threads, int millicores) {
        world.act(
                victims,
                FakeWorld::otherNode,
                node -> burning.computeIfAbsent(tag, key -> new TreeSet<>()).add(node));
    }

    @Override
    public void stressMemory(String tag, Collection<String> victims, int mebibytes) {
        world.act(
                victims,
                FakeWorld::otherNode,
                node -> hoarding.computeIfAbsent(tag, key -> new TreeMap<>()).put(node, mebibytes));
    }

    @Override
    public void stressContainerCpu(String tag, Place pod, String container, int threads, int percent) {
        stress(tag, pod, container, load(Duration.ofSeconds(1), 0));
    }

    @Override
    public void stressContainerMemory(String tag, Place pod, String container, int mebibytes) {
        if ((long) mebibytes << 20 > FakeWorld.MEMORY_LIMIT) {
            oomKills++;
            world.podProcesses().killContainer(pod, container);
        } else {
            stress(tag, pod, container, load(Duration.ZERO, (long) mebibytes << 20));
        }
    }

    private void stress(String tag, Place pod, String container, ContainerLoad load) {
        world.act(
                List.of(pod),
                world::otherPlace,
                place -> inContainers
                        .computeIfAbsent(tag, key -> new TreeMap<>())
                        .put(container.replace(pod.podUid(), place.podUid()), load));
    }

    private ContainerLoad load(Duration cpu, long bytes) {
        return new ContainerLoad(world.cpuLimit, FakeWorld.MEMORY_LIMIT, cpu, cpu, bytes);
    }

    @Override
    public ContainerLoads containers() {
        var loads = new TreeMap<String, ContainerLoad>();
        world.podProcesses()
                .look()
                .values()
                .forEach(node -> node.containers().keySet().forEach(id -> loads.put(id, load(Duration.ZERO, 0))));
        inContainers.values().forEach(stressed -> stressed.forEach(loads::replace));
        return new ContainerLoads(loads, oomKills, 16L << 30);
    }

    @Override
    public void end(String tag, Collection<String> victims) {
        burning.remove(tag);
        hoarding.remove(tag);
        inContainers.remove(tag);
    }

    void endAll() {
        burning.clear();
        hoarding.clear();
        inContainers.clear();
    }

    /** What burns is throttled more at each look. */
    @Override
    public Map<String, NodeLoad> look() {
        looks++;
        var loads = new TreeMap<String, NodeLoad>();
        for (var node : nodes) {
            var burns = burning.values().stream().anyMatch(victims -> victims.contains(node));
            var hoards = hoarding.values().stream()
                    .mapToInt(victims -> victims.getOrDefault(node, 0))
                    .sum();
            loads.put(
                    node,
                    new NodeLoad(
                            Duration.ofSeconds(burns ? looks : 0), (100L + hoards) << 20, burns ? 200 : 0, 16L << 30));
        }
        return loads;
    }

    @Override
    public String toString() {
        return "burning " + burning + ", hoarding " + hoarding + ", in containers " + inContainers;
    }
}
