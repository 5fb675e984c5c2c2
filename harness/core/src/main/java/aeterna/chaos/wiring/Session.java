package aeterna.chaos.wiring;

import aeterna.chaos.client.RememberedKeys;
import aeterna.chaos.cluster.Testbed;
import aeterna.chaos.console.Console;
import aeterna.chaos.console.ConsoleProgress;
import aeterna.chaos.console.MaskedProgress;
import aeterna.chaos.history.HistoryFile;
import aeterna.chaos.model.Activity;
import aeterna.chaos.model.Entry;
import aeterna.chaos.model.Expectation;
import aeterna.chaos.model.ExperimentConditions;
import aeterna.chaos.model.History;
import aeterna.chaos.model.Hold;
import aeterna.chaos.model.Problem;
import aeterna.chaos.model.Progress;
import aeterna.chaos.model.Reason;
import aeterna.chaos.model.Setting;
import aeterna.chaos.model.SuggestedCommands;
import aeterna.chaos.model.Trial;
import aeterna.chaos.model.Verdict;
import aeterna.chaos.model.Words;
import aeterna.chaos.model.testbed.ImageIds;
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
import aeterna.chaos.run.PreviousExperiment;
import aeterna.chaos.run.Repetition;
import aeterna.chaos.run.RunContext;
import aeterna.chaos.run.Runner;
import aeterna.chaos.stack.ComponentStack;
import aeterna.chaos.stack.Profile;
import aeterna.chaos.time.Timekeeper;
import aeterna.chaos.wiring.session.Diagnoses;
import aeterna.chaos.wiring.session.GracefulEnd;
import aeterna.chaos.wiring.session.RunProgress;
import aeterna.chaos.wiring.session.StackObservers;
import aeterna.chaos.wiring.testbed.ExistingClusterRun;
import aeterna.chaos.workload.RunLedger;
import java.time.Duration;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import org.apache.commons.lang3.function.FailableRunnable;

/** One run. It gives each scenario a steady stack and a runner, and writes one history and one report for all of them. */
public final class Session {
    static final DateTimeFormatter RUN_NAME =
            DateTimeFormatter.ofPattern("yyyy-MM-dd'T'HH-mm-ss").withZone(ZoneOffset.UTC);

    private final Console console;
    private final Timekeeper time = Timekeeper.system();
    private final long began = time.nanos();
    private final Progress progress;
    private final RunRequest request;
    private final Map<String, String> buildCommands = new HashMap<>();
    private final RunExpectations expectations;
    private final RunReporter reporter;
    private final ResumedRun earlier;
    private final ShardProgress shard;
    private final long seed;
    private final ConsoleResults results;
    private final RunProgress runProgress;
    private final TestbedSetup setup;
    private final StackUnderTest tested;
    private final Optional<ReferenceStack> reference;
    private final List<Runner> runnersOfTrial = new ArrayList<>();
    private final PreviousExperiment previous = new PreviousExperiment();
    private final FixTrials fixes = new FixTrials();
    private Optional<PatchedStack> patched = Optional.empty();
    private ResumedRun earlierReference;
    private ComparedVersions versions;
    private StackVersion deployed = StackVersion.RELEASE;
    private Optional<Repetition> trialOfRound = Optional.empty();
    private boolean justDeployed = true;
    private ExperimentConditions conditions = ExperimentConditions.UNKNOWN;
    private HistoryFile histories;
    private GracefulEnd end;
    private String current = "";

