package aeterna.chaos.check;

import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import aeterna.chaos.fakes.Histories;
import aeterna.chaos.model.Client;
import aeterna.chaos.model.Finding;
import aeterna.chaos.model.Op;
import aeterna.chaos.model.Promise;
import aeterna.chaos.model.Verdict;
import java.util.List;
import java.util.function.IntPredicate;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Request n is due after n tenths of a second. The fault begins with request 100, and the limit passes with request 300. */
class BlindSpotsTest {
    private static final Client CLIENT =
            new Client("GET /", Op.Kind.READ, Op.Connection.NEW, ofMillis(100), ofSeconds(2), 400);

    private static List<String> notes(IntPredicate fails, IntPredicate slow, Promise... more) {
        var histories = new Histories().client(CLIENT);
        for (var n = 0; n < 700; n++) {
            if (n == 100) {
                histories.act(9_990);
            }
            histories.ops(n, n + 1, fails.test(n) ? Op.Outcome.FAIL : Op.Outcome.OK, ofMillis(slow.test(n) ? 1700 : 3));
        }
        var history = histories.end().history();
        var findings = Stream.concat(Stream.of(Promises.servedAgainWithin(ofSeconds(20))), Stream.of(more))
                .map(promise -> promise.judge(history))
                .toList();
        assertThat(findings).map(Finding::verdict).containsOnly(Verdict.HELD);
        return BlindSpots.notes(history, findings, true);
    }

    @Test
    void aRecoveryWithinItsLimitAndOneStrayErrorNeedNoNote() {
        assertThat(notes(n -> (n >= 100 && n < 150) || n == 500, n -> n >= 150 && n < 290))
                .isEmpty();
    }

    @Test
    void aLaterOutageOfTwoRequestsIsStatedUnlessAPromiseCoversIt() {
        IntPredicate fails = n -> n == 450 || n == 451;

        assertThat(notes(fails, n -> false)).containsExactly("2 later errors count as background errors");
        assertThat(notes(fails, n -> false, Promises.errorRateAtMost(0.05))).isEmpty();
    }

    @Test
    void aThinSlowTailIsStatedUnlessTheBaselineHadIt() {
        assertThat(notes(n -> false, n -> n > 100 && n % 20 == 0))
                .containsExactly("20 later responses of up to 1.7 s count as served");
        assertThat(notes(n -> false, n -> n % 20 == 0)).isEmpty();
    }

    @Test
    void aReusedConnectionThatOnlyTheDeadlineEndedIsStated() {
        var reusing = new Client("GET /", Op.Kind.READ, Op.Connection.REUSED, ofMillis(100), ofSeconds(2), 400);
        for (var latency : List.of(ofMillis(3), reusing.deadline())) {
            var history = new Histories()
                    .client(reusing)
                    .ok(0, 100)
                    .act(9_990)
                    .ops(100, 110, Op.Outcome.FAIL, latency)
                    .ok(110, 700)
                    .end()
                    .history();
            assertThat(TimedOutConnections.note(history).isPresent()).isEqualTo(latency.equals(reusing.deadline()));
        }
    }
}
