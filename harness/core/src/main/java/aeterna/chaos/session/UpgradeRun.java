package aeterna.chaos.session;

import aeterna.chaos.cluster.state.PodStatus;
import aeterna.chaos.console.Console;
import aeterna.chaos.fault.Fault;
import aeterna.chaos.fault.HeldFault;
import aeterna.chaos.fault.OneShotFault;
import aeterna.chaos.fault.catalog.UpgradeFaults;
import aeterna.chaos.fault.change.VersionStep;
import aeterna.chaos.manifest.VersionPair;
import aeterna.chaos.model.Activity;
import aeterna.chaos.model.Expectation;
import aeterna.chaos.model.History;
import aeterna.chaos.model.Hold;
import aeterna.chaos.model.Observer;
import aeterna.chaos.model.Problem;
import aeterna.chaos.model.Progress;
import aeterna.chaos.model.Reason;
import aeterna.chaos.model.ReleaseEvent;
import aeterna.chaos.model.RunEvent;
import aeterna.chaos.model.Verdict;
import aeterna.chaos.plan.UpgradePlan;
import aeterna.chaos.report.RoundsFile;
import aeterna.chaos.rounds.StackVersion;
import aeterna.chaos.rounds.UpgradeTrials;
import aeterna.chaos.run.Experiment;
import aeterna.chaos.stack.ComponentStack;
import aeterna.chaos.stack.Selection;
import aeterna.chaos.stack.images.TestbedImages;
import aeterna.chaos.time.Timekeeper;
import aeterna.chaos.verdict.trial.Repetition;
import aeterna.chaos.verdict.trial.Series;
import aeterna.chaos.wiring.RunRequest;
import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Tests the step from the reference to the release and back, before the other experiments of a gate. */
public final class UpgradeRun {
    /** Its place in the progress. No order depends on it. */
    private static final Duration USUALLY = Duration.ofSeconds(75);

    private static final String UNCHANGED = "both revisions were built, and they deploy the same";

    private final RunRequest request;
    private final StackUnderTest tested;
    private final StackVersions versions;
    private final RunRecord record;
    private final ScenarioRuns runs;
    private final Console console;
    private final Supplier<Duration> sinceStart;
    private final Timekeeper time;

    private final Set<String> notTested = new LinkedHashSet<>();
    private final Set<String> unproven = new LinkedHashSet<>();
    private Optional<UpgradePlan> plan = Optional.empty();
    private Set<String> rebuilt = Set.of();

    /** Whether the gate is decided before there is a testbed. */
    private boolean decided;

    private Optional<UpgradeTrials> trials = Optional.empty();

    /** Whether the deployed stack is the reference as it was installed. */
    private boolean untouched;

    public UpgradeRun(
            RunRequest request,
            StackUnderTest tested,
            StackVersions versions,
            RunRecord record,
            ScenarioRuns runs,
            Console console,
            Supplier<Duration> sinceStart,
            Timekeeper time) {
        this.request = request;
        this.tested = tested;
        this.versions = versions;
        this.record = record;
        this.runs = runs;
        this.console = console;
        this.sinceStart = sinceStart;
        this.time = time;
    }

    /** Refuses a run that selects the upgrade by name, and would not test it. */
    public static void requireSelectable(TrialRequest trials, boolean aloneInShards) {
        if (trials.against()
                .filter(reference -> reference.upgrade() != UpgradeMode.OFF)
                .isEmpty()) {
            throw new Problem(
                    UpgradePlan.NAME + " needs a version to upgrade from", "Add --against REF, without --upgrade off.");
        }
        if (trials.dryRun() || aloneInShards) {
            throw new Problem(
                    UpgradePlan.NAME + " has no targets to preview, and cannot be split into shards",
                    "Omit --dry-run and --shard.");
        }
    }

    private ReferenceRequest reference() {
        return request.trials().against().orElseThrow();
    }

    private boolean isCustom() {
        return request.stack().own().isPresent();
    }

