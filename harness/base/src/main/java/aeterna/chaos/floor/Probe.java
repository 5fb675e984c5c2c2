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

    /** A probe of CloudNativePG's or Dragonfly's operator. Both raise the default timeout. */
    static Probe ofOperator(String name, Optional<Yaml> overrides) {
        var defaults = Yaml.parse(name, "timeoutSeconds: 5");
        var written = overrides.filter(Yaml::isMapping).orElse(defaults);
        var complete = written.numberAt("timeoutSeconds").isPresent() ? written : written.patched(defaults);
        return new Probe(name, new ContainerProbe(complete, complete));
    }

    Duration period() {
        return Duration.ofSeconds(settings.period());
    }

    /** Until the failure threshold is reached. In the best case a probe starts just as the container hangs. */
    RecoveryTime failed() {
        var setting = name + "Probe: periodSeconds " + settings.period() + ", failureThreshold " + settings.failures();
        if (settings.written().has("tcpSocket")) {
            return RecoveryTime.never(
                    name + " probe failed", name + "Probe: tcpSocket, which succeeds even if the process hangs");
        }
        var each = Duration.ofSeconds(Math.max(settings.period(), settings.timeout()));
        var least = each.multipliedBy(settings.failures() - 1L).plusSeconds(settings.timeout());
        return RecoveryTime.takes(name + " probe failed", least, least.plus(each), Stage.DETECT, setting);
    }
}
