package aeterna.chaos.client.redis;

import static org.assertj.core.api.Assertions.assertThat;

import aeterna.chaos.client.ClientSession;
import aeterna.chaos.client.Reply;
import aeterna.chaos.fakes.FakeTime;
import aeterna.chaos.model.Op;
import java.time.Duration;
import java.util.function.IntPredicate;
import org.junit.jupiter.api.Test;

class ClientStartsTest implements ClientSession {
    private static final Duration DEADLINE = Duration.ofSeconds(2);
    private static final Duration SPACING = Duration.ofMillis(100);

    private final FakeTime time = new FakeTime();
    private final ClientStarts starts = new ClientStarts(this::start, time);
    private final ClientSession session = starts.before(Op.Connection.NEW, this);
    private IntPredicate succeeds = attempt -> true;
    private int attempts;
    private int sent;

    private Reply start() {
        return succeeds.test(++attempts) ? Reply.ok("", 0) : Reply.fail("refused");
    }

    @Override
    public Reply write(String key, Duration within) {
        return read(within);
    }

    @Override
    public Reply read(Duration within) {
        sent++;
        return Reply.ok("", 0);
    }

    @Override
    public void close() {
        // It holds nothing.
    }

    /** Sends requests for that long, none of which may fail or wait. */
    private void assertUndisturbed(Duration period) {
        for (var left = period.dividedBy(SPACING); left > 0; left--) {
            var began = time.nanos();
            assertThat(session.read(DEADLINE).error()).isEmpty();
            assertThat(time.since(began)).isZero();
            time.pass(SPACING);
        }
    }

    @Test
    void startsOnceASecondAndToleratesMostPodsBeingDown() {
        assertThat(session.read(DEADLINE).error()).isEmpty();
        assertUndisturbed(Duration.ofSeconds(10));
        assertThat(attempts).isBetween(10, 11);
        succeeds = attempt -> attempt % 3 == 0;
        assertUndisturbed(Duration.ofSeconds(30));
    }

    @Test
    void onlyNewConnectionsFailWhileNoClientCanStart() {
        session.read(DEADLINE);
        succeeds = attempt -> false;
        time.pass(Duration.ofSeconds(2));
        var began = time.nanos();
        assertThat(session.write("a", DEADLINE))
                .isEqualTo(Reply.fail("not sent: no client can start from the Service: refused"));
        assertThat(time.since(began)).isLessThan(DEADLINE);
        assertThat(session.readKey("a", Duration.ofMinutes(1)).outcome()).isEqualTo(Op.Outcome.FAIL);
        assertThat(time.since(began)).isLessThan(Duration.ofSeconds(5));
        assertThat(sent).isEqualTo(1);
        assertThat(starts.before(Op.Connection.REUSED, this).read(DEADLINE).error())
                .isEmpty();

        succeeds = attempt -> true;
        assertThat(session.write("b", DEADLINE).error()).isEmpty();
    }
}
