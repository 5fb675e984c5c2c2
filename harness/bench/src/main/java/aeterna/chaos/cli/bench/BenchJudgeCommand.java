package aeterna.chaos.cli.bench;

import aeterna.chaos.cli.help.Example;
import aeterna.chaos.cli.help.OptionGroup;
import aeterna.chaos.cli.options.ExitCode;
import aeterna.chaos.cli.options.NewTestbedOptions;
import aeterna.chaos.cli.options.Prerequisites;
import aeterna.chaos.model.Problem;
import aeterna.chaos.model.Verdict;
import aeterna.chaos.mutation.JudgingCost;
import aeterna.chaos.mutation.Mutant;
import aeterna.chaos.mutation.MutationScore;
import aeterna.chaos.mutation.Ruling;
import aeterna.chaos.mutation.SimulatedRuns;
import aeterna.chaos.report.Reports;
import aeterna.chaos.session.StackRequest;
import aeterna.chaos.simulation.JudgedWorld;
import aeterna.chaos.simulation.WorldScore;
import aeterna.chaos.simulation.truth.WorldGenerator;
import aeterna.chaos.time.DurationText;
import aeterna.chaos.wiring.ReportRequest;
import aeterna.chaos.wiring.RunRequest;
import aeterna.chaos.wiring.Session;
import aeterna.chaos.wiring.TrialRequest;
import java.io.IOException;
import java.nio.file.Files;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.OptionalLong;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** Measures how many planted defects and generated worlds get the right verdict. */
@Command(
        name = "judge",
        description = "Check that planted defects, healthy controls and generated worlds get the correct verdict.",
        footer = {
            "",
            "Without --live the stack and the clock are simulated: it takes several minutes and needs no Docker."
                    + " Targets: no defect is HELD,"
                    + " 95%% of the defects have the right verdict and cause, no control is BROKEN,"
                    + " and ten times the history takes at most twelve times as long to judge."
                    + " No broken, unproven or worsened world is HELD. At most 0.5%% of the sound worlds are BROKEN, and at most 2%% VOID.",
            "Exit code: 0 every target met, 1 one missed, 2 usage or environment error."
        })
@Example(does = "Judge 500 generated worlds", with = "--worlds 500")
@Example(does = "Judge one world again", with = "--world 4711")
@OptionGroup(title = "Cases", options = "--worlds --seed --world --live")
@OptionGroup(
        title = "Testbed, with --live",
        options = "--name --topology --timers --provider --image-source --no-install --flavor --image --operator")
final class BenchJudgeCommand extends Benchmark {
    private static final List<String> WORLD_OPTIONS = List.of("--worlds", "--seed", "--world");

    @Option(
            names = "--live",
            arity = "0..*",
            paramLabel = "CASE",
            description =
                    "Run a misbehaving web service on a testbed instead: these cases, or all of them (about 20 minutes).")
    private List<String> live;

    @Option(
            names = "--worlds",
            paramLabel = "COUNT",
            description = "The number of generated worlds (default: ${DEFAULT-VALUE}).",
            defaultValue = "20000")
    private int worlds;

    @Option(
            names = "--seed",
            paramLabel = "SEED",
            description = "The seed of the first world. The others follow it (default: ${DEFAULT-VALUE}).",
            defaultValue = "1")
    private long seed;

    @Option(
            names = "--world",
            paramLabel = "SEED",
            description = "Run only this world, and print its parameters, its ground truth and the judge's reasons.")
    private Long world;

    @Mixin
    private NewTestbedOptions testbed;

    @Mixin
    private Prerequisites prerequisites;

    @Spec
    private CommandSpec spec;

    @Override
    public Integer call() throws IOException {
        checkOptions();
        if (world != null) {
            return explainWorld();
        }
        var score = new MutationScore(out()::println);
        var othersMet = true;
        if (live == null) {
            var runs = simulate(score);
            var ratio = JudgingCost.ratio(runs);
            out().printf(Locale.ROOT, "Judging a history ten times as long takes %.1f times the CPU time.%n", ratio);
            var generated = WorldScore.of(seed, worlds, out()::println);
            generated.failures().forEach(out()::println);
            out().println(generated);
            othersMet = ratio <= JudgingCost.MOST && generated.met();
        } else {
            runLive(score);
        }
        out().println(score);
        return exitCode(score.met() && othersMet);
    }

    private void checkOptions() {
        for (var option : spec.commandLine().getParseResult().matchedOptions()) {
            var name = option.longestName();
            if (live == null && !WORLD_OPTIONS.contains(name)) {
                throw new Problem(
                        name + " applies to a testbed, but the simulation has none", "Add --live, or omit the option.");
            }
            if (live != null && WORLD_OPTIONS.contains(name)) {
                throw new Problem(
                        name + " applies to generated worlds, but --live runs none", "Omit one of the options.");
            }
            if (world != null && !name.equals("--world")) {
                throw new Problem(
                        name + " selects a range of worlds, but --world runs one", "Omit one of the options.");
            }
        }
        if (worlds < 1) {
            throw new Problem("--worlds must be at least 1, not " + worlds, "Correct it, or omit the option.");
        }
    }

    private int explainWorld() {
        var judged = JudgedWorld.of(WorldGenerator.generate(world));
        out().println(judged.world());
        judged.reasons().forEach(out()::println);
        out().println("The world is " + judged.summary() + ".");
        var worseHeld = judged.worsened().filter(worse -> worse.verdict() == Verdict.HELD);
        worseHeld.ifPresent(worse -> out().println("A worse world is HELD. The test case:\n" + judged.asTestOf(worse)));
        if (!judged.wrong()) {
            return exitCode(worseHeld.isEmpty());
        }
        out().println("This verdict is wrong. The shrunk test case:");
        out().println(judged.shrunk().asTest());
        return ExitCode.MISSED;
    }

    private SimulatedRuns simulate(MutationScore score) throws IOException {
        var runs = new SimulatedRuns(Files.createDirectories(results().resolve("judge")));
        Mutant.all().forEach(mutant -> score.add(mutant.name(), mutant.right(), mutant.underEveryNaming(runs)));
        return runs;
    }

    private void runLive(MutationScore score) {
        var cases = LiveMutant.named(live);
        var home = cliContext().home();
        var stack = StackRequest.own(
                home.resolve(LiveMutant.STACK_FILE), List.of(), DurationText.parse(StackRequest.STEADY_WITHIN), false);
        var request = new RunRequest(
                home,
                testbed.request(cliContext(), stack.profile()),
                testbed.mode(),
                stack,
                new TrialRequest(OptionalLong.empty(), 1, true, Optional.empty(), false),
                ReportRequest.of(new Reports(results().resolve("judge-live")), "", ""),
                List.of(),
                Collections.nCopies(cases.size(), LiveMutant.USUALLY));
        prerequisites.complete(cliContext());
        var session = Session.open(request, programs(), cliContext().environment());
        var rulings = new LinkedHashMap<LiveMutant, Ruling>();
        try {
            cases.forEach(mutant -> rulings.put(mutant, mutant.run(session)));
        } finally {
            session.finish();
        }
        rulings.forEach((mutant, given) -> score.add(mutant.name(), mutant.right(), given));
    }
}
