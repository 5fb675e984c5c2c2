package aeterna.chaos.cluster.docker;

import static org.assertj.core.api.Assertions.assertThat;

import aeterna.chaos.cluster.TestbedRequest;
import aeterna.chaos.fakes.FakePrograms;
import aeterna.chaos.process.EngineAddress;
import aeterna.chaos.topology.NodeTimersFile;
import aeterna.chaos.topology.TopologyFile;
import com.github.dockerjava.api.model.Bind;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.testcontainers.shaded.com.github.dockerjava.core.command.CreateContainerCmdImpl;

class NodeContainerTest {
    @Test
    void theSharedVolumeIsMountedByItsName() {
        var topology = new TopologyFile(Path.of("kind-config")).read("two-zones");
        var engine = EngineAddress.of(new FakePrograms(), Map.of("DOCKER_HOST", "tcp://127.0.0.1:1"));
        var container = new NodeContainer(
                new TestbedRequest(
                        "bed",
                        topology,
                        new NodeTimersFile(Path.of("kind-config/node-timers.yaml")).read("tuned"),
                        "k3s"),
                new Addresses("172.28.3", engine),
                Map.of(),
                6443,
                new SharedStorage.SharedVolume("shared", "/var/lib/docker/volumes/shared/_data"));
        var create = new CreateContainerCmdImpl(command -> null, null, "node:1");

        container.identify(create, topology.controlPlane());

        assertThat(create.getHostConfig().getBinds()).extracting(Bind::getPath).containsExactly("shared");
    }
}
