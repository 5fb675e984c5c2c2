package aeterna.chaos.session.parts;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import aeterna.chaos.cluster.ObjectId;
import aeterna.chaos.cluster.Testbed;
import aeterna.chaos.fakes.FakeCluster;
import aeterna.chaos.fakes.FakeTestbed;
import aeterna.chaos.fakes.FakeTime;
import aeterna.chaos.model.Progress;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

class VersionRemovalTest {
    private final FakeCluster cluster = new FakeCluster();
    private final Testbed testbed = new FakeTestbed(null, Set.of(), () -> "", () -> cluster);

    private ObjectId created(String kind, String name, int year) {
        cluster.objects.put(
                kind + "/" + name, "{\"metadata\": {\"creationTimestamp\": \"" + year + "-01-01T00:00:00Z\"}}");
        return new ObjectId("v1", kind, "", name);
    }

    @Test
    void whatTheStackCreatedIsDeletedAndWhatTheClusterHadStays() {
        created("Namespace", "shop", 2020);
        var outside = List.of(created("Namespace", "database", 2020), created("Namespace", "kube-system", 2019));
        new VersionRemoval("shop", outside).from(testbed, new FakeTime(), Progress.none());
        assertThat(cluster.acts).containsExactly("delete namespace shop", "delete namespace database");
    }

    @Test
    void aRemainingObjectThatOnlyOneVersionDeclaresIsRefused() {
        var version = new VersionRemoval("shop", List.of(created("PersistentVolume", "data", 2019)));
        version.requireNoneLeftFor(version, testbed);
        assertThatThrownBy(() -> version.requireNoneLeftFor(new VersionRemoval("shop", List.of()), testbed))
                .hasMessageContaining("PersistentVolume/data");
    }
}
