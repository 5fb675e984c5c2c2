package aeterna.chaos.fault.parts;

import aeterna.chaos.cluster.ContainerLoads.ContainerLoad;
import aeterna.chaos.cluster.Testbed;
import aeterna.chaos.cluster.state.PodStatus;
import aeterna.chaos.model.Injected;
import aeterna.chaos.model.Observation;
import aeterna.chaos.model.Observation.Extent;
import aeterna.chaos.model.Problem;
import aeterna.chaos.model.Undo;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.Predicate;

/** The containers that a stress fault targets, and its witness. A container that the kubelet has restarted is not stressed again. */
public final class StressedContainers {
    private final Testbed testbed;
    private final List<PodStatus> pods;
    private final List<StressedContainer> parts;
    private final long oomKillsBefore;
    private long oomKills;
    private boolean landed;

    /**
     * One container.
     *
     * @param id the runtime's id, which changes at each restart
     * @param before its limits
     */
    public record StressedContainer(PodStatus pod, String name, String id, ContainerLoad before) {
        @Override
        public String toString() {
            return pod.id() + "/" + name;
        }
    }

    /**
     * Selects the named container of each pod, or else all its containers.
     *
     * @throws Problem if a pod has no such container that is eligible
     */
    public StressedContainers(
            Testbed testbed,
            List<PodStatus> pods,
            Optional<String> container,
            Predicate<ContainerLoad> eligible,
            Function<PodStatus, Problem> none) {
        this.testbed = testbed;
        this.pods = pods;
        var loads = testbed.strain().containers();
        oomKillsBefore = loads.oomKills();
        oomKills = oomKillsBefore;
        parts = new ArrayList<>();
        for (var pod : pods) {
            var all = TargetResolver.containers(testbed, pod);
            var named = container
                    .map(name -> Map.of(name, TargetResolver.container(pod, all, name)))
                    .orElse(all);
            var chosen = named.entrySet().stream()
                    .filter(entry -> loads.byId().containsKey(entry.getValue()))
                    .map(entry -> new StressedContainer(
                            pod, entry.getKey(), entry.getValue(), loads.byId().get(entry.getValue())))
                    .filter(part -> eligible.test(part.before()))
                    .toList();
            if (chosen.isEmpty()) {
                throw none.apply(pod);
            }
            parts.addAll(chosen);
        }
    }

    public List<StressedContainer> parts() {
        return List.copyOf(parts);
    }

    /** The rollback names no node, so that it leaves the limit of another fault in place. */
    public Injected planned(String tag) {
        return TargetResolver.onPods(pods, List.of(new Undo.EndStrain(tag, new TreeSet<>())));
    }

    /**
     * Reads the containers' cgroups.
     *
     * @param upToOomKill whether a container that was OOM-killed before it showed the stress counts as hit
     */
    public synchronized Observation look(
            Predicate<ContainerLoad> stressed, Function<ContainerLoad, String> inWords, boolean upToOomKill) {
        var now = testbed.strain().containers();
        var justKilled = upToOomKill && now.oomKills() > oomKills;
        oomKills = now.oomKills();
        var oomKilled = upToOomKill && oomKills > oomKillsBefore;
        var aimedAt = new ArrayList<String>();
        var seen = new ArrayList<String>();
        var evidence = new ArrayList<String>();
        for (var part : parts) {
            var load = now.byId().get(part.id());
            evidence.add(part
                    + (load != null ? ": " + inWords.apply(load) : oomKilled ? " ended after an OOM kill" : " ended"));
            // The kernel may kill the stress a moment before the rest of its container.
            var hit = load == null ? oomKilled && !landed : stressed.test(load) || (justKilled && landed);
            if (hit) {
                seen.add(part.toString());
            }
            if (load != null || !landed) {
                aimedAt.add(part.toString());
            }
        }
        now.byId().forEach((id, load) -> {
            if (stressed.test(load)
                    && parts.stream().noneMatch(part -> part.id().equals(id))) {
                seen.add("the container " + id);
            }
        });
        var what = String.join("; ", evidence);
        if (aimedAt.isEmpty()) {
            return new Observation(Extent.REMEDIED, what);
        }
        var observation = BlastRadiusCheck.compare(aimedAt, seen, what);
        if (observation.ofTargets() == Extent.LANDED) {
            landed = true;
        }
        return observation;
    }
}
