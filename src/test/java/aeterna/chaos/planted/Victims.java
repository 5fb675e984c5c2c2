package aeterna.chaos.planted;

import static org.assertj.core.api.Assertions.assertThat;

import aeterna.chaos.cluster.Testbed;
import aeterna.chaos.fakes.SampleTargets;
import aeterna.chaos.fault.Targets;
import aeterna.chaos.model.Target;
import aeterna.chaos.model.Zone;
import aeterna.chaos.model.testbed.Image;
import aeterna.chaos.stack.Selection;
import aeterna.chaos.time.Timekeeper;
import java.time.Duration;
import java.util.Comparator;
import java.util.Map;
import java.util.Optional;

/** Two small pods that faults are tried on, one of them with a volume: they run on every testbed, however slow. */
final class Victims {
    static final String NAMESPACE = "chaos-victims";

    private static final Duration STARTS = Duration.ofMinutes(5);

    private Victims() {}

    /** Makes them, unless they are there, and waits for them. */
    static void start(Testbed testbed, Map<String, Image> images, Timekeeper time) {
        testbed.cluster().apply("""
                    apiVersion: v1
                    kind: Namespace
                    metadata: {name: %1$s}
                    ---
                    apiVersion: apps/v1
                    kind: Deployment
                    metadata: {name: worker, namespace: %1$s}
                    spec:
                      selector: {matchLabels: {app: worker}}
                      template:
                        metadata: {labels: {app: worker}}
                        spec:
                          terminationGracePeriodSeconds: 0
                          containers: [{name: main, image: "%2$s", command: [sleep, "1000000"]}]
                    ---
                    apiVersion: apps/v1
                    kind: StatefulSet
                    metadata: {name: keeper, namespace: %1$s}
                    spec:
                      serviceName: keeper
                      selector: {matchLabels: {app: keeper}}
                      template:
                        metadata: {labels: {app: keeper}}
                        spec:
                          terminationGracePeriodSeconds: 0
                          containers:
                            - name: main
                              image: "%2$s"
                              command: [sh, -c, "sleep 1000000; true"]
                              volumeMounts: [{name: data, mountPath: /data}]
                      volumeClaimTemplates:
                        - metadata: {name: data}
                          spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 16Mi}}}
                    """.formatted(NAMESPACE, images.get("busybox").reference()));
        assertThat(time.eventually(STARTS, () -> ready(testbed)))
                .as("the victims run")
                .isTrue();
    }

    private static boolean ready(Testbed testbed) {
        return new Selection(testbed.cluster(), NAMESPACE, Map.of()).alive().size() == 2;
    }

    /** Whom of them, and of the testbed, every kind of fault is tried on: the last of the largest zones, and another. */
    static SampleTargets aims(Testbed testbed) {
        var targets = Targets.on(testbed);
        var topology = testbed.topology();
        var zones = topology.zones().stream()
                .sorted(Comparator.comparing(zone -> topology.nodesIn(zone).size()))
                .map(Zone::name)
                .toList();
        var keeper = pod(testbed, "keeper");
        return new SampleTargets(
                pod(testbed, "worker"),
                keeper,
                targets.nodeOf(keeper),
                targets.zone(zones.getLast()),
                targets.zone(zones.get(0)),
                "main",
                "/data",
                "sleep");
    }

    private static Target pod(Testbed testbed, String app) {
        return new Selection(testbed.cluster(), NAMESPACE, Map.of("app", app)).every(app, failure -> Optional.empty());
    }
}
