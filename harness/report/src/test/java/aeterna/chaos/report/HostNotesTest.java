package aeterna.chaos.report;

import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import aeterna.chaos.check.Promises;
import aeterna.chaos.fakes.Histories;
import aeterna.chaos.model.Client;
import aeterna.chaos.model.Op;
import aeterna.chaos.model.Verdict;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class HostNotesTest {
    private static final Client SLOWEST =
            new Client("web", Op.Kind.READ, Op.Connection.NEW, ofMillis(400), ofSeconds(2), 400);

    /** A short outage at the fault, and errors of one pod in three long after the limit. */
    private static boolean isBroken(int seed, int intervals) {
        var random = new SplittableRandom(seed);
        var histories = new Histories()
                .client(SLOWEST)
                .ok(0, 100)
                .act(39_990)
                .fail(100, 104)
                .ok(104, 300);
        for (var i = 300; i < 600; i++) {
            histories =
                    i < 300 + intervals && random.nextInt(3) == 0 ? histories.fail(i, i + 1) : histories.ok(i, i + 1);
        }
        return Promises.servedAgainWithin(ofSeconds(20))
                        .judge(histories.end().history())
                        .verdict()
                == Verdict.BROKEN;
    }

    @Test
    void partialErrorsNeedTheTimeThatTheNoteStates() {
        assertThat(IntStream.range(0, 200).filter(seed -> isBroken(seed, 2)).count())
                .isLessThan(100);
        assertThat(IntStream.range(0, 200)
                        .filter(seed -> isBroken(seed, HostNotes.PARTIAL_ERRORS))
                        .count())
                .isGreaterThanOrEqualTo(190);
    }
}
