package aeterna.chaos.draft;

import static org.assertj.core.api.Assertions.assertThat;

import aeterna.chaos.fakes.FakePrograms;
import aeterna.chaos.manifest.RemoteChart;
import aeterna.chaos.stackfile.ClientSpec;
import aeterna.chaos.stackfile.StackFile;
import aeterna.chaos.yaml.Yaml;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SourceListDraftTest {
    private static final String CRD = """
        {apiVersion: apiextensions.k8s.io/v1, kind: CustomResourceDefinition, metadata: {name: queues.a.io},
          spec: {group: a.io, names: {kind: Queue}, versions: [{name: v1, served: true}, {name: v0, served: false}]}}
        """;

    private static final String WEB = """
        {apiVersion: v1, kind: Service, metadata: {name: web}, spec: {selector: {app: web}, ports: [{port: 80}]}}
        ---
        apiVersion: apps/v1
        kind: Deployment
        metadata: {name: web}
        spec: {template: {metadata: {labels: {app: web}}, spec: {containers: [{name: web, image: web:1}]}}}
        """;

    private static final String OPERATOR = """
        {apiVersion: apiextensions.k8s.io/v1, kind: CustomResourceDefinition, metadata: {name: clusters.postgresql.cnpg.io},
          spec: {group: postgresql.cnpg.io, names: {kind: Cluster}}}
        ---
        {apiVersion: apps/v1, kind: Deployment, metadata: {name: operator, namespace: operators}}
        """;

    @TempDir
    private Path directory;

    private final FakePrograms programs = new FakePrograms().installed("helm", "sh");

    @BeforeEach
    void files() throws IOException {

        Files.writeString(directory.resolve("operator.yaml"), OPERATOR);
        Files.createFile(Files.createDirectory(directory.resolve("chart")).resolve("Chart.yaml"));
    }

    @Test
    void initWritesTheListAndIgnoresTheOperatorsNamespace() throws IOException {
        var cluster = Files.writeString(
                directory.resolve("db.yaml"),
                "{apiVersion: postgresql.cnpg.io/v1, kind: Cluster, metadata: {name: db}}");
        var sources = List.of(directory.resolve("operator.yaml").toString(), cluster.toString());

        var text = new SourceListDraft("shop", sources, Map.of(), List.of(), List.of(), directory)
                .verifiedText("schema", programs, StackDraftTest.TUNED);

        assertThat(text)
                .contains("deploy:\n  - {manifests: operator.yaml}\n  - {manifests: db.yaml}\n")
                .doesNotContain("add the operator");
        var file = StackFile.read(Yaml.parse("stack.yaml", text), directory);
        assertThat(file.namespace()).isEqualTo("shop");
        assertThat(file.clients()).extracting(ClientSpec::service).containsExactly("db-rw");
    }

    @Test
    void initWritesAListForAChartWithHooks() {
        programs.prints("helm template", WEB + """
            ---
            {apiVersion: batch/v1, kind: Job, metadata: {name: migrate, annotations: {helm.sh/hook: pre-install}}}
            """);
        var chart = List.of(directory.resolve("chart").toString());

        assertThat(new SourceListDraft("shop", chart, Map.of(), List.of(), List.of("a=b"), directory)
                        .verifiedText("schema", programs, StackDraftTest.TUNED))
                .contains("deploy:\n  - {helm: chart, set: [\"a=b\"]}\n");
    }

    @Test
    void initWritesTheRemoteChartAndRendersItAfterEarlierSources() throws IOException {
        Files.writeString(directory.resolve("crd.yaml"), CRD);
        programs.prints("helm template", WEB);
        var chart = new RemoteChart("web", Optional.of("team"), Optional.of("1.10"), false);
        var draft = new SourceListDraft(
                "shop", List.of(directory + "/crd.yaml", "web"), Map.of("web", chart), List.of(), List.of(), directory);

        assertThat(draft.verifiedText("schema", programs, StackDraftTest.TUNED))
                .contains("{helm: web, repo: team, version: \"1.10\"}");
        assertThat(programs.commands()).isNotEmpty().allMatch(command -> command.contains("a.io/v1/Queue"));
    }
}
