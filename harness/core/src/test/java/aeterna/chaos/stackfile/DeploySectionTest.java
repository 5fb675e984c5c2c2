package aeterna.chaos.stackfile;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import aeterna.chaos.custom.deploy.CustomManifests;
import aeterna.chaos.fakes.FakePrograms;
import aeterna.chaos.model.Problem;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DeploySectionTest {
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
        Files.writeString(directory.resolve("web.yaml"), WEB);
        Files.writeString(directory.resolve("operator.yaml"), OPERATOR);
        Files.createFile(Files.createDirectory(directory.resolve("chart")).resolve("Chart.yaml"));
    }

    private CustomManifests render(String deploy) {
        return CustomManifests.of(StackFile.source(deploy, directory), "shop", programs);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        {manifests: web.yaml}                      | 0
        [{manifests: web.yaml}]                    | 1
        web.yaml                                   | 1
        {manifests: web.yaml, timeout: 1m}         | 1
        {manifests: operator.yaml}                 | 1
        {manifests: [operator.yaml, web.yaml]}     | 2
        [operator.yaml, {run: ./seed}, web.yaml]   | 3
        """)
    void onlyAPlainSingleSourceIsAppliedAllAtOnce(String deploy, int orderedSteps) {
        var manifests = render(deploy);
        assertThat(manifests.ordered()).isEqualTo(orderedSteps > 0);
        assertThat(manifests.steps()).hasSize(Math.max(1, orderedSteps));
        assertThat(programs.commands()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        []                                                      | has no source
        [web.yaml, missing.yaml]                                | missing.yaml does not exist
        [{manifests: web.yaml, run: x}]                         | more than one source
        [{manifests: web.yaml, release: x}]                     | 'release' applies only to a Helm chart
        [{run: x, namespace: y}]                                | 'namespace' does not apply to a command
        [{run: [a, b]}]                                         | must be a shell command
        [{kustomize: "oci://example.invalid/chart"}]            | URL is not supported here
        [{helm: "oci://example.invalid"}]                       | invalid chart reference
        [{helm: "https://example.invalid/charts"}]              | invalid chart reference
        [{helm: "oci://example.invalid/a:1.0.0", version: 2}]   | already selects a version
        [{helm: "https://example.invalid/a.tgz", version: 2}]   | already selects a version
        [{helm: a, repo: "https://me:pw@example.invalid"}]      | contains credentials
        [{helm: ./a, repo: team}]                               | not the name of a chart
        [{helm: --debug, repo: team}]                           | not the name of a chart
        [{helm: a, repo: example.invalid/charts}]               | invalid chart repository
        [{helm: a, repo: team, plainHttp: true}]                | oci:// registries only
        [{helm: a, repo: team, apiVersions: [Certificate]}]     | invalid API version
        [{helm: ., version: 1.0.0}]                             | applies only to an oci:// chart
        [{manifests: web.yaml, repo: team}]                     | applies only to a Helm chart
        [{manifests: web.yaml, namespace: Big}]                 | invalid name 'Big'
        [{manifests: web.yaml, waitFor: Ready}]                 | must map Kind/name
        [{manifests: web.yaml, waitFor: {Cluster/db: Ready}}]   | not in this source
        [{manifests: web.yaml, timeot: 1m}]                     | unknown key 'timeot'
        """)
    void oneMistakeIsOneErrorWithItsLine(String deploy, String error) {
        assertThatThrownBy(() -> render(deploy))
                .isInstanceOf(Problem.class)
                .hasMessageStartingWith("deploy:1: ")
                .hasMessageContaining(error);
    }

    @Test
    void aChartIsRenderedForItsReleaseAndNamespace() {
        programs.prints("helm template", WEB.replace("web", "manager"));

        var manifests = render("[{helm: chart, namespace: operators, release: op}, web.yaml]");

        assertThat(programs.commands().get(0)).startsWith("helm template op ").contains("--namespace operators");
        assertThat(manifests.in("shop").services()).containsExactly("web");
        assertThat(manifests.controllers()).containsExactly("web");
    }

    @Test
    void twoSourcesCannotDefineOneObjectDifferently() throws IOException {
        Files.writeString(directory.resolve("other.yaml"), WEB.replace("web:1", "web:2"));

        assertThatThrownBy(() -> render("[web.yaml, other.yaml]"))
                .hasMessageContainingAll("other.yaml:3", "web.yaml:3");
        assertThat(render("[web.yaml, {manifests: other.yaml, namespace: second}]")
                        .objects())
                .hasSize(4);
    }

    @Test
    void aUrlIsDownloaded() throws IOException {
        var server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/web.yaml", exchange -> {
            exchange.sendResponseHeaders(200, 0);
            exchange.getResponseBody().write(WEB.getBytes(StandardCharsets.UTF_8));
            exchange.close();
        });
        server.start();
        try {
            var url = "http://127.0.0.1:" + server.getAddress().getPort();
            assertThat(render("{manifests: '" + url + "/web.yaml'}").controllers())
                    .containsExactly("web");
            assertThatThrownBy(() -> render("['" + url + "/missing.yaml']")).hasMessageContainingAll("deploy:1", "404");
        } finally {
            server.stop(0);
        }
    }
}
