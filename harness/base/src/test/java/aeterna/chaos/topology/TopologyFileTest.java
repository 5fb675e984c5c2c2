package aeterna.chaos.topology;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import aeterna.chaos.model.Node;
import aeterna.chaos.model.Problem;
import aeterna.chaos.model.Zone;
import aeterna.chaos.model.testbed.TopologyNames;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class TopologyFileTest {
    private final TopologyFile files = new TopologyFile(Path.of("kind-config"));

    @Test
    void threeZonesHaveTwoNodesEachAndAControlPlaneOutside() {
        var topology = files.read("three-zones");
        assertThat(topology.zones()).extracting(Zone::name).containsExactly("zone-a", "zone-b", "zone-c");
        assertThat(topology.zones())
                .allSatisfy(zone -> assertThat(topology.nodesIn(zone)).hasSize(2));
        assertThat(topology.nodesIn(new Zone("zone-b"))).extracting(Node::name).containsExactly("node-3", "node-4");
        assertThat(topology.controlPlane().zone()).isEmpty();
        assertThat(topology.controlPlane().taints())
                .containsExactly("node-role.kubernetes.io/control-plane=:NoSchedule");
        assertThat(topology.apiPort()).isEqualTo(6443);
    }

    @Test
    void aFileInTheWorkspaceHasTheSameNameWhereverTheHarnessIs(@TempDir Path installed) throws IOException {
        var file = Path.of("src/test/three-workers.yaml");
        var name = files.read(file.toString()).name();
        assertThat(new TopologyFile(Files.createDirectory(installed.resolve("kind-config")))
                        .read(file.toAbsolutePath().toString())
                        .name())
                .isEqualTo(name);
        assertThat(List.of(file.toAbsolutePath().toString(), "../team/" + file))
                .allMatch(stored -> TopologyNames.match(stored, name));
        assertThat(List.of("/team/other.yaml", "staging/" + file))
                .noneMatch(stored -> TopologyNames.match(stored, name));
    }

    @Test
    void twoZonesAreThePagesOwnExample() {
        var topology = files.read("two-zones");
        assertThat(topology.workers().stream()
                        .map(node -> node.zone().orElseThrow().name()))
                .containsExactly("zone-a", "zone-b", "zone-a");
    }

    @Test
    void aMistypedNameListsTheOnesThereAre() {
        assertThatThrownBy(() -> files.read("tree-zones"))
                .isInstanceOfSatisfying(
                        Problem.class, problem -> assertThat(problem.remedy()).contains("three-zones", "two-zones"));
    }

    @Test
    void zonesWithNamesOfTheirOwnAreFoundByTheirOrder() {
        var shop = files.read("harness/base/src/test/resources/topologies/web-shop-with-ingress.yaml");
        assertThat(shop.zone("zone-b")).isEqualTo(new Zone("eu-2"));
        assertThat(shop.zone("eu-3")).isEqualTo(new Zone("eu-3"));
        assertThat(shop.zone("zone-d")).isEqualTo(new Zone("zone-d"));
        assertThat(files.read("two-zones").zone("zone-b")).isEqualTo(new Zone("zone-b"));
    }

    @Test
    void whatElseIsInTheFolderDisturbsNoOne(@TempDir Path folder) throws IOException {
        Files.copy(Path.of("kind-config/two-zones.yaml"), folder.resolve("two-zones.yaml"));
        Files.createSymbolicLink(folder.resolve(".#two-zones.yaml"), Path.of("somebody@desk.4711"));
        Files.write(folder.resolve("._two-zones.yaml"), new byte[] {0, 5, 22, 7, -1});
        Files.writeString(folder.resolve("broken.yaml"), "nodes: [");
        Files.writeString(folder.resolve("kustomization.yaml"), "resources: []\n");
        var own = new TopologyFile(folder);
        assertThat(own.names()).containsExactly("broken", "kustomization", "two-zones");
        assertThat(own.read("two-zones")).isEqualTo(files.read("two-zones"));
        assertThatThrownBy(() -> own.read("broken")).hasMessageContaining("broken.yaml:");
    }

    @Test
    void aFileThatIsNotThereIsAnsweredWithTheNearest() {
        assertThatThrownBy(() -> files.read("kind-config/two-zone.yaml"))
                .isInstanceOfSatisfying(
                        Problem.class,
                        problem -> assertThat(problem.remedy()).isEqualTo("Did you mean two-zones.yaml?"))
                .hasMessage("the file kind-config/two-zone.yaml does not exist");
    }

    @Test
    void nodeTimersAreReadByName() {
        var timers = new NodeTimersFile(Path.of("kind-config/node-timers.yaml"));
        assertThat(timers.read("stock").controllerManager()).isEmpty();
        assertThat(timers.read("tuned").controllerManager()).containsEntry("node-monitor-grace-period", "10s");
        assertThatThrownBy(() -> timers.read("tunde"))
                .isInstanceOfSatisfying(
                        Problem.class, problem -> assertThat(problem.remedy()).contains("Did you mean tuned?"));
    }
}
