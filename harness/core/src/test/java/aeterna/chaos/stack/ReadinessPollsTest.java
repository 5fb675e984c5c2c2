package aeterna.chaos.stack;

import static org.assertj.core.api.Assertions.assertThat;

import aeterna.chaos.cluster.state.PodStatus;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class ReadinessPollsTest {
    private List<PodStatus> actual = pod(false);
    private List<PodStatus> watched = actual;
    private final ReadinessPolls polls =
            new ReadinessPolls(() -> new Readiness(Map.of(), actual, null, Map.of()), () -> watched);

    private static List<PodStatus> pod(boolean ready) {
        return List.of(new PodStatus("shop", "web", "node-1", "Running", ready, false, "uid", 0, "", Map.of(), "", ""));
    }

    private boolean steady() {
        return polls.next().look(List.of()).steady();
    }

    @Test
    void aWatchedRecoveryIsSeenAtOnceAndAPassIsNeverReused() {
        assertThat(steady()).isFalse();
        actual = pod(true);
        watched = actual;
        assertThat(steady()).isTrue();
        actual = pod(false);
        assertThat(steady()).isFalse();
    }

    @Test
    void aLaggingWatchDelaysARecoveryByAtMostFourPolls() {
        assertThat(steady()).isFalse();
        actual = pod(true);
        assertThat(Stream.generate(this::steady).limit(5)).containsExactly(false, false, false, false, true);
    }
}
