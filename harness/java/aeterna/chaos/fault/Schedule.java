package aeterna.chaos.fault;

import aeterna.chaos.cluster.Testbed;
import aeterna.chaos.fault.parts.PreparedFault;
import aeterna.chaos.fault.spec.StepSpec;
import aeterna.chaos.model.Capability;
import aeterna.chaos.model.Problem;
import java.util.List;
import java.util.Set;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;

/** Faults that start at their own times and may overlap. */
public record Schedule(List<StepSpec> steps, FaultBuilder builder) implements OneShotFault {
    @Override
    public Set<Capability> requires() {
        return steps.stream()
                .flatMap(step -> builder.build(step.fault()).requires().stream())
                .collect(Collectors.toSet());
    }

    @Override
    public PreparedFault prepare(Testbed testbed, RandomGenerator chance) {
        throw new Problem("a schedule cannot be injected yet", "Use together or in-sequence.");
    }
}
