package aeterna.chaos.wiring;

import aeterna.chaos.aeterna.AeternaStack;
import aeterna.chaos.check.ImplicitChecks;
import aeterna.chaos.client.RememberedKeys;
import aeterna.chaos.cluster.Testbed;
import aeterna.chaos.console.Console;
import aeterna.chaos.console.ConsoleProgress;
import aeterna.chaos.doctor.Host;
import aeterna.chaos.doctor.MachinePace;
import aeterna.chaos.expect.Expectations;
import aeterna.chaos.expect.PromisePage;
import aeterna.chaos.history.HistoryFile;
import aeterna.chaos.journal.Journal;
import aeterna.chaos.model.Activity;
import aeterna.chaos.model.Entry;
import aeterna.chaos.model.ExperimentConditions;
import aeterna.chaos.model.Hold;
import aeterna.chaos.model.Problem;
import aeterna.chaos.model.Progress;
import aeterna.chaos.model.Reason;
import aeterna.chaos.model.Setting;
import aeterna.chaos.model.Trial;
import aeterna.chaos.model.Verdict;
import aeterna.chaos.own.OwnStack;
import aeterna.chaos.probe.Probes;
import aeterna.chaos.process.Programs;
import aeterna.chaos.report.Report;
import aeterna.chaos.report.RunFolder;
import aeterna.chaos.report.VerdictTable;
import aeterna.chaos.run.RunContext;
import aeterna.chaos.run.Runner;
import aeterna.chaos.run.StopConditions;
import aeterna.chaos.stack.Component;
import aeterna.chaos.stack.ComponentStack;
import aeterna.chaos.stack.Profile;
import aeterna.chaos.time.Timekeeper;
import java.time.Duration;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;

/** One run of scenarios: gives each of them the stack, steady, and a runner; all of them share one history and one report. */
public final class Session {
    static final DateTimeFormatter RUN_NAME =
            DateTimeFormatter.ofPattern("yyyy-MM-dd'T'HH-mm-ss").withZone(ZoneOffset.UTC);

    private final Console console = Console.ofSystem();
    private final Timekeeper time = Timekeeper.system();
    private final Progress progress;
    private final RunRequest request;
    private final Expectations expectations;
    private final PromisePage page;
    private final ResumedRun earlier;
    private final ShardProgress shard;
    private final long seed;
    private final RunProgress runProgress;
    private final TestbedSetup setup;
    private final TestbedRepair repair;
    private final WatcherProcess watcher;
    private final Journal journal;
    private final MachinePace pace;
    private final SchedulingPriority priority;
    private ComponentStack stack;
    private ExperimentConditions conditions = ExperimentConditions.UNKNOWN;
    private HistoryFile histories;
    private GracefulEnd end;
    private StopConditions stops = StopConditions.none();
    private String current = "";
    private Problem lost;

    /** Reads every file that is needed: a mistake in one is told before anything is made. */
    private Session(RunRequest request, Programs programs, Map<String, String> environment) {
        this.request = request;
        // Who would be hit is all that a look has to say, and the command says it.
        progress = request.trials().dryRun() ? Progress.none() : new ConsoleProgress(console, time);
        expectations = Expectations.read(request.home().resolve("scenarios/expected.yaml"))
                .and(request.stack().own().map(own -> own.file().expectations()).orElse(Expectations.none()));
        page = PromisePage.read(request.home().resolve("docs/promises.md"));
        earlier = ResumedRun.of(request, RUN_NAME.format(time.wallTime()));
        shard = new ShardProgress(request, earlier.folder(), console.out()::println);
        seed = request.trials().seedOr(earlier.seed());
        runProgress = RunProgress.of(progress, time, request);
        var harness = new Harness(request.home(), request.testbed().name(), request.images(), programs, environment);
        setup = new TestbedSetup(harness, request.testbed(), request.stack(), time, progress, console.out()::println);
        watcher = harness.watcher(time);
        journal = harness.journal(time, watcher);
        pace = new MachinePace(Host.ofProcess(programs, environment), time);
        repair = new TestbedRepair(setup, harness.leftovers(journal), time, console.out()::println);
        RememberedKeys.install();
        // Last: from here on release() ends it.
        priority = request.trials().dryRun()
                        || request.stack().own().flatMap(OwnRequest::there).isPresent()
                ? SchedulingPriority.usual()
                : SchedulingPriority.raise(SchedulingPriority.OF_SESSION);
    }

