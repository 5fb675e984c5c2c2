package aeterna.chaos.wiring;

import aeterna.chaos.client.RememberedKeys;
import aeterna.chaos.cluster.Testbed;
import aeterna.chaos.console.Console;
import aeterna.chaos.console.ConsoleProgress;
import aeterna.chaos.console.MaskedProgress;
import aeterna.chaos.model.Activity;
import aeterna.chaos.model.Expectation;
import aeterna.chaos.model.History;
import aeterna.chaos.model.Problem;
import aeterna.chaos.model.Progress;
import aeterna.chaos.model.Words;
import aeterna.chaos.own.OwnStack;
import aeterna.chaos.plan.StackPlan;
import aeterna.chaos.process.Programs;
import aeterna.chaos.report.CatalogueNames;
import aeterna.chaos.report.FixTrial;
import aeterna.chaos.report.Report;
import aeterna.chaos.report.RoundsFile;
import aeterna.chaos.report.RunDirectory;
import aeterna.chaos.report.TimeSpent;
import aeterna.chaos.report.output.ConsoleResults;
import aeterna.chaos.rounds.Rounds;
import aeterna.chaos.rounds.StackVersion;
import aeterna.chaos.run.Runner;
import aeterna.chaos.session.FixTrials;
import aeterna.chaos.session.Harness;
import aeterna.chaos.session.PatchedStack;
import aeterna.chaos.session.ReferenceStack;
import aeterna.chaos.session.RunGate;
import aeterna.chaos.session.RunRecord;
import aeterna.chaos.session.RunReporter;
import aeterna.chaos.session.RunResult;
import aeterna.chaos.session.ScenarioRuns;
import aeterna.chaos.session.SessionStage;
import aeterna.chaos.session.ShardProgress;
import aeterna.chaos.session.StackUnderTest;
import aeterna.chaos.session.StackVersions;
import aeterna.chaos.session.Stacks;
import aeterna.chaos.session.UpgradeRun;
import aeterna.chaos.session.parts.GracefulEnd;
import aeterna.chaos.session.parts.RunProgress;
import aeterna.chaos.stack.ComponentStack;
import aeterna.chaos.stack.Profile;
import aeterna.chaos.time.Timekeeper;
import aeterna.chaos.verdict.trial.Series;
import aeterna.chaos.workload.RunLedger;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import org.apache.commons.lang3.function.FailableRunnable;

/** One run. It gives each scenario a steady stack and a runner, and writes one history and one report for all of them. */
public final class Session {
    private final Timekeeper time;
    private final long began;
    private final FixTrials fixes = new FixTrials();
    private final RunRequest request;
    private final Console console;
    private final Progress progress;
    private final ConsoleResults results;
    private final GracefulEnd end;
    private final StackUnderTest tested;
    private final StackVersions versions;
    private final Optional<ReferenceStack> reference;
    private final RunReporter reporter;
    private final RunRecord record;
    private final ShardProgress shard;
    private final ScenarioRuns runs;
    private final UpgradeRun upgrade;

    /** Reads the input files, so that a mistake is reported before anything is created. */
    private Session(RunRequest request, Harness harness, Console console, Timekeeper time) {
        this.time = time;
        began = time.nanos();
        this.request = request;
        var trials = request.trials();
        this.console = console;
        // A dry run prints only the targets, and the command does that.
        progress = trials.dryRun() ? Progress.none() : new ConsoleProgress(console, time);
        end = new GracefulEnd(console.err());
        tested = new StackUnderTest(request, harness, time, progress, console.out()::println);
        versions = new StackVersions(tested, end, time, progress, console::warn);
        reporter = new RunReporter(request.home());
        record = new RunRecord(request, tested, time);
        shard = new ShardProgress(request, folder(), console.out()::println);
        results = new ConsoleResults(console.layout(), request.report().verbose(), console.out()::println);
        if (trials.tryFix()) {
            results.expectFixes();
        }
        // The number of trials of a sequential test is unknown.
        var runProgress = new RunProgress(
                new MaskedProgress(progress, tested.setup().mask()),
                results,
                time,
                request.planned(),
                trials.budget().isPresent() ? 0 : trials.number(),
                request.report().verbose());
        runs = new ScenarioRuns(request, tested, versions, record, runProgress, end, console, time);
        upgrade = new UpgradeRun(request, tested, versions, record, runs, console, () -> time.since(began), time);
        RememberedKeys.install();
        reference = trials.against().map(any -> ReferenceStack.read(request, plan(), harness));
    }

