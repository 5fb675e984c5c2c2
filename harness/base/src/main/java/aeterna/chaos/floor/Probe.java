package aeterna.chaos.floor;

import aeterna.chaos.manifest.ContainerProbe;
import aeterna.chaos.manifest.PodController;
import aeterna.chaos.model.Stage;
import aeterna.chaos.yaml.Yaml;
import java.time.Duration;
import java.util.Optional;

/**
 * How a kubelet notices that a container hangs.
 *
 * @param name {@code readiness} or {@code liveness}
 */
record Probe(String name, ContainerProbe settings) {
    /** The first probe of that name in a workload's containers. */
    static Optional<Probe> of(PodController pods, String name) {
        return ContainerProbe.all(pods, name + "Probe").findFirst().map(found -> new Probe(name, found));
    }

    static Probe ofOperator(String name, Optional<Yaml> overrides) {
        return new Probe(name, ContainerProbe.ofOperator(overrides));
    }

    Duration period() {
        return Duration.ofSeconds(settings.period());
    }

    /** Until the failure threshold is reached. */
    RecoveryTime failed() {
        var setting = name + "Probe: periodSeconds " + settings.period() + ", failureThreshold " + settings.failures();
        if (settings.written().has("tcpSocket")) {
            return RecoveryTime.never(
                    name + " probe failed", name + "Probe: tcpSocket, which succeeds even if the process hangs");
        }
        var each = Duration.ofSeconds(Math.max(settings.period(), settings.timeout()));
        var least = Duration.ofSeconds(settings.secondsToNoticeHang());
        return RecoveryTime.takes(name + " probe failed", least, least.plus(each), Stage.DETECT, setting);
    }
}
