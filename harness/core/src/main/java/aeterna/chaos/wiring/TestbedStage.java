package aeterna.chaos.wiring;

import aeterna.chaos.console.Console;
import aeterna.chaos.history.HistoryFile;
import aeterna.chaos.manifest.VersionPair;
import aeterna.chaos.model.Activity;
import aeterna.chaos.model.ExperimentConditions;
import aeterna.chaos.model.History;
import aeterna.chaos.model.Observer;
import aeterna.chaos.model.Setting;
import aeterna.chaos.observe.BuildWatch;
import aeterna.chaos.observe.PodInspection;
import aeterna.chaos.observe.UsageWatch;
import aeterna.chaos.report.FixTrial;
import aeterna.chaos.report.RunDirectory;
import aeterna.chaos.report.TimeSpent;
import aeterna.chaos.run.AttemptContext;
import aeterna.chaos.run.AttemptRunner;
import aeterna.chaos.run.Experiment;
import aeterna.chaos.run.PreviousExperiment;
import aeterna.chaos.run.Result;
import aeterna.chaos.run.Runner;
import aeterna.chaos.session.StackUnderTest;
import aeterna.chaos.session.StackVersions;
import aeterna.chaos.session.parts.Diagnoses;
import aeterna.chaos.session.parts.GracefulEnd;
import aeterna.chaos.session.parts.StackObservers;
import aeterna.chaos.time.Timekeeper;
import aeterna.chaos.trials.PlannedTrial;
import aeterna.chaos.trials.StackVersion;
import aeterna.chaos.trials.TrialLog;
import aeterna.chaos.trials.TrialStage;
import aeterna.chaos.trials.WantedStack;
import aeterna.chaos.verdict.LoadLevel;
import aeterna.chaos.verdict.trial.Series;
import aeterna.chaos.yaml.Yaml;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;

/** Runs the trials of a run on its testbed. */
final class TestbedStage implements TrialStage {
    private final TrialRequest trials;
    private final StackUnderTest tested;
    private final StackVersions versions;
    private final RunRecord record;
    private final RunProgress progress;
    private final GracefulEnd end;
    private final Console console;
    private final Timekeeper time;
    private final PreviousExperiment previous = new PreviousExperiment();
    private Optional<ReferenceCache> cache = Optional.empty();
    private boolean justInstalled;

    TestbedStage(
            TrialRequest trials,
            StackUnderTest tested,
            StackVersions versions,
            RunRecord record,
            RunProgress progress,
            GracefulEnd end,
            Console console,
            Timekeeper time) {
        this.trials = trials;
        this.tested = tested;
        this.versions = versions;
        this.record = record;

        this.progress = progress;
        this.end = end;
        this.console = console;
        this.time = time;
    }

    @Override
    public void install(WantedStack stack, TrialLog soFar) {
        end.refuseWhenEnding();
        if (tested.testbed() != null) {
            tested.setup().times().begin(Activity.DEPLOY);
            if (stack.isNew() || stack.patches().isEmpty()) {
                console.out()
                        .println(
                                stack.isNew()
                                        ? "Installing the reference"
                                        : "Changing to the " + stack.version().label());
            }
        }
        versions.install(
                stack,
                () -> TimeSpent.of(soFar.attempts(StackVersion.RELEASE))
                        .activities()
                        .getOrDefault(Activity.DEPLOY, Duration.ZERO));
        if (stack.patches().isEmpty()) {
            record.useConditions(stack.version(), tested.setup().conditions(tested.stack()), List.of());
        }
        previous.forgetClients();
        justInstalled = true;
    }

    void use(ReferenceCache references) {
        cache = Optional.of(references);
    }

    @Override
    public Optional<History> recall(PlannedTrial trial, TrialLog soFar) {
        var found = cache.flatMap(trials -> trials.find(trial, soFar));
        if (found.isPresent()) {
            try {
                record.histories(trial.measured()).append(found.get());
            } catch (IOException unwritable) {
                throw new UncheckedIOException(unwritable);
            }
            progress.recalled(trial, found.get());
        }
        return found;
    }

    @Override
    public void begin(PlannedTrial trial) {
        end.refuseWhenEnding();
        if (!trial.label().isEmpty()) {
            progress.next(trial);
        }
    }

    /**
     * Repairs any damage from the previous scenario, and throws if the testbed is lost.
     *
     * @param whenLost receives the reason first
     */
    void repair(Consumer<String> whenLost) {
        var first = justInstalled;
        justInstalled = false;
        tested.setup().times().begin(first ? Activity.DEPLOY : Activity.REPAIR);
        // After a stop, the runner records it for each remaining experiment.
        if (!trials.dryRun() && tested.stopConditions().look().isEmpty()) {
            tested.repair(first).ifPresent(lost -> {
                whenLost.accept(lost.getMessage());
                throw lost;
            });
        }
    }

