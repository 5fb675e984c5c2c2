package aeterna.chaos.cluster.docker;

import static org.assertj.core.api.Assertions.assertThat;

import aeterna.chaos.model.Node;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class CpuSharesTest {
    @Test
    void theControlPlaneAndNodesForDatabasesGoFirst() {
        assertThat(shares(Node.NodeRole.CONTROL_PLANE, Map.of())).isEqualTo(160);
        assertThat(shares(Node.NodeRole.WORKER, Map.of("workload", "database"))).isEqualTo(160);
        assertThat(shares(Node.NodeRole.WORKER, Map.of("workload", "web"))).isEqualTo(80);
        assertThat(shares(Node.NodeRole.WORKER, Map.of())).isEqualTo(80);
    }

    private static int shares(Node.NodeRole role, Map<String, String> labels) {
        return CpuShares.of(new Node("n", role, labels, List.of()));
    }
}
