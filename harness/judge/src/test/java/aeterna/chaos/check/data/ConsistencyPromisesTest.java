package aeterna.chaos.check.data;

import static aeterna.chaos.model.KeyOp.KeyFunction.FINAL_READ;
import static aeterna.chaos.model.KeyOp.KeyFunction.READ;
import static aeterna.chaos.model.KeyOp.KeyFunction.WRITE;
import static aeterna.chaos.model.KeyOp.KeyOutcome.UNKNOWN;
import static aeterna.chaos.model.KeyOp.KeyWorkload.REGISTER;
import static aeterna.chaos.model.KeyOp.KeyWorkload.SEQUENCE;
import static org.assertj.core.api.Assertions.assertThat;

import aeterna.chaos.check.Promises;
import aeterna.chaos.fakes.Histories;
import aeterna.chaos.model.BlastRadius;
import aeterna.chaos.model.Entry;
import aeterna.chaos.model.History;
import aeterna.chaos.model.Injected;
import aeterna.chaos.model.KeyOp;
import aeterna.chaos.model.Phase;
import aeterna.chaos.model.Reason;
import aeterna.chaos.model.StepEvent;
import aeterna.chaos.model.Verdict;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The edges of the consistency promises. {@code MutantsTest} runs them in whole experiments. */
class ConsistencyPromisesTest {
    private static final long SECOND = 1_000_000_000;

    private static KeyOp op(
            KeyOp.KeyWorkload workload, int process, KeyOp.KeyFunction function, long value, int second) {
        return new KeyOp(
                "db",
                workload,
                process,
                "k",
                function,
                0,
                value,
                second * SECOND,
                (second + 1) * SECOND,
                KeyOp.KeyOutcome.OK,
                "db-" + process);
    }

    private static History history(Entry... entries) {
        return new History(
                Stream.concat(Stream.of(Histories.began()), Stream.of(entries)).toList());
    }

    @Test
    void stalenessCountsFromTheFirstNewerValueToTheSendingOfTheRead() {
        var first = op(SEQUENCE, 0, WRITE, 1, 0);
        var second = op(SEQUENCE, 0, WRITE, 2, 2);
        var read = op(SEQUENCE, 1, READ, 1, 9);
        var history = history(first, second, op(SEQUENCE, 0, WRITE, 3, 4), read);

        var finding = Promises.staleReadsAtMost("db", Duration.ofSeconds(5)).judge(history);

        assertThat(finding.measured()).contains(Duration.ofSeconds(6));
        assertThat(finding.reason()).isEqualTo(Reason.STALE_READ);
        assertThat(finding.proof()).containsExactly(first, second, read);
        assertThat(Promises.staleReadsAtMost("db", Duration.ofSeconds(6))
                        .judge(history)
                        .verdict())
                .isEqualTo(Verdict.VOID);
        assertThat(Promises.staleReadsAtMost("other", Duration.ZERO)
                        .judge(history)
                        .verdict())
                .isEqualTo(Verdict.VOID);
    }

    @Test
    void anUnknownWriteCountsOnlyOnceItWasRead() {
        var write = op(SEQUENCE, 0, WRITE, 1, 0).as(WRITE, UNKNOWN);
        var last = op(SEQUENCE, 2, FINAL_READ, KeyOp.ABSENT, 9);

        assertThat(List.of(Promises.noSeenValueLost(""), Promises.staleReadsAtMost("", Duration.ZERO)))
                .allSatisfy(promise -> {
                    assertThat(promise.judge(history(write, last)).verdict()).isEqualTo(Verdict.VOID);
                    assertThat(promise.judge(history(write, op(SEQUENCE, 1, READ, 1, 3), last))
                                    .verdict())
                            .isEqualTo(Verdict.BROKEN);
                });
    }

