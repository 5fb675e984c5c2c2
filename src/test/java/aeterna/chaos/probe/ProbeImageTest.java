package aeterna.chaos.probe;

import static org.assertj.core.api.Assertions.assertThat;

import aeterna.chaos.client.EndpointSpec;
import aeterna.chaos.client.EndpointSpec.Protocol;
import aeterna.chaos.client.SqlEndpoint.Login;
import aeterna.chaos.client.TemplateEndpoint.Dialogue;
import aeterna.chaos.client.TestCertificates;
import aeterna.chaos.client.Transport;
import aeterna.chaos.image.Recipes;
import aeterna.chaos.jsonl.JsonText;
import aeterna.chaos.model.Problem;
import aeterna.chaos.workload.ClientWork;
import java.io.BufferedReader;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import mockwebserver3.MockResponse;
import mockwebserver3.MockWebServer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What the recipe puts into the image is enough: nothing else of this program is there when the probe runs. */
class ProbeImageTest {
    private static final Path RECIPE = Path.of("images/offline/probe");
    private static final Pattern MODULES = Pattern.compile("--add-modules (\\S+)");
    private static final Pattern QUOTED = Pattern.compile("\"([^\"]+)\"");

    @TempDir
    private Path folder;

    @Test
    void aProbeRunsOfWhatIsInItsImageAndSpeaksEveryProtocol() throws IOException {
        Recipes.read(Path.of("images")).get("probe").harness().orElseThrow().copyTo(folder.resolve("lib"));
        try (var closing = new ServerSocket(0, 10, InetAddress.getLoopbackAddress())) {
            var hangingUp = new Thread(() -> hangUp(closing));
            hangingUp.setDaemon(true);
            hangingUp.start();
            var clients = Stream.of(Protocol.values())
                    .map(protocol -> client(protocol, "127.0.0.1:" + closing.getLocalPort()))
                    .toList();
            var plan = folder.resolve("plan.json");
            Files.writeString(plan, JsonText.write(new ProbePlan("key", clients)));

            var probe =
                    new ProcessBuilder(command(plan)).redirectErrorStream(true).start();
            try (var said = new BufferedReader(probe.inputReader(StandardCharsets.UTF_8))) {
                var port = port(said);
                for (var protocol : Protocol.values()) {
                    var answer = JsonText.read(ask(port, "/key/ping/" + protocol), ProbeAnswer.class);
                    assertThat(answer.reply().error()).as("%s", protocol).isNotEmpty();
                }
                var started = JsonText.read(ask(port, "/key/start/1/zone-a"), ProbeAnswer.class);
                assertThat(started.reply().error()).contains("cannot connect to the postgres from zone-a");
            } finally {
                probe.destroyForcibly();
            }
        }
    }

    /** Elliptic curves are in a module of their own, and a handshake loads classes that a refused connection does not. */
    @Test
    void aProbeCompletesAMutualTlsHandshakeAndSpeaksHttp2() throws Exception {
        Recipes.read(Path.of("images")).get("probe").harness().orElseThrow().copyTo(folder.resolve("lib"));
        var certificates = new TestCertificates(folder);
        try (var server = new MockWebServer()) {
            server.useHttps(certificates.server().getSocketFactory());
            server.requireClientAuth();
            server.start(InetAddress.getLoopbackAddress(), 0);
            server.enqueue(new MockResponse.Builder().build());
            var endpoint = TestCertificates.spec(
                    Protocol.HTTP,
                    server.getPort(),
                    new Transport(Optional.of(certificates.mutual()), true, List.of()));
            var plan = folder.resolve("plan.json");
            Files.writeString(
                    plan,
                    JsonText.write(new ProbePlan(
                            "key",
                            List.of(new PlannedClient(endpoint, new ClientWork(false, Duration.ofMillis(100)))))));

            var probe =
                    new ProcessBuilder(command(plan)).redirectErrorStream(true).start();
            try (var said = new BufferedReader(probe.inputReader(StandardCharsets.UTF_8))) {
                var answer = JsonText.read(ask(port(said), "/key/ping/" + endpoint.name()), ProbeAnswer.class);
                assertThat(answer.reply().error()).isEmpty();
            } finally {
                probe.destroyForcibly();
            }
        }
    }

    private static PlannedClient client(Protocol protocol, String address) {
        return new PlannedClient(
                new EndpointSpec(
                        protocol.toString(),
                        protocol,
                        address,
                        new Dialogue("/", Optional.empty(), Map.of()),
                        Optional.of(new Login("user", "password", "shop"))),
                new ClientWork(false, Duration.ofMillis(100)));
    }

    /** As the image has it, with the Java of this test, but no more of it than the image's. */
    private List<String> command(Path plan) throws IOException {
        var recipe = Files.readString(RECIPE.resolve("Dockerfile"));
        var modules = MODULES.matcher(recipe);
        assertThat(modules.find()).isTrue();
        var command = new ArrayList<String>();
        QUOTED.matcher(recipe.substring(recipe.indexOf("ENTRYPOINT")))
                .results()
                .map(word -> word.group(1)
                        .replace("/opt/probe", folder.resolve("lib").toString()))
                .forEach(command::add);
        command.set(0, Path.of(System.getProperty("java.home"), "bin", "java").toString());
        command.addAll(1, List.of("--limit-modules", modules.group(1)));
        command.addAll(List.of(plan.toString(), "0"));
        return command;
    }

    private static int port(BufferedReader said) throws IOException {
        var lines = new ArrayList<String>();
        for (var line = said.readLine(); line != null; line = said.readLine()) {
            lines.add(line);
            if (line.startsWith("listening on port ")) {
                return Integer.parseInt(line.replaceAll("\\D", ""));
            }
        }
        throw new Problem("the probe did not start: " + lines, "See above.");
    }

    private static String ask(int port, String path) throws IOException {
        try (var answer = URI.create("http://127.0.0.1:" + port + path).toURL().openStream()) {
            return new String(answer.readAllBytes(), StandardCharsets.UTF_8);
        }
    }

    private static void hangUp(ServerSocket server) {
        try {
            while (!server.isClosed()) {
                server.accept().close();
            }
        } catch (IOException closed) {
            // The test is over.
        }
    }
}
