package aeterna.chaos.journal;

import static org.assertj.core.api.Assertions.assertThat;

import aeterna.chaos.fakes.FakeCluster;
import aeterna.chaos.fakes.FakeMachines;
import aeterna.chaos.fakes.ForeignTestbed;
import aeterna.chaos.fakes.LeftContainers;
import aeterna.chaos.model.testbed.Residue;
import java.util.List;
import org.junit.jupiter.api.Test;

class ResidueAuditTest {
    private final FakeCluster cluster = new FakeCluster();
    private final FakeMachines machines = new FakeMachines("node-1", "node-2", "node-3");
    private final ResidueAudit residueAudit = new ResidueAudit(cluster.on(machines));

    @Test
    void anUntouchedTestbedHasNone() {
        assertThat(residueAudit.look()).isEmpty();
    }

    @Test
    void whatEngineNodesAndApiShowIsListedTogether() {
        machines.powerOff(List.of("node-1"));
        machines.freeze(List.of("node-2"));
        machines.cutOff(List.of("node-3"));
        cluster.nodeTraces.add(new Residue(Residue.Kind.QUEUE, "node-2", "tbf ae7e: on eth0"));
        cluster.traces.add(new Residue(Residue.Kind.CORDON, "node-3", "takes no new pods"));
        assertThat(residueAudit.look())
                .extracting(Residue::toString)
                .containsExactly(
                        "node-1: power: the node is powered off",
                        "node-2: frozen: the entire node",
                        "node-2: queue: tbf ae7e: on eth0",
                        "node-3: cable: the node is disconnected",
                        "node-3: cordon: takes no new pods");
    }

    @Test
    void ofAClusterWithoutPowerOverItsMachinesTheApiAloneIsAsked() {
        cluster.traces.add(new Residue(Residue.Kind.CORDON, "worker", "takes no new pods"));
        assertThat(new ResidueAudit(new ForeignTestbed(cluster)).look())
                .extracting(Residue::toString)
                .containsExactly("worker: cordon: takes no new pods");
    }

    @Test
    void theContainerOfALoadIsListed() {
        assertThat(new ResidueAudit(new LeftContainers().beside(cluster.on(machines))).look())
                .singleElement()
                .asString()
                .contains("0123456789ab (k6)");
    }
}
