package aeterna.chaos.custom;

import static org.assertj.core.api.Assertions.assertThat;

import aeterna.chaos.custom.deploy.CustomManifests;
import aeterna.chaos.fakes.FakePrograms;
import aeterna.chaos.image.Recipes;
import aeterna.chaos.manifest.ChartCapabilities;
import aeterna.chaos.manifest.KubernetesFields;
import aeterna.chaos.process.Invocation;
import aeterna.chaos.stackfile.StackFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What Helm is asked to render. {@code src/test/charts.sh} checks the results with real Helm. */
class ChartRenderingTest {
    private static final String WEB =
            "{apiVersion: v1, kind: Service, metadata: {name: web}, spec: {selector: {app: web}, ports: [{port: 80}]}}";
    private static final String CRD = """
        {apiVersion: apiextensions.k8s.io/v1, kind: CustomResourceDefinition, metadata: {name: queues.a.io},
          spec: {group: a.io, names: {kind: Queue}, versions: [{name: v1, served: true}, {name: v0, served: false}]}}
        """;

    @TempDir
    private Path directory;

    private final FakePrograms programs = new FakePrograms().installed("helm").prints("helm template", WEB);

    @BeforeEach
    void files() throws IOException {
        Files.writeString(directory.resolve("crd.yaml"), CRD);
    }

    private Invocation render(String deploy) {
        CustomManifests.of(StackFile.source(deploy, directory), "shop", programs);
        return programs.invocations().getLast();
    }

    private List<String> apis(String deploy) {
        return render(deploy).command().stream()
                .map(word -> word.replace("--api-versions=", ""))
                .toList();
    }

    @Test
    void aChartSeesTheTestbedsVersionAndApis() {
        assertThat(apis("{helm: .}"))
                .containsSequence("--kube-version", KubernetesFields.ofRelease().release())
                .contains(
                        "v1/Pod",
                        "policy/v1/PodDisruptionBudget",
                        "apiregistration.k8s.io/v1",
                        "apiextensions.k8s.io/v1/CustomResourceDefinition")
                .noneMatch(api -> api.matches(".*/v\\d(alpha|beta).*") && !api.startsWith("metrics."));
    }

    @ParameterizedTest
    @ValueSource(strings = {"node", "kind-node"})
    void everyNodeImageHasTheMinorVersionThatChartsSee(String node) {
        assertThat(Recipes.read(Path.of("images")).get(node).real().orElseThrow())
                .contains(ChartCapabilities.ofTestbed().kubeVersion().replaceFirst("\\d+$", ""));
    }

    @Test
    void aChartSeesTheServedVersionsOfEarlierCrdsOnly() {
        assertThat(apis("[crd.yaml, {helm: .}]"))
                .contains("a.io/v1", "a.io/v1/Queue")
                .doesNotContain("a.io/v0");
        assertThat(apis("[{helm: .}, crd.yaml]")).doesNotContain("a.io/v1");
        assertThat(apis("{helm: ., apiVersions: a.io/v1/Queue}")).contains("a.io/v1", "a.io/v1/Queue");
    }

    @ParameterizedTest
    @CsvSource({"shop/crds, true", "shop/charts/db/crds, true", "shop/templates/crds, false"})
    void aChartSeesItsOwnCrdsUnlessTheyAreTemplates(String path, boolean seen) {
        programs.prints("helm template", "---\n# Source: " + path + "/a.yaml\n" + CRD);
        assertThat(apis("{helm: .}").contains("a.io/v1")).isEqualTo(seen);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        oci://r.invalid:5000/web:1.0.0                            | oci://r.invalid:5000/web:1.0.0
        {helm: "oci://r.invalid:5000/web", version: 1.10}         | oci://r.invalid:5000/web --version 1.10
        {helm: web, repo: "oci://r.invalid/", plainHttp: True}    | oci://r.invalid/web --plain-http
        {helm: web, repo: "https://r.invalid", version: ^2}       | web --repo https://r.invalid --version ^2
        {helm: web, repo: team}                                   | team/web
        https://r.invalid/web-1.0.0.tgz                           | https://r.invalid/web-1.0.0.tgz
        """)
    void aRemoteChartIsLeftToHelm(String deploy, String arguments) {
        programs.prints("helm template", "Pulled: r.invalid/web:1.0.0\nDigest: sha256:00\n---\n" + WEB);
        assertThat(render(deploy).toString()).startsWith("helm template shop " + arguments + " --namespace");
    }

    @Test
    void aLocalDirectoryDoesNotReplaceARemoteChartOfItsName() {
        assertThat(render("{helm: docs, repo: 'https://r.invalid'}").directory())
                .isPresent();
        assertThat(render("{helm: web, repo: 'https://r.invalid'}").directory()).isEmpty();
    }
}