    /**
     * Decides what is tested, and says what is not, before there is a testbed.
     *
     * @return what the run stores about it
     */
    public Optional<RoundsFile.UpgradeState> decide(ReferenceStack source) {
        var difference = new VersionDifference(versions.release(), versions.reference(), source.changes());
        var decision = UpgradeDecision.of(difference, reference().upgrade(), source.removed());
        versions.release().plan().upgradeFrom(versions.reference().plan()).ifPresent(this::requireSameModeAsBefore);
        rebuilt = difference.rebuilt();
        notTested.addAll(decision.waived());
        unproven.addAll(decision.unproven());
        // Java scenarios may have changed themselves, and a merge or a resumed run has trials that count.
        decided = (decision.unchanged() || !unproven.isEmpty())
                && isCustom()
                && request.trials().usesRounds()
                && request.planned().isEmpty()
                && request.shard().isEmpty()
                && (isNewRun() || wasDecided());
        if (wasDecided() && !(decided && !unproven.isEmpty())) {
            throw new Problem(
                    "the run " + record.folder().name() + " tested nothing, so it cannot be resumed",
                    "Omit --resume to start a new run.");
        }
        if (decided && decision.unchanged()) {
            notTested.clear();
            notTested.add("the upgrade and the experiments, because " + UNCHANGED);
        }
        if (decided) {
            return Optional.of(state(false));
        }
        Stream.concat(notTested.stream(), unproven.stream())
                .forEach(line ->
                        console.layout().paragraph("Not tested: " + line + ".").forEach(console.out()::println));
        var inOtherShard = isCustom()
                && request.shard().filter(part -> part.shard().index() > 1).isPresent();
        if (decision.upgrade().isPresent() && (inOtherShard || !request.trials().usesRounds())) {
            return unproven.isEmpty() ? Optional.empty() : Optional.of(state(false));
        }
        plan = decision.upgrade();
        RoundsFile.read(record.folder())
                .upgrade()
                .filter(earlier -> earlier.experiment().isPresent())
                .ifPresent(earlier -> unproven.addAll(earlier.unproven()));
        // The built-in stack's upgrade is a scenario, which may be in another shard.
        return plan.isEmpty() || isCustom() ? Optional.of(state(plan.isPresent())) : Optional.empty();
    }

    private boolean isNewRun() {
        return record.earlier(StackVersion.RELEASE).histories().isEmpty();
    }

    private boolean wasDecided() {
        return RoundsFile.read(record.folder())
                .upgrade()
                .filter(RoundsFile.UpgradeState::withoutTestbed)
                .isPresent();
    }

    /** Whether the gate passes, or is unproven, whatever a testbed would show. */
    public boolean needsNoTestbed() {
        return decided;
    }

    /** Gives a run that needs no testbed the history that says why. */
    public void recordIfNotRun() {
        if (!decided || !isNewRun()) {
            return;
        }
        var name = request.stack().own().orElseThrow().file().name() + "." + UpgradePlan.NAME;
        if (unproven.isEmpty()) {
            record.recordWithoutTestbed(
                    name,
                    new Expectation(Expectation.Word.NOT_APPLICABLE, UNCHANGED),
                    Reason.NOT_APPLICABLE,
                    "nothing was run");
        } else {
            record.recordWithoutTestbed(
                    name,
                    Expectation.held(),
                    Reason.REFUSED,
                    "nothing was run, because the gate would be unproven with any result");
        }
    }

    /** A resumed run would otherwise claim a step that its earlier part left out, or drop one that failed. */
    private void requireSameModeAsBefore(UpgradePlan offered) {
        record.earlier(StackVersion.RELEASE).attempts(offered.experiment()).stream()
                .filter(History::isUpgrade)
                .map(attempt -> attempt.began().hold().kind() == Hold.Kind.ONE_SHOT
                        ? UpgradeMode.FORWARD_ONLY
                        : UpgradeMode.ROLL_BACK)
                .filter(mode -> mode != reference().upgrade())
                .findFirst()
                .ifPresent(mode -> {
                    throw new Problem(
                            "the run " + record.folder().name() + " had --upgrade " + mode
                                    + ", so it cannot be resumed with "
                                    + reference().upgrade(),
                            "Use --upgrade " + mode + ", or omit --resume to start a new run.");
                });
    }

    private RoundsFile.UpgradeState state(boolean othersPending) {
        return new RoundsFile.UpgradeState(
                experiment(), List.copyOf(notTested), List.copyOf(unproven), othersPending, decided);
    }

    private void store(RoundsFile.UpgradeState state) {
        RoundsFile.read(record.folder()).with(Optional.of(state)).write(record.folder());
    }