    @Test
    void aWriteThatAnInterruptedRunDidNotRecordIsNoViolation() {
        for (var workload : List.of(SEQUENCE, REGISTER)) {
            var promise = workload == REGISTER ? Promises.linearizable("db") : Promises.noUnwrittenValueRead("db");
            var write = op(workload, 0, WRITE, 1, 0);
            var read = op(workload, 1, READ, 2, 3);
            var voided = new Entry.Voided(9 * SECOND, "interrupted", Reason.INTERRUPTED);

            assertThat(promise.judge(history(write, read)).verdict()).isEqualTo(Verdict.BROKEN);
            assertThat(promise.judge(history(write, read, voided)).verdict()).isEqualTo(Verdict.VOID);
            assertThat(promise.judge(history(write, read, op(workload, 0, WRITE, 3, 5), voided))
                            .verdict())
                    .isEqualTo(Verdict.BROKEN);
        }
    }

    @Test
    void aFinalReadThatALaggingInstanceExplainsIsUnprovenAndStaysCounted() {
        var history = history(
                op(SEQUENCE, 0, WRITE, 1, 0),
                Histories.injecting(2 * SECOND),
                op(SEQUENCE, 0, WRITE, 2, 4),
                op(SEQUENCE, 1, READ, 2, 6),
                op(SEQUENCE, 2, READ, 1, 6),
                new Entry.PhaseBegan(8 * SECOND, Phase.READ_BACK),
                op(SEQUENCE, 3, KeyOp.KeyFunction.FINAL_READ, 1, 24));

        var finding = Promises.staleReadsAtMost("db", Duration.ofMinutes(1)).judge(history);

        assertThat(finding.verdict()).isEqualTo(Verdict.VOID);
        assertThat(finding.missed()).isTrue();
    }

    @Test
    void onlyAPodThatIsGoneNeedsNoReadAfterTheFault() {
        for (var gone : List.of(true, false)) {
            var history = history(
                    op(SEQUENCE, 0, WRITE, 1, 0),
                    op(SEQUENCE, 1, READ, 1, 1),
                    Histories.injecting(3 * SECOND),
                    new Entry.PodSeen(3 * SECOND, "shop/db-1", "uid", 0, "", "node", false, gone),
                    op(SEQUENCE, 0, WRITE, 2, 4),
                    op(SEQUENCE, 2, READ, 2, 6),
                    new Entry.PhaseBegan(8 * SECOND, Phase.READ_BACK),
                    op(SEQUENCE, 3, KeyOp.KeyFunction.FINAL_READ, 2, 9));

            assertThat(Promises.staleReadsAtMost("db", Duration.ZERO)
                            .judge(history)
                            .verdict())
                    .isEqualTo(gone ? Verdict.HELD : Verdict.VOID);
        }
    }

    @Test
    void aScheduleIsCoveredByReadsBetweenItsFirstAndItsLastStep() {
        var history = history(
                op(SEQUENCE, 0, WRITE, 1, 0),
                Histories.injecting(2 * SECOND),
                new StepEvent.StepBegan(
                        2 * SECOND,
                        0,
                        "freeze",
                        new Injected(BlastRadius.of(List.of(), List.of(), List.of()), List.of()),
                        true),
                op(SEQUENCE, 1, READ, 1, 3),
                new Entry.InjectionDone(5 * SECOND),
                new Entry.PhaseBegan(5 * SECOND, Phase.HEAL),
                op(SEQUENCE, 0, WRITE, 2, 6),
                op(SEQUENCE, 1, READ, 2, 8),
                new Entry.PhaseBegan(10 * SECOND, Phase.READ_BACK),
                op(SEQUENCE, 3, KeyOp.KeyFunction.FINAL_READ, 2, 11));

        var finding = Promises.staleReadsAtMost("db", Duration.ZERO).judge(history);

        assertThat(finding.verdict()).as(finding.because()).isEqualTo(Verdict.HELD);
        assertThat(finding.because()).doesNotContain("no response");
    }

    @Test
    void aSearchPastItsLimitIsVoid() {
        var history = history(op(REGISTER, 0, WRITE, 1, 0), op(REGISTER, 1, READ, 1, 2));

        assertThat(new LinearizableRegister("db", 1000, 16).judge(history).reason())
                .isEqualTo(Reason.SEARCH_LIMIT);
    }
}
