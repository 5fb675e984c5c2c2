package aeterna.chaos.wiring;

import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import aeterna.chaos.fakes.Histories;
import aeterna.chaos.fakes.JudgedTrials;
import aeterna.chaos.fakes.Rig;
import aeterna.chaos.fault.Together;
import aeterna.chaos.format.RunOption;
import aeterna.chaos.format.RunOptions;
import aeterna.chaos.gate.Baseline;
import aeterna.chaos.gate.GatePolicy;
import aeterna.chaos.model.Expectation;
import aeterna.chaos.model.History;
import aeterna.chaos.model.HostSpeed;
import aeterna.chaos.model.Phase;
import aeterna.chaos.model.Recorder;
import aeterna.chaos.model.RunEvent;
import aeterna.chaos.model.RunEvent.ShortageResponse;
import aeterna.chaos.model.Trial;
import aeterna.chaos.model.Verdict;
import aeterna.chaos.release.ReferenceRequest;
import aeterna.chaos.report.VerdictConditions;
import aeterna.chaos.run.Experiment;
import aeterna.chaos.run.Result;
import aeterna.chaos.time.Timekeeper;
import aeterna.chaos.trials.StackVersion;
import aeterna.chaos.verdict.LoadLevel;
import aeterna.chaos.verdict.trial.Repetition;
import aeterna.chaos.workload.RateCut;
import aeterna.chaos.workload.Workload;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The planner and the runner on a host whose idle CPUs depend on the request rate. */
class LoadFittingTest {
    private static final String SCENARIO = "FakeScenario.breaks";

    @TempDir
    Path folder;

    private Rig rig;
    private List<History> release;
    private final List<History> reference = new ArrayList<>();
    private RunOptions options = RunOptions.none();
    private Optional<GatePolicy> gate = Optional.empty();
    private Optional<ReferenceRequest> against = Optional.empty();
    private Optional<FittedRates> earlierGates = Optional.empty();
    private int running;
    private long busyUntil;
    private double burst;
    private double others;
    private double base = 0.5;

    @BeforeEach
    void assemble() {
        rig = new Rig(folder);
        release = rig.attempted;
        rig.load = () -> next(SCENARIO, StackVersion.RELEASE);
    }

    private LoadPlanner planner() {
        var trials = new TrialRequest(
                OptionalLong.empty(), 2, false, Optional.empty(), false, Optional.empty(), gate, against, options);
        return new LoadPlanner(trials, of -> of == StackVersion.RELEASE ? release : reference, earlierGates);
    }

    private LoadLevel next(String scenario, StackVersion version) {
        return planner()
                .next(
                        rig.experiment().inject(rig.fault),
                        Histories.began(scenario, Trial.ONLY, Expectation.held())
                                .setting(),
                        version,
                        version);
    }

    private Workload clients(int percent) {
        return new Workload() {
            @Override
            public Workload.Running start(Timekeeper time, Recorder recorder) {
                running = percent;
                return rig.service
                        .writes(Histories.writer("writer", ofMillis(10_000 / percent)))
                        .start(time, recorder);
            }

            @Override
            public Workload lowered(RateCut cut) {
                return clients(cut.percent());
            }
        };
    }

    /** The clients use that many of the 1.5 free CPUs at their full rate. */
    private Result run(double cpus, UnaryOperator<Experiment> change) {
        rig.observers.add(recorder -> rig.time.every(ofSeconds(1), ofSeconds(1), () -> {
            var clients = cpus + (rig.time.nanos() / ofSeconds(1).toNanos() % 3 == 0 ? burst : 0);
            var demand = (rig.time.nanos() < busyUntil ? 2 : base) + clients * running / 100 + others;
            var users = Optional.of(new RunEvent.CpuUsers(clients * running / 100, 0.3, 0, others))
                    .filter(any -> others > 0);
            recorder.record(new RunEvent.CpuWaited(
                    rig.time.nanos() - 1,
                    rig.time.nanos(),
                    Map.of(),
                    Map.of(),
                    Optional.of(new RunEvent.HostLoad(
                            2, demand, Optional.of(Math.max(0, 2 - demand)), Optional.empty(), users))));
        })::close);
        return rig.runner()
                .run(change.apply(rig.experiment().under(clients(100)).inject(rig.fault)));
    }

    private String rates() {
        return release.stream().map(attempt -> "" + attempt.fittedPercent()).collect(Collectors.joining(" "));
    }

    private void nextGate(double freeCpus) {
        assemble();
        earlierGates = Optional.of(new FittedRates(
                folder.resolve("rates"), new HostSpeed(4, Optional.of(freeCpus), 60), rig.progress::add));
    }