    /** Deploys the first version of the run: the reference if the upgrade is known to need it, which saves a deployment. */
    public StackVersion deployFirst() {
        if (!isCustom()
                || plan.isEmpty()
                || !new UpgradeTrials(request.trials().roundRules(), new UpgradeStage(version -> {})).due()) {
            tested.deploy();
            return StackVersion.RELEASE;
        }
        tested.setup().clearWith(testbed -> {
            versions.removeBoth(testbed);
            provideRelease();
        });
        versions.beginWithReference(tested.setup(), tested::deploy);
        untouched = true;
        return StackVersion.REFERENCE;
    }

    private void provideRelease() {
        tested.setup()
                .provide(versions.release(), new StepImages(versions.reference(), versions.release()).ofBothSteps());
    }

    /** The name of the upgrade's experiment, if this run has one. */
    public Optional<String> experiment() {
        return plan.map(UpgradePlan::experiment);
    }

    /**
     * Runs the upgrade's trials, unless they have run. Afterwards the release is deployed, unless the run {@link #stops}.
     *
     * @param selected the scenarios of the run. A built-in stack's upgrade is one of them
     * @param scenario runs the named one as a trial of that version
     */
    public void run(Set<String> selected, BiConsumer<String, StackVersion> scenario) {
        if (plan.isEmpty() || trials.isPresent()) {
            return;
        }
        var name = plan.get().experiment();
        if (!isCustom() && !selected.contains(name)) {
            plan = Optional.empty();
            if (request.shard().isEmpty()) {
                notTested.add(UpgradeDecision.BOTH_STEPS + name + " is not selected");
                store(state(false));
            }
            return;
        }
        store(state(true));
        trials = Optional.of(new UpgradeTrials(
                request.trials().roundRules(), new UpgradeStage(version -> scenario.accept(name, version))));
        trials.get().run();
        if (!stops()) {
            runs.use(StackVersion.RELEASE);
        }
    }

    /** Whether the gate is decided, so that no other experiment can change the result. A merge needs every shard's part. */
    public boolean stops() {
        return decided
                || (request.shard().isEmpty()
                        && trials.filter(UpgradeTrials::failed).isPresent());
    }

    /** Records that the rounds, which list their own missing trials, are about to begin. */
    public void othersBegin() {
        if (trials.isPresent()) {
            store(state(false));
        }
    }

    /** All attempts at the upgrade. */
    public Optional<Series> result() {
        return trials.flatMap(UpgradeTrials::series);
    }

    /** Upgrades to the release with a fix, for {@code --try-fix}. */
    public void repeat(FixTrials.Repeat repeat) {
        var patched = versions.release()
                .patched(repeat.trial().patches(), versions.release().request().steadyWithin());
        untouched = false;
        installReference();
        var next = patched.on(tested.testbed(), time);
        var fault = upgradeFault(prepared(next));
        var experiment =
                plan.orElseThrow().experiment(fault, tested.stack(), next).orElseThrow();
        runs.asPartOfUpgrade(
                upgradeTrial(fault, patched), () -> runs.runner(repeat).run(experiment));
    }

    private void installReference() {
        if (!untouched) {
            console.out().println("Installing the reference");
            tested.setup().times().begin(Activity.DEPLOY);
            versions.deploy(StackVersion.REFERENCE, this::provideRelease);
        }
        untouched = false;
    }

    private VersionStep prepared(ComponentStack next) {
        var onNodes = new StepImages(versions.reference(), versions.release());
        var step = onNodes.around(
                plan.orElseThrow().step(tested.stack(), next),
                images -> new TestbedImages(tested.testbed(), next.namespace(), time, Progress.none()).retag(images));
        try {
            for (var command : step.prepare()) {
                unproven.add(
                        "the command `" + command.strip().lines().findFirst().orElse("")
                                + "` in the upgrade, because it loads data or fails when it is repeated. Give its entry"
                                + " once: true if it is set-up, or once: false if it must run for each release");
            }
        } catch (InterruptedException stopped) {
            Thread.currentThread().interrupt();
            throw new Problem("interrupted before the upgrade", "Run the command again.", stopped);
        }
        return step;
    }

    private Fault upgradeFault(VersionStep step) {
        return reference().upgrade() == UpgradeMode.FORWARD_ONLY
                ? UpgradeFaults.forwardOnly(step)
                : UpgradeFaults.andBack(step);
    }

