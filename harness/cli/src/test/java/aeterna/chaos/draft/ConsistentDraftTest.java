package aeterna.chaos.draft;

import static aeterna.chaos.draft.StackDraftTest.service;
import static aeterna.chaos.draft.StackDraftTest.workload;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import aeterna.chaos.custom.deploy.CustomManifests;
import aeterna.chaos.custom.plan.CustomFaults;
import aeterna.chaos.fakes.FakePrograms;
import aeterna.chaos.stackfile.StackFile;
import aeterna.chaos.yaml.Yaml;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ConsistentDraftTest {
    @TempDir
    private Path directory;

    private static String fixture(String name) throws IOException {
        return Files.readString(Path.of("harness/cli/src/test/resources/manifests", name + ".yaml"));
    }

    private String draft(String... objects) throws IOException {
        Files.writeString(directory.resolve("app.yaml"), String.join("\n---\n", objects));
        return new SourceListDraft("shop", List.of(directory.toString()), Map.of(), List.of(), List.of(), directory)
                .verifiedText("schema", new FakePrograms(), StackDraftTest.TUNED);
    }

    private StackFile file(String text) {
        return StackFile.read(Yaml.parse("stack.yaml", text), directory);
    }

    @Test
    void aClaimLosesItsOmittedSourceAndTheResultSaysSo() throws IOException {
        var file = file(draft(fixture("claim-from-omitted-restore")));
        var deployed = CustomManifests.of(file, new FakePrograms());

        assertThat(deployed.ofKind("PersistentVolumeClaim"))
                .singleElement()
                .matches(claim -> !claim.has("spec", "dataSourceRef"));
        assertThat(file.source().orElseThrow().changes().statements(deployed.objects()))
                .contains("PersistentVolumeClaim/notes (empty, without its data source)");
    }

    @Test
    void aTunnelIsOmittedWithItsServiceAndItsRouteIsNamed() throws IOException {
        var text = draft(fixture("tunnel-never-ready"), """
    {apiVersion: v1, kind: Service, metadata: {name: edge}, spec: {selector: {app: tunnel}, ports: [{port: 80}]}}
    ---
    {apiVersion: networking.k8s.io/v1, kind: Ingress, metadata: {name: in}, spec: {defaultBackend: {service: {name: edge}}}}
    """);

        assertThat(Yaml.parse("draft", text).textListAt("omit"))
                .containsExactly("Deployment/tunnel", "ExternalSecret", "Service/edge");
        assertThat(text).contains("the Ingress 'in' refers to the Service 'edge', which is omitted");
    }

    @Test
    void aTestSecretHasTheMountedKeysAndItsReadersAreNamed() throws IOException {
        var text = draft(fixture("tunnel-never-ready")
                .replace("cloudflared", "other")
                .replace("secretName: tunnel", "secretName: tunnel, items: [{key: extra, path: a}]"));

        assertThat(Yaml.parse("draft", text).textsAt("secrets", "tunnel"))
                .containsOnlyKeys("credentials.json", "extra");
        assertThat(text).contains("test Secrets are read by the Deployment 'tunnel'");
    }

    @Test
    void anAutoscalerThatCanStopEveryPodIsOmitted() throws IOException {
        var text = draft(fixture("keda-minimum").replace("minReplicaCount: 3", "minReplicaCount: 0"));

        assertThat(Yaml.parse("draft", text).textListAt("omit")).containsExactly("ScaledObject/web");
        assertThat(text).contains("Only one pod");
    }

    @Test
    void oneServiceDoesNotDecideTheNamespace() throws IOException {
        var text = draft(
                fixture("store-on-host-path"),
                "{apiVersion: v1, kind: Service, metadata: {name: edge, namespace: other}, spec: {selector: {app: edge}}}");

        assertThat(text).contains("namespace: shop  # guessed", "the Service 'edge' is in the namespace other");
    }

    @Test
    void aHostPathHoldsDataUnlessItBelongsToTheSystem() throws IOException {
        assertThat(draft(fixture("store-on-host-path"))).contains("checks no data", "only polls a health path");
        assertThat(draft(fixture("store-on-host-path").replace("/srv/blobs", "/dev/dri")))
                .doesNotContain("Not tested");
    }

    @ParameterizedTest
    @ValueSource(strings = {"frontend-shop", "shop-frontend", "hotel"})
    void storesDoNotDisplaceTheApplication(String name) throws IOException {
        var file = file(draft(fixture("front-end-dropped").replace("frontend-shop", name)));

        assertThat(file.clients().get(0).service()).isEqualTo(name);
    }

    @Test
    void aRouteDecidesBeforeANameAndGivesThePath() throws IOException {
        var file = StackDraftTest.draft(
                service("frontend", "app: a", "port: 80"), service("orders", "app: b", "port: 80"), """
    {kind: HTTPRoute, metadata: {name: in},
      spec: {rules: [{matches: [{path: {value: /api}}], backendRefs: [{name: orders, port: 80}]}]}}
    """);

        assertThat(StackDraftTest.clients(file)).containsExactly("http orders:80/api", "http frontend:80/");
    }

    @Test
    void callsDecideBeforeAName() throws IOException {
        var text = Stream.of("ui", "cart", "stock", "portal")
                .map(name -> service(name, "app: " + name, "port: 80") + "\n---\n"
                        + workload(
                                name, 2, name.equals("portal") ? "args: [--cart-host=cart, --stock-host=stock]" : ""))
                .collect(Collectors.joining("\n---\n"));

        assertThat(StackDraftTest.draft(text).clients().get(0).service()).isEqualTo("portal");
    }

    @Test
    void aShortenedNameIsNotThatOfAnotherWorkload() {
        var longName = "recommendationsandreviews-cache";
        var own = Yaml.parse("test", workload(longName, 1, ""));
        var other = Yaml.parse("test", workload("cache", 1, ""));

        assertThat(new DraftNames(List.of(own)).unique("node-failure-", longName, new HashSet<>()))
                .isEqualTo("node-failure-cache");
        assertThat(new DraftNames(List.of(own, other)).unique("node-failure-", longName, new HashSet<>()))
                .matches("node-failure-recommend.*-cache-\\w{4}");
    }

    @Test
    void theLimitCountsRenderedManifestsWithTheFiles() throws IOException {
        var half = "# " + ":".repeat(70_000) + "\n";
        var plain = Files.writeString(directory.resolve("app.yaml"), half + fixture("keda-minimum"));
        var overlay = Files.createDirectory(directory.resolve("overlay"));
        Files.writeString(overlay.resolve("kustomization.yaml"), "resources: []");
        var programs = new FakePrograms().installed("kustomize").prints("kustomize build", half);
        var draft = new SourceListDraft(
                "shop", List.of(plain.toString(), overlay.toString()), Map.of(), List.of(), List.of(), directory);

        assertThatThrownBy(() -> draft.verifiedText("schema", programs, StackDraftTest.TUNED))
                .hasMessageContaining("120000 fields in total");
    }

    @Test
    void theLimitCountsAllFilesBeforeAnyIsParsed() throws IOException {
        var half = "]".repeat(5 << 20);
        Files.writeString(directory.resolve("other.yaml"), half);

        assertThatThrownBy(() -> draft(half)).hasMessageContaining("8 MiB in total");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
    service: db      | 3 | ExternalName
    service: absent  | 3 | run none of
    label: app=other | 3 | run none of
    workload: web    | 0 | run none of
    """)
    void aTargetThatTheManifestsRuleOutIsRefused(String target, int replicas, String message) throws IOException {
        var manifests = CustomManifests.parse(
                "app", fixture("external-database").replace("replicas: 3", "replicas: " + replicas));
        var file = file(draft(fixture("external-database")).replaceFirst("workload: web", target));

        assertThatThrownBy(() -> new CustomFaults(file, manifests, false).planned(ManifestAgreementTest.TOPOLOGY))
                .hasMessageContaining(message);
    }

    @Test
    void aDependencyOfEqualSizeDoesNotDecideTheNamespace() throws IOException {
        assertThat(draft(Files.readString(Path.of("src/test/mistakes/bank/app.yaml"))))
                .contains("namespace: shop  # guessed");
    }

    @Test
    void denseManifestsAreRefusedBelowTheSizeLimit() {
        assertThatThrownBy(() -> draft("a: b\n".repeat(120_001))).hasMessageContaining("120000 fields");
    }
}
