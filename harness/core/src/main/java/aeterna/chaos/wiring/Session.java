package aeterna.chaos.wiring;

import aeterna.chaos.client.RememberedKeys;
import aeterna.chaos.cluster.Testbed;
import aeterna.chaos.console.Console;
import aeterna.chaos.console.ConsoleProgress;
import aeterna.chaos.console.MaskedProgress;
import aeterna.chaos.model.History;
import aeterna.chaos.model.Progress;
import aeterna.chaos.model.Trial;
import aeterna.chaos.model.Verdict;
import aeterna.chaos.model.Words;
import aeterna.chaos.plan.StackPlan;
import aeterna.chaos.plan.UpgradePlan;
import aeterna.chaos.process.Programs;
import aeterna.chaos.release.ReferenceStack;
import aeterna.chaos.release.UpgradeDecision;
import aeterna.chaos.release.UpgradeScenarios;
import aeterna.chaos.release.VersionDifference;
import aeterna.chaos.report.CatalogueNames;
import aeterna.chaos.report.FixTrial;
import aeterna.chaos.report.Report;
import aeterna.chaos.report.RoundsFile;
import aeterna.chaos.report.RoundsFile.UpgradeState;
import aeterna.chaos.report.RunDirectory;
import aeterna.chaos.report.output.ConsoleResults;
import aeterna.chaos.run.Runner;
import aeterna.chaos.session.Harness;
import aeterna.chaos.session.StackUnderTest;
import aeterna.chaos.session.StackVersions;
import aeterna.chaos.session.Stacks;
import aeterna.chaos.session.TestbedSetup;
import aeterna.chaos.session.parts.GracefulEnd;
import aeterna.chaos.stack.ComponentStack;
import aeterna.chaos.stack.Profile;
import aeterna.chaos.time.Timekeeper;
import aeterna.chaos.trials.FixTrials;
import aeterna.chaos.trials.PlannedTrial;
import aeterna.chaos.trials.RepeatedTrials;
import aeterna.chaos.trials.Rounds;
import aeterna.chaos.trials.Scenario;
import aeterna.chaos.trials.StackVersion;
import aeterna.chaos.trials.TrialLog;
import aeterna.chaos.trials.TrialLoop;
import aeterna.chaos.trials.TrialOutcome;
import aeterna.chaos.trials.UpgradeTrials;
import aeterna.chaos.trials.WantedStack;
import aeterna.chaos.verdict.trial.Series;
import aeterna.chaos.workload.RunLedger;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/** One run. It gives each scenario a steady stack and a runner, and writes one history and one report for all of them. */
public final class Session {
    private final RunRequest request;
    private final Console console;
    private final Timekeeper time;
    private final Progress progress;
    private final ConsoleResults results;
    private final RunProgress runProgress;
    private final GracefulEnd end;
    private final StackUnderTest tested;
    private final RunReporter reporter;
    private final RunRecord record;
    private final ShardProgress shard;
    private final Optional<ReferenceStack> reference;
    private final StackVersions versions;
    private final TestbedStage stage;
    private final TrialLoop loop;
    private final Optional<UpgradeTrials> upgrade;
    private final Map<String, Scenario> scenarios = new HashMap<>();
    private String current = "";

    /** Finds or creates the testbed, and deploys the stack on it. */
    public static Session open(RunRequest request, Programs programs, Map<String, String> environment) {
        return open(
                request,
                Set.of(),
                request.harness(programs, environment),
                Console.ofSystem(request.commandOptions()),
                Timekeeper.system());
    }

    /**
     * The same with other surroundings.
     *
     * @param selected the names of the Java scenarios
     */
    public static Session open(
            RunRequest request, Set<String> selected, Harness harness, Console console, Timekeeper time) {
        var opened = new ArrayDeque<Runnable>();
        try {
            return new Session(request, selected, harness, console, time, opened::push);
        } catch (RuntimeException failed) {
            opened.forEach(Runnable::run);
            throw failed;
        }
    }

