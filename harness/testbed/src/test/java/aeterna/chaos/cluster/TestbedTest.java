package aeterna.chaos.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import aeterna.chaos.fakes.FakeCluster;
import aeterna.chaos.fakes.FakeMachines;
import aeterna.chaos.fakes.ForeignTestbed;
import aeterna.chaos.model.Problem;
import java.util.Map;
import java.util.function.Function;
import org.junit.jupiter.api.Test;

class TestbedTest {
    private final Testbed existing = new ForeignTestbed(new FakeCluster());

    @Test
    void anUnsupportedFeatureIsRefusedByName() {
        var features = Map.<Function<Testbed, Object>, String>of(
                Testbed::machines, "node power control",
                Testbed::nodeResidue, "node inspection",
                Testbed::podProcesses, "access to pod processes",
                Testbed::traffic, "network fault injection",
                Testbed::prober, "connection checks from nodes",
                Testbed::strain, "node resource stress",
                Testbed::volumes, "access to pod volumes");
        assertThat(existing.hasMachines()).isFalse();
        features.forEach((feature, name) -> assertThatThrownBy(() -> feature.apply(existing))
                .isInstanceOf(Problem.class)
                .hasMessage("the testbed staging (foreign) does not support " + name));
    }

    @Test
    void addressesComeFromThePublishedPorts() {
        var testbed = new FakeCluster().on(new FakeMachines("node-1"));
        assertThat(testbed.address(30080)).isEqualTo("127.0.0.1:1");
        assertThatThrownBy(() -> testbed.address(29999))
                .isInstanceOf(Problem.class)
                .hasMessageContaining("does not publish node port 29999");
    }
}
