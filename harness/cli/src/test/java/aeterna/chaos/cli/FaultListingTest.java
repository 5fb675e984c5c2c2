package aeterna.chaos.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import aeterna.chaos.cli.options.CliContext;
import aeterna.chaos.client.ClientKeys;
import aeterna.chaos.console.Console;
import aeterna.chaos.fakes.FakePrograms;
import aeterna.chaos.fakes.FakeTime;
import aeterna.chaos.stackfile.ClientSpec;
import aeterna.chaos.stackfile.ExperimentSpec;
import aeterna.chaos.stackfile.ExperimentsFile;
import aeterna.chaos.stackfile.StackFile;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

/** Complete stack files, as {@code ./chaos list --stack} reads them. */
class FaultListingTest {
    private static final String BOOKS =
            "{apiVersion: postgresql.cnpg.io/v1, kind: Cluster, metadata: {name: books}, spec: {instances: 3}}";

    private final ByteArrayOutputStream out = new ByteArrayOutputStream();
    private final PrintStream printed = new PrintStream(out, true, StandardCharsets.UTF_8);

    @TempDir
    private Path directory;

    private CliContext context() {
        return new CliContext(
                Path.of("").toAbsolutePath(),
                Map.of("XDG_CACHE_HOME", directory.toString()),
                new Console(printed, printed, false, 100),
                new FakeTime(),
                new FakePrograms());
    }

    private List<String> list(StackFile file) {
        out.reset();
        new FaultListing(context()).ofCustomStack(file, false);
        return out.toString(StandardCharsets.UTF_8).lines().toList();
    }

    private Path write(String name, String text) throws IOException {
        return Files.writeString(directory.resolve(name), text);
    }

    @Test
    void aSeparateFileAddsExperimentsWithNewNames() throws IOException {
        var stack = Path.of("examples/experiments/stack.yaml");
        var added = ExperimentsFile.read(Path.of("examples/experiments/overlap.yaml"));
        var clash = ExperimentsFile.read(write("clash.yaml", "experiments: {bridge: {fault: control-plane-outage}}"));

        assertThat(StackFile.read(stack, Optional.of(added)).experiments())
                .extracting(ExperimentSpec::name)
                .startsWith("leader-cut-off")
                .endsWith("catalog-in-trouble");
        assertThatThrownBy(() -> StackFile.read(stack, Optional.of(clash)))
                .hasMessageContaining("clash.yaml:1: the stack file already has");
        assertThatThrownBy(() -> ExperimentsFile.read(stack)).hasMessageContaining("is a stack file");

        new FaultListing(context()).ofBuiltInStack(clash);
        assertThat(out.toString(StandardCharsets.UTF_8).lines()).containsExactly("bridge");
    }

    @Test
    void theExperimentsThatReproduceTheDocumentedFindingsAreValid() {
        new FaultListing(context()).ofBuiltInStack(ExperimentsFile.read(Path.of("scenarios/explored.yaml")));

        assertThat(out.toString(StandardCharsets.UTF_8).lines()).contains("primary-without-standbys");
    }

    @Test
    void withoutItsExperimentsADraftOffersOperatorsPodsByDefaultAndDaemonSetsAndEveryRollOutByName()
            throws IOException {
        var manifests = write("shop.yaml", """
            {apiVersion: apps/v1, kind: DaemonSet, metadata: {name: porter}}
            ---
            {apiVersion: v1, kind: Service, metadata: {name: porter}, spec: {selector: {app: porter}, ports: [{port: 80}]}}
            ---
            {apiVersion: apps/v1, kind: StatefulSet, metadata: {name: shelf}}
            ---
            """ + BOOKS);
        var stack = directory.resolve("stack.yaml");
        assertThat(new CommandLine(new InitCommand(context())).execute(manifests.toString(), "--output=" + stack))
                .isZero();
        // The listing would download the operator.
        Files.writeString(stack, Files.readString(stack).replaceFirst(".*/cnpg-.*\n", ""));

        assertThat(list(StackFile.read(stack)))
                .startsWith("pod-kill-porter")
                .contains("pod-kill-books")
                .last()
                .asString()
                .matches("# A run without names takes about ([5-9]|10) min after the deployment.");

        Files.writeString(stack, Files.readString(stack).replaceFirst("(?s)\nexperiments:.*", ""));
        assertThat(list(StackFile.read(stack)))
                .filteredOn(line -> !line.startsWith("# A run"))
                .startsWith("kill-pod-abruptly[shelf]", "kill-pod-gracefully[shelf]", "kill-leader[books]")
                .containsSequence("control-plane-outage", "kill-pod-abruptly[books]", "kill-pod-gracefully[books]")
                .endsWith(
                        "power-off-zone[shelf]",
                        "# available by name: kill-pod-abruptly[porter]",
                        "# available by name: kill-pod-gracefully[porter]",
                        "# available by name: roll-out[shelf]",
                        "# available by name: roll-out[porter]",
                        "# available by name: power-cut[shelf]",
                        "# available by name: stall-disk[shelf]",
                        "# available by name: lose-volume[shelf]",
                        "# available by name: slow-disk[shelf]",
                        "# available by name: power-cut[books]",
                        "# available by name: stall-disk[books]",
                        "# available by name: lose-volume[books]",
                        "# available by name: slow-disk[books]",
                        "# available by name: isolate-pod[shelf]",
                        "# available by name: pod-latency[shelf]",
                        "# available by name: pod-packet-loss[shelf]",
                        "# available by name: fail-pod[shelf]",
                        "# available by name: stress-container-cpu[shelf]",
                        "# available by name: stress-container-memory[shelf]",
                        "# available by name: skew-pod-clock[shelf]",
                        "# available by name: partition-leader[books]",
                        "# available by name: partition-minority[books]",
                        "# available by name: partition-bridge[books]",
                        "# available by name: upgrade-nodes",
                        "# available by name: stop-kubelet");
    }

