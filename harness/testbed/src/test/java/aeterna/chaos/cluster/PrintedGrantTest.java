package aeterna.chaos.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import aeterna.chaos.cluster.existing.Grant;
import aeterna.chaos.cluster.existing.Scope;
import aeterna.chaos.cluster.existing.Scope.Removal;
import aeterna.chaos.yaml.Yaml;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

class PrintedGrantTest {
    @Test
    void packetLossNeedsChaosMeshUnderBothNames() {
        for (var name : List.of("packet-loss", "packet-loss[web]", "loss", "loss[web]")) {
            assertThat(Removal.of(List.of(name))).as(name).containsExactly(Removal.DROP);
        }
    }

    /** Names of digits alone, and words that YAML takes for something else, are allowed in Kubernetes. */
    @Test
    void whatAnOwnerAppliesIsWhatKubernetesReads() {
        var schema = KubernetesSchema.read();
        for (var user : List.of("jane@example.com", "group:yes", "system:serviceaccount:007:yes", "\"'\\ {}#")) {
            for (var losses : List.of(List.<String>of(), List.of("kill-pod-abruptly", "isolate-pod", "loss"))) {
                var grant = new Grant(user, new Scope("42", Set.of("null", "1e3"), Removal.of(losses)));
                assertThat(schema.complaints("grant", grant.manifest())).isEmpty();
            }
        }
    }

    @Test
    void aGroupCanGetThePermissions() {
        var scope = new Scope("shop", Set.of(), Removal.of(List.of()));

        assertThat(Yaml.parseAll("grant", new Grant("group:system:testers", scope).manifest()).stream()
                        .flatMap(object -> object.listAt("subjects").stream())
                        .map(subject -> subject.get("kind").text() + " "
                                + subject.get("name").text()))
                .containsOnly("Group system:testers");
        assertThatThrownBy(() -> new Grant("group:", scope)).hasMessage("'group:' names no user and no group");
    }
}
