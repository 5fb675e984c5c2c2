package aeterna.chaos.check;

import static org.assertj.core.api.Assertions.assertThat;

import aeterna.chaos.fakes.Histories;
import aeterna.chaos.fakes.Reasons;
import aeterna.chaos.model.Client;
import aeterna.chaos.model.Entry;
import aeterna.chaos.model.Op;
import aeterna.chaos.model.Op.Outcome;
import aeterna.chaos.model.Probed;
import aeterna.chaos.model.Promise;
import aeterna.chaos.model.Verdict;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What is judged by what clients went through and were told. */
class ClientPromisesTest {
    private static final Duration SPACING = Duration.ofMillis(100);
    private static final Entry.RestorePoint POINT =
            new Entry.RestorePoint(Duration.ofSeconds(5).toNanos(), "postgres", Instant.parse("2026-01-01T12:00:00Z"));

    private final Histories histories = new Histories();

    private static Client client(String name, Op.Kind kind) {
        return new Client(name, kind, Op.Connection.NEW, SPACING, Duration.ofSeconds(1), 24);
    }

    private void assertThatIs(Promise promise, Verdict verdict, String because) {
        var finding = promise.judge(histories.history());
        assertThat(finding.verdict()).as(finding.because()).isEqualTo(verdict);
        assertThat(Reasons.full(finding)).contains(because);
    }

    /** Reads are always answered, writes are not for eight seconds after the act. */
    private void writesStop() {
        histories.client(client("read", Op.Kind.READ)).ok(0, 300);
        histories
                .client(client("write", Op.Kind.WRITE))
                .ok(0, 100)
                .fail(100, 180)
                .ok(180, 300);
        histories.act(10_000).end();
    }

    @Test
    void onlyTheKindThatItIsAboutCounts() {
        writesStop();
        assertThatIs(Promises.readsServedAgainWithin(Duration.ofSeconds(5)), Verdict.HELD, "no client saw an outage");
        assertThatIs(
                Promises.writesServedAgainWithin(Duration.ofSeconds(5)),
                Verdict.BROKEN,
                "write failed with FAIL for 8 s");
        assertThatIs(Promises.writesServedAgainWithin(Duration.ofSeconds(9)), Verdict.HELD, "write recovered");
    }

    @Test
    void aKindThatNobodyIsOfProvesNothing() {
        histories.client(client("write", Op.Kind.WRITE)).ok(0, 300).act(10_000).end();
        assertThatIs(Promises.readsServedAgainWithin(Duration.ofSeconds(5)), Verdict.VOID, "no client of that kind");
    }

    @Test
    void servedAfterHealingCountsFromThere() {
        writesStop();
        histories.add(new Entry.Healed(Duration.ofSeconds(15).toNanos()));
        assertThatIs(Promises.servedAfterHealingWithin(Duration.ofSeconds(5)), Verdict.HELD, "write recovered 3");
        assertThatIs(
                Promises.servedAfterHealingWithin(Duration.ofSeconds(2)),
                Verdict.BROKEN,
                "until 3 s after the fault was removed");
    }

    @Test
    void neverServedAgainAfterHealing() {
        histories
                .client(client("write", Op.Kind.WRITE))
                .ok(0, 100)
                .fail(100, 300)
                .act(10_000);
        histories.add(new Entry.Healed(Duration.ofSeconds(15).toNanos())).end();
        assertThatIs(Promises.servedAfterHealingWithin(Duration.ofSeconds(5)), Verdict.BROKEN, "had not recovered");
        assertThatIs(Promises.servedAfterHealingWithin(Duration.ofSeconds(60)), Verdict.VOID, "had not recovered");
    }

    private void told(int timelineAfter) {
        histories
                .client(client("write", Op.Kind.WRITE))
                .acknowledged(0, 1_000, 1_005, "pg-1", 4)
                .act(10_000)
                .acknowledged(1, 12_000, 12_005, "pg-2", timelineAfter)
                .end();
    }

    @Test
    void aTimelineThatGrewIsAPromotion() {
        told(5);
        assertThatIs(Promises.promotionsAtMost(1), Verdict.HELD, "1 promoted");
        assertThatIs(
                Promises.promotionsAtMost(0),
                Verdict.BROKEN,
                "pg-1 (timeline 4) before the fault, and by pg-2 (timeline 5)");
    }

    @Test
    void theSameTimelineIsNone() {
        told(4);
        assertThatIs(Promises.promotionsAtMost(0), Verdict.HELD, "no instance was promoted");
    }

    @Test
    void aClientThatNobodyToldProvesNothing() {
        writesStop();
        assertThatIs(Promises.promotionsAtMost(0), Verdict.VOID, "no client received a timeline");
    }

    @Test
    void anElectionIsSeenByRoles() {
        histories.role(1_000, "qdrant", "q-0", "leader", "");
        histories.act(10_000);
        histories.role(11_000, "qdrant", "q-0", "", "leader");
        histories.role(14_000, "qdrant", "q-2", "leader", "follower");
        histories.end(60_000);
        assertThatIs(elected(5), Verdict.HELD, "q-2 was elected after 3.25 s (±0.75 s)");
        assertThatIs(elected(2), Verdict.BROKEN, "q-2 was elected after 3.25 s (±0.75 s)");
        assertThatIs(Promises.leaderElectedWithin("postgres", Duration.ofSeconds(5)), Verdict.VOID, "before the fault");
    }

