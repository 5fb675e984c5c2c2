package aeterna.chaos.cluster.docker.testbed;

import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import aeterna.chaos.cluster.NodeProcesses;
import aeterna.chaos.cluster.PodProcesses;
import aeterna.chaos.fakes.FakeWorld;
import aeterna.chaos.model.Place;
import aeterna.chaos.model.Problem;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class VisiblePodsTest {
    private final FakeWorld world = new FakeWorld();

    /** The world's processes, without those of one node's pods: they are in control groups of the machine below. */
    private record Elsewhere(PodProcesses all, String node) implements PodProcesses {
        @Override
        public Map<String, NodeProcesses> look() {
            var seen = new TreeMap<>(all.look());
            seen.computeIfPresent(node, (name, there) -> new NodeProcesses(there.all(), Map.of(), Map.of(), Map.of()));
            return seen;
        }

        @Override
        public void kill(String node, String podUid) {}

        @Override
        public void killContainer(Place pod, String container) {}

        @Override
        public void freeze(Place pod, String container, String program) {}

        @Override
        public void thaw(Place pod) {}
    }

    @Test
    void podsWhoseProcessesAreNotTheirMachinesAreADefectOfTheSetUp() {
        assertThatCode(new VisiblePods(world, world.podProcesses())::require).doesNotThrowAnyException();
        assertThatThrownBy(new VisiblePods(world, new Elsewhere(world.podProcesses(), "node-3"))::require)
                .isInstanceOf(Problem.class)
                .hasMessageContaining("on node-3")
                .hasMessageNotContaining("node-2");
    }

    @Test
    void aMachineThatIsOffIsNoDefect() {
        world.machines().powerOff(List.of("node-3"));

        assertThatCode(new VisiblePods(world, world.podProcesses())::require).doesNotThrowAnyException();
    }
}
