package aeterna.chaos.cluster.existing;

import static org.assertj.core.api.Assertions.assertThat;

import aeterna.chaos.cluster.state.PodListener;
import aeterna.chaos.cluster.state.PodStatus;
import aeterna.chaos.session.CustomRequest;
import aeterna.chaos.session.ExistingCluster;
import aeterna.chaos.stackfile.StackFile;
import aeterna.chaos.time.Timekeeper;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class LargeClusterTest {
    @Test
    void podsAreListedOnceInPagesAndThenWatched(@TempDir Path directory) throws Exception {
        var stack = Files.writeString(directory.resolve("stack.yaml"), """
                stack: shop
                clients: {web: {http: "web:80/"}}
                promises: {recoveryTime: 30s, redundancyTime: 3m}
                """);
        var request = new CustomRequest(StackFile.read(stack), List.of())
                .in(new CustomRequest.ClusterRequest("bench", "none"));
        var unready = new LinkedBlockingQueue<String>();
        try (var server = new SimulatedNodes(60)) {
            var kubeconfig = Files.writeString(directory.resolve("config"), server.kubeconfig());
            var cluster =
                    new ExistingCluster("bench", Map.of("KUBECONFIG", kubeconfig.toString()), Timekeeper.system());
            try (var testbed = cluster.find(request)) {
                assertThat(testbed.cluster().pods(SimulatedNodes.NAMESPACE, Map.of()))
                        .hasSize(600);
                try (var watch = testbed.cluster().watchPods(SimulatedNodes.NAMESPACE, new UnreadyPods(unready))) {
                    server.change(7);
                    assertThat(unready.poll(1, TimeUnit.MINUTES)).isEqualTo("app-7-5f-7");
                }
                assertThat(testbed.cluster().pods(SimulatedNodes.NAMESPACE, Map.of()))
                        .hasSize(600);
            }
            assertThat(server.lists).containsExactly("500", "500");
        }
    }

    private record UnreadyPods(Queue<String> names) implements PodListener {
        @Override
        public void seen(PodStatus pod) {
            if (!pod.ready()) {
                names.add(pod.name());
            }
        }

        @Override
        public void gone(PodStatus pod) {
            names.add(pod.name() + " is gone");
        }

        @Override
        public void missed(String why) {
            names.add(why);
        }
    }
}
