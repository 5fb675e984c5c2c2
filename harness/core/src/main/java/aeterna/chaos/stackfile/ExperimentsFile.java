package aeterna.chaos.stackfile;

import aeterna.chaos.check.ImplicitChecks;
import aeterna.chaos.check.PromiseCatalog;
import aeterna.chaos.check.PromiseDescriptor;
import aeterna.chaos.expect.Expectations;
import aeterna.chaos.expect.ExpectedVerdict;
import aeterna.chaos.model.Problem;
import aeterna.chaos.model.Promise;
import aeterna.chaos.yaml.ValidationErrors;
import aeterna.chaos.yaml.Yaml;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * A file that has only an {@code experiments} section, as {@code --experiments} takes it. What its entries mean depends on the stack.
 *
 * @param section the value of {@code experiments}
 */
public record ExperimentsFile(Yaml section) {
    /**
     * Reads a file of at most 256 KiB.
     *
     * @throws Problem if the file has anything but that section
     */
    public static ExperimentsFile read(Path file) {
        if (file.toFile().length() > StackFile.MAX_BYTES) {
            throw new Problem(
                    file + " is larger than " + StackFile.MAX_BYTES / 1024 + " KiB, the limit for experiments",
                    "Split it.");
        }
        var root = Yaml.read(file);
        if (root.at("stack").isPresent()) {
            throw new Problem(
                    file + " is a stack file",
                    "Specify it with --stack. --experiments takes a file that has only 'experiments'.");
        }
        return new ExperimentsFile(Section.of(root, Set.of("experiments")).get("experiments"));
    }

    /**
     * The experiments of a built-in stack.
     *
     * @param expected their expected verdicts
     */
    public record BuiltInExperiments(List<ExperimentSpec> experiments, List<ExpectedVerdict> expected) {}

    /**
     * Reads the entries for a built-in stack, whose clients are fixed.
     *
     * @param groups the names of its groups that have a leader
     * @param inherited the times that an entry promises unless it has its own
     * @param promises all promises of an entry
     * @throws Problem with every error in the file
     */
    public BuiltInExperiments forBuiltIn(
            Set<String> groups, StackFile.PromisedTimes inherited, Function<ExperimentSpec, List<Promise>> promises) {
        var errors = new ValidationErrors();
        var available = PromiseCatalog.load().all().stream()
                .filter(promise -> !promise.needsDeclaredClients())
                .map(PromiseDescriptor::name)
                .toList();
        if (section.isMapping()) {
            section.map()
                    .values()
                    .forEach(entry -> entry.at("promises").filter(Yaml::isMapping).stream()
                            .flatMap(own -> own.keys().stream())
                            .filter(key -> !available.contains(key.text()))
                            .forEach(key -> errors.add(
                                    key,
                                    "an experiment on the built-in stack cannot set '" + key.text() + "'",
                                    "It can set: " + String.join(", ", available)
                                            + ". Lost writes are always judged.")));
        }
        throwIfAny(errors);
        var defaults = Section.of(
                Yaml.parse(
                        section.file(),
                        "promises: {recoveryTime: " + inherited.recoveryTime().toMillis() + "ms, redundancyTime: "
                                + inherited.redundancyTime().toMillis() + "ms}"),
                Set.of("promises"));
        var clients = new PromiseClients(defaults, List.of(), UserWork.NONE, client -> false);
        var entries = new ExperimentsSection(groups, Optional.of(PromisesSection.of(defaults, clients)), errors);
        var experiments = entries.read(section);
        experiments.forEach(spec -> spec.changes()
                .forEach(change -> errors.add(
                        change.place(),
                        change.fault().type() + " needs a custom stack",
                        "Specify a stack file with --stack.")));
        throwIfAny(errors);
        var expected = entries.expected().stream()
                .collect(Collectors.toMap(one -> one.fault().text(), ExpectedVerdict::expectation));
        experiments.forEach(spec -> entries.expectedAt(spec.name())
                .ifPresent(place -> errors.attempt(() -> Expectations.requireNamed(
                        place, expected.get(spec.name()), promises.apply(spec), ImplicitChecks.IDS))));
        throwIfAny(errors);
        return new BuiltInExperiments(experiments, entries.expected());
    }

    void throwIfAny(ValidationErrors errors) {
        errors.throwIfAny(section.file(), "is invalid", "See docs/reference/experiments.md.");
    }
}