    @ParameterizedTest
    @CsvSource({"REFERENCE, 3.9, 50", "REFERENCE, 3.1, 100 50", "RELEASE, 3.9, 100 50"})
    void aLaterGateOnALikeHostBeginsAtTheRateThatFittedTheReference(
            StackVersion deployed, double freeCpus, String rates) {
        nextGate(4);
        var first = run(0.9, experiment -> experiment).history();
        planner().ended(rig.experiment().inject(rig.fault), first, deployed);

        nextGate(freeCpus);
        rig.load = () -> next(first.began().setting().scenario(), StackVersion.RELEASE);
        run(0.9, experiment -> experiment);

        assertThat(rates()).isEqualTo(rates);
    }

    @Test
    void spareCpuInAnEarlierExperimentDoesNotRaiseASmallHostsRate() {
        nextGate(1.9);
        run(0.1, experiment -> experiment);

        assertThat(next("another", StackVersion.RELEASE).percent()).isEqualTo(50);
    }

    @Test
    void aRateIsKeptIfThePodsWouldUseUpWhatItLeft() {
        nextGate(4);
        others = 0.01;
        base = 0.3;
        earlierGates.orElseThrow().keep(SCENARIO, 50);
        var attempt = run(0.8, experiment -> experiment).history();

        planner().ended(rig.experiment().inject(rig.fault), attempt, StackVersion.REFERENCE);

        assertThat(earlierGates.orElseThrow().percent(SCENARIO)).isEqualTo(50);
    }

    @ParameterizedTest
    @CsvSource({"1.9, REFERENCE, 50", "1.9, RELEASE, 50", "2.9, REFERENCE, 100", "2.9, RELEASE, 100"})
    void aGateBeginsAtHalfTheRatesOnASmallHost(double freeCpus, StackVersion version, int percent) {
        nextGate(freeCpus);
        against = Optional.of(new ReferenceRequest("main", Map.of(), List.of()));

        assertThat(next(SCENARIO, version).percent()).isEqualTo(percent);
    }

    @ParameterizedTest
    @CsvSource({"4, 100", "2, 50"})
    void aRateThatLeftEnoughCpuIsDoubledIfTheHostAllowsIt(double freeCpus, int next) {
        nextGate(freeCpus);
        earlierGates.orElseThrow().keep(SCENARIO, 50);
        var attempt = run(0.2, experiment -> experiment).history();

        planner().ended(rig.experiment().inject(rig.fault), attempt, StackVersion.REFERENCE);

        assertThat(rates()).isEqualTo("50");
        assertThat(earlierGates.orElseThrow().percent(SCENARIO)).isEqualTo(next);
    }

    @ParameterizedTest
    @CsvSource({
        "0.4, 100 100",
        "0.7, 100 50 50",
        "1.1, 100 50 50",
        "1.3, 100 50 25 25",
        "3, 100 50 25 25",
        "5, 100 50 25 25"
    })
    void theRateFallsUntilAFailoverHasRoomAndThenStays(double cpus, String rates) {
        rig.repetition = Repetition.of(2, false);
        assertThat(run(cpus, same -> same).verdict()).isEqualTo(Verdict.HELD);
        assertThat(rates()).isEqualTo(rates);
        assertThat(release)
                .filteredOn(attempt -> attempt.injectedAt().isPresent())
                .hasSize(2);
    }

    @Test
    void aStackThatSaturatesTheHostEveryThirdSecondGetsLessLoad() {
        burst = 2;
        run(0.8, same -> same);
        assertThat(rates()).isEqualTo("100 50 25");
    }

    @Test
    void theResultSaysWhatCouldBeMissed() {
        assertThat(VerdictConditions.notes(run(3, same -> same).history()))
                .anySatisfy(note -> assertThat(note).contains("25%", "less than 0.8 s"));
    }

    /** In the second case, only a passing shortage has lowered the rate. */
    @ParameterizedTest
    @CsvSource({"0.9, 0, 50", "0.2, 35, 100", "3, 0, 25", "1.6, 0, 25"})
    void theNextExperimentTriesMoreOnlyIfCpuWasLeft(double cpus, int busySeconds, int next) {
        busyUntil = rig.time.nanos() + ofSeconds(busySeconds).toNanos();
        assertThat(run(cpus, same -> same).history().fittedPercent()).isLessThan(100);
        assertThat(next("Other.one", StackVersion.RELEASE).percent()).isEqualTo(next);
    }

    @Test
    void aFaultThatNeedsCpuDoesNotStartAtARateThatLeavesItNone() {
        rig.fault.using(0.5);
        run(0.2, same -> same);
        assertThat(rates()).isEqualTo("100 50");
        assertThat(next("Other.one", StackVersion.RELEASE).percent()).isEqualTo(50);
    }

    @Test
    void combinedFaultsNeedTheCpuOfAllTheirParts() {
        rig.fault.using(0.5);
        assertThat(Together.of(rig.fault, rig.fault).hostCpus()).isEqualTo(1);
    }

    @Test
    void atHalfTheRatesASmallFaultFitsIntoTheSpareCpu() {
        rig.fault.using(0.3);
        run(0.8, same -> same);
        assertThat(rates()).isEqualTo("100 50");
    }

