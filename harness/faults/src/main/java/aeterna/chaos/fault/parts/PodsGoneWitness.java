package aeterna.chaos.fault.parts;

import aeterna.chaos.cluster.Testbed;
import aeterna.chaos.cluster.state.PodStatus;
import aeterna.chaos.model.Observation;
import aeterna.chaos.model.Observation.Extent;
import aeterna.chaos.model.Problem;
import aeterna.chaos.model.Witness;
import aeterna.chaos.model.testbed.Capability;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * Verifies that exactly these pods are gone, from the API server and from their nodes' processes. If the testbed gives no access
 * to processes, the observation says that it relies on the API server.
 */
public final class PodsGoneWitness implements Witness {
    private final Testbed testbed;
    private final List<PodStatus> victims;
    private final RestartWitness bystanders;

    /** Records the other pods, to detect side effects. */
    public PodsGoneWitness(Testbed testbed, List<PodStatus> victims, List<PodStatus> all) {
        this.testbed = testbed;
        this.victims = List.copyOf(victims);
        bystanders = new RestartWitness(victims, all);
    }

    @Override
    public Observation look() {
        var pods = testbed.cluster().pods();
        var harmed = bystanders.elsewhere(pods);

        var now = pods.stream().collect(Collectors.toMap(PodStatus::uid, Function.identity()));
        var evidence = new ArrayList<String>();
        var traces = 0;
        var gone = 0;
        var showsProcesses = testbed.capabilities().contains(Capability.POD_PROCESSES);
        for (var victim : victims) {
            var dismissed = dismissed(victim, now);
            var processes = showsProcesses ? testbed.podProcesses().count(victim.node(), victim.uid()) : 0;
            // Without access to processes, a pod has ended only once its object is deleted.
            var ended = showsProcesses ? processes == 0 : !now.containsKey(victim.uid());
            traces += dismissed || ended ? 1 : 0;
            gone += dismissed && ended ? 1 : 0;
            evidence.add(victim.id() + " (uid " + victim.uid() + ") " + (dismissed ? "is gone" : "still exists")
                    + (showsProcesses
                            ? " and has " + processes + " processes on " + victim.node()
                            : ", according to the API server only"));
        }
        var extent = gone == victims.size() ? Extent.LANDED : traces == 0 ? Extent.NOTHING : Extent.PARTLY;
        if (harmed.isEmpty()) {
            return new Observation(extent, String.join("; ", evidence));
        }
        evidence.add(0, String.join(" and ", harmed) + " terminated or restarted without being targeted");
        return new Observation(Extent.ELSEWHERE, String.join("; ", evidence), extent);
    }

    private static boolean dismissed(PodStatus victim, Map<String, PodStatus> now) {
        return !now.containsKey(victim.uid()) || now.get(victim.uid()).terminating();
    }

    /** The scheduled pods with these IDs. Throws a problem if one is missing or terminating. */
    public static List<PodStatus> victims(Set<String> ids, List<PodStatus> all, Object target) {
        if (ids.isEmpty()) {
            throw new Problem(target + " resolves to no pod", "Use a target that selects pods.");
        }
        return ids.stream()
                .map(id -> all.stream()
                        .filter(pod -> pod.id().equals(id)
                                && !pod.terminating()
                                && !pod.node().isEmpty())
                        .findFirst()
                        .orElseThrow(() -> new Problem(
                                target + " resolved to " + id + ", which is no longer running",
                                "Run the experiment again when the stack is steady.")))
                .toList();
    }
}
