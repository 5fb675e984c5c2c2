package aeterna.chaos.check.data;

import static org.assertj.core.api.Assertions.assertThat;

import aeterna.chaos.check.Promises;
import aeterna.chaos.extension.testing.SampleHistory;
import aeterna.chaos.model.Ledger;
import aeterna.chaos.model.Verdict;
import java.time.Duration;
import org.junit.jupiter.api.Test;

class CorruptedRecordsTest {
    private static SampleHistory storing(int copies) {
        return SampleHistory.healthy().storing(Duration.ZERO, Duration.ofMillis(200), copies);
    }

    @Test
    void aWrongValueIsDataLoss() {
        var promise = Promises.noAcknowledgedWriteLost();
        assertThat(storing(1).judge(promise).verdict()).isEqualTo(Verdict.HELD);
        assertThat(storing(Ledger.CORRUPTED).judge(promise).verdict()).isEqualTo(Verdict.BROKEN);
    }

    @Test
    void aLossWindowExcusesNoWrongValue() {
        var promise = Promises.lossWindowWithin(Duration.ofSeconds(1));
        assertThat(storing(0).judge(promise).verdict()).isEqualTo(Verdict.HELD);
        assertThat(storing(Ledger.CORRUPTED).judge(promise).verdict()).isEqualTo(Verdict.BROKEN);
    }

    @Test
    void aLossWindowExcusesNeitherUnfinishedNorUnreadableRecords() {
        var promise = Promises.lossWindowWithin(Duration.ofSeconds(1));
        assertThat(storing(Ledger.UNFINISHED).judge(promise).because()).endsWith("did not reach their final state");
        assertThat(storing(Ledger.UNREADABLE).judge(promise).because())
                .endsWith("are unreadable, while others are served");
    }
}
