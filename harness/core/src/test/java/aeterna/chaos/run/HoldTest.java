package aeterna.chaos.run;

import static org.assertj.core.api.Assertions.assertThat;

import aeterna.chaos.model.Finding;
import aeterna.chaos.model.History;
import aeterna.chaos.model.Promise;
import aeterna.chaos.model.Verdict;
import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class HoldTest extends RunnerRig {
    private record Waiting(Duration needed) implements Promise {
        @Override
        public String id() {
            return "waiting";
        }

        @Override
        public Duration hold(History soFar) {
            return needed;
        }

        @Override
        public Optional<Duration> limit() {
            return Optional.empty();
        }

        @Override
        public Finding judge(History history) {
            return Finding.of(this, Verdict.HELD, "it only waits");
        }
    }

    @ParameterizedTest
    @CsvSource({"0, 30", "55, 55"})
    void aFaultStaysAsLongAsAPromiseWaits(int needed, int held) {
        rig.fault.freezing(rig.machines, "node-1");

        var history = run(rig.experiment()
                        .inject(rig.fault.untilServed(Duration.ofSeconds(30)))
                        .promise(new Waiting(Duration.ofSeconds(needed))))
                .history();

        assertThat(Duration.ofNanos(
                        history.healedAt().orElseThrow() - history.injectedAt().orElseThrow()))
                .isBetween(Duration.ofSeconds(held), Duration.ofSeconds(held + 2L));
    }
}
