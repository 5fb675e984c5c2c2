package aeterna.chaos.check;

import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import aeterna.chaos.fakes.Histories;
import aeterna.chaos.model.BlastRadius;
import aeterna.chaos.model.Client;
import aeterna.chaos.model.Entry;
import aeterna.chaos.model.Finding;
import aeterna.chaos.model.Injected;
import aeterna.chaos.model.Op;
import aeterna.chaos.model.Reason;
import aeterna.chaos.model.StepEvent;
import aeterna.chaos.model.Verdict;
import java.time.Duration;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.IntUnaryOperator;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Request n is due after n tenths of a second. The fault begins with request 100. */
class ServedTimeTest {
    private static final Client CLIENT =
            new Client("GET /", Op.Kind.READ, Op.Connection.NEW, Duration.ofMillis(100), ofSeconds(30), 400);

    private static Histories baseline() {
        return new Histories().client(CLIENT).ok(0, 100).act(9_990);
    }

    private static Finding judge(Histories histories) {
        return Promises.servedAgainWithin(ofSeconds(30)).judge(histories.end().history());
    }

    /** Every request succeeds, when the request with the given number is due. */
    private static Histories released(IntUnaryOperator with) {
        var histories = baseline();
        IntStream.range(100, 900)
                .forEach(n ->
                        histories.ops(n, n + 1, Op.Outcome.OK, Duration.ofMillis(100L * (with.applyAsInt(n) - n) + 3)));
        return histories;
    }

    @ParameterizedTest
    @CsvSource({"1", "3"})
    void requestsThatBlockUntilTheRemovalProveNothing(int oneIn) {
        var finding = judge(released(n -> n % oneIn == 0 ? Math.max(n, 350) : n)
                .add(new Entry.Healed(ofSeconds(35).toNanos())));

        assertThat(finding.verdict()).isEqualTo(Verdict.VOID);
        assertThat(finding.reason()).isEqualTo(Reason.ENDED_BY_HEALING);
    }

    @Test
    void repeatedPausesAreNoRecovery() {
        var finding = judge(released(n -> n + Math.max(0, 40 - n % 120)));

        assertThat(finding.verdict()).isEqualTo(Verdict.BROKEN);
        assertThat(finding.because()).startsWith("GET / blocked in ");
    }

    @Test
    void slowResponsesWithinTheLatencyLimitAreNotBlocked() {
        assertThat(judge(released(n -> n % 5 == 0 && n < 800 ? n + 30 : n)).verdict())
                .isEqualTo(Verdict.HELD);
    }

    @ParameterizedTest
    @CsvSource({"0.003, 0, 1", "0.005, 0, 2", "0.04, 198, 200"})
    void randomErrorsBreakOnlyAboveTheBudget(double share, long fewest, long most) {
        var random = new SplittableRandom(1);
        var broken = IntStream.range(0, 200).filter(run -> {
            var histories = baseline().fail(100, 200);
            IntStream.range(200, 1000)
                    .forEach(n -> histories.ops(
                            n,
                            n + 1,
                            random.nextDouble() < share ? Op.Outcome.FAIL : Op.Outcome.OK,
                            Duration.ofMillis(3)));
            return judge(histories).verdict() == Verdict.BROKEN;
        });

        assertThat(broken.count()).isBetween(fewest, most);
    }

    @Test
    void errorsThatAreTooFewToCountAreNamed() {
        var histories = baseline().fail(100, 380).ok(380, 399).fail(399, 400).ok(400, 419);

        var finding = judge(histories.fail(419, 420).ok(420, 900));

        assertThat(finding.verdict()).isEqualTo(Verdict.VOID);
        assertThat(finding.because())
                .contains("GET / failed with FAIL in 2 further requests", "from 2 s to 4 s after its outage");
    }

    @Test
    void errorsAmongServedRequestsDoNotReadAsOneOutage() {
        var histories = baseline();
        IntStream.range(0, 20)
                .map(n -> 100 + 25 * n)
                .forEach(n -> histories.fail(n, n + 1).ok(n + 1, n + 25));

        var finding = judge(histories.ok(600, 900));

        assertThat(finding.intermittent()).isTrue();
        assertThat(finding.because())
                .matches("GET / failed with FAIL in 20 of \\d+ requests, spread over 47\\.\\d s .*");
    }

    @Test
    void theReasonLeadsWithTheMostCommonError() {
        var histories = baseline()
                .ops(100, 120, Op.Outcome.UNKNOWN, Duration.ofMillis(3))
                .fail(120, 700)
                .ok(700, 900);

        assertThat(judge(histories).because()).isEqualTo("GET / failed with FAIL for 60 s (limit 30 s)");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "HTTP 503 | HTTP 503",
                "not sent: ConnectException: Connection refused | Connection refused",
                "expected status 200, got HTTP 503 | HTTP 503 (expected status 200)"
            })
    void theReasonLeadsWithTheResponse(String error, String shown) {
        var failed = new Op(
                CLIENT.name(), CLIENT.kind(), CLIENT.connection(), 0, 0, 1, Op.Outcome.FAIL, "key", error, "", 0);

        assertThat(ClientSymptom.of(CLIENT, List.of(failed))).isEqualTo("GET / failed with " + shown);
    }

    /** The second step kills db-1 at 30 s, and the failover ends at 45 s. The first step is removed meanwhile. */
    @ParameterizedTest
    @CsvSource({
        "shop/cache-1, cache, 35, HELD",
        "shop/cache-1, cache, 44, VOID",
        "shop/db-2, db, 35, VOID",
        "system/operator-1, operator, 35, VOID"
    })
    void onlyAnUnrelatedRemovalLeavesAFailoverProven(String pod, String owner, int removed, Verdict verdict) {
        var histories = baseline()
                .pod(0, pod, "a", 0, owner, true, false)
                .pod(0, "shop/db-1", "b", 0, "db", true, false)
                .add(step(10, 1, pod))
                .add(step(30, 2, "shop/db-1"))
                .add(new StepEvent.StepRemoving(ofSeconds(removed).toNanos(), 1))
                .ok(100, 300)
                .fail(300, 450)
                .ok(450, 900);

        assertThat(judge(histories).verdict()).isEqualTo(verdict);
    }

    @Test
    void aLateOutageIsNotAttributedToTheLatestStep() {
        var histories = baseline()
                .pod(0, "shop/cache-1", "a", 0, "cache", true, false)
                .pod(0, "shop/db-1", "b", 0, "db", true, false)
                .add(step(10, 1, "shop/db-1"))
                .add(step(22, 2, "shop/cache-1"))
                .add(new StepEvent.StepRemoving(ofSeconds(35).toNanos(), 1))
                .ok(100, 300)
                .fail(300, 450)
                .ok(450, 900);

        assertThat(judge(histories).reason()).isEqualTo(Reason.ENDED_BY_HEALING);
    }

    private static StepEvent step(int second, int number, String pod) {
        var planned = new Injected(BlastRadius.of(List.of(pod), List.of(), List.of()), List.of());
        return new StepEvent.StepBegan(ofSeconds(second).toNanos(), number, "a fault", planned, number == 1);
    }

    @Test
    void aConnectionErrorDoesNotShowTheNodePort() {
        var failed = new Op(
                "c",
                Op.Kind.READ,
                Op.Connection.NEW,
                0,
                0,
                1,
                Op.Outcome.FAIL,
                "",
                "not sent: ConnectException: Failed to connect to /127.0.0.1:30800",
                "",
                0);
        assertThat(ClientSymptom.of(CLIENT, List.of(failed))).isEqualTo("GET / could not connect");
    }
}
