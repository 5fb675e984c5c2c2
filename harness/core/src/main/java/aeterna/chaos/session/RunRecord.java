package aeterna.chaos.session;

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
import aeterna.chaos.model.testbed.ImageIds;
import aeterna.chaos.report.RoundsFile;
import aeterna.chaos.report.RunDirectory;
import aeterna.chaos.rounds.StackVersion;
import aeterna.chaos.session.testbed.ExistingClusterRun;
import aeterna.chaos.time.Timekeeper;
import aeterna.chaos.wiring.RunRequest;
import java.time.Duration;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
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
    private final Map<String, String> buildCommands = new HashMap<>();
    private ResumedRun reference;
    private ExperimentConditions conditions = ExperimentConditions.UNKNOWN;
    private List<String> furtherOptions = List.of();
    private HistoryFile histories;

    public RunRecord(RunRequest request, StackUnderTest tested, Timekeeper time) {
        this.request = request;
        this.tested = tested;
        this.time = time;
        expectations = new RunExpectations(request.home(), tested.setup().plan());
        release = ResumedRun.of(request, RUN_NAME.format(time.wallTime()));
        seed = request.trials().seedOr(release.seed());
    }

    /** Refuses the earlier parts of a resumed run if they had another reference, or a host that the baseline refuses. */
    public void resume(Optional<RoundsFile.MeasuredReference> against) {
        request.trials()
                .gate()
                .ifPresent(gate -> release.histories()
                        .forEach(history -> gate.promisesOnly(history.began().setting())));
        reference = release.reference(against);
    }

    /** Called once for each deployment, because the conditions are also recorded after the testbed is lost. */
    public void readConditions(StackVersion deployed) {
        useConditions(deployed, tested.setup().conditions(tested.stack()), List.of());
    }

    /** @param further the options that the command to repeat an experiment needs, besides those that select the stack */
    void useConditions(StackVersion deployed, ExperimentConditions ofStack, List<String> further) {
        furtherOptions = further;
        conditions = ofStack.withRate(request.trials().ratePercent())
                .withExperiments(request.stack()
                        .experiments()
                        .map(added -> added.file().section().file())
                        .orElse(""));
        earlier(deployed).requireSameFaults(conditions.faultRevision());
        earlier(deployed).requireSameImages(new ImageIds(conditions.images()));
        earlier(deployed).requireSameRelease(conditions.release());
    }

    /** Sends later trials to that version's history. */
    public void open(StackVersion version) {
        close();
        histories = HistoryFile.open(
                        earlier(version).folder().history(), tested.setup().times()::take)
                .masking(tested.setup().mask());
    }

    HistoryFile histories() {
        return histories;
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

    public void experimentsFile(String file) {
        conditions = conditions.withExperiments(file);
    }

    public void rerunBy(String scenario, String buildCommand) {
        buildCommands.put(scenario, buildCommand);
    }

    /** The expected verdict of a scenario on this testbed. */
    public Expectation expectation(String scenario) {
        return expectations.of(scenario, tested.stack().profile().name(), tested.testbed());
    }

    /** The setting of a scenario that tests the built-in stack's requirements with those numbers. */
    public Setting setting(String scenario, String... sources) {
        var stack = tested.stack();
        var testbed = tested.testbed();
        return new Setting(
                folder().name(),
                scenario,
                Trial.ONLY,
                seed,
                testbed.provider(),
                testbed.topology().name(),
                stack.profile().name(),
                stack.flavours(),
                expectation(scenario),
                Stacks.requirementTexts(sources),
                stack.clientRunLabel().map(ExistingClusterRun::end).orElse(""),
                conditions,
                Stream.concat(
                                SuggestedCommands.ofProcess(request.commandOptions()).options().stream(),
                                furtherOptions.stream())
                        .toList(),
                buildCommands.getOrDefault(scenario, ""));
    }

    /** Each trial has its own seed, so that it can be reproduced alone. */
    Setting setting(Setting scenario, Trial trial) {
        return scenario.with(trial, seed + trial.number() - 1);
    }

    void recordLostTestbed(String scenario, Trial trial, String because) {
        recordVoid(setting(setting(scenario), trial), Reason.TESTBED_LOST, "the testbed was lost: " + because);
    }

    private void recordVoid(Setting setting, Reason reason, String because) {
        var now = time.nanos();
        try (var recording = histories.begin(new Entry.Began(
                now, time.wallTime(), setting, "(not started)", "nothing", Hold.oneShot(), List.of()))) {
            recording.record(new Entry.Judged(now, Verdict.VOID, because, reason));
        }
    }

    /** Records an experiment that is not run, and needs no testbed. A report needs a history. */
    void recordWithoutTestbed(String scenario, Expectation expected, Reason reason, String because) {
        var setting = new Setting(
                folder().name(),
                scenario,
                Trial.ONLY,
                seed,
                request.testbed().provider(),
                request.testbed().topology().name(),
                request.stack().profile().name(),
                new TreeMap<>(),
                expected,
                List.of(),
                "",
                new ExperimentConditions(
                        "",
                        Duration.ZERO,
                        Duration.ZERO,
                        List.of(),
                        request.stack().own().orElseThrow().file().location(),
                        ""),
                Stream.concat(
                                SuggestedCommands.ofProcess(request.commandOptions()).options().stream(),
                                request.trials().against().orElseThrow().options().stream())
                        .toList(),
                "");
        recordVoid(setting, reason, because);
    }

    public void close() {
        if (histories != null) {
            histories.close();
        }
    }
}
