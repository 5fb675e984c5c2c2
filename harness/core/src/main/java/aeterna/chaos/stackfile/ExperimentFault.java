package aeterna.chaos.stackfile;

import aeterna.chaos.extension.Arguments;
import aeterna.chaos.extension.Key;
import aeterna.chaos.extension.ValueType;
import aeterna.chaos.fault.Fault;
import aeterna.chaos.fault.HeldFault;
import aeterna.chaos.fault.SteppedFault;
import aeterna.chaos.fault.catalog.FaultBuilder;
import aeterna.chaos.fault.catalog.FaultCatalog;
import aeterna.chaos.fault.catalog.FaultDescriptor;
import aeterna.chaos.fault.spec.FaultForm;
import aeterna.chaos.fault.spec.FaultSpec;
import aeterna.chaos.fault.spec.StepSpec;
import aeterna.chaos.fault.spec.TargetPick;
import aeterna.chaos.fault.spec.TargetSpec;
import aeterna.chaos.fault.spec.TargetSpec.TargetLevel;
import aeterna.chaos.model.Hold;
import aeterna.chaos.model.Problem;
import aeterna.chaos.model.testbed.Capability;
import aeterna.chaos.yaml.Yaml;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/** Reads the {@code fault} of one experiment. */
final class ExperimentFault {
    static final String DURATION = "duration";
    static final String MIN_DURATION = "minDuration";
    static final List<String> DURATIONS = List.of(DURATION, MIN_DURATION);
    static final Set<String> STEP_KEYS =
            Set.of("at", DURATION, "sameTarget", "fault", "after", "timeout", "until", "maxDuration");

    /** Counts the combinations too. YAML aliases could otherwise describe millions. */
    private static final int MOST_FAULTS = 32;

    /** The steps of a safety search are brief, so it has more of them. */
    private static final int MOST_SAFETY_FAULTS = 256;

    /** The faults that affect the packets among the pods of a target that is on both sides. */
    private static final Set<String> AMONG_MEMBERS = Set.of("latency", "packet-loss");

    private final TargetSection targets;
    private final FaultCatalog catalog = FaultCatalog.load();
    private final List<ChangeSpec> changes = new ArrayList<>();
    private final Map<FaultSpec, Yaml> places = new LinkedHashMap<>();
    private int faults;
    private int mostFaults = MOST_FAULTS;

    ExperimentFault(TargetSection targets) {
        this.targets = targets;
    }

    /** The fault, without its duration. */
    FaultSpec read(Yaml value) {
        if (++faults > mostFaults) {
            throw value.problem(
                    "an experiment can combine at most " + mostFaults + " faults", "Split it, or use repeatedly.");
        }
        var key = kind(value);
        var type = catalog.get(key.text());
        var body = value.isMapping() ? expanded(value.get(key.text()), type) : value;
        if (!body.isMapping() && !body.isEmpty() && value.isMapping()) {
            var keys = new TreeSet<>(keys(type));
            throw body.problem(
                    "the settings of " + type.name() + " must be a mapping",
                    "Its keys are: " + (keys.isEmpty() ? "none" : String.join(", ", keys)) + ".");
        }
        var section = body.isMapping() || body.isEmpty() ? settings(body, type) : Section.empty(body);
        var spec = new FaultSpec(
                type.name(),
                type.targets(),
                targets(section, type),
                parameters(body, type),
                parts(section, type),
                steps(section, type));
        if (built(spec, key).requires().contains(Capability.CHANGES)
                && spec.parts().isEmpty()
                && spec.steps().isEmpty()) {
            changes.add(ChangeSpec.read(spec, body));
        }
        places.putIfAbsent(spec, body);
        return spec;
    }

    /** Where the settings of each fault that was read are. */
    Map<FaultSpec, Yaml> places() {
        return places;
    }

    /** The changes among the faults that were read. */
    List<ChangeSpec> changes() {
        return List.copyOf(changes);
    }

    /** The parameter whose value may stand directly under the fault's name, because nothing else is required. */
    static Optional<String> shorthand(FaultDescriptor type) {
        var required = type.parameters().stream()
                .filter(Key::isRequired)
                .map(Key::name)
                .toList();
        return required.stream()
                .filter(key -> type.targets() == FaultForm.NONE && required.size() == 1)
                .findFirst();
    }

    private static Yaml expanded(Yaml body, FaultDescriptor type) {
        return shorthand(type)
                .filter(key -> body.isText() && !body.isEmpty())
                .map(body::under)
                .orElse(body);
    }

    /** Combinations and schedules expect a fault without a duration to be brief, and to need no rollback. */
    private FaultSpec inner(Yaml value) {
        var fault = read(value);
        if (fault.is("upgrade-nodes")) {
            throw value.problem("upgrade-nodes cannot be part of another fault", "Give it its own experiment.");
        }
        return fault;
    }

    private boolean isChange(StepSpec step) {
        return changes.stream().anyMatch(change -> change.fault().equals(step.fault()));
    }

