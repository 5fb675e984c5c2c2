package aeterna.chaos.bench;

import static org.assertj.core.api.Assertions.assertThat;

import aeterna.chaos.session.CustomRequest;
import aeterna.chaos.session.ExistingCluster;
import aeterna.chaos.stackfile.StackFile;
import aeterna.chaos.time.Timekeeper;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A small cluster, in this process; how long anything takes is not looked at. */
class ExistingClusterBenchTest {
    @TempDir
    private Path folder;

    @Test
    void allPodsAreSeenAndEveryChangeIsHeard() throws IOException {
        var stack = Files.writeString(folder.resolve("stack.yaml"), """
            stack: shop
            clients: {web: {http: "web:80/"}}
            promises: {served again within: 30s, redundant again within: 3m}
            """);
        var pods = new ArrayList<Integer>();
        try (var server = new SimulatedNodes(60)) {
            var kubeconfig = Files.writeString(folder.resolve("config"), server.kubeconfig());
            var cluster =
                    new ExistingCluster("bench", Map.of("KUBECONFIG", kubeconfig.toString()), Timekeeper.system());
            var request = new CustomRequest(StackFile.read(stack), List.of())
                    .in(new CustomRequest.ClusterRequest("bench", "none"));
            var measured = new ExistingClusterBench(
                            any -> cluster.find(request),
                            testbed -> pods.add(testbed.cluster()
                                    .pods(ManyNodes.NAMESPACE, Map.of())
                                    .size()),
                            Timekeeper.system(),
                            System.out)
                    .measure(server, 60);
            assertThat(measured)
                    .containsEntry("nodes", 60.0)
                    .containsKeys("known_s", "victims_s", "change_s", "memory_mib");
            assertThat(measured.get("requests")).isPositive();
            assertThat(server.lists)
                    .as("for all looks and for whoever listens: once, in parts")
                    .containsExactly("500", "500");
        }
        assertThat(pods).containsExactly(600, 600);
    }

    @Test
    void requestsOverlapAsTheAuditLogSays() {
        var line = "{\"verb\":\"%s\",\"requestReceivedTimestamp\":\"2026-01-01T00:00:0%s.000000Z\","
                + "\"stageTimestamp\":\"2026-01-01T00:00:0%s.000000Z\"}";
        assertThat(FilledApiServer.mostAtOnce(Stream.of(
                        line.formatted("list", 1, 3),
                        line.formatted("get", 2, 4),
                        line.formatted("get", 3, 5),
                        line.formatted("watch", 1, 9))))
                .isEqualTo(2);
    }

    @ParameterizedTest
    @CsvSource({"victims_s, 1.1", "change_s, 1.1", "requests, 6", "memory_mib, 513"})
    void eachLimitCanBeMissed(String what, double tooMuch) {
        var measured = new HashMap<>(Map.of("victims_s", 1.0, "change_s", 1.0, "requests", 5.0, "memory_mib", 512.0));
        assertThat(ExistingClusterBench.withinLimits(measured)).isTrue();
        measured.put(what, tooMuch);
        assertThat(ExistingClusterBench.withinLimits(measured)).isFalse();
    }
}