    /** Reads the input files, so that a mistake is reported before anything is created. */
    private Session(RunRequest request, Programs programs, Map<String, String> environment) {
        this.request = request;
        console = Console.ofSystem(request.typed());
        // A dry run prints only the targets, and the command does that.
        progress = request.trials().dryRun() ? Progress.none() : new ConsoleProgress(console, time);
        tested = new StackUnderTest(request, programs, environment, time, progress, console.out()::println);
        setup = tested.setup();
        expectations = new RunExpectations(request.home(), plan());
        reporter = new RunReporter(request.home());
        earlier = ResumedRun.of(request, RUN_NAME.format(time.wallTime()));
        shard = new ShardProgress(request, earlier.folder(), console.out()::println);
        seed = request.trials().seedOr(earlier.seed());
        results = new ConsoleResults(console.layout(), request.report().verbose(), console.out()::println);
        if (request.trials().tryFix()) {
            results.expectFixes();
        }
        // The number of trials of a sequential test is unknown.
        runProgress = new RunProgress(
                new MaskedProgress(progress, setup.mask()),
                results,
                time,
                request.planned(),
                request.trials().budget().isPresent() ? 0 : request.trials().number(),
                request.report().verbose());
        RememberedKeys.install();
        reference = request.trials().against().map(any -> ReferenceStack.read(request, plan(), programs, environment));
    }

    /** Finds or creates the testbed, and deploys the stack on it. */
    public static Session open(RunRequest request, Programs programs, Map<String, String> environment) {
        var session = new Session(request, programs, environment);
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
        // An earlier part may have run on a host that the baseline refuses.
        request.trials()
                .gate()
                .ifPresent(gate -> earlier.histories()
                        .forEach(history -> gate.promisesOnly(history.began().setting())));
        var identity = reference.map(ReferenceStack::identity);
        earlierReference = earlier.reference(identity);
        if (reference.isPresent()) {
            versions = new ComparedVersions(tested, request.stack(), reference.get(), time, progress);
            versions.announce(console);
            setup.clearWith(versions::clear);
        }
        tested.deploy();
        readConditions();
        request.trials().gate().ifPresent(gate -> new RunGate(gate, console).announce(setting("")));
        shard.begin();
        if (reference.isPresent()) {
            new RoundsFile(identity, RoundsFile.read(folder()).pending()).write(folder());
        }
        histories = HistoryFile.open(earlier.folder().history(), setup.times()::take)
                .masking(setup.mask());
        request.report().reports().markLatest(earlier.folder());
        end = GracefulEnd.onSignal(console.err());
    }

    /** Read once for each deployment, because they are also recorded after the testbed is lost. */
    private void readConditions() {
        conditions = setup.conditions(tested.stack())
                .withRate(request.trials().ratePercent())
                .withExperiments(request.stack()
                        .experiments()
                        .map(added -> added.file().section().file())
                        .orElse(""));
        earlier(deployed).requireSameFaults(conditions.faultRevision());
        earlier(deployed).requireSameImages(new ImageIds(conditions.images()));
        earlier(deployed).requireSameRelease(conditions.release());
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
        new Rounds(request.trials().roundRules(), new SessionStage(this, scenario), experiments).run();
    }

    /** Limits a scenario's runners to one trial, and returns their attempts. */
    List<History> runTrial(Repetition trial, Runnable scenario) {
        end.refuseWhenEnding();
        trialOfRound = Optional.of(trial);
        current = "";
        try {
            scenario.run();
            return runnersOfTrial.stream()
                    .flatMap(runner -> runner.attempts().stream())
                    .toList();
        } finally {
            trialOfRound = Optional.empty();
            runnersOfTrial.clear();
        }
    }

    /** Replaces the deployed version, unless it is that one. Each version has its own history. */
    public void deploy(StackVersion version) {
        if (version == deployed) {
            return;
        }
        end.refuseWhenEnding();
        deployed = version;
        console.out().println("Changing to the " + versionName());
        versions.deploy(version, end);
        readConditions();
        histories.close();
        histories = HistoryFile.open(earlier(version).folder().history(), setup.times()::take)
                .masking(setup.mask());
        previous.forgetClients();
        justDeployed = true;
    }

    StackVersion deployed() {
        return deployed;
    }

    private String versionName() {
        return deployed.name().toLowerCase(Locale.ROOT);
    }

    Duration elapsed() {
        return time.since(began);
    }

    /** The release's attempts at an experiment from before the run was resumed. */
    public List<History> earlier(String experiment) {
        return earlier.attempts(experiment);
    }

