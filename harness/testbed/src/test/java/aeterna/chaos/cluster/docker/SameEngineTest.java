package aeterna.chaos.cluster.docker;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import mockwebserver3.Dispatcher;
import mockwebserver3.MockResponse;
import mockwebserver3.MockWebServer;
import mockwebserver3.RecordedRequest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Images are made by the docker command and testbeds by Testcontainers: with two engines on a machine, both go to the same. */
class SameEngineTest {
    @TempDir
    private Path folder;

    /** What a command does first, in a process of its own: Testcontainers decides once for each. */
    static final class FirstLook {
        private FirstLook() {}

        public static void main(String[] arguments) {
            System.out.println("containers: " + DockerEngine.ofProcess().containers("nothing"));
        }
    }

    /** An engine that has nothing. */
    private static final class EmptyEngine extends Dispatcher {
        private final List<String> asked = Collections.synchronizedList(new ArrayList<>());

        @Override
        public MockResponse dispatch(RecordedRequest request) {
            var path = request.getUrl().encodedPath().replaceFirst("^/v[0-9.]+", "");
            asked.add(path);
            var answer = Map.of(
                    "/info", "{\"OSType\": \"linux\", \"MemTotal\": 1}",
                    "/version", "{\"Version\": \"28.0\", \"ApiVersion\": \"1.44\"}",
                    "/containers/json", "[]");
            return new MockResponse.Builder()
                    .addHeader("Content-Type", "application/json")
                    .body(answer.getOrDefault(path, "{}"))
                    .build();
        }
    }

    @Test
    void testcontainersFollowsTheDockerContextAndNotItsMemory() throws Exception {
        var docker = folder.resolve("docker");
        Files.writeString(
                folder.resolve(".testcontainers.properties"),
                "docker.client.strategy=org.testcontainers.dockerclient.UnixSocketClientProviderStrategy\n");
        var engine = new EmptyEngine();
        try (var server = new MockWebServer()) {
            server.setDispatcher(engine);
            server.start();
            Files.writeString(
                    docker, "#!/bin/sh\nprintf 'other\\ntcp://127.0.0.1:" + server.getPort() + "\\n<IN MEMORY>\\n'\n");
            assertThat(docker.toFile().setExecutable(true)).isTrue();
            assertThat(firstLook()).contains("containers: []");
        }
        assertThat(engine.asked).contains("/info", "/containers/json");
    }

    private String firstLook() throws Exception {
        var builder = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-XX:TieredStopAtLevel=1",
                        "-Duser.home=" + folder,
                        "-cp",
                        System.getProperty("java.class.path"),
                        FirstLook.class.getName())
                .redirectErrorStream(true);
        builder.environment().clear();
        builder.environment().put("PATH", folder.toString());
        var process = builder.start();
        var said = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        process.waitFor();
        return said;
    }

    @Test
    void bothFrontDoorsNameIt() {
        for (var door : List.of("chaos", "src/test/pom.xml")) {
            assertThat(Path.of(door))
                    .content()
                    .containsPattern("TESTCONTAINERS_DOCKER_CLIENT_STRATEGY[=>]" + SameEngine.class.getName());
        }
    }
}