    @Override
    public void run(PlannedTrial trial, TrialLog soFar, Consumer<History> stored) throws Throwable {
        if (trial.isUpgrade() && trial.fix().isEmpty()) {
            var release = versions.measured(StackVersion.RELEASE);
            var conditions = tested.setup().conditions(release, release.on(tested.testbed(), time));
            record.useConditions(
                    StackVersion.RELEASE,
                    conditions,
                    trials.against().orElseThrow().options());
        }
        if (trial.stack().wear() != WantedStack.Wear.ANY) {
            repair(why -> {
                if (trial.fix().isEmpty()) {
                    record.recordLostTestbed(trial.experiment(), trial.attempt(), trial.measured(), why);
                }
            });
        }
        // An upgrade replaces the pods itself.
        if (!trial.isUpgrade() && !trials.dryRun()) {
            tested.resetBackOff();
        }
        trial.scenario().run(new Runner((declared, dry) -> {
            var experiment = trials.adjust(declared);
            var result = trial.fix().isPresent()
                    ? repeat(experiment, trial, trial.fix().get())
                    : attempt(experiment, trial, soFar, dry || trials.dryRun());
            stored.accept(result.history());
            return trial.decisive(result);
        }));
    }

    private Result attempt(Experiment experiment, PlannedTrial trial, TrialLog soFar, boolean dry) {
        var setting = record.setting(trial.experiment(), trial.attempt());
        // The expectation is the release's, and may name a promise that the reference does not have.
        if (trial.measured() == StackVersion.RELEASE) {
            record.expectations()
                    .check(setting.expected(), experiment.promises())
                    .ifPresent(console::warn);
        }
        Series.of(soFar.attempts(trial.experiment(), trial.measured()))
                .forEach(series ->
                        tested.prepareRepeat(series.attemptsAt(trial.attempt().number())));
        var planner = new LoadPlanner(trials, soFar::attempts, cache.map(ReferenceCache::rates));
        var load = planner.next(
                experiment, setting, trial.measured(), trial.stack().version());
        var context = context(
                experiment, trial, setting, record.earlier(trial.measured()).folder(), load);
        var result = execute(experiment, context, record.histories(trial.measured()), dry);
        if (!dry) {
            progress.attempted(trial, result.history());
            planner.ended(experiment, result.history(), trial.stack().version());
            cache.ifPresent(trials -> trials.keep(trial, soFar, result.history()));
        }
        return result;
    }

    /** Repeats the BROKEN attempt with its seed and its load. */
    private Result repeat(Experiment experiment, PlannedTrial trial, FixTrial fix) {
        var broken = fix.broken().began().setting();
        if (trial.attempt().attempt() == 1) {
            previous.forgetClients();
        }
        try (var histories =
                HistoryFile.open(fix.folder().history()).masking(tested.setup().mask())) {
            var setting = broken.with(trial.attempt(), broken.seed());
            return execute(
                    experiment,
                    context(experiment, trial, setting, fix.folder(), LoadPlanner.sameAs(broken)),
                    histories,
                    false);
        }
    }

    private Result execute(Experiment experiment, AttemptContext context, HistoryFile histories, boolean dry) {
        progress.at(context.setting());
        var runner = new AttemptRunner(
                tested.testbed(), time, tested.journal(), histories, progress, tested.stopConditions());
        return end.interruptibly(() -> runner.run(experiment, context, dry));
    }

    @Override
    public boolean stopped() {
        return TrialStage.super.stopped()
                || end.ending()
                || tested.stopConditions().because().isPresent();
    }

    private AttemptContext context(
            Experiment experiment, PlannedTrial trial, Setting setting, RunDirectory folder, LoadLevel load) {
        var setup = tested.setup();
        var testbed = setup.testbed();
        var stack = tested.stack();
        var watch = StackObservers.of(testbed, stack, setup.plan().otherNamespaces(), experiment.promises(), time);
        var namespaces = Stream.concat(Stream.of(stack.namespace()), setup.plan().otherNamespaces().stream())
                .toList();
        var observers = new ArrayList<>(watch.observers());
        if (trials.against().isPresent()) {
            var ofBoth = Stream.concat(namespaces.stream(), versions.release().plan().otherNamespaces().stream());
            observers.add(new UsageWatch(testbed, namespaces, time));
            observers.add(new BuildWatch(testbed.cluster(), ofBoth.distinct().toList(), testbed::buildOf, time));
        }
        if (Math.min(load.percent(), trials.ratePercent()) < ExperimentConditions.FULL_RATE) {
            observers.removeIf(Observer::addsLoad);
        }
        setup.prepareChangeOf(setting.scenario());
        var inspection = testbed.disposable()
                ? Optional.of(new PodInspection(testbed, namespaces, time))
                : Optional.<PodInspection>empty();
        var unserved = new ArrayList<>(stack.waits(time));
        // Only rules that can follow a client's Service use what the pods did during the outage.
        if (!stack.clientServices().isEmpty()) {
            inspection.ifPresent(unserved::add);
        }
        var installed = setup.selected();
        var explained = trial.isUpgrade() ? versions.measured(trial.measured()) : installed;
        Function<List<Yaml>, Optional<VersionPair>> pair = objects -> trial.isUpgrade()
                ? Optional.of(explained.upgradedFrom(installed, objects))
                : VersionPair.applying(installed.plan().appliedBy(setting.scenario()), objects, stack.namespace());
        return new AttemptContext(
                setting,
                observers,
                unserved,
                testbed.disposable() ? stack::repair : List::of,
                watch.maskedEvidence(setup.mask()),
                folder.evidence(setting),
                previous,
                tested.ledger(),
                Diagnoses.of(
                        testbed,
                        explained.plan(),
                        () -> explained.contents().objects(),
                        pair,
                        watch.logs(),
                        inspection,
                        setup.mask()),
                load);
    }
}
