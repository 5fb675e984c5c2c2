package aeterna.chaos.check.data;

import static org.assertj.core.api.Assertions.assertThat;

import aeterna.chaos.model.Client;
import aeterna.chaos.model.Entry;
import aeterna.chaos.model.History;
import aeterna.chaos.model.Hold;
import aeterna.chaos.model.LedgerEvent;
import aeterna.chaos.model.Op;
import aeterna.chaos.model.Verdict;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class MessageOrderTest {
    private static final String WRITER = "jobs from zone-a write new";
    private static final String ENDPOINT = "jobs from zone-a";

    /** The second message is sent at 10, and delivered first. */
    @ParameterizedTest
    @CsvSource({
        "9, OK, true, false, BROKEN",
        "10, OK, true, false, HELD",
        "15, OK, true, false, HELD",
        "9, UNKNOWN, true, false, HELD",
        "9, OK, true, true, HELD",
        "9, OK, false, false, VOID"
    })
    void onlyAConfirmedEarlierSendIsBinding(
            long ended, Op.Outcome outcome, boolean confirmed, boolean flagged, Verdict verdict) {
        var second = Duration.ofSeconds(1);
        var history = new History(List.of(
                new Entry.Began(0, Instant.EPOCH, null, "order", "none", Hold.oneShot(), List.of()),
                new Entry.ClientBegan(0, new Client(WRITER, Op.Kind.WRITE, Op.Connection.NEW, second, second, 1)),
                new LedgerEvent.ConsumerBegan(0, ENDPOINT, second, confirmed),
                send("a", 1, ended, outcome),
                send("b", 10, 11, Op.Outcome.OK),
                send("c", 20, 21, Op.Outcome.OK),
                delivered("b", false),
                delivered("a", flagged),
                delivered("c", false),
                new LedgerEvent.QueueDrained(40, ENDPOINT)));

        assertThat(new MessageOrder("jobs").judge(history).verdict()).isEqualTo(verdict);
        assertThat(new MessageOrder("other").judge(history).verdict()).isEqualTo(Verdict.VOID);
    }

    private static Op send(String key, long sent, long ended, Op.Outcome outcome) {
        return new Op(WRITER, Op.Kind.WRITE, Op.Connection.NEW, sent, sent, ended, outcome, key, "", "", 0);
    }

    private static Entry delivered(String key, boolean flagged) {
        return new LedgerEvent.Delivered(30, ENDPOINT, key, 0, -1, flagged, false);
    }
}
