package aeterna.chaos.probe;

import static org.assertj.core.api.Assertions.assertThat;

import aeterna.chaos.client.EndpointSpec;
import aeterna.chaos.client.EndpointSpec.Credentials;
import aeterna.chaos.client.TestCertificates;
import aeterna.chaos.client.protocol.BuiltInProtocols;
import aeterna.chaos.fakes.FakeTime;
import aeterna.chaos.format.JsonText;
import aeterna.chaos.image.Recipes;
import aeterna.chaos.model.Problem;
import aeterna.chaos.stackfile.ClientSection;
import aeterna.chaos.workload.ClientWork;
import java.io.BufferedReader;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import mockwebserver3.MockResponse;
import mockwebserver3.MockWebServer;
import org.assertj.core.api.ThrowingConsumer;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What the recipe puts into the image is enough: nothing else of this program is there when the probe runs. */
class ProbeImageTest {
    private static final ClientWork READS = new ClientWork(false, Duration.ofMillis(100));
    private static final Path RECIPE = Path.of("images/offline/probe");
    private static final Pattern MODULES = Pattern.compile("--add-modules (\\S+)");
    private static final Pattern QUOTED = Pattern.compile("\"([^\"]+)\"");

    @TempDir
    private Path folder;

    @BeforeEach
    void copyTheImagesJars() throws IOException {
        Recipes.read(Path.of("images")).get("probe").harness().orElseThrow().copyTo(folder.resolve("lib"));
    }

    /** A running probe loads only the classes that its responses need, such as those for an HTML page. */
    @Test
    void theImageHasEveryClassThatTheProbeCanReach() throws IOException {
        var entryPoints = new ArrayList<>(List.of(ProbeMain.class.getName()));
        ClientSection.protocols().all().stream()
                .filter(BuiltInProtocols::shipped)
                .forEach(protocol -> entryPoints.add(protocol.getClass().getName()));
        var needed = ReachableClasses.in(folder.resolve("lib/aeterna-chaos.jar"), entryPoints);
        var jars = new ArrayList<URL>();
        try (var files = Files.newDirectoryStream(folder.resolve("lib"))) {
            for (var file : files) {
                jars.add(file.toUri().toURL());
            }
        }
        try (var image = new URLClassLoader(jars.toArray(URL[]::new), ClassLoader.getPlatformClassLoader())) {
            assertThat(needed)
                    .contains("okhttp3.OkHttpClient")
                    // The JVM ignores a missing annotation.
                    .filteredOn(name -> !name.startsWith("org.apiguardian."))
                    .filteredOn(name -> image.getResource(name.replace('.', '/') + ".class") == null)
                    .isEmpty();
        }
    }

    @Test
    void aMissingClassIsNamed() throws IOException {
        try (var jar = FileSystems.newFileSystem(folder.resolve("lib/aeterna-chaos.jar"))) {
            Files.delete(jar.getPath("aeterna/chaos/probe/ProbeRun.class"));
        }
        withProbe(
                List.of(),
                port -> assertThat(error(port, "start/1/zone-a")).contains("cannot load a class", "ProbeRun"));
    }

    /** Elliptic curves are in a module of their own, and a TLS handshake loads classes that a closed connection does not. */
    @Test
    void aProbeSpeaksEveryProtocolAndHttp2OverMutualTls() throws Exception {
        var certificates = new TestCertificates(folder);
        try (var closing = new ServerSocket(0, 10, InetAddress.getLoopbackAddress());
                var secure = new MockWebServer()) {
            var hangingUp = new Thread(() -> hangUp(closing));
            hangingUp.setDaemon(true);
            hangingUp.start();
            secure.useHttps(certificates.server().getSocketFactory());
            secure.requireClientAuth();
            secure.start(InetAddress.getLoopbackAddress(), 0);
            secure.enqueue(new MockResponse.Builder()
                    .addHeader("Content-Type", "text/html")
                    .body("<html><title>Shop</title></html>")
                    .build());
            var clients = new ArrayList<PlannedClient>();
            var protocols = ClientSection.protocols().all().stream()
                    .filter(BuiltInProtocols::shipped)
                    .toList();
            protocols.forEach(protocol -> clients.add(client(protocol.name(), "127.0.0.1:" + closing.getLocalPort())));
            var mutual = TestCertificates.spec("https", secure.getPort(), certificates.mutual(), true);
            clients.add(new PlannedClient("https", mutual, READS));
            withProbe(clients, port -> {
                assertThat(error(port, "ping/" + mutual.name())).isEmpty();
                for (var protocol : protocols) {
                    assertThat(error(port, "ping/" + protocol.name()))
                            .as(protocol.name())
                            .isNotEmpty()
                            .doesNotContain("NoClassDefFound", "ClassNotFound");
                }
            });
            // A client that cannot start is retried for seconds, so this runs on the fake clock.
            try (var worker = new ProbeWorker(
                    new ProbePlan("key", List.of(client("postgres", "127.0.0.1:" + closing.getLocalPort()))),
                    new FakeTime())) {
                assertThat(worker.answer("start", List.of("1", "zone-a"))
                                .reply()
                                .error())
                        .contains("cannot connect to the postgres from zone-a");
            }
            withProbe(List.of(client("http", "127.0.0.1:" + closing.getLocalPort())), port -> {
                assertThat(error(port, "start/1/zone-a")).isEmpty();
                assertThat(ask(port, "/key/entries/1/0/true")).contains("http from zone-a read new");
            });
        }
    }

    private void withProbe(List<PlannedClient> clients, ThrowingConsumer<Integer> test) throws IOException {
        var plan = Files.writeString(folder.resolve("plan.json"), JsonText.write(new ProbePlan("key", clients)));
        var probe = new ProcessBuilder(command(plan)).redirectErrorStream(true).start();
        try (var output = new BufferedReader(probe.inputReader(StandardCharsets.UTF_8))) {
            test.accept(port(output));
        } finally {
            probe.destroyForcibly();
        }
    }

    private static PlannedClient client(String protocol, String address) {
        var credentials = Optional.of(new Credentials("user", "password"));
        return new PlannedClient(
                protocol,
                new EndpointSpec(
                        protocol,
                        address,
                        "shop",
                        READS.deadline(),
                        credentials,
                        Optional.empty(),
                        Map.of(),
                        "{}",
                        List.of()),
                READS);
    }

    private static String error(int port, String request) throws IOException {
        return JsonText.read(ask(port, "/key/" + request), ProbeAnswer.class)
                .reply()
                .error();
    }

    /** The image's command, with this JVM limited to the image's modules. */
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
        command.addAll(List.of(plan.toString(), "0", "300"));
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
        var request = URI.create("http://127.0.0.1:" + port + path).toURL().openConnection();
        request.setReadTimeout(60_000);
        try (var answer = request.getInputStream()) {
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
