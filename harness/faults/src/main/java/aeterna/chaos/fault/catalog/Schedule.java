package aeterna.chaos.fault.catalog;

import aeterna.chaos.cluster.Testbed;
import aeterna.chaos.fault.StepTargets;
import aeterna.chaos.fault.SteppedFault;
import aeterna.chaos.fault.parts.PreparedFault;
import aeterna.chaos.fault.spec.StepSpec;
import aeterna.chaos.model.Hold;
import aeterna.chaos.model.Problem;
import aeterna.chaos.model.Words;
import aeterna.chaos.model.testbed.Capability;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;
import org.apache.commons.lang3.compare.ComparableUtils;

/**
 * Faults that start at their own times, are removed one by one, and may overlap.
 *
 * @param steps in the order of their times
 */
record Schedule(List<StepSpec> steps, FaultBuilder builder, boolean safetyOnly) implements SteppedFault {
    Schedule {
        steps = List.copyOf(steps);
    }

    @Override
    public Hold hold() {
        return Hold.holdFor(steps.stream()
                .map(step -> step.at().plus(step.duration().orElse(Duration.ZERO)))
                .reduce(Duration.ofSeconds(1), ComparableUtils::max));
    }

    @Override
    public Set<Capability> requires() {
        return steps.stream()
                .flatMap(step -> builder.build(step.fault()).requires().stream())
                .collect(Collectors.toSet());
    }

    /** The most that one step uses. Steps seldom overlap with another of their kind. */
    @Override
    public double hostCpus() {
        return steps.stream()
                .mapToDouble(step -> builder.build(step.fault()).hostCpus())
                .max()
                .orElse(0);
    }

    /** A schedule has no single target, witness or rollback, so it cannot be part of another fault. */
    @Override
    public PreparedFault prepare(Testbed testbed, RandomGenerator random) {
        throw new Problem("a schedule cannot be part of another fault", "Add the other faults to its steps.");
    }

    @Override
    public StepTargets targets(Testbed testbed, long seed) {
        return new ScheduleTargets(this, testbed, seed);
    }

    @Override
    public String describe(StepSpec step) {
        return builder.build(step.fault())
                + (step.sameTarget() ? " (as picked earlier)" : "")
                + step.after().inWords(" after ")
                + step.duration().map(time -> " for " + Words.of(time)).orElse("")
                + step.until().inWords(" and until ");
    }

    @Override
    public String toString() {
        return steps.stream()
                .map(step -> "at " + Words.of(step.at()) + " " + describe(step))
                .collect(Collectors.joining("; "));
    }
}
