package aeterna.chaos.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import aeterna.chaos.cluster.state.PodStatus;
import aeterna.chaos.fakes.FakeCluster;
import aeterna.chaos.model.testbed.NodeTimers;
import aeterna.chaos.topology.NodeTimersFile;
import aeterna.chaos.yaml.Yaml;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;

class EffectiveNodeTimersTest {
    private final FakeCluster cluster = new FakeCluster();
    private final EffectiveNodeTimers timers = new EffectiveNodeTimers(cluster);

    @Test
    void whatATestbedWasMadeWithIsReadAgain() {
        var tuned = new NodeTimersFile(Path.of("kind-config/node-timers.yaml")).read("tuned");
        var applied = EffectiveNodeTimers.manifest(tuned);
        assertThat(Yaml.parse("applied", applied).textAt("metadata", "namespace"))
                .contains("kube-system");
        cluster.objects.put("ConfigMap/aeterna-chaos-node-timers", applied);
        assertThat(timers.read()).isEqualTo(tuned);
    }

    @Test
    void withoutRecordedTimersTheControllerManagersFlagsAreRead() {
        var name = "kube-controller-manager-1";
        var labels = Map.of("component", "kube-controller-manager");
        cluster.pods.put(
                name,
                new PodStatus(
                        "kube-system", name, "master", "Running", true, false, name, 0, "10.0.0.1", labels, "", ""));
        cluster.objects.put(
                "Pod/kube-controller-manager-1",
                "{\"spec\":{\"containers\":[{\"command\":[\"kube-controller-manager\",\"--node-monitor-grace-period=16s\"]}]}}");
        assertThat(timers.read())
                .isEqualTo(new NodeTimers("as seen", Map.of("node-monitor-grace-period", "16s"), Map.of(), Map.of()));
    }
}