    /** Reads the input files first, so that a mistake in them is reported before a testbed is created. */
    private Session(
            RunRequest request,
            Set<String> selected,
            Harness harness,
            Console console,
            Timekeeper time,
            Consumer<Runnable> ifFailed) {
        this.request = request;
        this.console = console;
        this.time = time;
        var began = time.nanos();
        var trials = request.trials();
        // A dry run prints only the targets, and the command does that.
        progress = trials.dryRun() ? Progress.none() : new ConsoleProgress(console, time);
        end = new GracefulEnd(console.err());
        var setup =
                new TestbedSetup(harness, request.testbed(), request.stack(), time, progress, console.out()::println);
        tested = new StackUnderTest(harness, setup, trials.dryRun(), time);
        ifFailed.accept(tested::close);
        reporter = new RunReporter(request.home());
        record = new RunRecord(request, tested, time);
        shard = new ShardProgress(request, folder(), console.out()::println);
        results = new ConsoleResults(console.layout(), request.report().verbose(), console.out()::println);
        if (trials.tryFix()) {
            results.expectFixes();
        }
        // The number of trials of a sequential test is unknown.
        var number = trials.budget().isPresent() ? 0 : trials.number();
        runProgress = new RunProgress(
                new MaskedProgress(progress, setup.mask()),
                results,
                time,
                request.planned(),
                number,
                request.report().verbose());
        RememberedKeys.install();

        reference = trials.against()
                .map(wanted -> ReferenceStack.read(
                        wanted,
                        request.stack(),
                        harness,
                        request.report().reports().path(),
                        other -> request.unpaired(plan(), other)));
        ifFailed.accept(() -> reference.ifPresent(ReferenceStack::close));
        record.resume(reference.map(ReferenceStack::identity));
        var difference = reference.map(source -> trials.dryRun()
                ? source.resolve(setup, progress, console)
                : setup.startDuring(() -> source.resolve(setup, progress, console)));
        versions = new StackVersions(
                tested,
                difference.map(both -> both.on(setup, reference.orElseThrow()::named)),
                end,
                time,
                progress,
                console::warn);
        stage = new TestbedStage(trials, tested, versions, record, runProgress, end, console, time);
        loop = new TrialLoop(
                stage,
                new TrialLog(
                        () -> time.since(began),
                        trials.runBudget(),
                        version -> record.earlier(version).histories()));

        var decision = difference.map(both -> UpgradeDecision.of(
                both,
                trials.against().orElseThrow().upgrade(),
                reference.orElseThrow().removed()));
        var state = decision.flatMap(one -> request.upgradeScope(
                        folder(),
                        plan(),
                        selected,
                        record.earlier(StackVersion.RELEASE).histories())
                .state(one, console));
        var plan = state.flatMap(UpgradeState::experiment)
                .flatMap(name -> decision.orElseThrow().upgrade());
        upgrade = plan.map(one -> upgradeTrials(one, difference.orElseThrow()));

        if (state.filter(UpgradeState::withoutTestbed).isPresent()) {
            record.recordWithoutTestbed(state.get().unproven().isEmpty());
        } else {
            // Only the release of a built-in stack is known to have the issues that its profile lists.
            var first = upgrade.filter(source -> !plan.orElseThrow().isScenario())
                    .flatMap(source -> source.next(loop.log()));
            loop.install(first.map(PlannedTrial::stack).orElse(WantedStack.RELEASE));
            trials.gate().ifPresent(gate -> new RunGate(gate, console).announce(record.setting("", Trial.ONLY)));
            difference
                    .filter(both -> request.stack().own().isPresent() && trials.usesCache())
                    .map(both -> ReferenceCache.of(
                            harness.cache(),
                            reference.orElseThrow().identity().id(),
                            both,
                            setup,
                            trials,
                            time,
                            console::warn))
                    .ifPresent(stage::use);
        }
        shard.begin();
        record.begin(reference.map(ReferenceStack::identity), state);
        end.handleSignals();
    }

