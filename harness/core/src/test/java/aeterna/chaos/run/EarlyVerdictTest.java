package aeterna.chaos.run;

import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import aeterna.chaos.check.Promises;
import aeterna.chaos.fakes.Histories;
import aeterna.chaos.model.Client;
import aeterna.chaos.model.Entry;
import aeterna.chaos.model.Expectation;
import aeterna.chaos.model.Finding;
import aeterna.chaos.model.Op;
import aeterna.chaos.model.Phase;
import aeterna.chaos.model.Reason;
import aeterna.chaos.model.RunEvent;
import aeterna.chaos.model.SteadyCheck;
import aeterna.chaos.model.Verdict;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The promise is a recovery within 20 s. All times are simulated. */
class EarlyVerdictTest extends RunnerRig {
    private Experiment down(int seconds) {
        rig.fault.doing(() -> rig.service.fail(ofSeconds(seconds)));
        return Experiment.that("the fake survives")
                .steadyWhen(rig.check("everything ready"))
                .under(rig.service.writes(Histories.writer("PUT /", Duration.ofMillis(100))))
                .inject(rig.fault)
                .promise(Promises.servedAgainWithin(ofSeconds(20)), Promises.noAcknowledgedWriteLost());
    }

    private static long secondsUntil(Phase phase, Result result) {
        return Duration.ofNanos(result.history().began(phase).orElseThrow()
                        - result.history().injectedAt().orElseThrow())
                .toSeconds();
    }

    @Test
    void printsTheVerdictAtTheLimitAndReadsBackAtThreeTimesTheLimit() {
        var result = run(down(1000));

        assertThat(rig.progress)
                .filteredOn(line -> line.contains("BROKEN"))
                .singleElement()
                .asString()
                .matches("already BROKEN: PUT / failed with connection refused for 2[01].* s \\(limit 20 s\\)");
        assertThat(secondsUntil(Phase.READ_BACK, result)).isBetween(60L, 62L);
        assertThat(result.findings()).extracting(Finding::reason).containsExactly(Reason.NEVER_RECOVERED, Reason.NONE);
    }

    /** The read-back may show that those records are damaged, and the result then has no missed recovery time. */
    @ParameterizedTest
    @CsvSource({"1, true", "3, false"})
    void announcesFailedReadsOnlyIfOtherRecordsFailToo(int everyNthKey, boolean announced) {
        var spacing = Duration.ofMillis(100);
        var reader = new Client("GET /", Op.Kind.READ, Op.Connection.NEW, spacing, ofSeconds(2), 25);
        rig.observers.add(recorder -> {
            recorder.record(new Entry.ClientBegan(rig.time.nanos(), reader));
            for (var i = 0; i < 2000; i++) {
                var due = rig.time.nanos() + i * spacing.toNanos();
                var key = i % 6;
                rig.time.at(due + 1000, () -> {
                    var fails = rig.fault.injected() && key % everyNthKey == 0;
                    recorder.record(new Op(
                            reader.name(),
                            reader.kind(),
                            Op.Connection.NEW,
                            due,
                            due,
                            due + 1000,
                            fails ? Op.Outcome.FAIL : Op.Outcome.OK,
                            "key" + key,
                            fails ? "HTTP 500" : "",
                            "",
                            0,
                            fails ? Op.ReadResult.UNCHECKED : Op.ReadResult.FOUND));
                });
            }
            return () -> {};
        });

        assertThat(run(down(0)).history().first(RunEvent.RecoveryOverdue.class)).isPresent();
        assertThat(rig.progress.stream().anyMatch(line -> line.contains("already BROKEN")))
                .isEqualTo(announced);
    }

    @Test
    void printsNothingForARecoveryInTime() {
        assertThat(run(down(19)).verdict()).isEqualTo(Verdict.HELD);
        assertThat(rig.progress).noneMatch(line -> line.contains("BROKEN"));
    }

    @Test
    void printsNothingForAnOutageThatASlowRemovalCauses() {
        rig.fault.freezing(rig.machines, "node-1");
        rig.onStep = step -> {
            if (step.endsWith(Phase.HEAL.label())) {
                rig.service.fail(ofSeconds(8));
                rig.time.pass(ofSeconds(8));
            }
        };

        var result = run(down(5).inject(rig.fault.untilServed()));

        assertThat(result.verdict()).isEqualTo(Verdict.HELD);
        assertThat(result.findings().get(0).measured().orElseThrow()).isGreaterThan(ofSeconds(7));
        assertThat(rig.progress).noneMatch(line -> line.contains("BROKEN"));
    }

