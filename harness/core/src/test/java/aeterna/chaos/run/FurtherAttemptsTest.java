package aeterna.chaos.run;

import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import aeterna.chaos.check.Promises;
import aeterna.chaos.fakes.Histories;
import aeterna.chaos.fakes.JudgedTrials;
import aeterna.chaos.fakes.Rig;
import aeterna.chaos.history.HistoryFile;
import aeterna.chaos.model.BlastRadius;
import aeterna.chaos.model.Entry;
import aeterna.chaos.model.Expectation;
import aeterna.chaos.model.History;
import aeterna.chaos.model.Injected;
import aeterna.chaos.model.Phase;
import aeterna.chaos.model.Reason;
import aeterna.chaos.model.Recorder;
import aeterna.chaos.model.RunEvent;
import aeterna.chaos.model.SteadyCheck;
import aeterna.chaos.model.Trial;
import aeterna.chaos.model.Verdict;
import aeterna.chaos.report.ExperimentResult;
import aeterna.chaos.verdict.trial.Repetition;
import aeterna.chaos.verdict.trial.Series;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A script has a letter for each attempt: HELD, BROKEN, excused, unsteady, or HELD by a fault that spared the primary. */
class FurtherAttemptsTest {
    @TempDir
    Path folder;

    private Rig rig;
    private char outcome;
    private Recorder recorder;

    @BeforeEach
    void assemble() {
        rig = new Rig(folder);
        rig.repetition = Repetition.of(1, true);
        rig.observers.add(to -> {
            recorder = to;
            return () -> {};
        });
        rig.fault.doing(() -> {
            var now = rig.time.nanos();
            rig.service.fail(ofSeconds(outcome == 'B' || outcome == 'e' ? 36 : 20));
            if (outcome == 'e') {
                recorder.record(new Entry.Stolen(now, now + ofSeconds(30).toNanos(), ofSeconds(15)));
                recorder.record(new Entry.Saturated(now, now + ofSeconds(30).toNanos()));
            }
            if (outcome != 's') {
                recorder.record(new RunEvent.LeaderHit(now, "db", "db-1", Optional.of(ofSeconds(18))));
            }
        });
    }

    private Series run(String script) {
        var outcomes = script.chars().iterator();
        rig.onStep = step -> {
            if (step.startsWith(Phase.HEAL_LEFTOVERS.label())) {
                outcome = (char) outcomes.nextInt();
                rig.steady = new SteadyCheck.Look(outcome != 'u', "1 of 3");
            }
        };
        var result = rig.runner().run(rig.experiment(ofMillis(200)).inject(rig.fault));
        assertThat(outcomes.hasNext()).as("all attempts were needed").isFalse();
        var series = new Series(HistoryFile.read(folder.resolve("history.jsonl")));
        assertThat(result.verdict()).isEqualTo(series.verdict());
        return series;
    }

    @ParameterizedTest
    @CsvSource({
        "eHH, HELD",
        "eHeHH, HELD",
        "eeeeHHHHH, HELD",
        "eHuH, HELD",
        "esHH, HELD",
        "eB, BROKEN",
        "eHB, BROKEN",
        "eeeee, VOID",
        "eHeHeHeHe, VOID",
        "euu, VOID",
        "essss, VOID"
    })
    void heldAttemptsMustOutnumberTheExcusedOnes(String script, Verdict verdict) {
        assertThat(run(script).verdict()).isEqualTo(verdict);
    }

    @Test
    void unreadDataIsNotOutweighed() {
        var trials = new JudgedTrials("run", "A.a");
        trials.trial(
                trials.recovery(40_000).voidedBy(Reason.CPU_STARVED, "starved"), JudgedTrials.dataLoss(Verdict.VOID));
        assertThat(rig.repetition.repeats(trials.histories())).isFalse();
        assertThat(rig.repetition.repeats(
                        new JudgedTrials("run", "A.a").starved().histories()))
                .isTrue();
    }

    @Test
    void otherTrialsDoNotOutweighAMiss() {
        rig.repetition = Repetition.of(7, true);
        assertThat(run("HHHHHHeeeee").verdict()).isEqualTo(Verdict.VOID);
    }

    @Test
    void anExpectedMissNeedsOneAttemptWithoutAnExcuse() {
        rig.expected = new Expectation(Expectation.Word.BROKEN, "it is slow");
        assertThat(run("eeeB").asExpected()).isTrue();
    }