    private UpgradeTrials upgradeTrials(UpgradePlan plan, VersionDifference difference) {
        var name = plan.experiment();
        var steps = new UpgradeScenarios(
                plan,
                request.trials().against().orElseThrow().upgrade(),
                difference.rebuilt(),
                tested,
                versions,
                runner -> scenarios.get(name).run(runner),
                what -> record.changeUpgrade(state -> state.withUnproven(what)),
                progress,
                time);
        if (!plan.isScenario()) {
            register(name, steps::upgrade);
        }
        return new UpgradeTrials(
                name,
                request.trials().roundRules(reference.map(ReferenceStack::identity)),
                steps::upgrade,
                steps::control,
                runProgress::endOfRoundTrial);
    }

    /** Says how a gate or {@code --try-fix} runs an experiment, on the {@link #stack} that is installed then. */
    public void register(String experiment, Scenario scenario) {
        scenarios.putIfAbsent(experiment, scenario);
    }

    /** Tests the upgrade from the reference, unless the run has none or has tested it. */
    public List<TrialOutcome> testUpgrade() {
        return upgrade.map(loop::run).orElse(List.of());
    }

    /** Does nothing if the release is installed. */
    public void installRelease() {
        loop.install(WantedStack.RELEASE);
    }

    /** All attempts at the upgrade. */
    public Optional<Series> upgradeResult() {
        return upgrade.flatMap(source -> source.series(loop.log()));
    }

    /** Whether the gate is decided, so that no other experiment can change the result. A merge needs every shard's part. */
    public boolean stoppedByUpgrade() {
        return tested.testbed() == null
                || (request.shard().isEmpty()
                        && upgrade.filter(source -> source.failed(loop.log())).isPresent());
    }

    /**
     * Runs all trials of a gate, beginning with the upgrade.
     *
     * @param experiments how long each {@linkplain #register registered} one usually takes
     */
    public List<TrialOutcome> runRounds(Map<String, Duration> experiments) {
        var outcomes = new ArrayList<>(testUpgrade());
        if (experiments.isEmpty() || !stoppedByUpgrade()) {
            var others = new LinkedHashMap<>(experiments);
            upgradeResult().map(Series::scenario).ifPresent(others::remove);
            var rules = request.trials().roundRules(reference.map(ReferenceStack::identity));
            var listener = new Rounds.RoundListener() {
                @Override
                public void inDoubt(String experiment, String doubt) {
                    console.layout()
                            .paragraph("Still in doubt: " + experiment + ", " + doubt)
                            .forEach(console.out()::println);
                }

                @Override
                public void pending(String experiment, int attempts, Optional<String> why, boolean regressed) {
                    // Only the report marks a result as regressed.
                    runProgress.endOfRoundTrial(why.isEmpty() && !regressed);
                    RoundsFile.read(folder())
                            .with(experiment, why.map(text -> new RoundsFile.PendingTrials(attempts, text)))
                            .write(folder());
                }
            };
            var rounds = new Rounds(rules, others, scenarios::get, listener, loop.log());
            // The rounds have listed their own missing trials.
            record.changeUpgrade(UpgradeState::withOthersKnown);
            outcomes.addAll(loop.run(rounds));
        }
        return outcomes;
    }

    /** The release's attempts at an experiment, including those from before the run was resumed. */
    public List<History> attempts(String experiment) {
        return loop.log().attempts(experiment, StackVersion.RELEASE);
    }

    /**
     * Prepares the release for a scenario, and repairs any damage from the previous one.
     *
     * @param usually how long it usually takes
     * @throws Problem if the process is shutting down, or if the testbed is lost; the scenario is then recorded as VOID
     */
    public void ready(String scenario, Duration usually) {
        if (!scenario.equals(current)) {
            end.refuseWhenEnding();
            installRelease();
            current = scenario;
            runProgress.next(scenario, usually);
            stage.repair(why -> record.recordLostTestbed(scenario, Trial.ONLY, StackVersion.RELEASE, why));
        }
    }

    /** A runner that gives each experiment of a scenario all its trials in a row. */
    public Runner runner(String scenario) {
        shard.requireOwn(scenario);
        var missing =
                request.trials().after(record.earlier(StackVersion.RELEASE).attempts(scenario));
        if (missing.complete()) {
            runProgress.skip();
        }
        var runner = RepeatedTrials.runner(loop, scenario, missing, results::result);
        return request.trials().dryRun() ? runner.dry() : runner;
    }

