package aeterna.chaos.cluster.docker;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import aeterna.chaos.cluster.docker.testbed.NewTestbed;
import aeterna.chaos.fakes.FakePrograms;
import aeterna.chaos.model.Problem;
import aeterna.chaos.process.EngineAddress;
import com.github.dockerjava.api.model.Container;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.ServiceLoader;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.testcontainers.dockerclient.DockerClientProviderStrategy;
import tools.jackson.databind.json.JsonMapper;

class DockerEngineTest {
    private static final URI LOCAL = URI.create("unix:///var/run/docker.sock");

    @TempDir
    private Path folder;

    @Test
    void anEngineThatWasNamedIsNeverReplacedByTheLocalOne() {
        var named = at(Map.of("DOCKER_HOST", "tcp://10.0.0.1:2375"));
        assertThatThrownBy(() -> DockerEngine.requireSame(named, LOCAL))
                .isInstanceOf(Problem.class)
                .hasMessage("cannot connect to Docker at tcp://10.0.0.1:2375 (DOCKER_HOST)");
        DockerEngine.requireSame(named, URI.create("tcp://10.0.0.1:2375/"));
        DockerEngine.requireSame(at(Map.of()), LOCAL);
    }

    @Test
    void oneSocketMayHaveSeveralNames() throws IOException {
        var socket = Files.createFile(folder.resolve("podman.sock"));
        var link = Files.createSymbolicLink(folder.resolve("docker.sock"), socket);
        DockerEngine.requireSame(at(Map.of("DOCKER_HOST", "unix://" + link)), URI.create("unix://" + socket));
    }

    /** A testbed would be made anew each time, as if it were of other images. */
    @Test
    void podmanListsImagesByLongerNames() {
        var ours = List.of("aeterna-chaos/node:1", "docker.io/rancher/k3s:2");
        for (var listed :
                List.of("aeterna-chaos/node:1", "localhost/aeterna-chaos/node:1", "docker.io/rancher/k3s:2")) {
            assertThat(DockerEngine.madeOf(ours, of(listed))).as(listed).isTrue();
        }
        assertThat(DockerEngine.madeOf(ours, of("aeterna-chaos/node:11"))).isFalse();
        assertThat(DockerEngine.madeOf(ours, of("my-aeterna-chaos/node:1"))).isFalse();
    }

    @Test
    void podmanNeedsControlGroupsOfVersionTwo() {
        assertThatThrownBy(() -> NewTestbed.requirePrivateCgroups(true, "1")).isInstanceOf(Problem.class);
        NewTestbed.requirePrivateCgroups(true, "2");
        NewTestbed.requirePrivateCgroups(false, "1");
    }

    private static Container of(String image) {
        return JsonMapper.shared().readValue("{\"Image\": \"" + image + "\"}", Container.class);
    }

    /** By itself it would take the one that it remembers from another project, or the usual socket. */
    @Test
    void testcontainersGoesWhereTheDockerCommandGoes() {
        var context = new SameEngine(() -> at(Map.of("DOCKER_HOST", "tcp://engine.example")));
        assertThat(context.getTransportConfig().getDockerHost()).isEqualTo(URI.create("tcp://engine.example:2375"));
        assertThat(context.getTransportConfig().getSslConfig()).isNull();
        assertThat(ServiceLoader.load(DockerClientProviderStrategy.class))
                .filteredOn(strategy -> strategy instanceof SameEngine)
                .hasSize(1);
        assertThat(context.getPriority()).isEqualTo(Integer.MAX_VALUE);
        assertThat(context.isPersistable()).isFalse();
    }

    private static EngineAddress at(Map<String, String> environment) {
        return EngineAddress.of(new FakePrograms(), environment);
    }
}
