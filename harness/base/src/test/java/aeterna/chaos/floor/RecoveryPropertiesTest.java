package aeterna.chaos.floor;

import static org.assertj.core.api.Assertions.assertThat;

import aeterna.chaos.manifest.ManifestModel;
import aeterna.chaos.model.FailureMode;
import aeterna.chaos.model.testbed.NodeTimers;
import aeterna.chaos.yaml.Yaml;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** What holds for any settings, tried on many drawn by chance from a fixed seed. */
class RecoveryPropertiesTest {
    private static final int SAMPLES = 300;

    /** Everything that a recovery waits for, and the most that is drawn of it. Intervals between signs of life are no waits. */
    private static final Map<String, Integer> TIMERS = Map.ofEntries(
            Map.entry("failoverDelay", 60),
            Map.entry("lease", 60),
            Map.entry("retry", 10),
            Map.entry("receiver", 60),
            Map.entry("retrieve", 10),
            Map.entry("smart", 200),
            Map.entry("period", 30),
            Map.entry("timeout", 30),
            Map.entry("failures", 6),
            Map.entry("stop", 2000),
            Map.entry("toleration", 300),
            Map.entry("grace", 60),
            Map.entry("tick", 500));

    private static final String MANIFESTS = """
        apiVersion: postgresql.cnpg.io/v1
        kind: Cluster
        metadata: {name: pg}
        spec:
          instances: 3
          failoverDelay: $failoverDelay
          smartShutdownTimeout: $smart
          primaryLease: {leaseDurationSeconds: $lease, retryPeriodSeconds: $retry}
          probes:
            readiness: {periodSeconds: $period, timeoutSeconds: $timeout, failureThreshold: $failures}
            liveness:
              periodSeconds: $period
              timeoutSeconds: $timeout
              failureThreshold: $failures
              terminationGracePeriodSeconds: $stop
          affinity: {tolerations: [{key: node.kubernetes.io/unreachable, tolerationSeconds: $toleration}]}
          postgresql: {parameters: {wal_receiver_timeout: $receivers, wal_retrieve_retry_interval: $retrieves}}
        ---
        apiVersion: apps/v1
        kind: StatefulSet
        metadata: {name: qdrant}
        spec:
          replicas: 3
          template:
            metadata: {labels: {app: qdrant}}
            spec:
              containers:
                - env:
                    - {name: QDRANT__CLUSTER__ENABLED, value: "true"}
                    - {name: QDRANT__CLUSTER__CONSENSUS__TICK_PERIOD_MS, value: "$tick"}
                  readinessProbe:
                    httpGet: {path: /readyz}
                    periodSeconds: $period
                    timeoutSeconds: $timeout
                    failureThreshold: $failures
        ---
        apiVersion: apps/v1
        kind: Deployment
        metadata: {name: api}
        spec:
          replicas: 1
          template:
            metadata: {labels: {app: api}}
            spec:
              tolerations: [{key: node.kubernetes.io/unreachable, tolerationSeconds: $toleration}]
              containers:
                - livenessProbe:
                    httpGet: {path: /live}
                    periodSeconds: $period
                    timeoutSeconds: $timeout
                    failureThreshold: $failures
                    terminationGracePeriodSeconds: $stop
        ---
        apiVersion: dragonflydb.io/v1alpha1
        kind: Dragonfly
        metadata: {name: cache}
        spec: {replicas: 2, tolerations: [{key: node.kubernetes.io/unreachable, tolerationSeconds: $toleration}]}
        ---
        {apiVersion: v1, kind: Service, metadata: {name: qdrant}, spec: {selector: {app: qdrant}}}
        ---
        {apiVersion: v1, kind: Service, metadata: {name: api}, spec: {selector: {app: api}}}
        """;

    private final Random random = new Random(20_261_220);

    private Map<String, Integer> drawn() {
        var settings = new TreeMap<String, Integer>();
        TIMERS.forEach((timer, most) -> settings.put(timer, 1 + random.nextInt(most)));
        return settings;
    }

    private static List<Formula> formulas(Map<String, Integer> settings) {
        var text = MANIFESTS;
        for (var setting : new TreeMap<>(settings).descendingMap().entrySet()) {
            text = text.replace("$" + setting.getKey(), setting.getValue().toString());
        }
        var timers = new NodeTimers(
                "drawn",
                Map.of("node-monitor-grace-period", settings.get("grace") + "s"),
                Map.of(),
                Map.of("nodeLeaseDurationSeconds", "12"));
        var formulas = new Configuration(new ManifestModel(Yaml.parseAll("drawn", text)), timers).formulas();
        assertThat(formulas).hasSize(4);
        return formulas;
    }

    @Test
    void noFloorIsAboveItsCeiling() {
        for (var sample = 0; sample < SAMPLES; sample++) {
            var settings = drawn();
            for (var formula : formulas(settings)) {
                for (var failureMode : FailureMode.values()) {
                    for (var recovery :
                            List.of(formula.after(failureMode), formula.afterFollowerFailure(failureMode))) {
                        assertThat(recovery.least().total())
                                .as("%s, %s, %s", formula.object(), failureMode, settings)
                                .isLessThanOrEqualTo(recovery.most().total());
                    }
                }
            }
        }
    }

    @Test
    void aShorterTimerNeverGivesALongerFloor() {
        for (var sample = 0; sample < SAMPLES; sample++) {
            var settings = drawn();
            var timer = List.copyOf(settings.keySet()).get(sample % settings.size());
            var shorter = new TreeMap<>(settings);
            shorter.put(timer, 1 + random.nextInt(settings.get(timer)));
            var before = formulas(settings);
            var after = formulas(shorter);
            for (var i = 0; i < before.size(); i++) {
                for (var failureMode : FailureMode.values()) {
                    assertThat(after.get(i).after(failureMode).least().total())
                            .as("%s, %s, %s of %s", before.get(i).object(), failureMode, timer, settings)
                            .isLessThanOrEqualTo(
                                    before.get(i).after(failureMode).least().total());
                }
            }
        }
    }
}
