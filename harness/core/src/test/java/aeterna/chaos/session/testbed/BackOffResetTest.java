package aeterna.chaos.session.testbed;

import static org.assertj.core.api.Assertions.assertThat;

import aeterna.chaos.cluster.state.RestartedPod;
import aeterna.chaos.fakes.FakeCluster;
import aeterna.chaos.fakes.FakeTime;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class BackOffResetTest {
    private final FakeTime time = new FakeTime();
    private final FakeCluster cluster = new FakeCluster();
    private final List<String> told = new ArrayList<>();
    private final List<Long> evictedAt = new ArrayList<>();

    private void replicas(String owner, int count) {
        for (var i = 0; i < count; i++) {
            cluster.pod("web-" + i, "node-1", Map.of());
            cluster.owned("web-" + i, owner);
        }
    }

    private void restarted(String pod, int minutesAgo, boolean storesOnNode) {
        cluster.restarted.add(new RestartedPod(
                cluster.pods.get(pod), time.wallTime().minus(Duration.ofMinutes(minutesAgo)), storesOnNode));
    }

    private boolean reset(Duration startup) throws InterruptedException {
        cluster.evicted = pod -> {
            evictedAt.add(time.since(0).toSeconds());
            cluster.change(pod, false, false, "new", 0);
            time.at(time.nanos() + startup.toNanos(), () -> cluster.change(pod, true, false, "new", 0));
        };
        return new BackOffReset(cluster, time).carryOut(told::add);
    }

    @ParameterizedTest
    @CsvSource({"20, 2", "600, 1"})
    void aPodIsEvictedOnlyWhenTheLastReplacementIsReady(int startup, int evictions) throws InterruptedException {
        replicas("StatefulSet/web", 3);
        restarted("web-0", 1, false);
        restarted("web-1", 9, false);

        assertThat(reset(Duration.ofSeconds(startup))).isTrue();
        assertThat(evictedAt).isEqualTo(List.of(0L, 20L).subList(0, evictions));
    }

    @Test
    void aRestartThatTheKubeletHasForgottenNeedsNothing() throws InterruptedException {
        replicas("StatefulSet/web", 1);
        restarted("web-0", 11, false);

        assertThat(reset(Duration.ZERO)).isFalse();
        assertThat(told).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({
        "ReplicaSet/web-1, 1, false, true",
        "ReplicaSet/web-1, 2, true, true",
        "ReplicaSet/web-1, 1, true, false",
        "StatefulSet/web, 3, true, false",
        "'', 1, false, false"
    })
    void aPodStaysIfItsReplacementCouldLoseData(String owner, int replicas, boolean storesOnNode, boolean replaced)
            throws InterruptedException {
        replicas(owner, replicas);
        restarted("web-0", 1, storesOnNode);

        assertThat(reset(Duration.ZERO)).isEqualTo(replaced);
        assertThat(evictedAt).hasSize(replaced ? 1 : 0);
        assertThat(told).singleElement().asString().contains("aeterna/web-0", replaced ? "replacing" : "is delayed");
    }
}
