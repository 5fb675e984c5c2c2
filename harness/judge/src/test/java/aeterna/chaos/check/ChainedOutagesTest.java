package aeterna.chaos.check;

import static org.assertj.core.api.Assertions.assertThat;

import aeterna.chaos.fakes.Histories;
import aeterna.chaos.fakes.Reasons;
import aeterna.chaos.model.StepEvent;
import aeterna.chaos.model.Verdict;
import java.time.Duration;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ChainedOutagesTest {
    private static final Duration SPACING = Duration.ofMillis(100);

    /** The writer fails from 10 to 30 s, and the reader until 45 s. */
    @ParameterizedTest
    @CsvSource({"28, true", "10, false"})
    void theReasonNamesTheClientThatStartedTheClock(int readerFailsAt, boolean named) {
        var planned = Histories.injecting(0).planned();
        var history = new Histories()
                .act(9_950)
                .add(new StepEvent.StepBegan(Duration.ofMillis(9_950).toNanos(), 1, "kill one", planned, false))
                .add(new StepEvent.StepBegan(Duration.ofSeconds(27).toNanos(), 2, "kill another", planned, false))
                .client(Histories.writer("writer", SPACING))
                .ok(0, 100)
                .fail(100, 300)
                .ok(300, 900)
                .client(Histories.writer("reader", SPACING))
                .ok(0, 10 * readerFailsAt)
                .fail(10 * readerFailsAt, 450)
                .ok(450, 900)
                .end()
                .history();

        var finding = Promises.servedAgainWithin(Duration.ofSeconds(30)).judge(history);

        assertThat(finding.verdict()).isEqualTo(Verdict.BROKEN);
        assertThat(Reasons.full(finding).contains("counts from an earlier outage of client writer"))
                .as(finding.because())
                .isEqualTo(named);
    }
}