    /** The plan of the installed version. */
    public StackPlan plan() {
        return tested.setup().plan();
    }

    public StackVersion installed() {
        return versions.deployed();
    }

    /**
     * The deployed stack.
     *
     * @throws Problem if the run tests another type of stack
     */
    public <T extends ComponentStack> T stack(Class<T> type) {
        if (!type.isInstance(tested.stack())) {
            throw Stacks.mismatch(type, tested.stack());
        }
        return type.cast(tested.stack());
    }

    /** The same stack with another profile. It is not deployed until {@link #redeploy}. */
    public <T extends ComponentStack> T stack(Class<T> type, Profile profile) {
        return type.cast(tested.setup().stack(profile));
    }

    /** Deploys a stack over the current one, and waits until it is steady. */
    public void redeploy(ComponentStack other) {
        tested.ledger().clear();
        tested.setup().redeploy(other);
    }

    /** Removes the stack with its data, and deploys it again. */
    public void reinstall() {
        end.runInterruptibly(tested::reinstall);
    }

    /** The keys that the experiments have written so far. */
    public RunLedger ledger() {
        return tested.ledger();
    }

    /** What the run stores. */
    public RunRecord record() {
        return record;
    }

    public ShardProgress shard() {
        return shard;
    }

    /** Prints one line for each later result. A search runs a failure many times, and explains it once. */
    public void printResultsBriefly() {
        results.printHeadsOnly();
    }

    public Testbed testbed() {
        return tested.testbed();
    }

    /** Verifies that the testbed can inject those faults, without touching the stack. */
    public void selfTestFaults(List<String> faults) throws InterruptedException {
        testbed().selfTestFaults(faults, progress, time);
    }

    /** The clock of the run's history. */
    public Timekeeper time() {
        return time;
    }

    public RunDirectory folder() {
        return record.folder();
    }

    /** The repeats follow the last experiment, so they affect no verdict. No failure here may cost the run its report. */
    private void tryFixes(BooleanSupplier ending) {
        try {
            var report = Report.read(folder());
            // A gate's results have not been printed yet. Only the gate knows whether a HELD one passes.
            report.series().stream()
                    .filter(series -> series.verdict() == Verdict.BROKEN)
                    .forEach(results::result);
            if (!ending.getAsBoolean() && report.histories().stream().anyMatch(FixTrial::isPossible)) {
                installRelease();
            }
            loop.run(new FixTrials(
                    report, scenarios, request.trials().repeatVoid(), ending, versions::refusals, results::fix));
        } catch (RuntimeException failed) {
            console.warn("the fixes were not tried: " + Words.of(failed));
            // A signal may have interrupted the deployment, and the report is still needed.
            var _ = Thread.interrupted();
        }
        if (!end.ending()) {
            versions.removePatches();
        }
    }

    /** Ends the run and writes the report. The testbed keeps running. */
    public RunResult finish() {
        return finish(CatalogueNames.NONE);
    }

    /** The same for a run whose experiments may belong to that catalogue. */
    public RunResult finish(CatalogueNames catalogue) {
        // An interrupted thread cannot write files, but the report is still needed.
        var interrupted = Thread.interrupted();
        BooleanSupplier ending = () -> interrupted || end.ending();
        try {
            if (request.trials().tryFix() && !shard.idle()) {
                tryFixes(ending);
            }
            record.close();
            var result = shard.idle()
                    ? new RunResult(folder(), List.of())
                    : reporter.finish(
                            folder(), catalogue, request, ending.getAsBoolean(), console, results, progress, time);
            if (!ending.getAsBoolean()) {
                shard.finish(result.histories().size());
            }
            if (!ending.getAsBoolean() && !request.stack().keep()) {
                versions.removeReference();
            }
            return result;
        } finally {
            // After a signal the report comes first, because the process may be killed soon.
            versions.removePatches();
            tested.close();
            reference.ifPresent(ReferenceStack::close);
            end.close();
            if (interrupted) {
                Thread.currentThread().interrupt();
            }
        }
    }
}