    /** The key, or the single word, that names the fault's type. */
    private Yaml kind(Yaml value) {
        var keys = value.isMapping()
                ? value.keys().stream()
                        .filter(key -> !DURATIONS.contains(key.text()))
                        .toList()
                : value.isText() && !value.isEmpty() ? List.of(value) : List.<Yaml>of();
        var known = keys.stream()
                .filter(key -> catalog.find(key.text()).isPresent())
                .toList();
        for (var key : keys) {
            if (!known.contains(key)) {
                throw known.isEmpty()
                        ? key.problem("unknown fault '" + key.text() + "'", catalog.remedy(key.text()))
                        : key.problem(
                                "unknown key '" + key.text() + "'",
                                "Only duration or minDuration can stand beside the fault. Put its target and"
                                        + " parameters under '"
                                        + known.get(0).text() + "'.");
            }
        }
        if (keys.size() != 1) {
            throw value.problem(
                    "exactly one fault is expected here",
                    "Write it like {freeze-pod: {workload: web}}. Combine several with together or in-sequence.");
        }
        return keys.get(0);
    }

    private static Section settings(Yaml body, FaultDescriptor type) {
        DURATIONS.forEach(key -> body.find(key).ifPresent(misplaced -> {
            throw misplaced.problem(
                    "'" + key + "' is not a parameter of " + type.name(),
                    "Move it directly under the experiment's 'fault'.");
        }));
        body.find("delay").filter(any -> type.name().equals("stall-disk")).ifPresent(delay -> {
            throw delay.problem("stall-disk has no 'delay': it blocks all writes", "To delay them, use slow-disk.");
        });
        return TargetSection.section(body, keys(type));
    }

    /** The keys that can stand under a fault's name. */
    static Set<String> keys(FaultDescriptor type) {
        var keys = new HashSet<>(type.targets().keys());
        type.parameters().forEach(parameter -> keys.add(parameter.toString()));
        return keys;
    }

    private List<TargetSpec> targets(Section section, FaultDescriptor type) {
        var form = type.targets();
        return switch (form) {
            case NONE, COMBINATION, REPETITION, STEPS -> List.of();
            case PODS, WORKLOAD, NODES, ZONES, ANY_TARGET, LEADER, GROUP -> List.of(targets.single(section, form));
            case SIDES, NODE_SIDES, DEPENDENCY -> {
                var from = targets.side(section.get("from"), form);
                var to = targets.side(section.get("to"), form);
                if ((from.level() == TargetLevel.POD) != (to.level() == TargetLevel.POD)) {
                    throw section.get("to")
                            .problem(
                                    "one side consists of pods, and the other of nodes",
                                    "Use pods on both sides, or wrap the pods in nodeOf or zoneOf.");
                }
                var amongMembers = AMONG_MEMBERS.contains(type.name())
                        && from.level() == TargetLevel.POD
                        && from.role() != TargetSpec.TargetRole.LEADER
                        && from.pick().equals(TargetPick.ALL);
                if (from.equals(to) && !amongMembers) {
                    throw section.get("to")
                            .problem(
                                    "'from' and 'to' are the same target",
                                    "Choose two sides. To split one group, use partition-minority.");
                }
                yield List.of(from, to);
            }
        };
    }

    private static Map<String, String> parameters(Yaml body, FaultDescriptor descriptor) {
        var given = Arguments.among(body, descriptor.parameters());
        var values = new LinkedHashMap<>(given.written());
        // The text of a step seeds its picks, so scalars must keep their quoting.
        descriptor.parameters().stream()
                .filter(given::has)
                .forEach(key -> given.place(key)
                        .textAt()
                        .filter(text -> text.chars().noneMatch(Character::isISOControl))
                        .ifPresent(text -> values.put(key.name(), TargetSpec.scalar(text))));
        return values;
    }

    private List<FaultSpec> parts(Section section, FaultDescriptor type) {
        if (type.targets() == FaultForm.REPETITION) {
            return List.of(part(section.get("fault")));
        }
        if (type.targets() != FaultForm.COMBINATION) {
            return List.of();
        }
        var parts = section.get("faults");
        if (!parts.isList() || parts.list().size() < 2) {
            throw parts.problem(
                    type.name() + " needs a list of at least two faults", "Add one, or use the fault by itself.");
        }
        return parts.list().stream().map(this::part).toList();
    }

    private FaultSpec part(Yaml value) {
        DURATIONS.forEach(key -> value.at(key).ifPresent(misplaced -> {
            throw misplaced.problem(
                    "the parts of a combination share one duration",
                    "Move '" + key + "' directly under the experiment's 'fault'.");
        }));
        var part = inner(value);
        if (part.form() == FaultForm.STEPS) {
            throw value.problem("a schedule cannot be part of another fault", "Add the other faults to its steps.");
        }
        return part;
    }

