package aeterna.chaos.verdict.trial;

import static org.assertj.core.api.Assertions.assertThat;

import aeterna.chaos.fakes.Histories;
import aeterna.chaos.fakes.JudgedTrials;
import aeterna.chaos.model.Entry;
import aeterna.chaos.model.Expectation;
import aeterna.chaos.model.Finding;
import aeterna.chaos.model.History;
import aeterna.chaos.model.Reason;
import aeterna.chaos.model.RunEvent;
import aeterna.chaos.model.Trial;
import aeterna.chaos.model.Verdict;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

class SeriesTest {
    private static final Finding EXCUSED =
            new JudgedTrials("run-1", "A.a").recovery(Verdict.VOID, Optional.of(Duration.ofSeconds(90)));

    private static History attempt(Entry.Began began, Verdict verdict, Reason reason, Entry... seen) {
        var entries = new ArrayList<Entry>(List.of(began));
        entries.addAll(List.of(seen));
        entries.add(new Entry.Judged(9, verdict, "because", reason));
        return new History(entries);
    }

    private static Entry.Began began(int attempt, int format) {
        var usual = Histories.began("A.a", new Trial(1, 1, attempt), Expectation.held());
        return new Entry.Began(
                0,
                usual.wallTime(),
                usual.setting(),
                "it survives",
                "break it",
                usual.hold(),
                List.of(),
                format,
                usual.judging());
    }

    @ParameterizedTest
    @EnumSource
    void aVoidIsRepeatableOnlyIfItsCauseDoesNotDependOnTheOutcome(Reason reason) {
        var independent = Set.of(
                Reason.FAULT_MISSED, Reason.PROBER_STALLED, Reason.INTERRUPTED, Reason.TESTBED_LOST, Reason.NONE);
        var began = Histories.began();
        var act = Histories.injecting(1);
        assertThat(attempt(began, Verdict.VOID, reason).repeatable()).isTrue();
        assertThat(attempt(began, Verdict.VOID, reason, act).repeatable()).isEqualTo(independent.contains(reason));
        assertThat(attempt(began, Verdict.VOID, reason, act, EXCUSED).repeatable())
                .isFalse();
        assertThat(attempt(began, Verdict.VOID, reason, act, new RunEvent.RecoveryOverdue(2))
                        .repeatable())
                .isFalse();
        assertThat(attempt(began, Verdict.BROKEN, reason).repeatable()).isFalse();
    }

    @ParameterizedTest
    @CsvSource({"5, true", "15, false", "25, true"})
    void aCheckThatFailedDuringAValidFaultIsNotRedrawn(long at, boolean repeatable) {
        var failed = new RunEvent.CheckEvaluated(at, at + 1, "books", Verdict.BROKEN, "exit code 1", Duration.ZERO);
        var voided = new Entry.Voided(20, "the fault did not stay", Reason.FAULT_MISSED);

        assertThat(attempt(
                                Histories.began(),
                                Verdict.VOID,
                                Reason.FAULT_MISSED,
                                Histories.injecting(10),
                                failed,
                                voided)
                        .repeatable())
                .isEqualTo(repeatable);
    }

    @ParameterizedTest
    @CsvSource({"2, 2, HELD, 1", "2, 3, VOID, 2", "3, 3, VOID, 2"})
    void anExcusedMissStaysCountedUnlessAnEarlierReleaseReplacedIt(
            int first, int second, Verdict verdict, int counted) {
        var series = new Series(List.of(
                attempt(began(1, first), Verdict.VOID, Reason.NONE, Histories.injecting(1), EXCUSED),
                attempt(began(2, second), Verdict.HELD, Reason.NONE)));
        assertThat(series.verdict()).isEqualTo(verdict);
        assertThat(series.evidence()).isEqualTo(new TrialEvidence(1, 0, counted));
        assertThat(series.measured()).hasSize(counted - 1);
    }

    @ParameterizedTest
    @CsvSource({"HELD, false", "BROKEN, false", "EITHER, true"})
    void oneMissKeepsASeriesFromBeingHeldWhateverWasExpected(Expectation.Word word, boolean asExpected) {
        var expected = new Expectation(word, "why");
        var series = new Series(List.of(
                attempt(Histories.began("A.a", new Trial(1, 2, 1), expected), Verdict.HELD, Reason.NONE),
                attempt(Histories.began("A.a", new Trial(2, 2, 1), expected), Verdict.BROKEN, Reason.LATE)));
        assertThat(series.verdict()).isEqualTo(Verdict.BROKEN);
        assertThat(series.asExpected()).isEqualTo(asExpected);
        assertThat(series.decided()).isEqualTo(!asExpected);
    }

    @Test
    void saysWhatItsNumberOfTrialsProves() {
        assertThat(new TrialEvidence(1, 0, 1))
                .hasToString("kept in 1 of 1: the failure rate is at most 95 % (95 % confidence)");
        assertThat(new TrialEvidence(5, 0, 5).toString()).contains("at most 46 %");
        assertThat(new TrialEvidence(29, 0, 29).toString()).contains("at most 10 %");
        assertThat(new TrialEvidence(9, 1, 10).toString()).contains("kept in 9 of 10", "at most 40 %");
        assertThat(new TrialEvidence(0, 5, 5).toString()).contains("at least 54 %");
        assertThat(new TrialEvidence(0, 0, 2)).hasToString("kept in 0 of 2: nothing is proven");
    }
}