    @Test
    void confirmsARecoveryJustBeforeItWouldGiveUp() {
        assertThat(run(down(55)).history().judged().reason()).isEqualTo(Reason.LATE);
    }

    @Test
    void removesAHeldFaultAndWaitsAsLongAgain() {
        rig.fault.freezing(rig.machines, "node-1");
        var result = run(down(1000).inject(rig.fault.untilServed()));

        assertThat(secondsUntil(Phase.HEAL, result)).isBetween(60L, 62L);
        assertThat(secondsUntil(Phase.READ_BACK, result)).isBetween(120L, 124L);
    }

    @Test
    void waitsUntilTheCeilingOfTheExpectation() {
        rig.expected = new Expectation(
                Expectation.Word.BROKEN,
                "slow",
                List.of("recoveryTime"),
                Map.of("recoveryTime", ofSeconds(100)),
                List.of(),
                Map.of());

        assertThat(secondsUntil(Phase.READ_BACK, run(down(1000)))).isBetween(100L, 102L);
    }

    @Test
    void anExpectationWithoutACeilingStillAcceptsALateRecovery() {
        rig.expected = new Expectation(
                Expectation.Word.BROKEN, "slow", List.of("recoveryTime"), Map.of(), List.of(), Map.of());

        assertThat(rig.expected.metBy(run(down(100)).history())).isTrue();
    }

    @Test
    void anExplicitTimeoutWins() {
        assertThat(run(down(100).timeout(Duration.ofMinutes(5)))
                        .history()
                        .judged()
                        .reason())
                .isEqualTo(Reason.LATE);
    }

    @Test
    void anExplicitFaultDurationWins() {
        rig.fault.freezing(rig.machines, "node-1");
        var held = down(1000).inject(rig.fault.untilServed());

        assertThat(secondsUntil(Phase.HEAL, run(held.healAfter(ofSeconds(90))))).isEqualTo(90L);
    }

    private Experiment neverHealthyAgain() {
        var experiment = down(2).promise(Promises.redundantAgainWithin(ofSeconds(60)));
        rig.fault.doing(() -> rig.steady = new SteadyCheck.Look(false, "vault-1 is not Ready"));
        return experiment;
    }

    @Test
    void aStackThatStaysUnhealthyIsNamedAtTheLimitAndNotAwaited() {
        var result = run(neverHealthyAgain());

        assertThat(rig.progress)
                .filteredOn(line -> line.contains("BROKEN"))
                .singleElement()
                .asString()
                .contains("already BROKEN: still not fully redundant", "vault-1 is not Ready");
        assertThat(result.history().judged().reason()).isEqualTo(Reason.UNHEALTHY);
        assertThat(secondsUntil(Phase.READ_BACK, result)).isBetween(75L, 90L);
    }

    @Test
    void theHealthChecksMayFailForAsLongAsTheFaultIsInPlace() {
        rig.fault.freezing(rig.machines, "node-1");
        rig.onStep = step -> {
            if (step.endsWith(Phase.HEAL.label())) {
                rig.steady = new SteadyCheck.Look(true, "3 of 3");
            }
        };
        var result = run(neverHealthyAgain().inject(rig.fault.holdFor(ofSeconds(100))));

        assertThat(result.verdict()).isEqualTo(Verdict.HELD);
        assertThat(rig.progress).noneMatch(line -> line.contains("BROKEN"));
    }

    private Result interruptedAfter(int seconds, Experiment experiment) {
        var runner = Thread.currentThread();
        rig.onStep = step -> {
            if (step.endsWith(Phase.HOLD.label())) {
                rig.time.at(rig.time.nanos() + ofSeconds(seconds).toNanos(), runner::interrupt);
            }
        };
        var result = run(experiment);
        assertThat(Thread.interrupted()).isTrue();
        return result;
    }

    @ParameterizedTest
    @CsvSource({"10, VOID", "30, BROKEN"})
    void anOutageBeyondItsLimitStaysBrokenAfterAnInterruption(int seconds, Verdict verdict) {
        assertThat(interruptedAfter(seconds, down(1000)).verdict()).isEqualTo(verdict);
    }

    @ParameterizedTest
    @CsvSource({"50, VOID", "70, BROKEN"})
    void soDoesAStackThatIsUnhealthyBeyondItsLimit(int seconds, Verdict verdict) {
        assertThat(interruptedAfter(seconds, neverHealthyAgain()).verdict()).isEqualTo(verdict);
    }
}
