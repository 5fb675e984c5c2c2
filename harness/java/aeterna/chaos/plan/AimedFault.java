package aeterna.chaos.plan;

import aeterna.chaos.fault.Fault;
import aeterna.chaos.fault.FaultKind;
import aeterna.chaos.model.Capability;
import aeterna.chaos.stack.ComponentStack;
import java.util.Set;
import java.util.function.Function;

/**
 * A fault together with its targets in one stack.
 *
 * @param name the name on the command line: the kind, followed by the target in brackets if the kind has several
 * @param byDefault whether the fault is part of a run that names no faults
 * @param fault creates the fault for given targets
 * @param aims finds the targets in the deployed stack
 */
public record AimedFault(
        String name,
        boolean byDefault,
        Function<FaultKind.Aims, Fault> fault,
        Function<ComponentStack, FaultKind.Aims> aims) {
    /** The name without the target. It selects all faults of this kind. */
    public String kind() {
        return name.replaceFirst("\\[.*", "");
    }

    /** The name in histories, baselines and {@code summary.json}. */
    public String storedName() {
        return FaultKind.storedName(name);
    }

    /** The capabilities that a testbed needs to inject the fault. */
    public Set<Capability> requires() {
        return fault.apply(FaultKind.Aims.none()).requires();
    }

    /** The fault, aimed at the deployed stack. */
    public Fault on(ComponentStack stack) {
        return fault.apply(aims.apply(stack));
    }
}
