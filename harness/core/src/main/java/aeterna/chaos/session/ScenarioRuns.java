package aeterna.chaos.session;

import aeterna.chaos.console.Console;
import aeterna.chaos.manifest.VersionPair;
import aeterna.chaos.model.Activity;
import aeterna.chaos.model.ExperimentConditions;
import aeterna.chaos.model.History;
import aeterna.chaos.model.Observer;
import aeterna.chaos.model.Setting;
import aeterna.chaos.model.Trial;
import aeterna.chaos.observe.BuildWatch;
import aeterna.chaos.observe.PodInspection;
import aeterna.chaos.observe.UsageWatch;
import aeterna.chaos.report.RunDirectory;
import aeterna.chaos.rounds.StackVersion;
import aeterna.chaos.run.AttemptContext;
import aeterna.chaos.run.Experiment;
import aeterna.chaos.run.PreviousExperiment;
import aeterna.chaos.run.ResultListener;
import aeterna.chaos.run.Runner;
import aeterna.chaos.session.parts.Diagnoses;
import aeterna.chaos.session.parts.GracefulEnd;
import aeterna.chaos.session.parts.RunProgress;
import aeterna.chaos.session.parts.StackObservers;
import aeterna.chaos.time.Timekeeper;
import aeterna.chaos.verdict.LoadLevel;
import aeterna.chaos.verdict.trial.Repetition;
import aeterna.chaos.verdict.trial.Series;
import aeterna.chaos.wiring.RunRequest;
import aeterna.chaos.yaml.Yaml;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/** Gives each scenario a steady stack of the right version, and a runner. */
public final class ScenarioRuns {
    private final RunRequest request;
    private final StackUnderTest tested;
    private final StackVersions versions;
    private final RunRecord record;
    private final RunProgress progress;
    private final GracefulEnd end;
    private final Console console;
    private final Timekeeper time;
    private final List<Runner> runnersOfTrial = new ArrayList<>();
    private final Map<StackVersion, List<History>> attempts = new EnumMap<>(StackVersion.class);
    private final LoadPlanner loads;
    private final PreviousExperiment previous = new PreviousExperiment();
    private Optional<Repetition> trialOfRound = Optional.empty();
    private Optional<UpgradeTrial> upgrade = Optional.empty();
    private boolean hasRunTrial;
    private boolean justDeployed = true;
    private String current = "";

    public ScenarioRuns(
            RunRequest request,
            StackUnderTest tested,
            StackVersions versions,
            RunRecord record,
            RunProgress progress,
            GracefulEnd end,
            Console console,
            Timekeeper time) {
        this.request = request;
        this.tested = tested;
        this.versions = versions;
        this.record = record;
        this.progress = progress;
        this.end = end;
        this.console = console;
        this.time = time;
        loads = new LoadPlanner(request.trials(), this::attempts);
    }

    /**
     * A trial on the deployed reference that belongs to the upgrade.
     *
     * @param measured the release for the upgrade itself, and the reference for its control
     * @param change gives the scenario's experiment its fault
     * @param explained the version whose manifests a cause refers to
     * @param pair compares that version's objects with those before the fault; empty for the control
     */
    record UpgradeTrial(
            StackVersion measured,
            UnaryOperator<Experiment> change,
            ResolvedVersion explained,
            Function<List<Yaml>, Optional<VersionPair>> pair) {}

    /** Runs a scenario as that trial. */
    <T> T asPartOfUpgrade(UpgradeTrial trial, Supplier<T> scenario) {
        upgrade = Optional.of(trial);
        previous.forgetClients();
        justDeployed = true;
        try {
            return scenario.get();
        } finally {
            upgrade = Optional.empty();
        }
    }

    boolean hasRunTrial() {
        return hasRunTrial;
    }

    /** The version to which the current trial counts. */
    private StackVersion measured() {
        return upgrade.map(UpgradeTrial::measured).orElseGet(this::deployed);
    }

