package aeterna.chaos.process;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import aeterna.chaos.fakes.FakePrograms;
import aeterna.chaos.model.Problem;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class EngineAddressTest {
    private final FakePrograms programs = new FakePrograms().installed("docker");

    @TempDir
    private Path folder;

    @ParameterizedTest
    @CsvSource({
        // DOCKER_HOST, where that is, where its published ports are
        "unix:///run/user/1000/docker.sock, unix:///run/user/1000/docker.sock, 127.0.0.1",
        "unix:///home/Zoë/docker.sock,      unix:///home/Zoë/docker.sock,      127.0.0.1",
        "tcp://docker:2375,                 tcp://docker:2375,                 docker",
        "tcp://docker,                      tcp://docker:2375,                 docker",
        "tcp://127.0.0.1:2375,              tcp://127.0.0.1:2375,              127.0.0.1",
        "tcp://localhost:2375,              tcp://localhost:2375,              127.0.0.1",
        "tcp://10.1.2.3:2375/,              tcp://10.1.2.3:2375,               10.1.2.3"
    })
    void dockerHostCountsMost(String variable, String uri, String host) {
        var engine = EngineAddress.of(programs, Map.of("DOCKER_HOST", variable, "DOCKER_CONTEXT", "other"));
        assertThat(engine.uri()).hasToString(uri);
        assertThat(engine.host()).isEqualTo(host);
        assertThat(engine).hasToString(uri + " (DOCKER_HOST)");
        assertThat(programs.commands()).isEmpty();
    }

    @Test
    void aContextLeadsWhereDockerGoes() throws IOException {
        var certificates = Files.createDirectories(folder.resolve("my tls/docker"));
        programs.prints("docker context inspect", "far\ntcp://build.example:2376\n" + certificates.getParent());
        assertThat(EngineAddress.of(programs, Map.of()).certificates()).isEmpty();

        Files.createFile(certificates.resolve("ca.pem"));
        var far = EngineAddress.of(programs, Map.of());
        assertThat(far).hasToString("tcp://build.example:2376 (the Docker context far)");
        assertThat(far.certificates()).contains(certificates);
        assertThat(far.elsewhere()).isTrue();

        programs.prints("docker context inspect", "default\nunix:///var/run/docker.sock\n<IN MEMORY>");
        assertThat(EngineAddress.of(programs, Map.of())).hasToString("unix:///var/run/docker.sock");
    }

    /** Podman's own docker command has contexts of another kind, or none and is silent about it. */
    @Test
    void podmanTellsItsSocket() {
        programs.prints("docker info --format {{.Host.RemoteSocket.Path}}", "/run/user/1000/podman/podman.sock");
        var socket = "unix:///run/user/1000/podman/podman.sock (Podman)";
        programs.fails("docker context inspect", "Error: template: can't evaluate field Endpoints");
        assertThat(EngineAddress.of(programs, Map.of())).hasToString(socket);
        programs.prints("docker context inspect", "");
        assertThat(EngineAddress.of(programs, Map.of())).hasToString(socket);
    }

    @Test
    void whatOnlyDockerItselfCanReachIsNamed() {
        programs.fails("docker", "context \"nope\": context not found");
        assertThatThrownBy(() -> EngineAddress.of(programs, Map.of()))
                .isInstanceOf(Problem.class)
                .hasMessage("the docker CLI cannot resolve its context: context \"nope\": context not found");
        for (var unreachable : new String[] {
            "ssh://me@build.example", "tcp://docker_engine:2375", "docker:2375", "unix:///home/Li Wei/docker.sock"
        }) {
            assertThatThrownBy(() -> EngineAddress.of(programs, Map.of("DOCKER_HOST", unreachable)))
                    .isInstanceOf(Problem.class)
                    .hasMessageContaining(unreachable + " (DOCKER_HOST) is reachable only through the docker CLI");
        }
    }

    /** In a container that uses the engine of its machine, published ports are at that machine's address. */
    @Test
    void whoKnowsBetterSaysWherePortsAre() {
        var inside = EngineAddress.of(programs, Map.of("TESTCONTAINERS_HOST_OVERRIDE", "host.docker.internal"));
        assertThat(inside.host()).isEqualTo("host.docker.internal");
        assertThatThrownBy(inside::published).hasMessageContaining(EngineAddress.BIND_ADDRESS);
        var usual = Map.of("DOCKER_HOST", "tcp://docker:2375", "TESTCONTAINERS_HOST_OVERRIDE", "127.0.0.1");
        assertThat(EngineAddress.of(programs, usual).host()).isEqualTo("docker");
    }

    @Test
    void portsLeaveTheLoopbackInterfaceOnlyForAnExplicitAddress() {
        assertThat(bound("tcp://docker", "10.1.2.3").published()).isEqualTo("10.1.2.3");
        assertThat(bound("tcp://localhost", "0.0.0.0").published()).isEqualTo("127.0.0.1");
        for (var invalid : new String[] {"", "all", "10.1.2", "10.1.2.3.", "10.1.2.256"}) {
            assertThatThrownBy(bound("tcp://docker", invalid)::published).isInstanceOf(Problem.class);
        }
    }

    private EngineAddress bound(String daemon, String address) {
        return EngineAddress.of(programs, Map.of("DOCKER_HOST", daemon, EngineAddress.BIND_ADDRESS, address));
    }

    @Test
    void anEmptyVariableSaysNothing() {
        assertThat(Environment.said(Map.of("DOCKER_HOST", "", "HOME", "/home/me", "CI", " ")))
                .isEqualTo(Map.of("HOME", "/home/me"));
    }
}
