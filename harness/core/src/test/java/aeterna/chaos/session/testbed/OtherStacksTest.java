package aeterna.chaos.session.testbed;

import static org.assertj.core.api.Assertions.assertThat;

import aeterna.chaos.cluster.state.PodStatus;
import aeterna.chaos.fakes.FakeCluster;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class OtherStacksTest {
    @Test
    void onlyOtherStacksWithPodsAreNamed() {
        var cluster = new FakeCluster();
        for (var namespace : List.of("shop", "blog", "kube-system")) {
            cluster.pods.put(
                    namespace,
                    new PodStatus(
                            namespace, "web", "node-1", "Running", true, false, namespace, 0, "", Map.of(), "", ""));
        }
        for (var namespace : List.of("shop", "blog", "empty")) {
            cluster.annotations.put("namespace " + namespace, Map.of("aeterna.chaos/profile", namespace));
        }

        assertThat(OtherStacks.notice(cluster, List.of("shop")).orElseThrow())
                .contains("`./chaos kubectl delete namespace blog`");
        assertThat(OtherStacks.notice(cluster, List.of("shop", "blog"))).isEmpty();
    }

    @Test
    void theDefaultNamespaceIsNotOfferedForDeletion() {
        var cluster = new FakeCluster();
        cluster.pod("default", "web", "node-1", Map.of());
        cluster.annotations.put("namespace default", Map.of("aeterna.chaos/profile", "blog"));

        assertThat(OtherStacks.notice(cluster, List.of("shop")).orElseThrow())
                .endsWith("default. Remove the whole testbed with `./chaos down`");
    }

    @Test
    void aNamespaceThatIsBeingDeletedIsNoStack() {
        var cluster = new FakeCluster();
        cluster.pod("blog", "web", "node-1", Map.of());
        cluster.annotations.put("namespace blog", Map.of("aeterna.chaos/profile", "blog"));
        assertThat(OtherStacks.notice(cluster, List.of("shop"))).isPresent();

        cluster.objects.put("Namespace/blog", "{metadata: {deletionTimestamp: '2030-01-01T00:00:00Z'}}");
        assertThat(OtherStacks.notice(cluster, List.of("shop"))).isEmpty();
    }

    @Test
    void onlyANamespaceThatIsBeingDeletedIsAwaited() {
        var cluster = new FakeCluster();
        cluster.objects.put("Namespace/blog", "{metadata: {deletionTimestamp: '2030-01-01T00:00:00Z'}}");
        cluster.objects.put("Namespace/shop", "{metadata: {name: shop}}");

        OtherStacks.awaitDeletion(cluster, List.of("shop", "blog", "new"));

        assertThat(cluster.acts).singleElement().asString().contains("blog");
    }
}
