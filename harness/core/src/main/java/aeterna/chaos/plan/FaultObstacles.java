package aeterna.chaos.plan;

import aeterna.chaos.fault.catalog.FaultBuilder;
import aeterna.chaos.fault.catalog.FaultCatalog;
import aeterna.chaos.fault.catalog.FaultDescriptor;
import aeterna.chaos.model.Topology;
import aeterna.chaos.model.testbed.Capability;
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
    /** For a testbed that does not exist yet. */
    public static final FaultObstacles ON_TESTBED = new FaultObstacles(Set.copyOf(EnumSet.allOf(Capability.class)));

    private static final DefaultTargets ANY = DefaultTargets.around(DefaultTargets.ANY_POD);

    /** These faults change objects that the harness never modifies in an existing cluster, whatever its permissions. */
    private static final Map<String, String> FORBIDDEN = Map.of(
            "drain-node", "would cordon a node of an existing cluster; use evict-node instead",
            "drain-zone", "would cordon nodes of an existing cluster",
            "lose-volume", "would delete a PersistentVolumeClaim of an existing cluster",
            "roll-out", "would change a workload of an existing cluster");

    /** The capability that the fault lacks; empty if it can be injected. */
    public Optional<String> of(AimedFault fault) {
        return fault.obstacle().or(() -> lacking(fault.mechanism(), fault.requires()));
    }

    private Optional<String> lacking(String kind, Set<Capability> required) {
        var missing = EnumSet.noneOf(Capability.class);
        missing.addAll(required);
        missing.removeAll(capabilities);
        if (missing.isEmpty()) {
            return Optional.empty();
        }
        return Optional.of(FORBIDDEN.getOrDefault(
                kind, "needs " + missing.stream().map(Capability::requirement).collect(Collectors.joining(" and "))));
    }

    /** The reason for each fault of the catalogue that a stack does not offer, by name. */
    public Map<String, String> ofOtherKinds(List<AimedFault> offered, Topology topology) {
        var reasons = withoutDefaults();
        FaultCatalog.load()
                .all()
                .forEach(fault -> reasons.computeIfAbsent(fault.name(), name -> withoutTarget(fault, topology)));
        reasons.keySet().removeAll(FaultSelection.namesOf(offered));
        return reasons;
    }

    private String withoutTarget(FaultDescriptor fault, Topology topology) {
        var required = FaultBuilder.unaimed().build(ANY.spec(fault.name())).requires();
        var target = switch (fault.targets()) {
            case LEADER, GROUP -> "a group under 'leaders'";
            case SIDES, NODE_SIDES -> topology.zones().size() < 2 ? "a second zone" : "a testbed";
            default -> fault.needsVolume() ? "a pod of a StatefulSet or an operator" : "a workload on a testbed";
        };
        return lacking(fault.name(), required).orElse("needs " + target);
    }

    /** The same for the faults that no custom stack offers, whatever its workloads are. */
    public static Map<String, String> withoutDefaults() {
        var reasons = new TreeMap<>(Map.of(
                FaultCatalog.REMOVED, "needs nodes that do not share the host's clock; use skew-pod-clock instead"));
        for (var fault : FaultCatalog.load().all()) {
            var missing = ANY.missing(fault);
            if (!missing.isEmpty()) {
                reasons.put(fault.name(), "needs an experiment that sets '" + String.join("' and '", missing) + "'");
            }
        }
        return reasons;
    }
}