    @Test
    void aSteadyBaselineGetsItsFaultOnASaturatedHost() {
        var result = run(12, same -> same);

        assertThat(result.verdict()).isEqualTo(Verdict.HELD);
        assertThat(rates()).isEqualTo("100 50 25");
        assertThat(result.history()
                        .last(RunEvent.CpuShortage.class)
                        .orElseThrow()
                        .statement())
                .contains("about 5 CPUs");
    }

    @ParameterizedTest
    @CsvSource({"0.1, 100", "0.5, 100 50"})
    void besideOtherProgramsALoadIsLoweredOnlyIfThatMatters(double cpus, String rates) {
        others = 1.6;
        var history = run(cpus, same -> same).history();

        assertThat(rates()).isEqualTo(rates);
        assertThat(history.judged().verdict()).isEqualTo(Verdict.HELD);
        assertThat(history.injectedAt().orElseThrow() - history.began().at())
                .isLessThan(ofSeconds(15).toNanos());
        assertThat(release.get(0).last(RunEvent.CpuShortage.class).orElseThrow().at()
                        - release.get(0).began().at())
                .isLessThan(ofSeconds(15).toNanos());
        assertThat(history.last(RunEvent.CpuShortage.class).orElseThrow().statement())
                .endsWith("and other programs 1.6");
    }

    @Test
    void theUsersRateIsKeptEvenIfItIsTheDefault() {
        options = options.with(RunOption.RATE, "100%");
        assertThat(run(3, same -> same).history().metShortageWith(ShortageResponse.PROCEED))
                .isTrue();
        assertThat(rates()).isEqualTo("100");
    }

    @Test
    void aFixedLoadWaitsForANewShortageToPass() {
        rig.repetition = Repetition.of(2, false);
        rig.onStep = step -> {
            if (!release.isEmpty() && step.startsWith(Phase.WARM_UP.label())) {
                busyUntil = rig.time.nanos() + ofSeconds(60).toNanos();
            }
        };
        run(0.4, same -> same);
        assertThat(release.get(1).injectedAt().orElseThrow()).isGreaterThan(busyUntil);
        assertThat(rates()).isEqualTo("100 100");
    }

    @Test
    void theLowestLoadWaitsForTheShortageThatLoweredIt() {
        rig.repetition = Repetition.of(2, false);
        rig.load = () -> release.size() < 2
                ? new LoadLevel(50, ShortageResponse.LOWER, true)
                : new LoadLevel(25, ShortageResponse.PROCEED, true);
        rig.onStep = step -> {
            if (release.size() == 1 && step.startsWith(Phase.WARM_UP.label())) {
                busyUntil = rig.time.nanos() + ofSeconds(100).toNanos();
            }
        };
        run(0.4, same -> same);
        assertThat(rates()).isEqualTo("50 50 25");
        assertThat(release.get(2).injectedAt().orElseThrow()).isGreaterThan(busyUntil);
    }

    @Test
    void aLoadThatIsTheSubjectIsKept() {
        run(3, usual -> usual.surge(rig.service.writes(Histories.writer("surge", ofMillis(100)))));
        assertThat(rates()).isEqualTo("100");
    }

    @Test
    void aHeavierReleaseGetsTheBaselinesRate() {
        gate = Optional.of(new GatePolicy(Baseline.of(
                new JudgedTrials("before", SCENARIO).fitted(50).recovered(1).histories())));
        run(5, same -> same);
        assertThat(rates()).isEqualTo("50");
    }

    @Test
    void onlyTheReferenceLowersTheRateOfAComparison() {
        against = Optional.of(new ReferenceRequest("main", Map.of(), List.of()));
        rig.repetition = Repetition.of(1, true);
        assertThat(run(5, same -> same).verdict()).isEqualTo(Verdict.VOID);
        assertThat(rates()).isEqualTo("100");
        assertThat(next(SCENARIO, StackVersion.REFERENCE)).isEqualTo(new LoadLevel(100, ShortageResponse.LOWER, true));
        reference.addAll(
                new JudgedTrials("now", SCENARIO).fitted(50).recovered(1).histories());
        assertThat(next(SCENARIO, StackVersion.RELEASE)).isEqualTo(new LoadLevel(50, ShortageResponse.PROCEED, true));
    }

    @Test
    void theFaultsOwnCpuIsKeptFreeToo() {
        rig.fault.using(0.3);
        assertThat(run(0.7, same -> same).verdict()).isEqualTo(Verdict.HELD);
        assertThat(rates()).isEqualTo("100 50");
    }

    @Test
    void onlyTheFirstAttemptWaitsForTheStackToStart() {
        run(3, same -> same);

        assertThat(rates()).isEqualTo("100 50 25");
        assertThat(release.subList(0, 2))
                .extracting(LoadFittingTest::warmUpSeconds)
                .containsExactly(30L, 20L);
    }

    private static long warmUpSeconds(History attempt) {
        var end = attempt.last(RunEvent.CpuShortage.class).orElseThrow().at();
        return Duration.ofNanos(end - attempt.began(Phase.WARM_UP).orElseThrow())
                .toSeconds();
    }
}
