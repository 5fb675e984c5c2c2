package aeterna.chaos.cli;

import aeterna.chaos.cli.options.CustomStackOption;
import aeterna.chaos.cli.options.DeclaredOptions;
import aeterna.chaos.cli.options.NewTestbedOptions;
import aeterna.chaos.cli.options.StackOptions;
import aeterna.chaos.fault.catalog.FaultCatalog;
import aeterna.chaos.format.RunOption;
import aeterna.chaos.junit.Catalogue;
import aeterna.chaos.model.Problem;
import aeterna.chaos.model.results.Shard;
import aeterna.chaos.plan.StackPlan;
import aeterna.chaos.session.ExperimentsRequest;
import aeterna.chaos.session.Harness;
import aeterna.chaos.session.StackRequest;
import aeterna.chaos.stackfile.ExperimentsFile;
import aeterna.chaos.wiring.RunRequest;
import aeterna.chaos.wiring.ShardRequest;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** The options that select the experiments of a run; used as a picocli mixin. */
final class RunSelection extends DeclaredOptions {
    @Parameters(
            arity = "0..*",
            paramLabel = "NAME",
            description =
                    "A scenario (Class, Class.method or 'Class.method[case]'; the suffix Scenario is optional) or a"
                            + " group, such as smoke. With --faults, --stack or --experiments, a fault or an experiment."
                            + " Default: all scenarios. With --stack, the file's experiments, or else the default faults.")
    private List<String> names = List.of();

    @Mixin
    private CustomStackOption own;

    RunSelection() {
        super(RunOption.EXPERIMENTS, RunOption.GROUP, RunOption.SHARD, RunOption.FAULTS);
    }

    /** Rejects options that contradict each other. */
    void validate(boolean existingCluster) {
        if (experimentsFile().isPresent() && (group().isPresent() || (injectsFaults() && !own.isGiven()))) {
            throw new Problem(
                    (group().isPresent() ? "--group" : "--faults") + " cannot select among the experiments of a file",
                    "Omit it, and name the experiments.");
        }
        if (group().isPresent() && (own.isGiven() || injectsFaults())) {
            throw new Problem(
                    "--group selects scenarios, but " + (injectsFaults() ? "--faults" : "--stack") + " runs faults",
                    "Omit --group, and name the faults. `./chaos list faults` with the same --stack shows them.");
        }
        if (Shard.parse(values().text(RunOption.SHARD)).isPresent() && existingCluster) {
            throw new Problem(
                    "--shard cannot be used with --context: the shards would inject their faults into one cluster at"
                            + " the same time",
                    "Omit --shard.");
        }
    }

    /** The custom stack, or else the built-in stack, with the selected experiments. */
    StackRequest stack(Path home, StackOptions options, NewTestbedOptions testbed) {
        var added = experimentsFile().map(ExperimentsFile::read);
        var tested = own.request(home, options, testbed, names, added);
        return added.map(file -> tested.running(new ExperimentsRequest(file, names)))
                .orElse(tested);
    }

    /** The selected scenarios; none for a run of faults. */
    List<Catalogue.Case> scenarios(StackPlan plan) {
        return plan.scenarioPackage()
                .filter(any -> !injectsFaults())
                .map(name -> Catalogue.in(name).chosen(names, group().orElse(null)))
                .orElse(List.of());
    }

    /** The faults that {@code --faults} selects. */
    List<String> faults() {
        return injectsFaults() ? FaultCatalog.named(own.isGiven() ? "" : String.join(",", names)) : List.of();
    }

    /** The part of a run that {@code --shard} selects. */
    RunRequest shard(RunRequest whole, List<Catalogue.Case> scenarios, Harness harness) {
        return Shard.parse(values().text(RunOption.SHARD))
                .map(part -> whole.in(new ShardRequest(part, narrowed(), experiments(whole, scenarios, harness))))
                .orElse(whole);
    }

    /** On the built-in stack, faults and a file's experiments replace the scenarios, so they are a selection too. */
    boolean narrowed() {
        return !names.isEmpty()
                || group().isPresent()
                || (!own.isGiven() && (injectsFaults() || experimentsFile().isPresent()));
    }

    /** The experiments to split; none for a custom stack, whose selection depends on the testbed's capabilities. */
    private Map<String, Duration> experiments(RunRequest request, List<Catalogue.Case> scenarios, Harness harness) {
        if ((!injectsFaults() && experimentsFile().isEmpty()) || own.isGiven()) {
            return Catalogue.durations(scenarios);
        }
        var aimed = harness.plan(request.stack()).faults();
        return aimed.durations(
                request.faultSelection().planned(aimed, request.testbed().topology()));
    }

    private Optional<Path> experimentsFile() {
        return values().given(RunOption.EXPERIMENTS).map(Path::of);
    }

    private Optional<String> group() {
        return values().given(RunOption.GROUP);
    }

    private boolean injectsFaults() {
        return values().isOn(RunOption.FAULTS);
    }
}
