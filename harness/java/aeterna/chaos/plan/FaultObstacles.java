package aeterna.chaos.plan;

import aeterna.chaos.fault.FaultKind;
import aeterna.chaos.model.Capability;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * Explains why a fault is not available. Each reason continues a sentence that begins with the fault's name.
 *
 * @param capabilities those of the testbed or the existing cluster
 */
public record FaultObstacles(Set<Capability> capabilities) {
    /** These faults change objects that the harness never modifies in an existing cluster, whatever its permissions. */
    private static final Map<String, String> FORBIDDEN = Map.of(
            "drain-node", "would cordon a node of an existing cluster; use evict-node instead",
            "drain-zone", "would cordon nodes of an existing cluster",
            "lose-volume", "would delete a PersistentVolumeClaim of an existing cluster",
            "roll-out", "would change a workload of an existing cluster");

    /** The capability that the fault lacks; empty if it can be injected. */
    public Optional<String> of(AimedFault fault) {
        return fault.declaration()
                .flatMap(AimedFault.Declaration::obstacle)
                .or(() ->
                        lacking(fault.declaration().isPresent() ? fault.mechanism() : fault.kind(), fault.requires()));
    }

    private Optional<String> lacking(String kind, Set<Capability> required) {
        var missing = EnumSet.noneOf(Capability.class);
        missing.addAll(required);
        missing.removeAll(capabilities);
        if (missing.isEmpty()) {
            return Optional.empty();
        }
        return Optional.of(FORBIDDEN.getOrDefault(
                kind, "needs " + missing.stream().map(Capability::inWords).collect(Collectors.joining(" and "))));
    }

    /** The reason for each kind of the catalogue that is not among the aimed faults, by name. */
    public Map<String, String> ofOtherKinds(List<AimedFault> aimed, Set<FaultKind.Aim> targets) {
        var present = aimed.stream().map(AimedFault::kind).collect(Collectors.toSet());
        var reasons = new TreeMap<>(withoutTarget(targets));
        for (var kind : FaultKind.values()) {
            var name = kind.toString();
            if (!present.contains(name)) {
                reasons.computeIfAbsent(
                        name,
                        absent -> lacking(name, kind.on(FaultKind.Aims.none()).requires())
                                .orElse(
                                        kind.aims().contains(FaultKind.Aim.STATEFUL_POD)
                                                ? "needs " + FaultKind.Aim.STATEFUL_POD
                                                : "needs a workload on a testbed"));
            }
        }
        return reasons;
    }

    /** The reason for each kind that needs a target which the stack does not supply, by name. */
    public static Map<String, String> withoutTarget(Set<FaultKind.Aim> targets) {
        var reasons = new TreeMap<>(Map.of(FaultKind.REMOVED, "needs nodes that do not share the host's clock"));
        for (var kind : FaultKind.values()) {
            var missing = kind.aims().stream()
                    .filter(aim -> !targets.contains(aim))
                    .map(FaultKind.Aim::toString)
                    .collect(Collectors.joining(" and "));
            if (!missing.isEmpty()) {
                reasons.put(kind.toString(), "needs " + missing + ", which this stack does not supply");
            }
        }
        return reasons;
    }
}
