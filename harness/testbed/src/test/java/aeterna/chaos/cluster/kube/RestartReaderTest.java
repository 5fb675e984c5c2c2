package aeterna.chaos.cluster.kube;

import static org.assertj.core.api.Assertions.assertThat;

import aeterna.chaos.cluster.state.RestartedPod;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import java.time.Instant;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RestartReaderTest {
    private static final String POD = """
            apiVersion: v1
            kind: Pod
            metadata: {name: web, namespace: shop, uid: "1"}
            spec: {containers: [{name: web}], volumes: [%s]}
            status:
              phase: Running
              containerStatuses:
                - {name: web, restartCount: 1, state: {running: {startedAt: "2026-01-01T00:05:00Z"}}, lastState: {%s}}
            """;

    private static Optional<RestartedPod> read(String volumes, String lastState) {
        return RestartReader.read(
                new KubernetesSerialization().unmarshal(POD.formatted(volumes, lastState), Pod.class));
    }

    @ParameterizedTest
    @CsvSource({
        "'terminated: {reason: Error}', true",
        "'terminated: {reason: Completed}', true",
        "'terminated: {reason: Unknown}', false",
        "'', false"
    })
    void onlyARestartWithoutItsNodeCounts(String lastState, boolean counts) {
        assertThat(read("", lastState).map(RestartedPod::restarted))
                .isEqualTo(Optional.of(Instant.parse("2026-01-01T00:05:00Z")).filter(_ -> counts));
    }

    @ParameterizedTest
    @CsvSource({
        "'{emptyDir: {}}', true",
        "'{hostPath: {path: /data}}', true",
        "'{emptyDir: {}}, {persistentVolumeClaim: {claimName: data}}', false",
        "'{configMap: {name: web}}', false"
    })
    void aPodWithAClaimKeepsItsDataThere(String volumes, boolean storesOnNode) {
        assertThat(read(volumes, "terminated: {reason: Error}").map(RestartedPod::storesOnNode))
                .contains(storesOnNode);
    }
}
