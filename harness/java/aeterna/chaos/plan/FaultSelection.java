package aeterna.chaos.plan;

import aeterna.chaos.cluster.Testbed;
import aeterna.chaos.fault.FaultKind;
import aeterna.chaos.model.Nearest;
import aeterna.chaos.model.Problem;
import aeterna.chaos.model.Topology;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/**
 * The faults that a run asks for.
 *
 * @param names faults or kinds of fault, in the current or an earlier spelling
 * @param all whether an empty list of names selects every fault, instead of the stack's default faults
 */
public record FaultSelection(List<String> names, boolean all) {
    public FaultSelection {
        names = names.stream().map(FaultKind::currentName).toList();
    }

    /**
     * The selected faults, as far as they are known before anything is deployed.
     *
     * @throws Problem if a name is unknown, or the stack has no target for it
     */
    public List<AimedFault> planned(StackFaults faults, Topology topology) {
        refuse(FaultObstacles.withoutTarget(faults.targets(topology)), faults);
        faults.declared().stream()
                .filter(fault -> names.isEmpty()
                        || names.stream().anyMatch(name -> kindOf(name).equals(fault.name())))
                .forEach(fault -> fault.declaration()
                        .flatMap(AimedFault.Declaration::obstacle)
                        .ifPresent(reason -> {
                            throw refusal(fault.name(), reason);
                        }));
        return faults.planned(topology).map(this::among).orElse(List.of());
    }

    /**
     * The selected faults that a run on the testbed injects.
     *
     * @throws Problem if a name is unknown, or a named fault cannot be injected there
     */
    public List<AimedFault> on(StackFaults faults, Testbed testbed) {
        var aimed = faults.on(testbed);
        var obstacles = new FaultObstacles(testbed.capabilities());
        refuse(obstacles.ofOtherKinds(aimed, faults.targets(testbed.topology())), faults);
        var selected = among(aimed);
        return faults.procedure().recordsUnsupported() ? selected : supported(selected, obstacles);
    }

    private List<AimedFault> supported(List<AimedFault> selected, FaultObstacles obstacles) {
        // To define an experiment is to ask for it.
        selected.stream()
                .filter(fault -> !names.isEmpty() || fault.declaration().isPresent())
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
        var found = aimed.stream()
                .filter(fault -> fault.name().equals(name) || fault.kind().equals(name))
                .toList();
        if (!found.isEmpty()) {
            var usual = found.stream().filter(fault -> !fault.onlyByName()).toList();
            return usual.isEmpty() ? found : usual;
        }
        // Only the deployed stack tells how many turns an experiment has.
        return aimed.stream()
                .filter(fault -> fault.declaration().isPresent()
                        && !fault.onlyByName()
                        && name.matches(fault.name() + "\\[\\d+]"))
                .map(fault -> List.of(new AimedFault(name, true, fault.fault(), fault.aims(), fault.declaration())))
                .findFirst()
                .orElseThrow(() -> new Problem(
                        "unknown fault '" + name + "' for this stack", Nearest.remedy(name, namesOf(aimed))));
    }

    private static String kindOf(String name) {
        return name.replaceFirst("\\[.*", "");
    }

    /** Every name that selects one or more of the faults. */
    public static Set<String> namesOf(List<AimedFault> faults) {
        var known = new TreeSet<String>();
        faults.forEach(fault -> known.addAll(List.of(fault.name(), fault.kind())));
        return known;
    }

    private void refuse(Map<String, String> reasonsByKind, StackFaults faults) {
        var declared = namesOf(faults.declared());
        for (var name : names) {
            var reason = reasonsByKind.get(kindOf(name));
            if (reason != null && !declared.contains(kindOf(name))) {
                throw refusal(name, reason);
            }
        }
    }

    private static Problem refusal(String name, String reason) {
        return new Problem(
                "the fault " + name + " is not available: it " + reason,
                "`./chaos list faults` with the same --stack and --context shows the available faults."
                        + " A stack file can supply targets under 'experiments' (docs/experiments.md).");
    }
}