    @Test
    void oneFileHasSeveralSourcesTlsGrpcSecretKeysAndAnotherNamespace() throws IOException {
        write("books.yaml", BOOKS);
        write("quote.yaml", "{apiVersion: apps/v1, kind: Deployment, metadata: {name: quote}}");
        var file = StackFile.read(write("stack.yaml", """
            stack: market
            deploy: {manifests: [./books.yaml, ./quote.yaml]}
            clients:
              site: {https: "edge:443/"}
              quotes: {grpc: "quote:8080"}
              other: {http: "desk.lobby:8080/ok"}
              books: {postgres: "books-rw:5432/app", secret: books, username: reader, passwordKey: postgres-password}
              login: {http: "edge:80/", expect: {status: 302}}
            promises: {recoveryTime: 30s, redundancyTime: 3m}
            """));

        assertThat(list(file)).contains("roll-out[quote]", "kill-pod-abruptly[books]");
        assertThat(file.clients().get(0).tls()).isPresent();
        assertThat(file.clients().get(2).otherNamespace()).contains("lobby");
        assertThat(file.clients().get(3).arguments().get(ClientKeys.PASSWORD_KEY))
                .isEqualTo("postgres-password");
    }

    @Test
    void ordinaryFormsAreAcceptedUnlessAClientIsTooSlowForItsPromise() throws IOException {
        var text = """
            stack: shop
            clients:
              a: {http: "http://web:8080/"}
              b: {http: "web.shop.svc.cluster.local:8080/", every: 0.5s}
              c: {postgres: "postgres://db:5432/shop", secret: db}
              e: {http: "web:8080/", every: 0m5s}
            promises: {recoveryTime: 30s, redundancyTime: 3 min, noDataLoss: c}
            expected: {power-off-zone: "BROKEN (nothing lost): replication is asynchronous"}
            """;
        var file = StackFile.read(write("stack.yaml", text));

        assertThat(list(file)).contains("power-off-zone");
        assertThat(file.clients()).extracting(ClientSpec::service).containsExactly("web", "web", "db", "web");
        assertThatThrownBy(() -> StackFile.read(write("slow.yaml", text.replace("0m5s", "1m30s"))))
                .hasMessageContaining("e sends a request every 90 s, too few to measure 30 s");
    }

    private Path shop(String client) throws IOException {
        write("app.yaml", """
            {apiVersion: v1, kind: Service, metadata: {name: web}, spec: {selector: {app: web}, ports: [{port: 80}]}}
            ---
            {apiVersion: v1, kind: Secret, metadata: {name: admin}, stringData: {user: a, password: b}}
            """);
        return write(
                "stack.yaml",
                "{stack: shop, deploy: {manifests: app.yaml}, promises: {recoveryTime: 30s, redundancyTime: 3m},"
                        + " clients: {web: {http: 'web:80/', " + client + "}}}");
    }

    @Test
    void aKeyThatTheManifestsSecretLacksIsRefused() throws IOException {
        assertThat(list(StackFile.read(shop("secret: admin, usernameKey: user"))))
                .isNotEmpty();
        assertThat(list(StackFile.read(shop("secret: created-later")))).isNotEmpty();
        var wrong = StackFile.read(shop("secret: admin"));
        assertThatThrownBy(() -> list(wrong)).hasMessageContainingAll("'username'", "its keys: password, user");
    }

    @Test
    void mistakesInASeparateFileAreReportedForThatFile() throws IOException {
        var stack = shop("every: 1s");
        var file = write("more.yaml", """
            experiments:
              by-name: {fault: {kill-pod-abruptly: {pod: web-0}}}
              either: {fault: {kill-pod-abruptly: {label: "app=web,app=worker"}}}
              pasted: {fault: {kill-pod-abruptly: {workload: web}}, expected: "BROKEN_(recoveryTime under 90s): accepted"}
              harmless: {fault: {kill-pod-abruptly: {label: "app=web,app=web"}}}
            """.replace('_', '\u00A0'));
        assertThatThrownBy(() -> StackFile.read(stack, Optional.of(ExperimentsFile.read(file))))
                .hasMessageStartingWith(file + " is invalid, for 3 reasons")
                .hasMessageContainingAll("Use workload: NAME", "repeats the key 'app'", "no-break space")
                .hasMessageNotContaining("node");
    }
}