    @Test
    void aResumedRunKeepsTheMiss() {
        rig.repetition = Repetition.of(1, false);
        var earlier = run("e").histories();
        assertThat(Repetition.toComplete(earlier, 1, false).complete()).isTrue();
        rig.repetition = Repetition.toComplete(earlier, 1, true);
        assertThat(run("HH").evidence().count()).isEqualTo("kept in 2 of 3");
    }

    @Test
    void theResultListsEveryAttemptWithItsTime() {
        var series = run("esHH");
        assertThat(ExperimentResult.of(series).rows())
                .singleElement()
                .satisfies(row -> assertThat(row.text().lines())
                        .containsExactly(
                                "Attempt 1: VOID (cpu-starved), recovery 35.8 s of 30 s.",
                                "Attempt 2: HELD, recovery 19.8 s of 30 s. It does not count, because the fault spared the leader of db.",
                                "Attempt 3: HELD, recovery 19.8 s of 30 s.",
                                "Attempt 4: HELD, recovery 19.8 s of 30 s."));
        assertThat(ExperimentResult.of(series.histories().get(0)).rows())
                .extracting(ExperimentResult.Row::text)
                .contains("No CPU was idle for 30 s of an outage of 35.8 s.");
    }

    @ParameterizedTest
    @CsvSource({"true, false, HELD", "false, false, VOID", "true, true, HELD", "false, true, VOID"})
    void aRepeatedDrainCountsOnlyIfTheNodeHasAllItsPodsAgain(boolean podsAreBack, boolean failover, Verdict verdict) {
        var trials =
                new JudgedTrials("run", "Drain.node").as(new Trial(1, 1, 1)).starved();
        trials.as(new Trial(1, 1, 2)).recovered(500).as(new Trial(1, 1, 3)).recovered(500);
        var attempts = trials.histories().stream().map(attempt -> {
            var first = attempt.began().setting().trial().attempt() == 1;
            var node = first || podsAreBack ? "node-1" : "node-2";
            var entries = new ArrayList<>(attempt.entries());
            entries.add(1, new Entry.PodSeen(1, "shop/web-0", "a", 0, "StatefulSet/web", node, true, false));
            entries.add(2, new Entry.PodSeen(1, "shop/web-1", "b", 0, "StatefulSet/web", "node-1", true, false));
            entries.add(3, Histories.injecting(2));
            if (failover) {
                entries.add(4, new RunEvent.LeaderHit(3, "web", "web-1", Optional.of(ofSeconds(18))));
            }
            return new History(entries);
        });

        assertThat(new Series(attempts.toList()).verdict()).isEqualTo(verdict);
    }

    @ParameterizedTest
    @CsvSource({"10, false", "600, true"})
    void anInterruptedDrainHasMissedAMoveOnlyIfItHadTheTime(int seconds, boolean missed) {
        var end = ofSeconds(seconds).toNanos();
        var history = new History(List.of(
                Histories.began(),
                new Entry.PodSeen(1, "shop/web-0", "a", 0, "StatefulSet/web", "node-1", true, false),
                Histories.injecting(2),
                new Entry.PhaseBegan(3, Phase.HOLD),
                new Entry.PodSeen(4, "shop/web-0", "a", 0, "StatefulSet/web", "node-1", false, false),
                new Entry.Voided(end, "interrupted", Reason.INTERRUPTED),
                new Entry.Healed(end)));
        var experiment =
                rig.experiment().inject(rig.fault).promise(Promises.onlyTheseStayPending(List.of(), List.of("web")));

        assertThat(experiment.judge(history).findings().get(0).missed()).isEqualTo(missed);
    }

    @Test
    void onlyALeaderOnAFailedNodeWasHit() {
        var history = new History(List.of(
                Histories.began(),
                new Entry.PodSeen(1, "shop/db-1", "a", 0, "", "node-1", true, false),
                new Entry.PodSeen(1, "shop/cache-1", "b", 0, "", "node-2", true, false),
                new Entry.RoleChanged(1, "db", "db-1", "primary", "", Duration.ZERO),
                new Entry.RoleChanged(1, "cache", "cache-1", "primary", "", Duration.ZERO),
                new Entry.Injecting(
                        2, new Injected(BlastRadius.of(List.of(), List.of("node-1"), List.of()), List.of())),
                new Entry.RoleChanged(7, "db", "db-2", "primary", "replica", Duration.ZERO)));
        assertThat(HitLeaders.of(history, 9))
                .containsExactly(new RunEvent.LeaderHit(9, "db", "db-1", Optional.of(Duration.ofNanos(5))));
    }
}