    /** Finds or makes the testbed, and deploys the stack on it. */
    public static Session open(RunRequest request, Programs programs, Map<String, String> environment) {
        var session = new Session(request, programs, environment);
        try {
            session.begin();
        } catch (RuntimeException failed) {
            session.release();
            throw failed;
        }
        return session;
    }

    private void begin() {
        var dryRun = request.trials().dryRun();
        var there = request.stack().own().flatMap(OwnRequest::there);
        if (!dryRun) {
            // In a cluster of others, clients and servers are on other machines than this one.
            there.ifPresentOrElse(cluster -> new StopConditions(cluster.stopUnless()).demand(), this::tellIfSlow);
        }
        var testbed = dryRun ? setup.find() : setup.up(true);
        stops = there.map(cluster -> cluster.stopConditions(testbed)).orElse(stops);
        if (testbed.disposable()) {
            // It is ready long before the stack is. Elsewhere nothing stays broken that it could heal.
            watcher.start();
        }
        var profile = request.stack().profile();
        stack = dryRun
                ? setup.stack(profile)
                : setup.deploy(steady -> {
                    if (steady instanceof AeternaStack known) {
                        FlawList.of(known, testbed.topology(), progress, time).requireAsKnown(profile.name());
                    }
                });
        // Read once: a setting is also needed when the testbed is lost.
        conditions = RunConditions.of(
                testbed,
                request.stack(),
                stack.flavours().keySet(),
                stack.settings().images().keySet());
        if (stack instanceof AeternaStack) {
            conditions = conditions.withComponents(
                    stack.components().stream().map(Component::id).toList(),
                    stack.profile().leftOut().stream().sorted().toList());
        }
        request.trials().gate().ifPresent(gate -> gate.baseline().demandComparable(setting("")));
        shard.begin();
        histories = HistoryFile.open(earlier.folder().history(), setup.times()::take);
        request.report().reports().markLatest(earlier.folder());
        end = GracefulEnd.onSignal(console.err());
    }

    /** Now, and not after a night of VOID. */
    private void tellIfSlow() {
        try {
            pace.objection().ifPresent(console.out()::println);
        } catch (InterruptedException stopped) {
            Thread.currentThread().interrupt();
            throw new Problem("interrupted before anything was made", "Run it again.", stopped);
        }
    }

    /**
     * Sees to it that a scenario finds the stack steady, and repairs what the one before it left.
     *
     * @param usually how long it usually takes
     * @throws Problem when the process was told to end, or the testbed is lost; that the scenario was VOID for it is in the history then
     */
    public void ready(String scenario, Duration usually) {
        if (scenario.equals(current)) {
            return;
        }
        end.refuseWhenEnding();
        var first = current.isEmpty();
        current = scenario;
        setup.times().begin(first ? Activity.DEPLOY : Activity.REPAIR);
        var line = runProgress.next(scenario, usually);
        if (request.trials().dryRun()) {
            return;
        }
        console.out().println(line);
        if (stops.look().isPresent()) {
            // The runner says so of each of the rest.
            return;
        }
        try {
            if (lost == null) {
                // That it is steady was proven when it was deployed, a moment ago.
                stack = first ? repair.even(stack) : repair.mend(stack);
                return;
            }
        } catch (RuntimeException gone) {
            lost = gone instanceof Problem problem
                    ? problem
                    : new Problem("the testbed could not be mended: " + gone, "See ./chaos status.", gone);
        }
        neverBegun(setting(scenario), lost.getMessage());
        throw lost;
    }

    private void neverBegun(Setting setting, String because) {
        var now = time.nanos();
        try (var recording = histories.begin(new Entry.Began(
                now, time.wallTime(), setting, "(never begun)", "nothing", Hold.oneShot(), List.of()))) {
            recording.record(
                    new Entry.Judged(now, Verdict.VOID, "the testbed was lost: " + because, Reason.TESTBED_LOST));
        }
    }

    /** Aeterna's stack, steady. */
    public AeternaStack stack() {
        return of(AeternaStack.class, "Aeterna's stack");
    }

    /** The stack of one's own, steady. */
    public OwnStack ownStack() {
        return of(OwnStack.class, "a stack of one's own");
    }

    private <T extends ComponentStack> T of(Class<T> type, String what) {
        if (!type.isInstance(stack)) {
            throw new Problem(
                    "the scenario is about " + what + ", and the run about "
                            + stack.profile().name(),
                    "--stack FILE names a stack of one's own; without it a run is about Aeterna's.");
        }
        return type.cast(stack);
    }

