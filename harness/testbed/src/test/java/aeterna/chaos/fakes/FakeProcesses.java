package aeterna.chaos.fakes;

import aeterna.chaos.cluster.NodeProcesses;
import aeterna.chaos.cluster.NodeProcesses.ProcessCounts;
import aeterna.chaos.cluster.PodProcesses;
import aeterna.chaos.cluster.state.PodStatus;
import aeterna.chaos.model.Place;
import aeterna.chaos.model.Problem;
import aeterna.chaos.model.testbed.Machine.Power;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;

/** What the kernels of a {@link FakeWorld} run. */
final class FakeProcesses implements PodProcesses {
    private final FakeWorld world;
    /** What a container runs; its supervisor has started its server. */
    private static final List<String> PROGRAMS = List.of("supervisor", "postgres");

    /** Restarts of all containers of a pod are counted by this, those of its main one by one. */
    private static final int EVERY = 1000;

    /** Containers and programs that stand still, by pod. */
    private final Map<Place, Set<String>> frozen = new TreeMap<>();

    private final Map<String, Integer> restarts = new HashMap<>();

    FakeProcesses(FakeWorld world) {
        this.world = world;
    }

    @Override
    public Map<String, NodeProcesses> look() {
        var seen = new TreeMap<String, NodeProcesses>();
        world.power.forEach((node, is) -> {
            if (is == Power.OFF) {
                seen.put(node, NodeProcesses.NONE);
                return;
            }
            var tallies = new HashMap<String, ProcessCounts>();
            var containers = new HashMap<String, ProcessCounts>();
            var programs = new HashMap<String, Map<String, ProcessCounts>>();
            world.pods().stream()
                    .filter(pod -> pod.node().equals(node) && !world.failed.containsKey(pod.uid()))
                    .forEach(pod -> {
                        var still = frozen.getOrDefault(new Place(node, pod.uid()), Set.of());
                        ids(pod).values().forEach(id -> {
                            var inside = PROGRAMS.stream()
                                    .collect(Collectors.toMap(
                                            program -> program,
                                            program -> new ProcessCounts(
                                                    1, is == Power.FROZEN || still.contains(id + program) ? 1 : 0)));
                            programs.put(id, inside);
                            containers.put(id, sum(inside.values()));
                        });
                        tallies.put(
                                pod.uid(),
                                sum(ids(pod).values().stream()
                                        .map(containers::get)
                                        .toList()));
                    });
            var all = 3 + sum(tallies.values()).processes();
            var held = is == Power.FROZEN
                    ? all
                    : sum(tallies.values()).held() + (world.stoppedKubelets.contains(node) ? 1 : 0);
            seen.put(node, new NodeProcesses(new ProcessCounts(all, held), tallies, containers, programs));
        });
        return seen;
    }

    private static ProcessCounts sum(Collection<ProcessCounts> counts) {
        return new ProcessCounts(
                counts.stream().mapToInt(ProcessCounts::processes).sum(),
                counts.stream().mapToInt(ProcessCounts::held).sum());
    }

    /** The containers of a pod by name, each with an id of its own for every start. */
    Map<String, String> ids(PodStatus pod) {
        var main = pod.owner().startsWith("ReplicaSet/") ? pod.controller() : "main";
        var start = restarts.getOrDefault(pod.uid(), 0);
        return Map.of(main, pod.uid() + "-main-" + start, "side", pod.uid() + "-side-" + start / EVERY);
    }

    @Override
    public void kill(String node, String podUid) {
        world.act(List.of(new Place(node, podUid)), world::otherPlace, place -> world.gone(place.podUid()));
    }

    @Override
    public void killContainer(Place pod, String container) {
        world.act(List.of(pod), world::otherPlace, place -> restarts.merge(place.podUid(), 1, Integer::sum));
    }

    @Override
    public void freeze(Place pod, String container, String program) {
        // The container of the same name in another pod, when that is hit instead.
        world.act(List.of(pod), world::otherPlace, place -> {
            var id = container.replace(pod.podUid(), place.podUid());
            if (world.pods().stream().noneMatch(there -> ids(there).containsValue(id))) {
                throw new Problem(id + " runs no such process", "Freeze one that runs.");
            }
            PROGRAMS.stream()
                    .filter(name -> program.isEmpty() || program.equals(name))
                    .forEach(name -> frozen.computeIfAbsent(place, none -> new TreeSet<>())
                            .add(id + name));
        });
    }

    @Override
    public void thaw(Place pod) {
        frozen.remove(pod);
    }

    /** How often a container of that pod was started again. */
    int restarts(String podUid) {
        return restarts.getOrDefault(podUid, 0);
    }

    void restart(PodStatus pod) {
        restarts.merge(pod.uid(), EVERY, Integer::sum);
        thaw(new Place(pod.node(), pod.uid()));
    }

    void thawAll() {
        frozen.clear();
    }

    @Override
    public String toString() {
        return "frozen " + frozen;
    }
}
