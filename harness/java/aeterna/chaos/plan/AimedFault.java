package aeterna.chaos.plan;

import aeterna.chaos.fault.Fault;
import aeterna.chaos.fault.FaultKind;
import aeterna.chaos.model.Capability;
import aeterna.chaos.model.SteadyCheck;
import aeterna.chaos.stack.ComponentStack;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/**
 * A fault together with its targets in one stack.
 *
 * @param name the name on the command line: the kind, followed by the target in brackets if the kind has several
 * @param byDefault whether the fault is part of a run that names no faults
 * @param fault creates the fault for given targets
 * @param aims finds the targets in the deployed stack
 * @param declaration present for a fault that finds and checks its own targets, such as an experiment that the stack defines
 */
public record AimedFault(
        String name,
        boolean byDefault,
        Function<FaultKind.Aims, Fault> fault,
        Function<ComponentStack, FaultKind.Aims> aims,
        Optional<Declaration> declaration) {
    /** A fault of the catalogue. */
    public AimedFault(
            String name,
            boolean byDefault,
            Function<FaultKind.Aims, Fault> fault,
            Function<ComponentStack, FaultKind.Aims> aims) {
        this(name, byDefault, fault, aims, Optional.empty());
    }

    /**
     * What an experiment that a stack defines has in addition. Its name is the user's, and says nothing about its fault.
     *
     * @param mechanism the name of the fault that it injects
     * @param obstacle why it cannot run here, whatever the capabilities; continues a sentence that begins with its name
     * @param checks creates health checks of its targets, in addition to those of the stack
     * @param fault creates the fault for the deployed stack
     */
    public record Declaration(
            String mechanism,
            Optional<String> obstacle,
            Function<ComponentStack, List<SteadyCheck>> checks,
            Function<ComponentStack, Fault> fault) {}

    /** A name that tells how the fault is injected. */
    public String mechanism() {
        return declaration.map(Declaration::mechanism).orElseGet(this::storedName);
    }

    /** Whether the fault is left out even when all faults are selected. Its kind selects it only if the kind has no other fault. */
    public boolean onlyByName() {
        return declaration.isPresent() && !byDefault;
    }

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
        return declaration.map(own -> own.fault().apply(stack)).orElseGet(() -> fault.apply(aims.apply(stack)));
    }
}
