package aeterna.chaos.model;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PortMappingTest {
    private static final Topology WANTED = new Topology(
            "wanted",
            6443,
            List.of(
                    new Node("node-0", Node.NodeRole.CONTROL_PLANE, Map.of(), List.of()),
                    new Node("node-1", Node.NodeRole.WORKER, Map.of(Zone.LABEL, "a"), List.of())),
            List.of(new PortMapping(30080, 30080), new PortMapping(30180, 30180), new PortMapping(80, 30001)));

    @ParameterizedTest
    @CsvSource({"6443,6443", "30080,30280", "80,8080", "65500,1088"})
    void aPortThatIsTakenGivesWayByHundreds(int port, int free) {
        var taken = Set.of(30080, 30180, 80, 65500);
        assertThat(PortMapping.free(port, other -> !taken.contains(other))).isEqualTo(free);
    }

    @Test
    void whereNoneIsFreeThatIsSaid() {
        assertThatThrownBy(() -> PortMapping.free(6443, port -> false)).isInstanceOf(Problem.class);
    }

    @Test
    void testbedsBesideEachOtherHavePortsOfTheirOwn() {
        var taken = new HashSet<Integer>();
        for (int testbed = 0; testbed < 5; testbed++) {
            var made = WANTED.onFreePorts(port -> !taken.contains(port));
            assertThat(made.ports()).extracting(PortMapping::containerPort).containsExactly(30080, 30180, 30001);
            assertThat(taken.add(made.apiPort())).isTrue();
            assertThat(made.ports()).allMatch(port -> taken.add(port.hostPort()));
        }
        assertThat(WANTED.onFreePorts(port -> true)).isEqualTo(WANTED);
    }
}
