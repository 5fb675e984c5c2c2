package aeterna.chaos.session.testbed;

import static org.assertj.core.api.Assertions.assertThat;

import aeterna.chaos.cluster.Testbed;
import aeterna.chaos.fakes.FakeCluster;
import aeterna.chaos.fakes.FakeMachines;
import aeterna.chaos.fakes.FakeProvider;
import aeterna.chaos.fakes.FakeTime;
import aeterna.chaos.fakes.ForeignTestbed;
import aeterna.chaos.model.Problem;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class CreatedResourcesTest {
    private final Problem unsteady = new Problem("the stack was not steady", "Fix it.");

    private final FakeCluster cluster = new FakeCluster();
    private final Testbed testbed = cluster.on(new FakeMachines("node-1"));
    private final FakeProvider provider = new FakeProvider(testbed);

    @Test
    void aTestbedThatWasStartedIsRemoved() {
        provider.testbed = Optional.empty();
        var failed = fail(false);

        assertThat(provider.acts).containsExactly("down fake");
        assertThat(failed).hasMessage("the stack was not steady");
        assertThat(failed.remedy())
                .isEqualTo("Fix it. The new testbed was removed. Use --keep to keep it for inspection.");
    }

    @Test
    void aStackThatWasStartedIsRemovedFromATestbedThatWasThere() {
        assertThat(fail(false).remedy()).contains("The new stack was removed");
        assertThat(provider.acts).isEmpty();
        assertThat(cluster.acts).containsExactly("delete namespace aeterna");
    }

    @Test
    void whatWasThereBeforeStays() {
        cluster.annotations.put("namespace aeterna", Map.of());
        assertThat(fail(false).remedy()).contains("already existed and were kept");
        assertThat(provider.acts).isEmpty();
        assertThat(cluster.acts).isEmpty();
    }

    @Test
    void whatShallBeKeptForALookStays() {
        provider.testbed = Optional.empty();
        assertThat(fail(true).remedy()).contains("The testbed was kept");
        assertThat(provider.acts).isEmpty();
        assertThat(cluster.acts).isEmpty();
    }

    @Test
    void nothingIsRemovedFromATestbedThatIsNotOurs() {
        var foreign = new ForeignTestbed(cluster);
        var createdResources = CreatedResources.look(provider, "staging", false);
        createdResources.beforeTheStack(foreign, "aeterna", new FakeTime());
        assertThat(((Problem) createdResources.undone(foreign, unsteady)).remedy())
                .isEqualTo("Fix it. Nothing was removed, because this is an existing cluster.");

        provider.testbed = Optional.empty();
        CreatedResources.look(provider, "staging", false).undone(foreign, unsteady);
        assertThat(provider.acts).isEmpty();
        assertThat(cluster.acts).isEmpty();
    }

    @Test
    void aDefectRemovesNothing() {
        provider.testbed = Optional.empty();
        var defect = new IllegalStateException("a defect");
        assertThat(CreatedResources.look(provider, "fake", false).undone(testbed, defect))
                .isSameAs(defect);
        assertThat(provider.acts).isEmpty();
    }

    private Problem fail(boolean keep) {
        var createdResources = CreatedResources.look(provider, "fake", keep);
        createdResources.beforeTheStack(testbed, "aeterna", new FakeTime());
        return (Problem) createdResources.undone(testbed, unsteady);
    }
}
