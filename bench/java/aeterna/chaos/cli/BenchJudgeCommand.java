package aeterna.chaos.cli;

import aeterna.chaos.junit.LiveMutant;
import aeterna.chaos.model.Problem;
import aeterna.chaos.mutation.JudgingCost;
import aeterna.chaos.mutation.Mutant;
import aeterna.chaos.mutation.MutationScore;
import aeterna.chaos.mutation.Ruling;
import aeterna.chaos.mutation.SimulatedRuns;
import aeterna.chaos.report.Reports;
import aeterna.chaos.time.DurationText;
import aeterna.chaos.wiring.ReportRequest;
import aeterna.chaos.wiring.RunRequest;
import aeterna.chaos.wiring.Session;
import aeterna.chaos.wiring.StackRequest;
import aeterna.chaos.wiring.TrialRequest;
import java.io.IOException;
import java.nio.file.Files;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** Measures how many planted defects the judge catches. */
@Command(
        name = "judge",
        description = "Check that planted defects and healthy controls get the correct verdict and cause.",
        footer = {
            "",
            "Without --live the stack and the clock are simulated: it takes a minute and needs no Docker. Targets: no defect is HELD,"
                    + " 95%% of the defects have the right verdict and cause, no control is BROKEN,"
                    + " and ten times the history takes at most twelve times as long to judge.",
            "Exit code: 0 every target met, 1 one missed, 2 usage or environment error."
        })
final class BenchJudgeCommand implements Callable<Integer> {
    private final CliContext cliContext;

    @Option(
            names = "--live",
            arity = "0..*",
            paramLabel = "CASE",
            description =
                    "Run a misbehaving web service on a testbed instead: these cases, or all of them (about 20 minutes).")
    private List<String> live;

    @Mixin
    private NewTestbedOptions testbed;

    @Mixin
    private Prerequisites prerequisites;

    @Spec
    private CommandSpec spec;

    BenchJudgeCommand(CliContext cliContext) {
        this.cliContext = cliContext;
    }

    @Override
    public Integer call() throws IOException {
        var out = cliContext.console().out();
        var score = new MutationScore(out::println);
        var linear = true;
        if (live == null) {
            var runs = simulate(score);
            var ratio = JudgingCost.ratio(runs, cliContext.clock());
            out.printf(Locale.ROOT, "Judging a history ten times as long takes %.1f times as long.%n", ratio);
            linear = ratio <= JudgingCost.MOST;
        } else {
            runLive(score);
        }
        out.println(score);
        return score.met() && linear ? ExitCode.OK : ExitCode.MISSED;
    }

    private SimulatedRuns simulate(MutationScore score) throws IOException {
        spec.commandLine().getParseResult().matchedOptions().stream()
                .findFirst()
                .ifPresent(option -> {
                    throw new Problem(
                            option.longestName() + " applies to a testbed, but the simulation has none",
                            "Add --live, or omit the option.");
                });
        var runs =
                new SimulatedRuns(Files.createDirectories(cliContext.benches().resolve("judge")));
        Mutant.all()
                .forEach(mutant ->
                        score.add(mutant.name(), mutant.right(), mutant.judged().apply(runs)));
        return runs;
    }

    private void runLive(MutationScore score) {
        var cases = LiveMutant.named(live);
        var home = cliContext.home();
        var stack = StackRequest.own(
                home.resolve(LiveMutant.STACK_FILE), List.of(), DurationText.parse(StackRequest.STEADY_WITHIN), false);
        var request = new RunRequest(
                home,
                testbed.request(cliContext, stack.profile()),
                testbed.mode(),
                stack,
                new TrialRequest(OptionalLong.empty(), 1, true, Optional.empty(), false),
                ReportRequest.of(new Reports(cliContext.benches().resolve("judge-live")), "", ""),
                List.of(),
                Collections.nCopies(cases.size(), LiveMutant.USUALLY));
        prerequisites.complete(cliContext);
        var session = Session.open(request, cliContext.programs(), cliContext.environment());
        var rulings = new LinkedHashMap<LiveMutant, Ruling>();
        try {
            cases.forEach(mutant -> rulings.put(mutant, mutant.run(session)));
        } finally {
            session.finish();
        }
        rulings.forEach((mutant, given) -> score.add(mutant.name(), mutant.right(), given));
    }
}
