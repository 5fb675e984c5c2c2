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
                - {name: web, restartCount: %d, state: {running: {startedAt: "2026-01-01T00:05:00Z"}}}
            """;

    private static Optional<RestartedPod> read(String volumes, int restarts) {
        return RestartReader.read(new KubernetesSerialization().unmarshal(POD.formatted(volumes, restarts), Pod.class));
    }

    @ParameterizedTest
    @CsvSource({"1, true", "0, false"})
    void aFirstStartIsNoRestart(int restarts, boolean counts) {
        assertThat(read("", restarts).map(RestartedPod::restarted))
                .isEqualTo(Optional.of(Instant.parse("2026-01-01T00:05:00Z")).filter(_ -> counts));
    }

    @ParameterizedTest
    @CsvSource({
        "'{emptyDir: {}}', NODE",
        "'{hostPath: {path: /data}}', NODE",
        "'{emptyDir: {}}, {persistentVolumeClaim: {claimName: data}}', CLAIM",
        "'{configMap: {name: web}}', CONTAINER"
    })
    void aPodWithAClaimKeepsItsDataThere(String volumes, RestartedPod.PodStorage storage) {
        assertThat(read(volumes, 1).map(RestartedPod::storage)).contains(storage);
    }
}
