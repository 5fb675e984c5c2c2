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
import aeterna.chaos.model.History;
import aeterna.chaos.model.Hold;
import aeterna.chaos.model.Problem;
import aeterna.chaos.model.Progress;
import aeterna.chaos.model.ReleaseEvent;
import aeterna.chaos.model.RunEvent;
import aeterna.chaos.model.Verdict;
import aeterna.chaos.model.testbed.Image;
import aeterna.chaos.plan.UpgradePlan;
import aeterna.chaos.report.RoundsFile;
import aeterna.chaos.rounds.StackVersion;
import aeterna.chaos.rounds.UpgradeTrials;
import aeterna.chaos.run.Experiment;
import aeterna.chaos.stack.ComponentStack;
import aeterna.chaos.stack.Selection;
import aeterna.chaos.time.Timekeeper;
import aeterna.chaos.verdict.trial.Repetition;
import aeterna.chaos.verdict.trial.Series;
import aeterna.chaos.wiring.RunRequest;
import java.time.Duration;
import java.util.Collection;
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

/** Tests the step from the reference to the release and back, before the other experiments of a gate. */
public final class UpgradeRun {
    /** Its place in the progress. No order depends on it. */
    private static final Duration USUALLY = Duration.ofSeconds(75);

    private final RunRequest request;
    private final StackUnderTest tested;
    private final StackVersions versions;
    private final RunRecord record;
    private final ScenarioRuns runs;
    private final Console console;
    private final Supplier<Duration> sinceStart;
    private final Timekeeper time;
    private final Set<String> notTested = new LinkedHashSet<>();
    private Optional<UpgradePlan> plan = Optional.empty();
    private Collection<Image> furtherImages = List.of();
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
    public Optional<RoundsFile.UpgradeState> decide(Progress progress) {
        var offered = versions.release().plan().upgradeFrom(versions.reference().plan());
        offered.ifPresent(this::requireSameModeAsBefore);
        var obstacle = obstacle(offered);
        if (obstacle.isPresent()) {
            if (request.faultSelection().names().contains(UpgradePlan.NAME)) {
                throw new Problem(
                        "the upgrade cannot be tested, because " + obstacle.get(), "Select other experiments.");
            }
            var line = "the upgrade and the rollback, because " + obstacle.get();
            console.layout().paragraph("Not tested: " + line + ".").forEach(console.out()::println);
            return Optional.of(new RoundsFile.UpgradeState(Optional.empty(), List.of(line), false));
        }
        if (!request.trials().usesRounds()
                || (isCustom()
                        && request.shard()
                                .filter(part -> part.shard().index() > 1)
                                .isPresent())) {
            return Optional.empty();
        }
        plan = offered;
        RoundsFile.read(record.folder())
                .upgrade()
                .filter(earlier -> earlier.experiment().isPresent())
                .ifPresent(earlier -> notTested.addAll(earlier.notTested()));
        if (reference().upgrade() == UpgradeMode.FORWARD_ONLY) {
            notTested.add("the rollback, because the run has --upgrade forward-only");
        }
        furtherImages = plan.orElseThrow().furtherImages(progress);
        return isCustom() ? Optional.of(state(true)) : Optional.empty();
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

    private Optional<String> obstacle(Optional<UpgradePlan> offered) {
        if (reference().upgrade() == UpgradeMode.OFF) {
            return Optional.of("the run has --upgrade off");
        }
        if (offered.isEmpty()) {
            return Optional.of("the built-in stack is upgraded only with --chart");
        }
        var release = versions.release();
        var reference = versions.reference();
        return offered.get()
                .obstacle()
                .or(() -> Optional.of("both versions have the same manifests and images")
                        .filter(any -> !offered.get().runsTasks()
                                && release.contents().sameAs(reference.contents())
                                && release.builds().equals(reference.builds())));
    }

    private RoundsFile.UpgradeState state(boolean othersPending) {
        return new RoundsFile.UpgradeState(experiment(), List.copyOf(notTested), othersPending);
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
        tested.setup().provide(versions.release(), furtherImages);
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
            if (request.shard().isEmpty()) {
                var line = "the upgrade and the rollback, because " + name + " is not selected";
                store(new RoundsFile.UpgradeState(Optional.empty(), List.of(line), false));
            }
            plan = Optional.empty();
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

    /** Whether the upgrade has failed the gate, so that no other experiment can change the result. A merge needs every shard's part. */
    public boolean stops() {
        return request.shard().isEmpty() && trials.filter(UpgradeTrials::failed).isPresent();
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
        var step = plan.orElseThrow().step(tested.stack(), next);
        try {
            for (var command : step.prepare()) {
                notTested.add(
                        "the command `" + command.strip().lines().findFirst().orElse("")
                                + "` in the upgrade, because it fails when it is repeated");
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
        var rebuilt = release.builds().entrySet().stream()
                .filter(image ->
                        !image.getValue().equals(reference.builds().getOrDefault(image.getKey(), image.getValue())))
                .map(Map.Entry::getKey)
                .collect(Collectors.toSet());
        return new ScenarioRuns.UpgradeTrial(
                StackVersion.RELEASE,
                injecting(fault),
                release,
                objects -> Optional.of(new VersionPair(
                        release.plan().namespace(),
                        reference.contents().objects(),
                        objects,
                        rebuilt,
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
