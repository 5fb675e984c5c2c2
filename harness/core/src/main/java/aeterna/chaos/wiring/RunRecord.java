package aeterna.chaos.wiring;

import aeterna.chaos.format.SuggestedCommands;
import aeterna.chaos.history.HistoryFile;
import aeterna.chaos.model.Entry;
import aeterna.chaos.model.Expectation;
import aeterna.chaos.model.ExperimentConditions;
import aeterna.chaos.model.Hold;
import aeterna.chaos.model.Reason;
import aeterna.chaos.model.Setting;
import aeterna.chaos.model.Trial;
import aeterna.chaos.model.Verdict;
import aeterna.chaos.plan.UpgradePlan;
import aeterna.chaos.release.UpgradeScope;
import aeterna.chaos.report.RoundsFile;
import aeterna.chaos.report.RunDirectory;
import aeterna.chaos.session.StackUnderTest;
import aeterna.chaos.session.Stacks;
import aeterna.chaos.session.testbed.ExistingClusterRun;
import aeterna.chaos.time.Timekeeper;
import aeterna.chaos.trials.StackVersion;
import java.time.Duration;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/** What a run stores about its trials: one history for each version, and the setting with which each trial begins. */
public final class RunRecord {
    static final DateTimeFormatter RUN_NAME =
            DateTimeFormatter.ofPattern("yyyy-MM-dd'T'HH-mm-ss").withZone(ZoneOffset.UTC);

    private final RunRequest request;
    private final StackUnderTest tested;
    private final Timekeeper time;
    private final RunExpectations expectations;
    private final ResumedRun release;
    private final long seed;
    private final Map<String, ScenarioOrigin> origins = new HashMap<>();
    private final Map<StackVersion, HistoryFile> histories = new EnumMap<>(StackVersion.class);
    private ResumedRun reference;
    private ExperimentConditions conditions = ExperimentConditions.UNKNOWN;
    private List<String> furtherOptions = List.of();

    private record ScenarioOrigin(List<String> requirements, String buildCommand) {}

    RunRecord(RunRequest request, StackUnderTest tested, Timekeeper time) {
        this.request = request;
        this.tested = tested;
        this.time = time;
        expectations = new RunExpectations(request.home(), tested.setup().plan());
        release = ResumedRun.of(request, RUN_NAME.format(time.wallTime()));
        seed = request.trials().seedOr(release.seed());
    }

    /** Refuses the earlier parts of a resumed run if they had another reference, or a host that the baseline refuses. */
    void resume(Optional<RoundsFile.MeasuredReference> against) {
        request.trials()
                .gate()
                .ifPresent(gate -> release.histories()
                        .forEach(history -> gate.promisesOnly(history.began().setting())));
        reference = release.reference(against);
    }

    /**
     * Called once for each deployment, because the conditions are also recorded after the testbed is lost.
     *
     * @param further the options that the command to repeat an experiment needs, besides those that select the stack
     */
    void useConditions(StackVersion deployed, ExperimentConditions ofStack, List<String> further) {
        furtherOptions = further;
        conditions = ofStack.withRate(request.trials().ratePercent())
                .withExperiments(request.stack()
                        .experiments()
                        .map(added -> added.file().section().file())
                        .orElse(""));
        earlier(deployed).requireSame(conditions);
    }

    /** Makes the directory a run, whichever version is measured first. */
    void begin(Optional<RoundsFile.MeasuredReference> against, Optional<RoundsFile.UpgradeState> upgrade) {
        if (against.isPresent()) {
            new RoundsFile(against, RoundsFile.read(folder()).pending())
                    .with(upgrade)
                    .write(folder());
        }
        histories(StackVersion.RELEASE);
        request.report().reports().markLatest(folder());
    }

    void changeUpgrade(UnaryOperator<RoundsFile.UpgradeState> change) {
        var rounds = RoundsFile.read(folder());
        rounds.upgrade()
                .ifPresent(
                        state -> rounds.with(Optional.of(change.apply(state))).write(folder()));
    }

