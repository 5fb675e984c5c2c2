package aeterna.chaos.probe;

import static org.assertj.core.api.Assertions.assertThat;

import aeterna.chaos.cluster.Access;
import aeterna.chaos.cluster.existing.ExistingClusterApi;
import aeterna.chaos.cluster.existing.GuardedCluster;
import aeterna.chaos.model.Op;
import java.io.IOException;
import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

/** All that the probes need passes the guard of a cluster of others. */
class GuardedProbesTest {
    @Test
    void clientsWorkBehindTheGuardAndAreRemoved() throws IOException {
        try (var rig = new ProbeRig()) {
            var asked = (Access) Proxy.newProxyInstance(
                    Access.class.getClassLoader(), new Class<?>[] {Access.class}, (proxy, method, arguments) -> {
                        throw new AssertionError("the owner's rules are about pods that are hit");
                    });
            var guarded =
                    new GuardedCluster(new ExistingClusterApi("staging", Path.of("none"), rig.cluster, asked), "shop");
            try (var probes =
                    new Probes(guarded, ProbeRig.ZONES, "registry/probe:1", "", ProbeMain.DEFAULT_CLIENT_TIMEOUT)) {
                probes.open(() -> List.of(rig.orders()));
                var running = probes.clients(List.of("orders")).start(rig.time, rig.entries::add);
                rig.time.pass(Duration.ofSeconds(3));
                running.stop();
                rig.time.pass(Duration.ofSeconds(5));
                assertThat(rig.ops()).hasSizeGreaterThan(30).allMatch(Op::ok);
                assertThat(rig.voided()).isEmpty();
                running.close();
            }
            assertThat(rig.cluster.acts).last().asString().startsWith("delete apiVersion: batch/v1");
        }
    }
}