    ResumedRun earlier(StackVersion version) {
        return version == StackVersion.RELEASE ? earlier : earlierReference;
    }

    /**
     * Prepares the stack for a scenario, and repairs any damage from the previous one.
     *
     * @param usually how long it usually takes
     * @throws Problem if the process is shutting down, or if the testbed is lost; the scenario is then recorded as VOID
     */
    public void ready(String scenario, Duration usually) {
        if (scenario.equals(current) || fixes.current().isPresent()) {
            return;
        }
        end.refuseWhenEnding();
        if (trialOfRound.isEmpty()) {
            deploy(StackVersion.RELEASE);
        }
        var first = justDeployed;
        justDeployed = false;
        current = scenario;
        setup.times().begin(first ? Activity.DEPLOY : Activity.REPAIR);
        trialOfRound.ifPresentOrElse(
                trial -> runProgress.nextInRound(scenario, trial.trials().get(0).number(), versionName()),
                () -> runProgress.next(scenario, usually));
        if (request.trials().dryRun()) {
            return;
        }

        if (tested.stopConditions().look().isPresent()) {
            // The runner records the stop for each remaining experiment.
            return;
        }
        var lost = tested.repair(first);
        if (lost.isPresent()) {
            var trial = trialOfRound.map(one -> one.trials().get(0)).orElse(Trial.ONLY);
            recordNotStarted(
                    setting(scenario).with(trial, seed + trial.number() - 1),
                    lost.get().getMessage());
            throw lost.get();
        }
    }

    private void recordNotStarted(Setting setting, String because) {
        var now = time.nanos();
        try (var recording = histories.begin(new Entry.Began(
                now, time.wallTime(), setting, "(not started)", "nothing", Hold.oneShot(), List.of()))) {
            recording.record(
                    new Entry.Judged(now, Verdict.VOID, "the testbed was lost: " + because, Reason.TESTBED_LOST));
        }
    }

    /** The plan of the stack under test. */
    public StackPlan plan() {
        return setup.plan();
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
        return type.cast(setup.stack(profile));
    }

    /** The deployed custom stack. */
    public OwnStack ownStack() {
        return stack(OwnStack.class);
    }

    /** Deploys a stack over the current one, and waits until it is steady. */
    public void redeploy(ComponentStack other) {
        tested.ledger().clear();
        setup.redeploy(other);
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
        conditions = conditions.withExperiments(file);
    }

    /** Prints one line for each later result. A search runs a failure many times, and explains it once. */
    public void printResultsBriefly() {
        results.printHeadsOnly();
    }

    public Testbed testbed() {
        return setup.testbed();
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
        return earlier.folder();
    }

    /**
     * A runner for one scenario.
     *
     * @param sources the numbers of the built-in stack's requirements that it tests
     * @throws Problem if the process is shutting down
     */
    public Runner runner(String scenario, String... sources) {
        if (fixes.current().isPresent()) {
            return runnerOf(fixes.current().get());
        }
        shard.requireOwn(scenario);
        var setting = setting(scenario, sources);
        var trials = request.trials();
        var missing = trialOfRound.orElseGet(() -> earlier.missing(scenario, trials));
        if (missing.complete()) {
            runProgress.skip();
        }
        var runner = new Runner(
                        testbed(),
                        time,
                        tested.journal(),
                        histories,
                        trial -> context(setting, trial),
                        runProgress,
                        missing)
                .stoppedBy(tested.stopConditions())
                .reportingTo(runProgress);
        var checked = runner.changing(experiment -> {
            // The expectation is the release's, and may name a promise that the reference does not have.
            if (deployed == StackVersion.RELEASE) {
                expectations
                        .check(setting.expected(), experiment.promises())
                        .ifPresent(warning -> console.err().println("chaos: warning: " + warning));
            }
            return trials.adjust(experiment);
        });
        var running = end.running(trials.dryRun() ? checked.dry() : checked);
        trialOfRound.ifPresent(any -> runnersOfTrial.add(running));
        return running;
    }

