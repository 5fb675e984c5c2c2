package aeterna.chaos.time;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import aeterna.chaos.fakes.FakeTime;
import aeterna.chaos.model.Problem;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Waiting is the same by the machine's clocks and by a test's. */
@Timeout(20)
class WaitingTest {
    private static final Duration SHORT = Duration.ofMillis(30);

    static Stream<Timekeeper> clocks() {
        return Stream.of(Timekeeper.system(), new FakeTime());
    }

    @ParameterizedTest
    @MethodSource("clocks")
    void whoHasNoPatienceLooksOnce(Timekeeper time) {
        var looks = new AtomicInteger();

        assertThat(time.eventually(Duration.ZERO, () -> looks.incrementAndGet() > 0))
                .isTrue();
        assertThat(time.eventually(Duration.ofSeconds(-1), () -> looks.incrementAndGet() > 100))
                .isFalse();
        assertThat(looks).hasValue(2);
    }

    @ParameterizedTest
    @MethodSource("clocks")
    void theLastLookIsTakenWhenTheLimitIsOverAndNotLater(Timekeeper time) throws Exception {
        var looks = new AtomicInteger();
        var began = time.nanos();

        var last = time.until(SHORT, Duration.ofHours(1), looks::incrementAndGet, number -> false);

        // A busy machine may take all of that time for the first.
        assertThat(last).isEqualTo(looks.get()).isBetween(1, 2);
        assertThat(time.since(began)).isBetween(SHORT, Duration.ofSeconds(10));
    }

    @ParameterizedTest
    @MethodSource("clocks")
    void whatALookThrowsEndsTheWait(Timekeeper time) {
        var looks = new AtomicInteger();
        assertThatThrownBy(() -> time.until(Duration.ofSeconds(10), Duration.ofMillis(1), () -> {
                    if (looks.incrementAndGet() == 3) {
                        throw new IOException("disk");
                    }
                    return false;
                }))
                .isInstanceOf(IOException.class)
                .hasMessage("disk");
    }

    @ParameterizedTest
    @MethodSource("clocks")
    void aLookThatFailsHasSeenNothingYet(Timekeeper time) {
        var looks = new AtomicInteger();
        var seen = time.eventually(
                Duration.ofSeconds(10),
                Duration.ofMillis(1),
                () -> {
                    if (looks.incrementAndGet() < 3) {
                        throw new IOException("not there");
                    }
                    return looks.get();
                },
                number -> number > 3);
        assertThat(seen).contains(4);
    }

    @ParameterizedTest
    @MethodSource("clocks")
    void anInterruptEndsTheWait(Timekeeper time) {
        assertThatThrownBy(() -> time.until(Duration.ofSeconds(10), Duration.ofMillis(1), () -> {
                    Thread.currentThread().interrupt();
                    return false;
                }))
                .isInstanceOf(InterruptedException.class);
        assertThat(Thread.interrupted()).isFalse();

        assertThatThrownBy(() -> time.eventually(Duration.ofSeconds(10), () -> {
                    Thread.currentThread().interrupt();
                    return false;
                }))
                .isInstanceOf(Problem.class);
        assertThat(Thread.interrupted()).as("it is passed on").isTrue();
    }

    @Test
    void whatIsRepeatedBeginsWhenToldAndEndsWhenClosed() {
        var time = new FakeTime();
        var times = new ArrayList<Duration>();
        var repeating = time.every(
                Duration.ofSeconds(2), Duration.ofSeconds(5), () -> times.add(Duration.ofNanos(time.nanos())));
        time.pass(Duration.ofSeconds(8));
        repeating.close();
        time.pass(Duration.ofMinutes(1));
        assertThat(times).containsExactly(Duration.ofSeconds(2), Duration.ofSeconds(7));
    }
}
