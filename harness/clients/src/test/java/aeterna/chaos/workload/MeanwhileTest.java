package aeterna.chaos.workload;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import aeterna.chaos.fakes.FakeTime;
import aeterna.chaos.model.Problem;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

class MeanwhileTest {
    private final FakeTime time = new FakeTime();
    private final AtomicInteger times = new AtomicInteger();

    @Test
    void happensAgainAndAgainUntilItIsStopped() {
        var running = new Meanwhile("something changes", Duration.ofSeconds(5), times::incrementAndGet)
                .start(time, entry -> {});
        time.pass(Duration.ofSeconds(11));
        assertThat(times).hasValue(3);
        running.close();
        time.pass(Duration.ofMinutes(1));
        assertThat(times).hasValue(3);
        assertThat(running.idle()).isTrue();
    }

    @Test
    void goesOnAfterATimeThatFailed() {
        Runnable refused = () -> {
            if (times.incrementAndGet() > 1) {
                throw new Problem("the pod is gone", "");
            }
        };
        try (var running =
                new Meanwhile("something changes", Duration.ofSeconds(5), refused).start(time, entry -> {})) {
            time.pass(Duration.ofSeconds(11));
            assertThat(running.idle()).isTrue();
            assertThat(times).hasValue(3);
        }
    }

    @Test
    void whatCannotHappenAtAllDoesNotStart() {
        var never = new Meanwhile("something changes", Duration.ofSeconds(5), () -> {
            throw new Problem("the manifest is malformed", "");
        });
        assertThatThrownBy(() -> never.start(time, entry -> {})).hasMessage("the manifest is malformed");
    }
}
