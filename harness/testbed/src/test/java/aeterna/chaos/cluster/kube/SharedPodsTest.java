package aeterna.chaos.cluster.kube;

import static org.assertj.core.api.Assertions.assertThat;

import aeterna.chaos.cluster.state.PodListener;
import aeterna.chaos.cluster.state.PodStatus;
import aeterna.chaos.cluster.state.PodView;
import aeterna.chaos.cluster.state.Subscription;
import aeterna.chaos.fakes.FakeCluster;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class SharedPodsTest {
    private final FakeCluster cluster = new FakeCluster();
    private final List<String> events = new ArrayList<>();
    private boolean broken;

    private final SharedPods shared = new SharedPods(namespace -> {
        events.add("open");
        return new PodView() {
            @Override
            public Optional<List<PodStatus>> now() {
                return broken ? Optional.empty() : Optional.of(cluster.pods());
            }

            @Override
            public Subscription watchPods(PodListener listener) {
                return () -> {};
            }

            @Override
            public void close() {
                events.add("close");
            }
        };
    });

    @Test
    void oneWatchServesAllListenersAndEndsWithTheLast() {
        var first = shared.listen("shop", null);
        var second = shared.listen("shop", null);
        first.close();
        first.close();
        assertThat(events).containsExactly("open");

        second.close();
        shared.listen("shop", null);
        assertThat(events).containsExactly("open", "close", "open");
    }

    @Test
    void answersOnlyFromAWorkingWatch() {
        var web = cluster.pod("web-1", "node-1", Map.of("app", "web"));
        cluster.pod("db-1", "node-1", Map.of("app", "db"));
        assertThat(shared.matching("shop", Map.of())).isEmpty();

        try (var listening = shared.listen("shop", null)) {
            assertThat(shared.matching("shop", Map.of("app", "web"))).contains(List.of(web));
            broken = true;
            assertThat(shared.matching("shop", Map.of())).isEmpty();
        }
    }
}