    HistoryFile histories(StackVersion version) {
        return histories.computeIfAbsent(
                version,
                key -> HistoryFile.open(
                                earlier(key).folder().history(), tested.setup().times()::take)
                        .masking(tested.setup().mask()));
    }

    public ResumedRun earlier(StackVersion version) {
        return version == StackVersion.RELEASE ? release : reference;
    }

    public RunDirectory folder() {
        return release.folder();
    }

    public RunExpectations expectations() {
        return expectations;
    }

    /** Sets the experiments file that the report's command to reproduce later experiments names. */
    public void experimentsFile(String file) {
        conditions = conditions.withExperiments(file);
    }

    /**
     * Adds what only its class says about a Java scenario.
     *
     * @param sources the numbers of the built-in stack's requirements that it tests
     * @param buildCommand runs it if the launcher cannot; empty otherwise
     */
    public void describe(String scenario, List<String> sources, String buildCommand) {
        origins.put(
                scenario, new ScenarioOrigin(Stacks.requirementTexts(sources.toArray(String[]::new)), buildCommand));
    }

    /** The expected verdict of a scenario on this testbed. */
    public Expectation expectation(String scenario) {
        return expectations.of(scenario, tested.stack().profile().name(), tested.testbed());
    }

    /** Each trial has its own seed, so that it can be reproduced alone. */
    Setting setting(String scenario, Trial trial) {
        var stack = tested.stack();
        var testbed = tested.testbed();
        var origin = origins.getOrDefault(scenario, new ScenarioOrigin(List.of(), ""));
        return new Setting(
                folder().name(),
                scenario,
                trial,
                seed + trial.number() - 1,
                testbed.provider(),
                testbed.topology().name(),
                stack.profile().name(),
                stack.flavours(),
                expectation(scenario),
                origin.requirements(),
                stack.clientRunLabel().map(ExistingClusterRun::end).orElse(""),
                conditions,
                options(furtherOptions),
                origin.buildCommand());
    }

    private List<String> options(List<String> further) {
        return Stream.concat(SuggestedCommands.ofProcess(request.commandOptions()).options().stream(), further.stream())
                .toList();
    }

    void recordLostTestbed(String scenario, Trial trial, StackVersion version, String because) {
        recordVoid(setting(scenario, trial), version, Reason.TESTBED_LOST, "the testbed was lost: " + because);
    }

    private void recordVoid(Setting setting, StackVersion version, Reason reason, String because) {
        var now = time.nanos();
        try (var recording = histories(version)
                .begin(new Entry.Began(
                        now, time.wallTime(), setting, "(not started)", "nothing", Hold.oneShot(), List.of()))) {
            recording.record(new Entry.Judged(now, Verdict.VOID, because, reason));
        }
    }

    /** Gives a new run that needs no testbed the history that says why. A report needs one. */
    void recordWithoutTestbed(boolean unchanged) {
        if (!release.histories().isEmpty()) {
            return;
        }
        var file = request.stack().own().orElseThrow().file();
        var setting = new Setting(
                folder().name(),
                file.name() + "." + UpgradePlan.NAME,
                Trial.ONLY,
                seed,
                request.testbed().provider(),
                request.testbed().topology().name(),
                request.stack().profile().name(),
                new TreeMap<>(),
                unchanged
                        ? new Expectation(Expectation.Word.NOT_APPLICABLE, UpgradeScope.UNCHANGED)
                        : Expectation.held(),
                List.of(),
                "",
                new ExperimentConditions("", Duration.ZERO, Duration.ZERO, List.of(), file.location(), ""),
                options(request.trials().against().orElseThrow().options()),
                "");
        var because = "nothing was run" + (unchanged ? "" : ", because the gate would be unproven with any result");
        recordVoid(setting, StackVersion.RELEASE, unchanged ? Reason.NOT_APPLICABLE : Reason.REFUSED, because);
    }

    void close() {
        histories.values().forEach(HistoryFile::close);
    }
}
