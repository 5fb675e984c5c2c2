package aeterna.chaos.stackfile;

import aeterna.chaos.fault.SteppedFault;
import aeterna.chaos.fault.catalog.FaultBuilder;
import aeterna.chaos.fault.spec.FaultSpec;
import aeterna.chaos.fault.spec.TargetPick;
import aeterna.chaos.fault.spec.TargetSpec;
import aeterna.chaos.format.Nearest;
import aeterna.chaos.model.BlastRadiusLimit;
import aeterna.chaos.model.Hold;
import aeterna.chaos.model.Promise;
import aeterna.chaos.model.Topology;
import aeterna.chaos.model.testbed.Capability;
import aeterna.chaos.yaml.ValidationErrors;
import aeterna.chaos.yaml.Yaml;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * An entry of {@code experiments} in a stack file.
 *
 * @param hold how long the fault stays in place; empty for the default, and for a fault without a duration
 * @param blastRadius empty for the default limit
 * @param times the file's basic promises, with the experiment's own in their place
 * @param objectives the same for the other promises and the observation settings
 * @param replacements promises that take the place of another, by the id of that one
 * @param places where each target is in the file
 * @param settings where the settings of the fault, and of each of its parts and steps, are in the file
 */
public record ExperimentSpec(
        String name,
        FaultSpec fault,
        Optional<Hold> hold,
        Optional<BlastRadiusLimit> blastRadius,
        StackFile.PromisedTimes times,
        ServiceObjectives objectives,
        Map<String, List<Promise>> replacements,
        Map<TargetSpec, Yaml> places,
        Map<FaultSpec, Yaml> settings,
        List<ChangeSpec> changes) {
    /** The only faults that the guards of an existing cluster cover. No descriptor can add itself to them. */
    private static final Set<String> IN_EXISTING_CLUSTERS = Set.of(
            "kill-pod-gracefully", "kill-pod-abruptly", "evict-node", "isolate-pod", "pod-latency", "pod-packet-loss");

    public ExperimentSpec {
        replacements = Map.copyOf(replacements);
        places = Map.copyOf(places);
        settings = Collections.unmodifiableMap(new LinkedHashMap<>(settings));
    }

    /** These promises, with the experiment's replacements in their places. */
    public List<Promise> replaced(List<Promise> promises) {
        return promises.stream()
                .flatMap(promise -> replacements.getOrDefault(promise.id(), List.of(promise)).stream())
                .toList();
    }

    /** Whether a loss window takes the place of {@code noDataLoss}. */
    public boolean allowsLoss() {
        return replacements.containsKey("noDataLoss");
    }

    /** An entry that has only a fault, and inherits everything else. */
    public static ExperimentSpec inheriting(
            String name, FaultSpec fault, StackFile.PromisedTimes times, ServiceObjectives objectives) {
        var hold = FaultBuilder.unaimed().build(fault) instanceof SteppedFault schedule
                ? Optional.of(schedule.hold())
                : Optional.<Hold>empty();
        return new ExperimentSpec(
                name, fault, hold, Optional.empty(), times, objectives, Map.of(), Map.of(), Map.of(), List.of());
    }

    /** The target whose candidates are hit in turn, if there is one. */
    public Optional<TargetSpec> inTurn() {
        return fault.allTargets()
                .filter(target -> target.pick().equals(TargetPick.EACH))
                .findFirst();
    }

    /** The name of its fault; empty if that cannot run in an existing cluster. */
    public Optional<String> existingClusterFault() {
        return Optional.of(fault.type()).filter(IN_EXISTING_CLUSTERS::contains);
    }

    /** Why the experiment cannot run in an existing cluster, continuing a sentence that begins with its name; empty if it can. */
    public Optional<String> obstacleInExistingCluster(String namespace) {
        if (existingClusterFault().isEmpty()) {
            return Optional.of("injects " + fault.type() + ", which needs a testbed");
        }
        if (FaultBuilder.unaimed().build(fault).requires().contains(Capability.TRAFFIC)) {
            return Optional.of(
                    "has parameters that need a testbed: an existing cluster allows only all peers, a delay of 20 to 400 ms"
                            + " with its jitter, and a loss of 5 to 50 %");
        }
        if (!objectives.consistency().clients().isEmpty()) {
            return Optional.of("has promises about reads, linearizability or transactions, which need a testbed");
        }
        var target = fault.targets().get(0);
        if (!target.namespace().orElse(namespace).equals(namespace)) {
            return Optional.of("targets another namespace than " + namespace + " in an existing cluster");
        }
        var single = target.role().isPlace()
                || target.role() == TargetSpec.TargetRole.LEADER
                || List.of(TargetPick.ONE, TargetPick.EACH).contains(target.pick());
        if (!single) {
            return Optional.of("may hit several " + target.level() + "s of an existing cluster at once");
        }
        return blastRadius.map(limit -> "changes the blast radius limit, which is fixed in an existing cluster");
    }

    /** Reports the targeted workloads that are not among the known ones. */
    public void checkWorkloads(List<String> known, ValidationErrors errors) {
        fault.allTargets()
                .distinct()
                .filter(target -> target.role() == TargetSpec.TargetRole.WORKLOAD
                        && target.namespace().isEmpty()
                        && !known.contains(target.name()))
                .forEach(target -> errors.add(
                        places.get(target),
                        "the manifests have no workload '" + target.name() + "'",
                        Nearest.remedy(target.name(), known)));
    }

    /** Reports the targets that name the control-plane node. */
    public void checkNodes(Topology topology, ValidationErrors errors) {
        var name = topology.controlPlane().name();
        fault.allTargets()
                .distinct()
                .filter(target -> target.role() == TargetSpec.TargetRole.NODE
                        && target.name().equals(name))
                .forEach(target -> errors.add(
                        places.get(target),
                        name + " is the control-plane node, which node faults never target",
                        "Target a worker node, or use the fault control-plane-outage."));
    }
}
