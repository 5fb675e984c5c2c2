package aeterna.chaos.stackfile;

import aeterna.chaos.expect.Expectations;
import aeterna.chaos.expect.ExpectedVerdict;
import aeterna.chaos.fault.SteppedFault;
import aeterna.chaos.fault.catalog.FaultBuilder;
import aeterna.chaos.fault.catalog.FaultCatalog;
import aeterna.chaos.model.BlastRadiusLimit;
import aeterna.chaos.model.Hold;
import aeterna.chaos.model.PromiseIds;
import aeterna.chaos.yaml.ValidationErrors;
import aeterna.chaos.yaml.Yaml;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Reads {@code experiments} of a stack file. */
final class ExperimentsSection {
    static final Set<String> KEYS = Set.of("fault", "promises", "observation", "expected", "blastRadius");
    static final Set<String> BLAST_RADIUS_KEYS = Set.of("pods", "nodes", "zones");

    private static final int MOST_EXPERIMENTS = 200;
    private static final int LARGEST_LIMIT = 999;

    private final Set<String> groups;
    private final Optional<PromisesSection> inherited;
    private final ValidationErrors errors;
    private final Set<String> names = new HashSet<>();
    private final List<ExpectedVerdict> expected = new ArrayList<>();
    private final Map<String, Yaml> expectedAt = new HashMap<>();

    /**
     * @param groups the names under {@code leaders}
     * @param inherited the file's promises; empty if they have an error, which the experiments must not repeat
     */
    ExperimentsSection(Set<String> groups, Optional<PromisesSection> inherited, ValidationErrors errors) {
        this.groups = groups;
        this.inherited = inherited;
        this.errors = errors;
    }

    /** The valid entries. The errors of the others become errors. */
    List<ExperimentSpec> read(Yaml section) {
        if (!section.isMapping() || section.map().isEmpty() || section.map().size() > MOST_EXPERIMENTS) {
            throw section.problem(
                    "'experiments' must be a mapping of 1 to " + MOST_EXPERIMENTS + " experiments, by name",
                    "Write them like web-frozen: {fault: {freeze-pod: {workload: web}}}. Without the key, the default"
                            + " faults run.");
        }
        var experiments = new ArrayList<ExperimentSpec>();
        section.map()
                .forEach((name, value) -> errors.attempt(
                        () -> experiment(section.key(name), value).ifPresent(experiments::add)));
        return experiments;
    }

    /** The expected verdicts that the entries state. */
    List<ExpectedVerdict> expected() {
        return expected;
    }

    /** Where an experiment states its expected verdict. */
    Optional<Yaml> expectedAt(String experiment) {
        return Optional.ofNullable(expectedAt.get(experiment));
    }

    private Optional<ExperimentSpec> experiment(Yaml key, Yaml value) {
        var name = StackFileParser.name(key, StackFileParser.MAX_NAME);
        if (!names.add(name)) {
            throw key.problem("the stack file already has an experiment '" + name + "'", "Rename one of them.");
        }
        if (!FaultCatalog.currentName(name).equals(name)) {
            throw key.problem(
                    "the name '" + name + "' is reserved for " + FaultCatalog.currentName(name),
                    "Choose another name.");
        }
        ExperimentFault.DURATIONS.forEach(duration -> value.at(duration).ifPresent(misplaced -> {
            throw misplaced.problem("'" + duration + "' belongs to the fault", "Move it under 'fault'.");
        }));
        var entry = Section.of(value, KEYS);
        var targets = new TargetSection(groups);
        var faults = new ExperimentFault(targets);
        var fault = errors.reading(() -> faults.read(entry.get("fault")));
        var hold = fault.flatMap(spec -> errors.reading(() -> ExperimentFault.hold(entry.get("fault"), spec)));
        var limit = errors.reading(() -> entry.find("blastRadius").map(ExperimentsSection::blastRadius));
        errors.attempt(() -> entry.find("expected").ifPresent(verdict -> {
            expected.add(new ExpectedVerdict(key, Expectations.expectation(verdict)));
            expectedAt.put(name, verdict);
        }));
        if (inherited.isEmpty()) {
            return Optional.empty();
        }
        var promises = inherited.get().overriddenBy(entry);
        var times = promises.times();
        var objectives = promises.objectives(!groups.isEmpty());
        if (hold.isEmpty() || limit.isEmpty()) {
            return Optional.empty();
        }
        var fixed = hold.get().filter(time -> time.kind() == Hold.Kind.FIXED).isPresent();
        var spec = new ExperimentSpec(
                name,
                fault.orElseThrow(),
                hold.get(),
                limit.get(),
                times,
                objectives,
                promises.replacements(fixed),
                targets.places(),
                faults.places(),
                faults.changes());
        if (FaultBuilder.unaimed().build(spec.fault()) instanceof SteppedFault schedule && schedule.safetyOnly()) {
            entry.find("promises").filter(Yaml::isMapping).ifPresent(own -> requireSafety(own, spec));
        }
        return Optional.of(spec);
    }

    /** Inherited promises serve other experiments too, but the entry's own would be ignored. */
    private static void requireSafety(Yaml own, ExperimentSpec spec) {
        var unjudged = new ArrayList<>(List.of("recoveryTime", "redundancyTime"));
        Stream.concat(
                        spec.objectives().promises().stream(),
                        spec.replacements().values().stream().flatMap(List::stream))
                .filter(promise -> !promise.safety())
                .forEach(promise -> unjudged.add(promise.id()));
        for (var key : own.keys()) {
            if (unjudged.stream().anyMatch(id -> PromiseIds.covers(key.text(), id))) {
                throw key.problem("'" + key.text() + "' is not judged with safetyOnly", "Remove one of them.");
            }
        }
    }

    private static BlastRadiusLimit blastRadius(Yaml value) {
        var limits = Section.of(value, BLAST_RADIUS_KEYS);
        var usual = BlastRadiusLimit.USUAL;
        return new BlastRadiusLimit(
                limit(limits, "pods", usual.pods()),
                limit(limits, "nodes", usual.nodes()),
                limit(limits, "zones", usual.zones()));
    }

    private static int limit(Section limits, String key, int usual) {
        return limits.find(key).map(most -> most.number(0, LARGEST_LIMIT)).orElse(usual);
    }
}