    private List<StepSpec> steps(Section section, FaultDescriptor type) {
        if (type.targets() != FaultForm.STEPS) {
            return List.of();
        }
        var values = section.get("steps");
        if (!values.isList() || values.list().isEmpty()) {
            throw values.problem(
                    "a schedule needs a list of steps",
                    "Write one like {at: 0s, fault: {kill-pod-abruptly: {workload: web}}}.");
        }
        if (section.find("safetyOnly").filter(ValueType.flag()::read).isPresent()) {
            mostFaults = MOST_SAFETY_FAULTS;
        }
        // The schedule itself counts as a fault.
        if (values.list().size() >= mostFaults) {
            throw values.list()
                    .get(mostFaults - 1)
                    .problem(
                            "a schedule has at most " + (mostFaults - 1) + " steps",
                            "Split it into several experiments.");
        }
        var steps = new ArrayList<StepSpec>();
        for (var value : values.list()) {
            var step = step(Section.of(value, STEP_KEYS));
            if (!steps.isEmpty() && step.at().compareTo(steps.getLast().at()) < 0) {
                throw value.problem("this step starts before the previous one", "Sort the steps by 'at'.");
            }
            if (steps.isEmpty() && !step.after().events().isEmpty()) {
                throw value.problem(
                        "the first step has nothing to wait for", "Remove 'after'. The stack is steady at the start.");
            }
            if (step.sameTarget() && steps.stream().noneMatch(step::hasRoleOf)) {
                throw value.problem(
                        "'sameTarget' has no effect, because no earlier step targets "
                                + step.fault().targets().get(0).candidates(),
                        "Remove it, or give both steps the same role and name.");
            }
            // The later backup would contain the earlier change, and its rollback would bring that back.
            if (isChange(step)
                    && steps.stream()
                            .filter(this::isChange)
                            .anyMatch(earlier -> earlier.at()
                                            .plus(earlier.duration().orElseThrow())
                                            .compareTo(step.at())
                                    >= 0)) {
                throw value.problem(
                        "this change overlaps an earlier one",
                        "Start it after that one has ended, or combine them with together.");
            }
            steps.add(step);
        }
        return steps;
    }

    private StepSpec step(Section step) {
        var value = step.get("fault");
        DURATIONS.forEach(key -> value.at(key).ifPresent(misplaced -> {
            throw misplaced.problem(
                    "'" + key + "' cannot stand under the fault of a step", "Put 'duration' beside 'at'.");
        }));
        var fault = inner(value);
        if (!fault.parts().isEmpty() || !fault.steps().isEmpty()) {
            throw value.problem("a step cannot be a combination", "Give each of its faults a step.");
        }
        var duration = step.find(DURATION);
        if (built(fault, value) instanceof HeldFault) {
            if (duration.isEmpty()) {
                throw value.problem("a step with " + fault.type() + " needs a duration", "Add 'duration' beside 'at'.");
            }
        } else if (duration.isPresent()) {
            throw duration.get()
                    .problem(fault.type() + " is complete once injected, so it has no duration", "Remove it.");
        }
        var same = step.find("sameTarget").filter(ValueType.flag()::read);
        if (same.isPresent()
                && (fault.targets().isEmpty()
                        || fault.targets().get(0).role().isPlace()
                        || fault.form().whole()
                        || fault.form() == FaultForm.DEPENDENCY)) {
            throw same.get()
                    .problem("'sameTarget' has no effect, because this fault does not pick pods by role", "Remove it.");
        }
        var at = step.get("at");
        var waits = new StepWaits(step, targets);
        return new StepSpec(
                StepSpec.DURATION_OR_ZERO.read(at),
                duration.map(StackFile::duration),
                same.isPresent(),
                fault,
                waits.after(),
                waits.until());
    }

    /** The faults themselves know the ranges of their parameters. */
    private static Fault built(FaultSpec spec, Yaml place) {
        try {
            return FaultBuilder.unaimed().build(spec);
        } catch (Problem invalid) {
            throw place.problem(invalid.getMessage(), invalid.remedy());
        } catch (IllegalArgumentException invalid) {
            throw place.problem(
                    "invalid " + spec.type() + ": " + invalid.getMessage(), "See docs/reference/experiments.md.");
        }
    }

    /** The duration that stands beside the fault; empty if there is none. */
    static Optional<Hold> hold(Yaml value, FaultSpec spec) {
        var fixed = value.at(DURATION);
        var minimum = value.at(MIN_DURATION);
        if (fixed.isPresent() && minimum.isPresent()) {
            throw minimum.get().problem("both 'duration' and 'minDuration' are set", "Keep one of them.");
        }
        if (built(spec, value) instanceof SteppedFault schedule) {
            fixed.or(() -> minimum).ifPresent(time -> {
                throw time.problem("a schedule has no duration of its own", "Give each step its 'duration'.");
            });
            return Optional.of(schedule.hold());
        }
        return fixed.or(() -> minimum).map(time -> {
            if (!(built(spec, value) instanceof HeldFault)) {
                throw time.problem(spec.type() + " is complete once injected, so it has no duration", "Remove it.");
            }
            return fixed.isPresent()
                    ? Hold.holdFor(StackFile.duration(time))
                    : Hold.untilServed(StackFile.duration(time));
        });
    }
}
