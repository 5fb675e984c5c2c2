package aeterna.chaos.fault.parts;

import static org.assertj.core.api.Assertions.assertThat;

import aeterna.chaos.cluster.Prober;
import aeterna.chaos.cluster.Prober.Dial;
import aeterna.chaos.fakes.FakeWorld;
import aeterna.chaos.fault.parts.Reachability.Route;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

class ReachabilityTest {
    private static final Prober.ProbeResult NOTHING =
            new Prober.ProbeResult(Prober.Reached.TIMEOUT, Duration.ofMillis(500));

    /** A world in which the first so many tries from node-1 get no answer in time. */
    private static final class SlowWorld extends FakeWorld {
        private int late;

        SlowWorld(int late) {
            this.late = late;
        }

        @Override
        public List<ProbeResult> reach(List<Dial> attempts) {
            return attempts.stream()
                    .map(attempt -> attempt.from().node().equals("node-1") && late-- > 0
                            ? NOTHING
                            : super.reach(List.of(attempt)).get(0))
                    .toList();
        }
    }

    private static Set<Route> unexpectedlyDark(int late) {
        var matrix = Reachability.ofNodes(new SlowWorld(late).testbed());
        return matrix.dark(matrix.look(), Set.of());
    }

    @Test
    void oneAnswerThatIsLateIsAskedForAgain() {
        assertThat(unexpectedlyDark(1)).isEmpty();
    }

    @Test
    void aWayThatStaysDarkIsDark() {
        assertThat(unexpectedlyDark(Integer.MAX_VALUE))
                .contains(new Route("node-1", "node-2"))
                .doesNotContain(new Route("node-2", "node-1"));
    }
}
