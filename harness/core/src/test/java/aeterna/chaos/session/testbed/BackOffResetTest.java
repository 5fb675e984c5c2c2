package aeterna.chaos.session.testbed;

import static org.assertj.core.api.Assertions.assertThat;

import aeterna.chaos.cluster.state.RestartedPod;
import aeterna.chaos.cluster.state.RestartedPod.PodStorage;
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
    private boolean steady = true;
    private boolean replacementsCrash;
    private boolean disturbed;

    private void replicas(String owner, int count) {
        for (var i = 0; i < count; i++) {
            cluster.pod("web-" + i, "node-1", Map.of());
            cluster.owned("web-" + i, owner);
        }
    }

    private void restarted(String pod, int minutesAgo, PodStorage storage) {
        cluster.restarted.add(new RestartedPod(
                cluster.pods.get(pod), time.wallTime().minus(Duration.ofMinutes(minutesAgo)), storage));
    }

    /** The set-up ended five minutes ago. */
    private boolean reset(Duration startup) throws InterruptedException {
        cluster.evicted = pod -> {
            evictedAt.add(time.since(0).toSeconds());
            var uid = "new-" + evictedAt.size();
            cluster.change(pod, false, false, uid, 0);
            time.at(time.nanos() + startup.toNanos(), () -> {
                cluster.change(pod, true, false, uid, 0);
                if (replacementsCrash) {
                    restarted(pod, 0, PodStorage.CLAIM);
                }
            });
        };
        return new BackOffReset(cluster, time, told::add, () -> disturbed = true)
                .carryOut(time.wallTime().minus(Duration.ofMinutes(5)), () -> steady);
    }

    @ParameterizedTest
    @CsvSource({"20, true, 2", "600, true, 1", "20, false, 1"})
    void aPodIsEvictedOnlyWhenTheLastReplacementServes(int startup, boolean becomesSteady, int evictions)
            throws InterruptedException {
        steady = becomesSteady;
        replicas("StatefulSet/web", 3);
        restarted("web-0", 1, PodStorage.CLAIM);
        restarted("web-1", 9, PodStorage.CLAIM);

        assertThat(reset(Duration.ofSeconds(startup))).isTrue();
        assertThat(evictedAt).isEqualTo(List.of(0L, 20L).subList(0, evictions));
    }

    @Test
    void aPodThatAlwaysCrashesOnceIsGivenUp() throws InterruptedException {
        replicas("StatefulSet/web", 1);
        restarted("web-0", 1, PodStorage.CLAIM);
        replacementsCrash = true;

        assertThat(reset(Duration.ofSeconds(5))).isTrue();
        assertThat(evictedAt).hasSize(2);
        assertThat(told.getLast()).contains("cannot be replaced");
    }

    @Test
    void aPodThatABudgetProtectsStaysAndIsNamed() throws InterruptedException {
        replicas("StatefulSet/web", 1);
        restarted("web-0", 1, PodStorage.CLAIM);
        cluster.protectedPods.add("web-0");

        assertThat(reset(Duration.ZERO)).isFalse();
        assertThat(disturbed).isFalse();
        assertThat(told).singleElement().asString().contains("web-0", "cannot be replaced");
    }

    @Test
    void aRestartThatTheKubeletHasForgottenNeedsNothing() throws InterruptedException {
        replicas("StatefulSet/web", 1);
        restarted("web-0", 11, PodStorage.CLAIM);

        assertThat(reset(Duration.ZERO)).isFalse();
        assertThat(told).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({
        "ReplicaSet/web-1, 1, CONTAINER, 1, true",
        "ReplicaSet/web-1, 1, CONTAINER, 6, false",
        "ReplicaSet/web-1, 2, CONTAINER, 6, true",
        "ReplicaSet/web-1, 2, NODE, 1, true",
        "ReplicaSet/web-1, 1, NODE, 1, false",
        "StatefulSet/web, 3, NODE, 1, false",
        "StatefulSet/web, 3, CONTAINER, 6, false",
        "StatefulSet/web, 1, CLAIM, 6, true",
        "'', 1, CLAIM, 1, false"
    })
    void aPodStaysIfItsReplacementCouldLoseData(
            String owner, int replicas, PodStorage storage, int minutesAgo, boolean replaced)
            throws InterruptedException {
        replicas(owner, replicas);
        restarted("web-0", minutesAgo, storage);

        assertThat(reset(Duration.ZERO)).isEqualTo(replaced);
        assertThat(evictedAt).hasSize(replaced ? 1 : 0);
        assertThat(disturbed).isEqualTo(replaced);
        assertThat(told)
                .singleElement()
                .asString()
                .contains("aeterna/web", replaced ? "replacing" : "cannot be replaced");
    }
}