    private ScenarioRuns.UpgradeTrial upgradeTrial(Fault fault, ResolvedVersion release) {
        var reference = versions.reference();
        var otherBuilds = release.builds().entrySet().stream()
                .filter(image ->
                        !image.getValue().equals(reference.builds().getOrDefault(image.getKey(), image.getValue())))
                .map(Map.Entry::getKey)
                .collect(Collectors.toSet());
        Observer expectedBuilds = recorder -> {
            recorder.record(new StepImages(reference, release).expected(plan.orElseThrow(), rebuilt, time.nanos()));
            return () -> {};
        };
        return new ScenarioRuns.UpgradeTrial(
                StackVersion.RELEASE,
                experiment -> injecting(fault).apply(experiment.alsoWatchedBy(expectedBuilds)),
                release,
                objects -> Optional.of(new VersionPair(
                        release.plan().namespace(),
                        reference.contents().objects(),
                        objects,
                        otherBuilds,
                        plan.orElseThrow().runsTasks())));
    }

    private static UnaryOperator<Experiment> injecting(Fault fault) {
        return experiment -> fault instanceof HeldFault held
                ? experiment.inject(held.untilServed())
                : experiment.inject((OneShotFault) fault);
    }

    private Fault restartFault(List<ReleaseEvent.ReplacedWorkload> workloads) {
        return UpgradeFaults.restart(workloads.stream()
                .map(workload -> Selection.anyOf("a pod of " + workload.name(), () -> pods(workload)))
                .toList());
    }

    private List<PodStatus> pods(ReleaseEvent.ReplacedWorkload workload) {
        return new Selection(tested.testbed().cluster(), workload.namespace(), Map.of())
                .alive().stream()
                        .filter(pod -> pod.controller().equals(workload.name())
                                && pod.controllerKind().equals(workload.kind()))
                        .toList();
    }

    private final class UpgradeStage implements UpgradeTrials.UpgradeRunner {
        private final Consumer<StackVersion> scenario;

        UpgradeStage(Consumer<StackVersion> scenario) {
            this.scenario = scenario;
        }

        @Override
        public Duration elapsed() {
            return sinceStart.get();
        }

        @Override
        public List<History> earlier(StackVersion version) {
            return record.earlier(version).attempts(plan.orElseThrow().experiment());
        }

        @Override
        public List<History> upgrade(Repetition trial) {
            installReference();
            var next = versions.release().on(tested.testbed(), time);
            record.useConditions(
                    StackVersion.RELEASE,
                    tested.setup().conditions(versions.release(), next),
                    reference().options());
            var fault = upgradeFault(prepared(next));
            store(state(true));
            return run(upgradeTrial(fault, versions.release()), fault, next, trial);
        }

        @Override
        public List<History> restart(List<ReleaseEvent.ReplacedWorkload> workloads, Repetition trial) {
            installReference();
            record.readConditions(StackVersion.REFERENCE);
            var fault = restartFault(workloads);
            var control = new ScenarioRuns.UpgradeTrial(
                    StackVersion.REFERENCE, injecting(fault), versions.reference(), objects -> Optional.empty());
            return run(control, fault, tested.stack(), trial);
        }

        private List<History> run(ScenarioRuns.UpgradeTrial part, Fault fault, ComponentStack next, Repetition trial) {
            var name = plan.orElseThrow().experiment();
            record.open(part.measured());
            return runs.asPartOfUpgrade(part, () -> {
                var attempts = runs.runTrial(
                        trial,
                        () -> plan.orElseThrow()
                                .experiment(fault, tested.stack(), next)
                                .ifPresentOrElse(
                                        experiment -> {
                                            runs.ready(name, USUALLY);
                                            runs.runner(name).run(experiment);
                                        },
                                        () -> scenario.accept(part.measured())));
                // A BROKEN upgrade is shown at once, and not after its control.
                runs.endOfTrial(
                        attempts.stream().anyMatch(attempt -> attempt.judged().verdict() == Verdict.BROKEN)
                                || attempts.stream().allMatch(UpgradeRun::disruptedNothing));
                return attempts;
            });
        }
    }

    private static boolean disruptedNothing(History attempt) {
        return attempt.judged().verdict() == Verdict.HELD
                && attempt.all(RunEvent.ServiceMeasured.class)
                        .allMatch(measured -> measured.levels().failed() == 0);
    }
}
