package aeterna.chaos.probe;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import aeterna.chaos.fakes.FakeTime;
import aeterna.chaos.format.JsonText;
import aeterna.chaos.model.Disconnect;
import aeterna.chaos.model.Entry;
import aeterna.chaos.model.Op;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

class ProbeClockTest {
    private static final long AHEAD = Duration.ofHours(5).toNanos();

    private final FakeTime time = new FakeTime();

    /** Reads a clock whose questions and answers take so many milliseconds, in turn. */
    private ProbeClock read(int... thereAndBack) {
        var asked = new AtomicInteger();
        return ProbeClock.read(time, () -> {
            var number = asked.getAndIncrement();
            time.pass(Duration.ofMillis(thereAndBack[2 * number % thereAndBack.length]));
            var shown = time.nanos() + AHEAD;
            time.pass(Duration.ofMillis(thereAndBack[(2 * number + 1) % thereAndBack.length]));
            return shown;
        });
    }

    @Test
    void theFastestQuestionCounts() {
        assertThat(read(400, 100, 3, 3, 9, 1)).isEqualTo(new ProbeClock(AHEAD, Duration.ofMillis(3)));
    }

    @Test
    void theErrorCoversWaysOfUnequalLength() {
        var clock = read(8, 0);
        assertThat(clock.error()).isEqualTo(Duration.ofMillis(4));
        assertThat(Math.abs(clock.ahead() - AHEAD)).isEqualTo(clock.error().toNanos());
    }

    @Test
    void aSlowApiServerIsNotAskedForLong() {
        assertThat(read(2_000, 2_000).error()).isEqualTo(Duration.ofSeconds(2));
        assertThat(time.nanos()).isEqualTo(Duration.ofSeconds(4).toNanos());
    }

    @Test
    void momentsAreMovedAndDifferencesAreNot() {
        var clock = new ProbeClock(1_000, Duration.ZERO);
        var op = new Op("web", Op.Kind.READ, Op.Connection.NEW, 5_000, 5_001, 5_007, Op.Outcome.OK, "k", "", "pg", 2);
        assertThat(clock.ours(op))
                .isEqualTo(new Op(
                        "web", Op.Kind.READ, Op.Connection.NEW, 4_000, 4_001, 4_007, Op.Outcome.OK, "k", "", "pg", 2));
        assertThatThrownBy(() -> clock.ours(new Entry.Healed(1))).hasMessageContaining("Healed");
    }

    @Test
    void aDisconnectKeepsItsKind() {
        var op = new Op(
                "chat",
                Op.Kind.READ,
                Op.Connection.REUSED,
                1,
                2,
                3,
                Op.Outcome.FAIL,
                "k",
                "",
                "",
                0,
                Op.ReadResult.UNCHECKED,
                Optional.of(Disconnect.SILENT));
        assertThat(new ProbeClock(0, Duration.ZERO).ours(JsonText.read(JsonText.write(op), Op.class)))
                .isEqualTo(op);
    }
}
