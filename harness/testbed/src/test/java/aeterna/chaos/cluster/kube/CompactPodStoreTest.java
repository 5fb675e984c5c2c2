package aeterna.chaos.cluster.kube;

import static org.assertj.core.api.Assertions.assertThat;

import aeterna.chaos.cluster.state.PodStatus;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import org.junit.jupiter.api.Test;

class CompactPodStoreTest {
    @Test
    void aStoredPodStillShowsTheBuildsOfItsStartedContainers() {
        var pod = new KubernetesSerialization().unmarshal("""
            apiVersion: v1
            kind: Pod
            metadata: {name: web, namespace: shop, uid: a}
            spec:
              initContainers: [{name: migrate, image: "shop:dev"}]
              containers: [{name: web, image: "shop:new"}]
            status:
              phase: Pending
              initContainerStatuses: [{name: migrate, imageID: "shop@sha256:1", restartCount: 0, ready: false, state: {running: {}}}]
              containerStatuses: [{name: web, imageID: "", restartCount: 0, ready: false, state: {waiting: {reason: PodInitializing}}}]
            """, Pod.class);
        var store = new CompactPodStore();

        store.put("shop/web", pod);

        assertThat(PodReader.status(store.get("shop/web")).containers())
                .containsExactly(new PodStatus.StartedContainer("migrate", "shop:dev", "shop@sha256:1"));
    }
}