    @Test
    void anElectionThatTookTooLongOrNeverWas() {
        histories.role(1_000, "qdrant", "q-0", "leader", "");
        histories.act(10_000).end(60_000);
        assertThatIs(elected(5), Verdict.BROKEN, "no new leader was seen in 50 s");
        histories.role(19_000, "qdrant", "q-2", "leader", "follower");
        assertThatIs(elected(5), Verdict.BROKEN, "after 8.25 s");
    }

    private static Promise elected(long seconds) {
        return Promises.leaderElectedWithin("qdrant", Duration.ofSeconds(seconds));
    }

    private void probed(long millis, int doors, String... admittedBy) {
        histories.add(new Entry.PolicyProbed(
                Duration.ofMillis(millis).toNanos(), new Probed("pg-1", doors, List.of(admittedBy))));
    }

    private void probedThroughout(String... admittedMeanwhileBy) {
        histories
                .act(10_000)
                .add(new Entry.Healed(Duration.ofSeconds(20).toNanos()))
                .end(30_000);
        probed(5_000, 3);
        probed(15_000, 2, admittedMeanwhileBy);
        probed(25_000, 3);
    }

    @Test
    void aPolicyThatAdmitsNoPodIsEnforced() {
        probedThroughout();
        assertThatIs(Promises.policyEnforced(), Verdict.HELD, "refused: 1 before, 1 during and 1 after");
    }

    @Test
    void aDoorThatOpensForAMomentIsOpen() {
        probedThroughout("api-1");
        assertThatIs(Promises.policyEnforced(), Verdict.BROKEN, "pg-1 was admitted by api-1, 5 s after the fault");
    }

    private void apiReady(long second, int restarts) {
        histories.add(new Entry.PodSeen(
                Duration.ofSeconds(second).toNanos(), "app/api-1", "uid", restarts, "", "node-1", true, false));
    }

    @ParameterizedTest
    @CsvSource({"12, 1, 22, HELD", "12, 1, 23, BROKEN", "12, 0, 16, BROKEN", "20, 1, 26, VOID"})
    void onlyAPodThatHasJustStartedMayAdmitAConnection(long ready, int restarts, long admitted, Verdict verdict) {
        apiReady(9, 0);
        apiReady(ready, restarts);
        probedThroughout();
        probed(admitted * 1_000, 3, "api-1");
        assertThatIs(Promises.policyEnforced(), verdict, "pg-1 was admitted by api-1");
    }

    @Test
    void aPolicyThatWasNotProbedMeanwhileProvesNothing() {
        histories
                .act(10_000)
                .add(new Entry.Healed(Duration.ofSeconds(20).toNanos()))
                .end(30_000);
        probed(5_000, 3);
        assertThatIs(Promises.policyEnforced(), Verdict.VOID, "too few");
    }

    /** Two writes before the point at second 5, one across it, two after it. */
    private void restored(Map<String, Integer> there) {
        histories.add(POINT);
        histories
                .client(client("write", Op.Kind.WRITE))
                .acknowledged(0, 1_000, 1_005, "pg-1", 4)
                .acknowledged(1, 2_000, 2_005, "pg-1", 4)
                .acknowledged(2, 4_990, 5_010, "pg-1", 4)
                .acknowledged(3, 6_000, 6_005, "pg-1", 4)
                .acknowledged(4, 7_000, 7_005, "pg-1", 4)
                .readBack(POINT.copy(), false, there);
    }

    @Test
    void whatWasBeforeThePointIsBackAndNothingElse() {
        restored(Map.of("write-0", 1, "write-1", 1));
        assertThatIs(Promises.restoredExactly(), Verdict.HELD, "all 2 writes");
    }

    @Test
    void whatWasUnderWayAtThePointMayBeThere() {
        restored(Map.of("write-0", 1, "write-1", 1, "write-2", 1));
        assertThatIs(Promises.restoredExactly(), Verdict.HELD, "all 2 writes");
    }

    @Test
    void aWriteBeforeThePointIsMissing() {
        restored(Map.of("write-0", 1));
        assertThatIs(
                Promises.restoredExactly(),
                Verdict.BROKEN,
                "1 of 2 writes acknowledged before the restore point are missing (write-1)");
    }

    @Test
    void aWriteAfterThePointIsThere() {
        restored(Map.of("write-0", 1, "write-1", 1, "write-4", 1));
        assertThatIs(Promises.restoredExactly(), Verdict.BROKEN, "1 sent after it were restored (write-4)");
    }

    @Test
    void nothingThatWasRestoredProvesNothing() {
        histories.client(client("write", Op.Kind.WRITE)).ok(0, 10).readBack("through the api", true, Map.of());
        assertThatIs(Promises.restoredExactly(), Verdict.VOID, "nothing was restored");
        assertThat(histories.history().all(Op.class).filter(op -> op.outcome() == Outcome.OK))
                .hasSize(10);
    }
}
