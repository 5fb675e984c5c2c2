package aeterna.chaos.floor;

import aeterna.chaos.manifest.ManifestModel;
import aeterna.chaos.model.FailureMode;
import aeterna.chaos.model.testbed.NodeTimers;
import aeterna.chaos.yaml.Yaml;
import java.util.Map;

/** Manifests and node timers of the tests here. */
final class Manifest {
    /** Kubernetes' own. */
    static final NodeTimers STOCK = new NodeTimers("stock", Map.of(), Map.of(), Map.of());

    /** Lease renewed every 3 s, looked at every second, missed after 10 s. */
    static final NodeTimers TUNED = new NodeTimers(
            "tuned",
            Map.of("node-monitor-period", "1s", "node-monitor-grace-period", "10s"),
            Map.of("default-unreachable-toleration-seconds", "20"),
            Map.of("nodeLeaseDurationSeconds", "12"));

    private Manifest() {}

    static RecoveryTime recovery(String manifest, NodeTimers timers, FailureMode failureMode) {
        return new Configuration(new ManifestModel(Yaml.parseAll("test", manifest)), timers)
                .formulas()
                .get(0)
                .after(failureMode);
    }
}
