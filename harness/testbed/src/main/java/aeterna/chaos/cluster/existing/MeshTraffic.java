package aeterna.chaos.cluster.existing;

import aeterna.chaos.cluster.Cluster;
import aeterna.chaos.cluster.Flow;
import aeterna.chaos.cluster.Traffic;
import aeterna.chaos.cluster.TrafficCount;
import aeterna.chaos.cluster.state.PodStatus;
import aeterna.chaos.format.Shell;
import aeterna.chaos.model.Degradation;
import aeterna.chaos.model.Place;
import aeterna.chaos.model.Problem;
import aeterna.chaos.time.Timekeeper;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/** Network faults in an existing cluster, through Chaos Mesh: one pod at a time, under {@link TargetPolicy}. */
record MeshTraffic(ExistingClusterApi api, Cluster guarded, TargetPolicy rules, Timekeeper time) implements Traffic {
    /** Supports only the entire ingress of one pod. Its egress is dropped too. */
    @Override
    public void block(String tag, Collection<Flow> flows) {
        hit(flows, place -> Flow.arriving(place, ""), victim -> MeshObject.cutOff(name(tag), victim));
    }

    /** Supports only the entire egress of one pod, with either latency or packet loss. */
    @Override
    public void degrade(String tag, Collection<Flow> flows, Degradation how) {
        if (how.kilobitsPerSecond() > 0 || how.latency().isZero() == (how.lossPercent() == 0)) {
            throw refused();
        }
        hit(flows, place -> Flow.leaving(place, ""), victim -> MeshObject.degrade(name(tag), victim, how));
    }

    private void hit(Collection<Flow> flows, Function<Place, Flow> allOf, Function<PodStatus, MeshObject> what) {
        var mesh = new ChaosMesh(api);
        if (flows.size() != 1 || !flows.stream().allMatch(flow -> flow.equals(allOf.apply(flow.at())))) {
            throw refused();
        }
        if (mesh.left().stream().anyMatch(object -> object.startsWith(ChaosMesh.NETWORK))) {
            throw new Problem(
                    "a network fault is still active on another pod",
                    "Run `./chaos heal --context " + Shell.quote(api.context()) + "` to remove it.");
        }
        var victim = victim(flows.iterator().next().at().podUid());
        rules.tooMany(victim).ifPresent(why -> {
            throw new Problem(
                    "no network fault was injected into " + victim.id() + ": " + why,
                    "Run the command again when the stack is healthy.");
        });
        requireOwnNetwork(victim);
        var object = what.apply(victim);
        mesh.make(object);
        // The witness supplies the evidence. Without this wait, the reason for a miss would be lost.
        if (time.eventually(ChaosMesh.APPLYING, ChaosMesh.LOOK, () -> mesh.status(object), MeshStatus::injected)
                .isEmpty()) {
            var status = mesh.status(object);
            throw new Problem(
                    "Chaos Mesh did not inject the network fault into " + victim.id() + "; it reports " + status,
                    status.remedy(victim));
        }
    }

    /** Chaos Mesh either refuses such a pod and never releases the object, or applies the fault to the whole node. */
    private void requireOwnNetwork(PodStatus victim) {
        if (api.cluster()
                .manifest("v1", "Pod", victim.namespace(), victim.name())
                .filter(pod -> pod.isTrue("spec", "hostNetwork"))
                .isPresent()) {
            throw new Problem(
                    "no network fault was injected into " + victim.id() + ": it uses its node's network (hostNetwork)",
                    "Target a pod that has its own network.");
        }
    }

    private PodStatus victim(String uid) {
        return guarded.pods(rules.namespace(), Map.of()).stream()
                .filter(pod -> pod.uid().equals(uid))
                .findFirst()
                .flatMap(pod -> rules.victim(pod.namespace(), pod.name(), uid))
                .orElseThrow(() -> new Problem(
                        "the pod no longer exists in the namespace " + rules.namespace(),
                        "Run the command again when the stack is steady."));
    }

    private static String name(String tag) {
        return "network-" + tag;
    }

    @Override
    public void clear(String tag) {
        var mesh = new ChaosMesh(api);
        mesh.remove(ChaosMesh.NETWORK, name(tag));
        mesh.awaitRemoval(time, (ChaosMesh.NETWORK + "/" + name(tag))::equals);
    }

    @Override
    public String means(Degradation how) {
        return "Chaos Mesh";
    }

    /** The nodes of an existing cluster cannot be inspected. */
    @Override
    public List<TrafficCount> look() {
        return List.of();
    }

    private Problem refused() {
        return new Problem(
                "the context " + api.context() + " is an existing cluster: network faults can target only a single pod",
                "Use a testbed created by `./chaos up` instead.");
    }
}
