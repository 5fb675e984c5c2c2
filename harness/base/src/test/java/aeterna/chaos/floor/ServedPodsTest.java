package aeterna.chaos.floor;

import static org.assertj.core.api.Assertions.assertThat;

import aeterna.chaos.model.FailureMode;
import aeterna.chaos.model.testbed.NodeTimers;
import aeterna.chaos.yaml.Yaml;
import java.util.Optional;
import org.apiguardian.api.API;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Pods behind a Service, poolers, the vector store's peers and the cache, on nodes that are declared silent after 7 s at best. */
class ServedPodsTest {
    private static final String API = """
        apiVersion: apps/v1
        kind: Deployment
        metadata: {name: api}
        spec:
          replicas: 3
          template:
            metadata: {labels: {app: api}}
            spec:
              containers:
                - readinessProbe: {httpGet: {path: /health}, periodSeconds: 5, timeoutSeconds: 3}
        ---
        {apiVersion: v1, kind: Service, metadata: {name: api}, spec: {selector: {app: api}}}
        """;

    private static final String DRAGONFLY = """
        apiVersion: dragonflydb.io/v1alpha1
        kind: Dragonfly
        metadata: {name: cache}
        spec:
          replicas: 2
          tolerations: [{key: node.kubernetes.io/unreachable, operator: Exists, effect: NoExecute}]
        """;

    private static String floor(String manifest, NodeTimers timers, FailureMode failureMode) {
        return Manifest.recovery(manifest, timers, failureMode).least().toString();
    }

    @ParameterizedTest
    @CsvSource({
        "ABRUPT, 0 s",
        "SILENT, 7 s: node marked NotReady 7 s",
        "FROZEN, 7 s: node marked NotReady 7 s",
        "HUNG, 13 s: readiness probe failed 13 s"
    })
    void theOthersServeOnOnceRequestsAvoidTheOneThatIsLost(FailureMode failureMode, String floor) {
        assertThat(floor(API, Manifest.TUNED, failureMode)).isEqualTo(floor);
    }

    @Test
    void theLastReplicaIsReplacedOnceItsNodeIsGivenUp() {
        var alone = API.replace("replicas: 3", "replicas: 1");
        assertThat(floor(alone, Manifest.STOCK, FailureMode.SILENT))
                .isEqualTo("341 s: node marked NotReady 40 s + pod deleted 5 min + pod started 1 s");
        assertThat(floor(alone, Manifest.STOCK, FailureMode.HUNG)).startsWith("never: container killed never");
        var tied = alone.replace("Deployment", "StatefulSet")
                .replace("  template:", "  volumeClaimTemplates: [{}]\n  template:");
        assertThat(floor(tied, Manifest.TUNED, FailureMode.SILENT)).startsWith("never: node marked NotReady 7 s");
    }

    @Test
    void aPoolerThatHangsIsNeverFoundOutByAConnection() {
        var pooler = """
            apiVersion: postgresql.cnpg.io/v1
            kind: Pooler
            metadata: {name: rw}
            spec:
              cluster: {name: pg}
              instances: 2
            """;
        var recovery = Manifest.recovery(pooler, Manifest.TUNED, FailureMode.HUNG);
        assertThat(recovery.least().never()).isTrue();
        assertThat(recovery.least().longestPart().orElseThrow().setting()).contains("tcpSocket");
        var asked = pooler + "  template: {spec: {containers: [{readinessProbe: {exec: {command: [pg_isready]}}}]}}\n";
        assertThat(floor(asked, Manifest.TUNED, FailureMode.HUNG)).isEqualTo("21 s: readiness probe failed 21 s");
    }

    @ParameterizedTest
    @CsvSource({"SILENT, 8300", "FROZEN, 9300", "HUNG, 9300"})
    void qdrantsWritesWaitForASilentPeerOnceForEachShardAtWorst(FailureMode failureMode, long leastMillis) {
        var recovery = Manifest.recovery("""
            apiVersion: apps/v1
            kind: StatefulSet
            metadata: {name: qdrant}
            spec:
              replicas: 3
              template:
                metadata: {labels: {app: qdrant}}
                spec:
                  containers:
                    - env: [{name: QDRANT__CLUSTER__ENABLED, value: "true"}]
                      readinessProbe: {httpGet: {path: /readyz}, periodSeconds: 2, timeoutSeconds: 2}
            ---
            {apiVersion: v1, kind: Service, metadata: {name: qdrant}, spec: {selector: {app: qdrant}}}
            """, Manifest.TUNED, failureMode);

        assertThat(recovery.least().total().toMillis()).isEqualTo(leastMillis);
        assertThat(recovery.most().total().toMillis()).isEqualTo(28_500);
    }

    @Test
    void dragonflysOperatorWaitsUntilALostMasterIsDeleted() {
        assertThat(floor(DRAGONFLY, Manifest.TUNED, FailureMode.ABRUPT)).isEqualTo("0 s");
        assertThat(floor(DRAGONFLY, Manifest.TUNED, FailureMode.SILENT)).startsWith("never");
        assertThat(floor(
                        DRAGONFLY.replace("NoExecute}", "NoExecute, tolerationSeconds: 3}"),
                        Manifest.TUNED,
                        FailureMode.SILENT))
                .isEqualTo("10 s: node marked NotReady 7 s + pod deleted 3 s");
    }

    @Test
    void settingsThatCannotBeReadAreTheDefaults() {
        var template = API.replace("periodSeconds: 5", "periodSeconds: '{{ .Values.period }}'");
        assertThat(floor(template, Manifest.TUNED, FailureMode.HUNG)).startsWith("23 s");
    }

    @Test
    void anOperatorsTimeoutReplacesOneThatCannotBeRead() {
        var probe = Probe.ofOperator("liveness", Optional.of(Yaml.parse("test", "timeoutSeconds: $TIMEOUT")));

        assertThat(probe.failed().least().total()).hasSeconds(25);
    }
}
