package aeterna.chaos.fault.spec;

import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * A fault as data. {@link #toString} writes it in the form that a stack file reads.
 *
 * @param type the name of its descriptor
 * @param targets none, one, or {@code from} and {@code to}, as the form says
 * @param parameters the values that were set, each as one line of YAML
 * @param parts the faults that a combination consists of
 * @param steps the steps of a schedule, in the order of their times
 */
public record FaultSpec(
        String type,
        FaultForm form,
        List<TargetSpec> targets,
        Map<String, String> parameters,
        List<FaultSpec> parts,
        List<StepSpec> steps) {
    public FaultSpec {
        targets = List.copyOf(targets);
        parameters = Collections.unmodifiableMap(new LinkedHashMap<>(parameters));
        parts = List.copyOf(parts);
        steps = List.copyOf(steps);
    }

    /** A fault that is not a schedule. */
    public FaultSpec(
            String type,
            FaultForm form,
            List<TargetSpec> targets,
            Map<String, String> parameters,
            List<FaultSpec> parts) {
        this(type, form, targets, parameters, parts, List.of());
    }

    /** A schedule of these steps. */
    public static FaultSpec schedule(List<StepSpec> steps) {
        return new FaultSpec("schedule", FaultForm.STEPS, List.of(), Map.of(), List.of(), steps);
    }

    /** A schedule of these steps that is judged only by its safety promises. */
    public static FaultSpec safetySchedule(List<StepSpec> steps) {
        return new FaultSpec("schedule", FaultForm.STEPS, List.of(), Map.of("safetyOnly", "true"), List.of(), steps);
    }

    /** Its own targets and those of its parts and steps. */
    public Stream<TargetSpec> allTargets() {
        var inner = Stream.concat(parts.stream(), steps.stream().map(StepSpec::fault));
        var awaited = steps.stream().flatMap(StepSpec::events).flatMap(event -> event.group().stream());
        return Stream.concat(Stream.concat(targets.stream(), inner.flatMap(FaultSpec::allTargets)), awaited);
    }

    /** Whether it is the fault of that name. */
    public boolean is(String name) {
        return type.equals(name);
    }

    /** The parameters as the entries of a YAML mapping. */
    public List<String> parameterEntries() {
        return parameters.entrySet().stream()
                .map(entry -> entry.getKey() + ": " + entry.getValue())
                .toList();
    }

    /** The fault as a YAML flow mapping, such as <code>{kill-container: {leader: db, container: postgres}}</code>. */
    @Override
    public String toString() {
        var entries = new ArrayList<String>();
        if (form.twoSided()) {
            entries.add("from: " + targets.get(0).asSide());
            entries.add("to: " + targets.get(1).asSide());
        } else if (form == FaultForm.ANY_TARGET) {
            entries.add(targets.get(0).withLevel(false));
        } else {
            targets.forEach(target -> entries.add(target.entries(form.whole())));
        }
        if (form == FaultForm.REPETITION) {
            entries.add("fault: " + parts.get(0));
        } else if (!steps.isEmpty()) {
            entries.add("steps: " + steps);
        } else if (!parts.isEmpty()) {
            entries.add("faults: " + parts);
        }
        entries.addAll(parameterEntries());
        return "{" + type + ": {" + String.join(", ", entries) + "}}";
    }
}
