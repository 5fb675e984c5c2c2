package aeterna.chaos.cluster.kube;

import static org.assertj.core.api.Assertions.assertThat;

import aeterna.chaos.cluster.state.PodStartup.ContainerStartup;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import java.time.Duration;
import org.junit.jupiter.api.Test;

class StartupReaderTest {
    @Test
    void aCompletedInitContainerIsLeftOutAndAServerThatExitsHasCrashed() {
        var pod = StartupReader.read(new KubernetesSerialization().unmarshal("""
            apiVersion: v1
            kind: Pod
            metadata: {name: web, namespace: shop, uid: u, creationTimestamp: "2026-01-01T00:00:00Z"}
            spec:
              initContainers: [{name: migrate}]
              containers:
                - name: main
                  env: [{name: DB_HOST, value: store}, {name: DB_USER, value: shop}]
              volumes: [{name: scratch, ephemeral: {}}, {name: data, persistentVolumeClaim: {claimName: files}}]
            status:
              phase: Running
              initContainerStatuses:
                - {name: migrate, restartCount: 1, state: {terminated: {exitCode: 0}}, lastState: {terminated: {exitCode: 1}}}
              containerStatuses:
                - name: main
                  restartCount: 2
                  state: {waiting: {reason: CrashLoopBackOff}}
                  lastState:
                    terminated: {exitCode: 0, reason: Completed, startedAt: "2026-01-01T00:00:10Z", finishedAt: "2026-01-01T00:00:13Z"}
            """, Pod.class));

        assertThat(pod.claims()).containsExactly("web-scratch", "files");
        assertThat(pod.containers()).extracting(ContainerStartup::name).containsExactly("main");
        var main = pod.containers().get(0);
        assertThat(main.addresses()).isEqualTo("store");
        assertThat(main.crash().orElseThrow().ran()).isEqualTo(Duration.ofSeconds(3));
    }
}