    /** Repeats the BROKEN attempt with its seed and its limits. */
    private Runner runnerOf(FixTrials.Repeat repeat) {
        var setting = repeat.trial().broken().began().setting();
        var trials = request.trials();
        previous.forgetClients();
        runProgress.nextWithFix();
        return end.running(new Runner(
                        testbed(),
                        time,
                        tested.journal(),
                        repeat.histories().masking(setup.mask()),
                        trial -> context(
                                setting.with(trial, setting.seed()),
                                repeat.trial().folder()),
                        runProgress,
                        Repetition.of(1, trials.repeatVoid()))
                .changing(trials::adjust));
    }

    /** Records how {@code --try-fix} runs a scenario again, with {@link #stack} and a new {@link #runner}. */
    public void repeatWith(String scenario, FailableRunnable<Throwable> again) {
        fixes.register(scenario, again);
    }

    /** Names the command that runs a scenario which the launcher does not have. */
    public void rerunBy(String scenario, String buildCommand) {
        buildCommands.put(scenario, buildCommand);
    }

    /** The expected verdict of a scenario on this testbed. */
    public Expectation expectation(String scenario) {
        return expectations.of(scenario, tested.stack().profile().name(), testbed());
    }

    private Setting setting(String scenario, String... sources) {
        var stack = tested.stack();
        return new Setting(
                folder().name(),
                scenario,
                Trial.ONLY,
                seed,
                testbed().provider(),
                testbed().topology().name(),
                stack.profile().name(),
                stack.flavours(),
                expectation(scenario),
                Stacks.requirementTexts(request.home(), sources),
                stack.clientRunLabel().map(ExistingClusterRun::end).orElse(""),
                conditions,
                SuggestedCommands.ofProcess(request.typed()).options(),
                buildCommands.getOrDefault(scenario, ""));
    }

    /** Each trial has its own seed, so that it can be reproduced alone. */
    private RunContext context(Setting scenario, Trial trial) {
        return context(
                scenario.with(trial, seed + trial.number() - 1),
                earlier(deployed).folder());
    }

    private RunContext context(Setting setting, RunDirectory folder) {
        runProgress.at(setting);
        var stack = tested.stack();
        var watch = StackObservers.of(testbed(), stack, tested.setup().plan().otherNamespaces(), time);
        return new RunContext(
                setting,
                watch.observers().stream()
                        .map(observer -> observer.atRate(request.trials().ratePercent()))
                        .toList(),
                stack.waits(time),
                testbed().disposable() ? stack::repair : List::of,
                watch.maskedEvidence(setup.mask()),
                folder.evidence(setting),
                previous,
                tested.ledger(),
                Diagnoses.of(testbed(), tested.setup().plan(), tested.setup()::objects, watch.logs(), setup.mask()));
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
            patched = Optional.of(
                    new PatchedStack(tested, request.stack(), TimeSpent.of(report.histories()), end, time, progress));
            fixes.tryAll(report, patched.get(), ending, results::fix);
        } catch (RuntimeException failed) {
            console.err().println("chaos: warning: the fixes were not tried: " + Words.of(failed));
            // A signal may have interrupted the deployment, and the report is still needed.
            var unused = Thread.interrupted();
        }
        if (!end.ending()) {
            restore();
        }
    }

    private void restore() {
        patched.ifPresent(stack -> stack.restore(console));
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
            if (deployed == StackVersion.REFERENCE
                    && !interrupted
                    && !end.ending()
                    && !request.stack().keep()) {
                versions.removeReference(console);
            }
            histories.close();
            var result = shard.idle()
                    ? new RunResult(folder(), List.of())
                    : reporter.finish(folder(), catalogue, request, console, results);
            if (!interrupted && !end.ending()) {
                shard.finish(result.histories().size());
            }
            return result;
        } finally {
            // After a signal the report comes first, because the process may be killed soon.
            restore();
            tested.close();
            reference.ifPresent(ReferenceStack::close);
            end.close();
            if (interrupted) {
                Thread.currentThread().interrupt();
            }
        }
    }
}