    /** Limits a scenario's runners to one trial, and returns their attempts. */
    List<History> runTrial(Repetition trial, Runnable scenario) {
        end.refuseWhenEnding();
        trialOfRound = Optional.of(trial);
        hasRunTrial = true;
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

    /** @param last whether the experiment needs no further trial */
    void endOfTrial(boolean last) {
        progress.endOfRoundTrial(last && measured() == StackVersion.RELEASE);
    }

    void inDoubt(String experiment, String doubt) {
        console.layout()
                .paragraph("Still in doubt: " + experiment + ", " + doubt)
                .forEach(console.out()::println);
    }

    /** Makes later scenarios test that version. */
    public void use(StackVersion version) {
        if (version == deployed()) {
            return;
        }
        end.refuseWhenEnding();
        console.out().println("Changing to the " + name(version));
        tested.setup().times().begin(Activity.DEPLOY);
        versions.deploy(version);
        record.readConditions(version);
        record.open(version);
        previous.forgetClients();
        justDeployed = true;
    }

    StackVersion deployed() {
        return versions.deployed();
    }

    private static String name(StackVersion version) {
        return version.name().toLowerCase(Locale.ROOT);
    }

    /** Repairs any damage from the previous scenario. If the testbed is lost, it records the scenario as VOID, and throws. */
    public void ready(String scenario, Duration usually) {
        if (scenario.equals(current)) {
            return;
        }
        end.refuseWhenEnding();
        if (trialOfRound.isEmpty()) {
            use(StackVersion.RELEASE);
        }
        var first = justDeployed;
        justDeployed = false;
        current = scenario;
        tested.setup().times().begin(first ? Activity.DEPLOY : Activity.REPAIR);
        var trial = trialOfRound.map(one -> one.trials().get(0));
        trial.ifPresentOrElse(
                one -> progress.nextInRound(
                        scenario,
                        one.number(),
                        (upgrade.isPresent() && measured() == StackVersion.REFERENCE ? "restart of the " : "")
                                + name(measured())),
                () -> progress.next(scenario, usually));
        // After a stop, the runner records it for each remaining experiment.
        if (request.trials().dryRun() || tested.stopConditions().look().isPresent()) {
            return;
        }
        tested.repair(first).ifPresent(lost -> {
            record.recordLostTestbed(scenario, trial.orElse(Trial.ONLY), lost.getMessage());
            throw lost;
        });
    }

    public Runner runner(String scenario, String... sources) {
        var setting = record.setting(scenario, sources);
        var trials = request.trials();
        var missing = trialOfRound.orElseGet(
                () -> record.earlier(StackVersion.RELEASE).missing(scenario, trials));
        if (missing.complete()) {
            progress.skip();
        }
        var runner = new Runner(
                        tested.testbed(),
                        time,
                        tested.journal(),
                        record.histories(),
                        (experiment, trial) -> prepare(experiment, record.setting(setting, trial)),
                        progress,
                        missing)
                .stoppedBy(tested.stopConditions())
                .reportingTo(new ResultListener() {
                    @Override
                    public void attempted(History attempt) {
                        attempts(measured()).add(attempt);
                        progress.attempted(attempt);
                    }

                    @Override
                    public void finished(Series series) {
                        progress.finished(series);
                    }
                });
        var checked = runner.changing(experiment -> {
            // The expectation is the release's, and may name a promise that the reference does not have.
            if (measured() == StackVersion.RELEASE) {
                record.expectations()
                        .check(setting.expected(), experiment.promises())
                        .ifPresent(console::warn);
            }
            return adjusted(experiment);
        });
        var running = end.running(trials.dryRun() ? checked.dry() : checked);
        trialOfRound.ifPresent(any -> runnersOfTrial.add(running));
        return running;
    }

    /** Repeats the BROKEN attempt with its seed and its limits. */
    public Runner runner(FixTrials.Repeat repeat) {
        var setting = repeat.trial().broken().began().setting();
        var trials = request.trials();
        previous.forgetClients();
        progress.nextWithFix();
        return end.running(new Runner(
                        tested.testbed(),
                        time,
                        tested.journal(),
                        repeat.histories().masking(tested.setup().mask()),
                        (experiment, trial) -> context(
                                experiment,
                                setting.with(trial, setting.seed()),
                                repeat.trial().folder(),
                                LoadPlanner.sameAs(setting)),
                        progress,
                        // Another attempt at an upgrade would need a new installation.
                        Repetition.of(1, trials.repeatVoid() && upgrade.isEmpty()))
                .changing(this::adjusted));
    }

    private Experiment adjusted(Experiment experiment) {
        return request.trials()
                .adjust(upgrade.map(trial -> trial.change().apply(experiment)).orElse(experiment));
    }

    /** All attempts on a version, including those before the run was resumed. */
    private List<History> attempts(StackVersion version) {
        return attempts.computeIfAbsent(
                version, any -> new ArrayList<>(record.earlier(version).histories()));
    }

    private AttemptContext prepare(Experiment experiment, Setting setting) {
        Series.of(attempts(measured())).stream()
                .filter(series -> series.scenario().equals(setting.scenario()))
                .map(series -> series.attemptsAt(setting.trial().number()))
                .forEach(tested::prepareRepeat);
        return context(
                experiment,
                setting,
                record.earlier(measured()).folder(),
                loads.next(experiment, setting, measured(), deployed()));
    }

    private AttemptContext context(Experiment experiment, Setting setting, RunDirectory folder, LoadLevel load) {
        progress.at(setting);
        var setup = tested.setup();
        var stack = tested.stack();
        var watch =
                StackObservers.of(setup.testbed(), stack, setup.plan().otherNamespaces(), experiment.promises(), time);
        var namespaces = Stream.concat(Stream.of(stack.namespace()), setup.plan().otherNamespaces().stream())
                .toList();
        var ofVersions = request.trials().against().isEmpty()
                ? Stream.<Observer>empty()
                : Stream.<Observer>of(
                        new UsageWatch(setup.testbed(), namespaces, time),
                        new BuildWatch(
                                setup.testbed().cluster(),
                                Stream.concat(namespaces.stream(), versions.release().plan().otherNamespaces().stream())
                                        .distinct()
                                        .toList(),
                                setup.testbed()::buildOf,
                                time));
        setup.prepareChangeOf(setting.scenario());
        var explained = upgrade.map(UpgradeTrial::explained).orElseGet(setup::selected);
        var inspection = Optional.of(new PodInspection(setup.testbed(), namespaces, time))
                .filter(any -> setup.testbed().disposable());
        // Only rules that can follow a client's Service use what the pods did during the outage.
        var duringOutage = inspection.filter(any -> !stack.clientServices().isEmpty());
        return new AttemptContext(
                setting,
                Stream.concat(watch.observers().stream(), ofVersions)
                        .filter(observer -> !observer.addsLoad()
                                || Math.min(load.percent(), request.trials().ratePercent())
                                        >= ExperimentConditions.FULL_RATE)
                        .toList(),
                Stream.concat(stack.waits(time).stream(), duringOutage.stream()).toList(),
                setup.testbed().disposable() ? stack::repair : List::of,
                watch.maskedEvidence(setup.mask()),
                folder.evidence(setting),
                previous,
                tested.ledger(),
                Diagnoses.of(
                        setup.testbed(),
                        explained.plan(),
                        () -> explained.contents().objects(),
                        upgrade.map(UpgradeTrial::pair)
                                .orElse(deployed -> VersionPair.applying(
                                        setup.plan().appliedBy(setting.scenario()), deployed, stack.namespace())),
                        watch.logs(),
                        inspection,
                        setup.mask()),
                load);
    }
}