    /** Finds or creates the testbed, and deploys the stack on it. */
    public static Session open(RunRequest request, Programs programs, Map<String, String> environment) {
        return open(
                request,
                Harness.of(request, programs, environment),
                Console.ofSystem(request.commandOptions()),
                Timekeeper.system());
    }

    /** The same with other surroundings. */
    public static Session open(RunRequest request, Harness harness, Console console, Timekeeper time) {
        var session = new Session(request, harness, console, time);
        try {
            session.begin();
        } catch (RuntimeException failed) {
            session.tested.close();
            session.reference.ifPresent(ReferenceStack::close);
            throw failed;
        }
        return session;
    }

    private void begin() {
        var identity = reference.map(ReferenceStack::identity);
        record.resume(identity);
        var upgradeState = reference.flatMap(this::compareWith);
        if (!upgrade.needsNoTestbed()) {
            record.readConditions(upgrade.deployFirst());
            request.trials().gate().ifPresent(gate -> new RunGate(gate, console).announce(record.setting("")));
        }
        shard.begin();
        if (reference.isPresent()) {
            new RoundsFile(identity, RoundsFile.read(folder()).pending())
                    .with(upgradeState)
                    .write(folder());
        }
        // This file makes the directory a run, whichever version is measured first.
        record.open(StackVersion.RELEASE);
        upgrade.recordIfNotRun();
        request.report().reports().markLatest(folder());
        end.handleSignals();
    }

    /** Pulls or builds the images of both versions, before there is a testbed. */
    private Optional<RoundsFile.UpgradeState> compareWith(ReferenceStack source) {
        var setup = tested.setup();
        setup.times().begin(Activity.IMAGES);
        var release = versions.release().forUpgrade(progress);
        var resolved = source.resolve(release, progress);
        setup.times().begin(Activity.TESTBED);
        source.announce(release, resolved, console);
        versions.compare(release, resolved, source::named);
        setup.clearWith(versions::removeBoth);
        return upgrade.decide(source);
    }

    /**
     * Tests the upgrade of a custom stack from its reference, if the run has one.
     *
     * @return its attempts
     */
    public Optional<Series> testUpgrade() {
        if (request.stack().own().isPresent()) {
            upgrade.experiment()
                    .ifPresent(name -> fixes.register(
                            name, () -> upgrade.repeat(fixes.current().orElseThrow())));
            upgrade.run(Set.of(), (name, version) -> {});
        }
        return upgrade.result();
    }

    /** Whether the gate is decided already, so that no other experiment runs. */
    public boolean stoppedByUpgrade() {
        return upgrade.stops();
    }

    /** Whether the experiments must be run by {@link #runRounds}. */
    public boolean usesRounds() {
        return request.trials().usesRounds();
    }

    /**
     * Runs all trials of a gate.
     *
     * @param experiments how long each usually takes, by name
     * @param scenario runs the named experiment, with {@link #ready} and a new {@link #runner}
     */
    public void runRounds(Map<String, Duration> experiments, BiConsumer<String, StackVersion> scenario) {
        testUpgrade();
        upgrade.run(experiments.keySet(), scenario);
        if (upgrade.stops()) {
            return;
        }
        var others = new LinkedHashMap<>(experiments);
        upgrade.experiment().ifPresent(others::remove);
        var stage = new SessionStage(runs, record, () -> time.since(began), scenario);
        var rounds = new Rounds(
                request.trials()
                        .roundRules()
                        .withUnpaired(reference
                                .map(source -> source.identity().unpaired())
                                .orElse(Set.of())),
                stage,
                others);
        upgrade.othersBegin();
        rounds.run();
    }

    /** Replaces the deployed version, unless it is that one. Each version has its own history. */
    public void deploy(StackVersion version) {
        runs.use(version);
    }

    /** The release's attempts at an experiment from before the run was resumed. */
    public List<History> earlier(String experiment) {
        return record.earlier(StackVersion.RELEASE).attempts(experiment);
    }

    /**
     * Prepares the stack for a scenario, and repairs any damage from the previous one.
     *
     * @param usually how long it usually takes
     * @throws Problem if the process is shutting down, or if the testbed is lost; the scenario is then recorded as VOID
     */
    public void ready(String scenario, Duration usually) {
        if (fixes.current().isEmpty()) {
            runs.ready(scenario, usually);
        }
    }

    /** The plan of the stack under test. */
    public StackPlan plan() {
        return tested.setup().plan();
    }

