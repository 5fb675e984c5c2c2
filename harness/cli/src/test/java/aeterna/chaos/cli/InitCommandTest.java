package aeterna.chaos.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import aeterna.chaos.cli.options.CliContext;
import aeterna.chaos.custom.deploy.CustomManifests;
import aeterna.chaos.fakes.FakePrograms;
import aeterna.chaos.stackfile.DeployStep.ApplyStep;
import aeterna.chaos.stackfile.StackFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import picocli.CommandLine;

class InitCommandTest {
    @TempDir
    private Path folder;

    @Test
    void aPathMayHaveAnyCharacterInIt() throws IOException {
        var manifests = Files.createDirectory(folder.resolve("the \"new\" shop\\1"));
        Files.writeString(manifests.resolve("web.yaml"), """
            apiVersion: apps/v1
            kind: Deployment
            metadata: {name: web}
            spec: {template: {metadata: {labels: {app: web}}, spec: {containers: [{name: web, image: web:1}]}}}
            ---
            {apiVersion: v1, kind: Service, metadata: {name: web}, spec: {selector: {app: web}, ports: [{port: 80}]}}
            """);
        var stack = folder.resolve("stack.yaml");
        assertThat(new CommandLine(new InitCommand(CliContext.ofProcess()))
                        .execute(manifests.toString(), "--output=" + stack))
                .isZero();
        assertThat(StackFile.read(stack).source()).isPresent();
    }

    private static final String WEB =
            "{apiVersion: v1, kind: Service, metadata: {name: web}, spec: {selector: {app: web}, ports: [{port: 80}]}}";

    private static void init(FakePrograms programs, String... arguments) {
        var real = CliContext.ofProcess();
        var command = new InitCommand(
                new CliContext(real.home(), real.environment(), real.console(), real.clock(), programs));
        new CommandLine(command).parseArgs(arguments);
        command.run();
    }

    @ParameterizedTest
    @CsvSource({
        "shop/k8s, shop",
        "shop/deploy/overlays/prod, shop",
        "shop/.helm-chart, shop",
        "shop/k8s/billing, billing",
        "shop/devices, devices"
    })
    void theStackIsNamedAfterTheApplication(String directory, String name) throws IOException {
        var manifests = Files.createDirectories(folder.resolve(directory));
        Files.writeString(manifests.resolve("web.yaml"), WEB);
        var stack = folder.resolve("stack.yaml");

        init(new FakePrograms(), manifests.toString(), "--output=" + stack);

        assertThat(Files.readAllLines(stack)).contains("stack: " + name);
    }

    @ParameterizedTest
    @CsvSource({"1, true", "2, false"})
    void aLimitOfMinutesHasItsReason(int replicas, boolean single) throws IOException {
        var manifest = Files.writeString(folder.resolve("web.yaml"), WEB + """

            ---
            apiVersion: apps/v1
            kind: Deployment
            metadata: {name: web}
            spec: {replicas: %d, template: {metadata: {labels: {app: web}}, spec: {containers: [{name: web, image: web:1}]}}}
            """.formatted(replicas));
        var stack = folder.resolve("stack.yaml");

        init(new FakePrograms(), manifest.toString(), "--output=" + stack);

        assertThat(Files.readAllLines(stack))
                .filteredOn(line -> line.startsWith("  recoveryTime:"))
                .singleElement()
                .matches(line -> line.contains("390s") == single && line.contains("node failure") == single);
    }

    @Test
    void valuesAreUsedAndWrittenToTheFile() throws IOException {
        var chart = Files.createDirectory(folder.resolve("chart"));
        Files.createFile(chart.resolve("Chart.yaml"));
        var values = Files.createFile(folder.resolve("v.yaml"));
        var stack = folder.resolve("stack.yaml");
        var programs = new FakePrograms().installed("helm").prints("helm template", WEB);

        init(programs, chart.toString(), "--values=" + values, "--set=a.b={1,2}", "--output=" + stack);

        var deploy = StackFile.read(stack).source().orElseThrow();
        assertThat(deploy.ordered()).isTrue();
        var source = ((ApplyStep) deploy.steps().get(0)).source().orElseThrow();
        assertThat(source.values()).containsExactly(values);
        assertThat(source.set()).containsExactly("a.b={1,2}");
        assertThat(programs.commands())
                .isNotEmpty()
                .allSatisfy(command -> assertThat(command).contains("--values", "v.yaml", "--set", "a.b={1,2}"));
    }

    @Test
    void theFileMayBeAmongItsManifestsAndReferencesTheSchema() throws IOException {
        Files.writeString(folder.resolve("web.yaml"), WEB);
        Files.createFile(Files.createDirectory(folder.resolve("overlay")).resolve("kustomization.yaml"));
        var stack = folder.resolve("stack.yaml");

        init(new FakePrograms(), folder.toString(), "--output=" + stack);

        assertThat(CustomManifests.of(StackFile.read(stack), new FakePrograms()).objects())
                .hasSize(1);
        var lines = Files.readAllLines(stack);
        assertThat(Path.of(folder.toUri().resolve(lines.get(0).split("=", 2)[1])))
                .hasFileName("stack.schema.json")
                .exists();
        assertThat(lines).anyMatch(line -> line.startsWith("# Not deployed: overlay"));
    }

    @Test
    void aFileThatRunWouldRejectIsNotWritten() throws IOException {
        var manifest = Files.writeString(folder.resolve("web.yaml"), WEB.replace("port: 80", "port: 80, nodePort: 80"));
        var stack = folder.resolve("stack.yaml");

        assertThatThrownBy(() -> init(new FakePrograms(), manifest.toString(), "--output=" + stack))
                .hasMessageContainingAll("web.yaml:1", "nodePort 80");
        assertThatThrownBy(() -> init(new FakePrograms(), manifest.toString(), "--set=a=b", "--output=" + stack))
                .hasMessageContaining("only to a Helm chart");
        assertThat(stack).doesNotExist();
    }

    @Test
    void theRepositorysOpenApiDocumentGetsAClient() throws IOException {
        var manifests =
                Files.writeString(Files.createDirectory(folder.resolve("k8s")).resolve("web.yaml"), WEB);
        Files.createDirectory(folder.resolve(".git"));
        Files.writeString(folder.resolve("openapi-generator.yaml"), "generatorName: java");
        var document = Files.createDirectory(folder.resolve("docs")).resolve("schema.yml");
        var stack = folder.resolve("stack.yaml");

        for (var read : List.of("get", "delete")) {
            Files.writeString(document, "openapi: 3.0.3\npaths: {/a: {post: {}}, '/a/{id}': {" + read + ": {}}}");
            init(new FakePrograms(), manifests.toString(), "--force", "--output=" + stack);

            var file = StackFile.read(stack);
            assertThat(file.clients()
                            .get(0)
                            .api()
                            .orElseThrow()
                            .document()
                            .orElseThrow()
                            .operations())
                    .hasSize(2);
            assertThat(file.promises().noDataLoss()).isEqualTo(read.equals("get") ? List.of("web") : List.of());
        }
    }

    @Test
    void aStackIsNamedAfterItsChart() throws IOException {
        var chart = Files.createDirectory(folder.resolve("chart"));
        Files.writeString(chart.resolve("Chart.yaml"), "name: vault");
        var stack = folder.resolve("stack.yaml");

        init(
                new FakePrograms().installed("helm").prints("helm template vault", WEB),
                chart.toString(),
                "--output=" + stack);

        assertThat(StackFile.read(stack).name()).isEqualTo("vault");
    }
}
