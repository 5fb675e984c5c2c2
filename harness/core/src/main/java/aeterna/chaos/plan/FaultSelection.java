package aeterna.chaos.plan;

import aeterna.chaos.cluster.Testbed;
import aeterna.chaos.fault.catalog.FaultCatalog;
import aeterna.chaos.fault.catalog.ForeignNames;
import aeterna.chaos.model.Problem;
import aeterna.chaos.model.Topology;
import aeterna.chaos.model.testbed.Capability;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The faults that a run asks for.
 *
 * @param names faults or kinds of fault, in the current or an earlier spelling
 * @param all whether an empty list of names selects every fault, instead of the stack's default faults
 */
public record FaultSelection(List<String> names, boolean all) {
    public FaultSelection {
        names = names.stream().map(FaultCatalog::currentName).toList();
    }

    /**
     * The selected faults, as far as they are known before anything is deployed.
     *
     * @throws Problem if a name is unknown, or the stack has no target for it
     */
    public List<AimedFault> planned(StackFaults faults, Topology topology) {
        var planned = faults.planned(topology);
        planned.ifPresentOrElse(
                aimed -> refuseOthers(aimed, FaultObstacles.ON_TESTBED, topology),
                () -> refuse(FaultObstacles.withoutDefaults(), faults.declared()));
        faults.declared().stream()
                .filter(fault -> names.isEmpty()
                        || names.stream()
                                .anyMatch(name -> FaultCatalog.kind(name).equals(fault.name())))
                .forEach(fault -> fault.obstacle().ifPresent(reason -> {
                    throw refusal(fault.name(), reason);
                }));
        return planned.map(this::among).orElse(List.of());
    }

    /**
     * The selected faults that a run on the testbed injects.
     *
     * @throws Problem if a name is unknown, or a named fault cannot be injected there
     */
    public List<AimedFault> on(StackFaults faults, Testbed testbed) {
        var aimed = faults.on(testbed);
        var obstacles = new FaultObstacles(testbed.capabilities());
        refuseOthers(aimed, obstacles, testbed.topology());
        var selected = among(aimed);
        if (testbed.disposable()) {
            requireNodes(faults, selected, testbed.capabilities()::contains);
        }
        return faults.procedure().recordsUnsupported() ? selected : supported(selected, obstacles);
    }

    /**
     * Refuses a selected fault that the testbed's node image cannot do.
     *
     * @param available is asked only about the capabilities that the faults need
     */
    public void requireNodes(StackFaults faults, List<AimedFault> selected, Predicate<Capability> available) {
        if (faults.procedure().recordsUnsupported()) {
            return;
        }
        for (var fault : selected.stream().filter(this::isRequested).toList()) {
            fault.requires().stream()
                    .filter(Capability::dependsOnNodeImage)
                    .filter(available.negate())
                    .findFirst()
                    .ifPresent(missing -> {
                        throw new Problem(
                                "the fault " + fault.name() + " is not available: it needs " + missing.requirement()
                                        + ", which upstream's k3s image lacks",
                                "Use --image-source local-node (Maven: -Dchaos.images=local-node) or --provider kind.");
                    });
        }
    }

    /** The names of the faults that would run without a selection, and are not in this one. */
    public List<String> leftOut(StackFaults faults, Topology topology) {
        return faults.planned(topology).stream()
                .flatMap(aimed -> {
                    var selected = among(aimed).stream().map(AimedFault::name).toList();
                    return aimed.stream()
                            .filter(AimedFault::byDefault)
                            .map(AimedFault::name)
                            .filter(name -> !selected.contains(name));
                })
                .toList();
    }

    /** Whether the selection has no fault, but only the upgrade. */
    public boolean isUpgradeAlone() {
        return !names.isEmpty() && names.stream().allMatch(UpgradePlan.NAME::equals);
    }

    /** The same selection for another version, which offers these faults. */
    public FaultSelection knownAmong(List<AimedFault> aimed) {
        var known = namesOf(aimed);
        var kept = names.stream()
                .filter(name -> known.contains(name.replaceFirst("\\[\\d+]$", "")))
                .toList();
        // No names would select the default faults.
        return new FaultSelection(kept.isEmpty() && !names.isEmpty() ? List.of(UpgradePlan.NAME) : kept, all);
    }

    /** To define an experiment is to ask for it. */
    private boolean isRequested(AimedFault fault) {
        return !names.isEmpty() || fault.declared();
    }

    private List<AimedFault> supported(List<AimedFault> selected, FaultObstacles obstacles) {
        selected.stream()
                .filter(this::isRequested)
                .forEach(fault -> obstacles.of(fault).ifPresent(reason -> {
                    throw refusal(fault.name(), reason);
                }));
        return selected.stream().filter(fault -> obstacles.of(fault).isEmpty()).toList();
    }

    private List<AimedFault> among(List<AimedFault> aimed) {
        if (names.isEmpty()) {
            return aimed.stream()
                    .filter(fault -> all ? !fault.onlyByName() : fault.byDefault())
                    .toList();
        }
        return names.stream()
                .flatMap(name -> named(name, aimed).stream())
                .distinct()
                .toList();
    }

    private static List<AimedFault> named(String name, List<AimedFault> aimed) {
        // The session runs it before any fault.
        if (name.equals(UpgradePlan.NAME)) {
            return List.of();
        }
        var found = aimed.stream().filter(fault -> fault.names().contains(name)).toList();
        if (!found.isEmpty()) {
            var declared = found.stream().filter(AimedFault::declared).toList();
            var usual = found.stream().filter(fault -> !fault.onlyByName()).toList();
            // power-off-node is an experiment of its own, and also the kind of power-off-node[db].
            var exact =
                    usual.stream().filter(fault -> fault.name().equals(name)).toList();
            return Stream.of(declared, exact, usual)
                    .filter(some -> !some.isEmpty())
                    .findFirst()
                    .orElse(found);
        }
        // Only the deployed stack tells how many turns an experiment has.
        return aimed.stream()
                .filter(fault -> fault.declared() && name.matches(fault.name() + "\\[\\d+]"))
                .map(fault -> List.of(fault.as(name, fault.inclusion())))
                .findFirst()
                .orElseThrow(() -> new Problem(
                        "unknown fault '" + name + "' for this stack", ForeignNames.remedy(name, namesOf(aimed))));
    }

    /** Every name that selects one or more of the faults. */
    public static Set<String> namesOf(List<AimedFault> faults) {
        var known = new TreeSet<String>();
        faults.forEach(fault -> known.addAll(fault.names()));
        return known;
    }

    private void refuseOthers(List<AimedFault> aimed, FaultObstacles obstacles, Topology topology) {
        if (!aimed.stream().allMatch(AimedFault::declared)) {
            refuse(obstacles.ofOtherKinds(aimed, topology), aimed);
        }
    }

    private void refuse(Map<String, String> reasonsByKind, List<AimedFault> offered) {
        var known = namesOf(offered);
        for (var name : names) {
            var reason = reasonsByKind.get(FaultCatalog.kind(name));
            if (reason != null && !known.contains(FaultCatalog.kind(name))) {
                throw refusal(name, reason);
            }
        }
    }

    private static Problem refusal(String name, String reason) {
        return new Problem(
                "the fault " + name + " is not available: it " + reason,
                "`./chaos list faults` with the same --stack and --context shows the available faults."
                        + " A stack file can supply targets under 'experiments' (docs/reference/experiments.md).");
    }
}