    /**
     * The deployed stack.
     *
     * @throws Problem if the run tests another type of stack
     */
    public <T extends ComponentStack> T stack(Class<T> type) {
        var stack = tested.stack();
        if (!type.isInstance(stack)) {
            throw Stacks.mismatch(type, stack);
        }
        return type.cast(stack);
    }

    /** The same stack with another profile. It is not deployed until {@link #redeploy}. */
    public <T extends ComponentStack> T stack(Class<T> type, Profile profile) {
        return type.cast(tested.setup().stack(profile));
    }

    /** The deployed custom stack. */
    public OwnStack ownStack() {
        return stack(OwnStack.class);
    }

    /** Deploys a stack over the current one, and waits until it is steady. */
    public void redeploy(ComponentStack other) {
        tested.ledger().clear();
        tested.setup().redeploy(other);
    }

    /** Removes the stack with its data, and deploys it again. */
    public void reinstall() {
        tested.reinstall(end);
    }

    /** The keys that the experiments have written so far. */
    public RunLedger ledger() {
        return tested.ledger();
    }

    /** Sets the experiments file that the report's command to reproduce later experiments names. */
    public void recordExperimentsFile(String file) {
        record.experimentsFile(file);
    }

    /** Prints one line for each later result. A search runs a failure many times, and explains it once. */
    public void printResultsBriefly() {
        results.printHeadsOnly();
    }

    public Testbed testbed() {
        return tested.testbed();
    }

    /**
     * Verifies that the testbed can inject those faults, without touching the stack.
     *
     * @throws Problem when it cannot
     */
    public void selfTestFaults(List<String> faults) {
        try {
            testbed().selfTestFaults(faults, progress, time);
        } catch (InterruptedException stopped) {
            Thread.currentThread().interrupt();
            throw new Problem("interrupted before any fault was injected", "Run the command again.", stopped);
        }
    }

    /**
     * Which of those experiments this run carries out: all of them, unless it is a shard.
     *
     * @param experiments how long each usually takes, by name
     */
    public Predicate<String> share(Map<String, Duration> experiments) {
        return shard.share(experiments);
    }

    /** The clock of the run's history. */
    public Timekeeper time() {
        return time;
    }

    public RunDirectory folder() {
        return record.folder();
    }

    /**
     * A runner for one scenario.
     *
     * @param sources the numbers of the built-in stack's requirements that it tests
     * @throws Problem if the process is shutting down
     */
    public Runner runner(String scenario, String... sources) {
        if (fixes.current().isPresent()) {
            return runs.runner(fixes.current().get());
        }
        shard.requireOwn(scenario);
        return runs.runner(scenario, sources);
    }

    /** Records how {@code --try-fix} runs a scenario again, with {@link #stack} and a new {@link #runner}. */
    public void repeatWith(String scenario, FailableRunnable<Throwable> again) {
        fixes.register(scenario, again);
    }

    /** Names the command that runs a scenario which the launcher does not have. */
    public void rerunBy(String scenario, String buildCommand) {
        record.rerunBy(scenario, buildCommand);
    }

    /** The expected verdict of a scenario on this testbed. */
    public Expectation expectation(String scenario) {
        return record.expectation(scenario);
    }

    /** No failure here may cost the run its report, or change its exit code. */
    private void tryFixes(boolean interrupted) {
        try {
            var report = Report.read(folder());
            // A gate's results have not been printed yet.
            report.series().forEach(results::result);
            BooleanSupplier ending = () -> interrupted || end.ending();
            if (!ending.getAsBoolean() && report.histories().stream().anyMatch(FixTrial::isPossible)) {
                deploy(StackVersion.RELEASE);
            }
            var patched = PatchedStack.of(versions, this::testbed, TimeSpent.of(report.histories()));
            fixes.tryAll(report, patched, ending, results::fix);
        } catch (RuntimeException failed) {
            console.warn("the fixes were not tried: " + Words.of(failed));
            // A signal may have interrupted the deployment, and the report is still needed.
            var unused = Thread.interrupted();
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
        try {
            if (request.trials().tryFix() && !shard.idle()) {
                tryFixes(interrupted);
            }
            if (!interrupted && !end.ending() && !request.stack().keep()) {
                versions.removeReference();
            }
            record.close();
            var result = shard.idle()
                    ? new RunResult(folder(), List.of())
                    : reporter.finish(
                            folder(),
                            catalogue,
                            request,
                            interrupted || end.ending(),
                            console,
                            results,
                            progress,
                            time);
            if (!interrupted && !end.ending()) {
                shard.finish(result.histories().size());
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
