package aeterna.chaos.cluster.k3s;

import static org.assertj.core.api.Assertions.assertThat;

import aeterna.chaos.model.testbed.Image;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class K3sNodesTest {
    /** Testcontainers puts its prefix before names without a registry, before docker.io and before registry.hub.docker.com. */
    @ParameterizedTest
    @CsvSource({
        "aeterna-chaos/node:1a2b,          index.docker.io/aeterna-chaos/node:1a2b",
        "rancher/k3s:v1.33.1-k3s1,         index.docker.io/rancher/k3s:v1.33.1-k3s1",
        "docker.io/rancher/k3s:v1,         index.docker.io/rancher/k3s:v1",
        "mirror.example:5000/rancher/k3s:v1, mirror.example:5000/rancher/k3s:v1"
    })
    void noMirrorIsAskedForAnImageThatTheEngineHas(String reference, String name) {
        assertThat(K3sNodes.imageName(reference).asCanonicalNameString()).isEqualTo(name);
    }

    @Test
    void onlyOurNodesTradeMemoryForCpu() {
        assertThat(K3sNodes.garbageCollection(new Image("node", Image.Flavour.OFFLINE, "node:1")))
                .containsEntry("GOGC", "400");
        assertThat(K3sNodes.garbageCollection(new Image("node", Image.Flavour.REAL, "rancher/k3s:v1")))
                .isEmpty();
    }
}
