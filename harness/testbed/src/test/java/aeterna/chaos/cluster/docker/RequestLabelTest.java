package aeterna.chaos.cluster.docker;

import static org.assertj.core.api.Assertions.assertThat;

import aeterna.chaos.cluster.TestbedRequest;
import aeterna.chaos.topology.NodeTimersFile;
import aeterna.chaos.topology.TopologyFile;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;

class RequestLabelTest {
    @Test
    void aTestbedIsFoundAgainByItsShapeAndToldFromOthers() {
        var three = request("three-zones", "tuned");
        var labels = RequestLabel.labels(three, three, RequestLabel.digest(three, "node:1"));
        assertThat(RequestLabel.topology(labels.get(Labels.TOPOLOGY))).isEqualTo(three.topology());
        assertThat(RequestLabel.digest(RequestLabel.asked(labels).orElseThrow(), "node:1"))
                .isEqualTo(labels.get(Labels.REQUEST));
        assertThat(RequestLabel.digest(request("three-zones", "tuned"), "node:1"))
                .isEqualTo(labels.get(Labels.REQUEST));
        assertThat(RequestLabel.digest(request("two-zones", "tuned"), "node:1"))
                .isNotEqualTo(labels.get(Labels.REQUEST));
        assertThat(RequestLabel.digest(request("three-zones", "stock"), "node:1"))
                .isNotEqualTo(labels.get(Labels.REQUEST));
        assertThat(RequestLabel.digest(three, "node:2")).isNotEqualTo(labels.get(Labels.REQUEST));
    }

    @Test
    void theInstallationDoesNotChangeTheDigest() {
        var here = request("src/test/three-workers.yaml", "tuned");
        var elsewhere = new TopologyFile(Path.of("src/test")).read("src/test/three-workers.yaml");

        assertThat(elsewhere.name()).isNotEqualTo(here.topology().name());
        assertThat(RequestLabel.digest(new TestbedRequest("t", elsewhere, here.timers(), "k3s"), ""))
                .isEqualTo(RequestLabel.digest(here, ""));
    }

    private static TestbedRequest request(String topology, String timers) {
        var folder = Path.of("kind-config");
        return new TestbedRequest(
                "t",
                new TopologyFile(folder).read(topology),
                new NodeTimersFile(folder.resolve("node-timers.yaml")).read(timers),
                "k3s");
    }
}