    /** The same stack configured otherwise; not deployed yet. */
    public AeternaStack stack(Profile profile) {
        return (AeternaStack) setup.stack(profile);
    }

    /** Deploys a stack in place of the one that is there, and waits until it is steady. */
    public void deploy(AeternaStack other) {
        setup.deploy(other);
    }

    /** The testbed it is on. */
    public Testbed testbed() {
        return setup.testbed();
    }

    /**
     * Has the testbed show that it can cause those losses, before it causes any.
     *
     * @throws Problem when it cannot
     */
    public void tryOut(List<String> losses) {
        try {
            testbed().tryOut(losses, progress, time);
        } catch (InterruptedException stopped) {
            Thread.currentThread().interrupt();
            throw new Problem("interrupted before anything was lost", "Run it again.", stopped);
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

    /** The time that the run's entries are stamped with. */
    public Timekeeper time() {
        return time;
    }

    /** The folder in which its report is. */
    public RunFolder folder() {
        return earlier.folder();
    }

    /**
     * A runner for one scenario.
     *
     * @param sources what of the page it tests: numbers of {@code docs/promises.md}
     * @throws Problem when the process was told to end
     */
    public Runner runner(String scenario, String... sources) {
        shard.demandOwn(scenario);
        var setting = setting(scenario, sources);
        var trials = request.trials();
        var missing = earlier.missing(scenario, trials);
        if (missing.complete()) {
            runProgress.skip();
        }
        var runner = new Runner(
                        testbed(), time, journal, histories, trial -> context(setting, trial), runProgress, missing)
                .stoppedBy(stops);
        var patient = runner.changing(experiment -> {
            expectations.demandNamed(setting.expected(), experiment.promises(), ImplicitChecks.IDS);
            return trials.healAfter().map(experiment::healAfter).orElse(experiment);
        });
        return end.running(trials.dryRun() ? patient.dry() : patient);
    }

    private Setting setting(String scenario, String... sources) {
        var provider = testbed().provider();
        var profile = stack.profile().name();
        return new Setting(
                folder().name(),
                scenario,
                Trial.ONLY,
                seed,
                provider,
                testbed().topology().name(),
                profile,
                stack.flavours(),
                expectations.of(scenario, profile, testbed().variant(), provider),
                page.named(sources).stream().map(PromisePage.PageLine::toString).toList(),
                stack instanceof OwnStack own
                        ? own.probes().map(Probes::run).map(ForeignRun::end).orElse("")
                        : "",
                conditions);
    }

    /** Each trial chooses by a seed of its own, which runs it again by itself. */
    private RunContext context(Setting scenario, Trial trial) {
        var setting = scenario.with(trial, seed + trial.number() - 1);
        runProgress.at(setting);
        var watch = StackObservers.of(testbed(), stack, time);
        return new RunContext(
                setting,
                watch.observers(),
                stack.waits(time),
                testbed().disposable() ? stack::help : List::of,
                watch.evidence(),
                folder().evidence(setting));
    }

    /** Ends the run: writes the report, and leaves the testbed warm. */
    public RunResult finish() {
        // Writing files is refused to an interrupted thread, and the report is wanted all the same.
        var interrupted = Thread.interrupted();
        try {
            histories.close();
            var result = shard.idle() ? new RunResult(folder(), List.of()) : report();
            if (!interrupted && !end.ending()) {
                shard.finish(result.histories().size());
            }
            return result;
        } finally {
            release();
            end.close();
            if (interrupted) {
                Thread.currentThread().interrupt();
            }
        }
    }

    private RunResult report() {
        var report = Report.read(folder());
        if (request.trials().dryRun()) {
            report.write();
            return new RunResult(folder(), report.histories());
        }
        // First what needs no disk: it may be full.
        console.out().println(VerdictTable.of(report.histories()));
        report.write();
        console.out().println("report: " + folder().page().toUri());
        request.report()
                .pushMetrics()
                .flatMap(push -> push.send(folder().metrics()))
                .ifPresent(failed -> console.err().println("chaos: the metrics were not sent: " + failed));
        return new RunResult(folder(), report.histories());
    }

    private void release() {
        if (stack instanceof OwnStack own) {
            own.probes().ifPresent(Probes::close);
        }
        watcher.close();
        setup.close();
        priority.close();
    }
}
