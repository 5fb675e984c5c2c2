package aeterna.chaos.fault.spec;

import aeterna.chaos.time.DurationText;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A fault as data. {@link #toString} writes it in the form that a stack file reads.
 *
 * @param targets none, one, or {@code from} and {@code to}, as the type's form says
 * @param parameters the values that differ from the defaults, as they were written
 * @param parts the faults that a combination consists of
 * @param steps the steps of a schedule, in the order of their times
 */
public record FaultSpec(
        FaultType type,
        List<TargetSpec> targets,
        Map<FaultParameter, String> parameters,
        List<FaultSpec> parts,
        List<StepSpec> steps) {
    public FaultSpec {
        targets = List.copyOf(targets);
        parameters = Map.copyOf(parameters);
        parts = List.copyOf(parts);
        steps = List.copyOf(steps);
    }

    /** A fault that is not a schedule. */
    public FaultSpec(
            FaultType type, List<TargetSpec> targets, Map<FaultParameter, String> parameters, List<FaultSpec> parts) {
        this(type, targets, parameters, parts, List.of());
    }

    /** A schedule of these steps. */
    public static FaultSpec schedule(List<StepSpec> steps) {
        return new FaultSpec(FaultType.SCHEDULE, List.of(), Map.of(), List.of(), steps);
    }

    /** Its own targets and those of its parts and steps. */
    public Stream<TargetSpec> allTargets() {
        var inner = Stream.concat(parts.stream(), steps.stream().map(StepSpec::fault));
        return Stream.concat(targets.stream(), inner.flatMap(FaultSpec::allTargets));
    }

    /** The value of a parameter, or its default. */
    public Optional<String> text(FaultParameter parameter) {
        return Optional.ofNullable(parameters.get(parameter)).or(parameter::usual);
    }

    /** The value of a parameter that is a duration. */
    public Duration duration(FaultParameter parameter) {
        return durationOrZero(text(parameter).orElseThrow());
    }

    static Duration durationOrZero(String text) {
        return text.matches("0 ?(ms|s)?") ? Duration.ZERO : DurationText.parse(text);
    }

    /** The value of a parameter that is a quantity, in millicores, MiB, percent or kbit/s, or a count. */
    public double amount(FaultParameter parameter) {
        return parameter.amount(text(parameter).orElseThrow());
    }

    /** The fault as a YAML flow mapping, such as <code>{kill-container: {leader: db, container: postgres}}</code>. */
    @Override
    public String toString() {
        var entries = new ArrayList<String>();
        if (type.form().twoSided()) {
            entries.add("from: " + targets.get(0).asSide());
            entries.add("to: " + targets.get(1).asSide());
        } else if (type.form() == FaultForm.ANY_TARGET) {
            entries.add(targets.get(0).withLevel(false));
        } else {
            targets.forEach(target -> entries.add(target.entries(type.form().whole())));
        }
        if (type.form() == FaultForm.REPETITION) {
            entries.add("fault: " + parts.get(0));
        } else if (!steps.isEmpty()) {
            entries.add(steps.stream().map(StepSpec::toString).collect(Collectors.joining(", ", "steps: [", "]")));
        } else if (!parts.isEmpty()) {
            entries.add(parts.stream().map(FaultSpec::toString).collect(Collectors.joining(", ", "faults: [", "]")));
        }
        type.parameters().stream()
                .filter(parameters::containsKey)
                .forEach(parameter -> entries.add(parameter + ": " + TargetSpec.scalar(parameters.get(parameter))));
        return "{" + type + ": {" + String.join(", ", entries) + "}}";
    }
}
