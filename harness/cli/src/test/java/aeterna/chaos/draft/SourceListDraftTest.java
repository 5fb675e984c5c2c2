package aeterna.chaos.draft;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import aeterna.chaos.custom.deploy.CustomManifests;
import aeterna.chaos.custom.deploy.RenderedSource;
import aeterna.chaos.fakes.FakePrograms;
import aeterna.chaos.manifest.KubeObjects;
import aeterna.chaos.manifest.RemoteChart;
import aeterna.chaos.model.Problem;
import aeterna.chaos.process.Output;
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
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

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

    private String draftOf(String manifests) throws IOException {
        programs.prints("helm template", WEB);
        var source = Files.writeString(directory.resolve("app.yaml"), manifests);
        return new SourceListDraft("shop", List.of(source.toString()), Map.of(), List.of(), List.of(), directory)
                .verifiedText("schema", programs, StackDraftTest.TUNED);
    }

    private CustomManifests deployed(String text) {
        return CustomManifests.of(StackFile.read(Yaml.parse("stack.yaml", text), directory), programs);
    }

    private static String helmRelease(String more) {
        return """
                apiVersion: helm.toolkit.fluxcd.io/v2
                kind: HelmRelease
                metadata: {name: web}
                spec:
                  chart: {spec: {chart: ./chart, sourceRef: {kind: GitRepository, name: shop}}}
                  %s
                """.formatted(more);
    }

    @Test
    void theValuesStayInTheHelmRelease() throws IOException {
        var text = draftOf(helmRelease("values: {host: 'a.${DOMAIN}'}"));
        assertThat(text).contains("{gitops: app.yaml, variables: {DOMAIN: example.test}}");
        Files.writeString(
                directory.resolve("app.yaml"),
                helmRelease("values: {host: 'b.${DOMAIN}', size: '${N:=3}', home: '$${HOME}'}"));

        var chart =
                ((RenderedSource) deployed(text).steps().get(0)).step().source().orElseThrow();
        assertThat(Yaml.read(chart.values().get(0)).textMap())
                .isEqualTo(Map.of("host", "b.example.test", "size", "3", "home", "${HOME}"));
        assertThatThrownBy(() -> deployed(text.replace("DOMAIN", "OTHER")))
                .hasMessageContainingAll("app.yaml:6", "${DOMAIN}");
    }

    @Test
    void whatAHelmReleaseLacksOrNeedsIsNamedWithItsLine() {
        assertThatThrownBy(() -> draftOf(helmRelease("valuesFrom: [{kind: ConfigMap, name: extra}]")))
                .hasMessageContainingAll("app.yaml:6", "ConfigMap 'extra'");
        assertThatThrownBy(() -> draftOf(helmRelease("postRenderers: [{kustomize: {}}]")))
                .hasMessageContainingAll("app.yaml:6", "postRenderers");
    }

    @Test
    void anApplicationGivesItsChartAndNamespace() throws IOException {
        Files.writeString(directory.resolve("chart/.argocd-source-web.yaml"), "helm: {releaseName: overridden}");

        assertThat(draftOf("""
                {apiVersion: argoproj.io/v1alpha1, kind: Application, metadata: {name: web},
                 spec: {source: {path: chart}, sources: [], destination: {namespace: prod}}}
                """)).contains("{gitops: app.yaml}", "namespace: prod", "web:80");
        assertThat(programs.commands("helm template overridden")).isNotEmpty();
    }

    @Test
    void productionObjectsAreOmittedAndRoutesAreNot() throws IOException {
        var text = draftOf(WEB + """
                ---
                {apiVersion: external-secrets.io/v1, kind: ExternalSecret, metadata: {name: login}, spec: {data: [{secretKey: token}]}}
                ---
                {apiVersion: monitoring.coreos.com/v1, kind: ServiceMonitor, metadata: {name: web}}
                ---
                {apiVersion: projectcontour.io/v1, kind: HTTPProxy, metadata: {name: web}}
                ---
                {apiVersion: cert-manager.io/v1, kind: Certificate, metadata: {name: web}, spec: {issuerRef: {name: acme}}}
                """);

        assertThat(text).contains("login: {token: ");
        assertThat(deployed(text).objects())
                .extracting(KubeObjects::id)
                .containsExactly("Secret/login", "Service/web", "Deployment/web", "HTTPProxy/web");
    }

    @Test
    void aDatabaseThatRecoversFromAnOmittedStoreStartsEmpty() throws IOException {
        var job = """
                ---
                {apiVersion: batch/v1, kind: Job, metadata: {name: %s}, spec: {template: {spec: {containers: [
                  {name: a, image: 'a:1', env: [{name: KEY, valueFrom: {secretKeyRef: {name: logins, key: %s}}}]}]}}}}
                """;
        var text = draftOf(WEB + job.formatted("seed", "s3") + job.formatted("migrate", "db") + """
                ---
                {apiVersion: barmancloud.cnpg.io/v1, kind: ObjectStore, metadata: {name: s3},
                 spec: {configuration: {s3Credentials: {accessKeyId: {name: logins, key: s3}}}}}
                ---
                {apiVersion: postgresql.cnpg.io/v1, kind: Cluster, metadata: {name: db}, spec: {
                  bootstrap: {recovery: {source: old, database: shop}},
                  plugins: [&barman {name: barman, parameters: {barmanObjectName: s3}}, {name: other}],
                  externalClusters: [{name: old, plugin: *barman}]}}
                """);

        assertThat(text).contains("omit: [Job/seed, ObjectStore]");
        var spec = deployed(text.replaceAll(".*manifests: \"https.*", ""))
                .ofKind("Cluster")
                .get(0)
                .get("spec");
        assertThat(spec.get("bootstrap").document()).isEqualTo("initdb:\n  database: shop\n");
        assertThat(spec.get("plugins").scalarText()).isEqualTo("other");
        assertThat(spec.listAt("externalClusters")).isEmpty();
    }

    @Test
    void aVariableInANameIsReportedAsSuch() {
        assertThatThrownBy(() -> draftOf(WEB.replace("{name: web}", "{name: '${APP}'}")))
                .hasMessageContainingAll("app.yaml:1", "${APP}", "variable");
    }

    @Test
    void aListWithoutItemsIsNoObject() throws IOException {
        assertThat(deployed(draftOf(WEB + "---\n{apiVersion: v1, kind: ConfigMapList, items: null}"))
                        .objects())
                .hasSize(2);
    }

    @Test
    void publishedOperatorsComeFirstAndInitDownloadsNone() throws IOException {
        var text = draftOf(WEB + """
                ---
                {apiVersion: postgresql.cnpg.io/v1, kind: Cluster, metadata: {name: db}}
                ---
                {apiVersion: gateway.networking.k8s.io/v1, kind: HTTPRoute, metadata: {name: web}}
                ---
                {apiVersion: cert-manager.io/v1, kind: Issuer, metadata: {name: local}, spec: {selfSigned: {}}}
                ---
                {apiVersion: a.io/v1, kind: Queue, metadata: {name: jobs}, spec: {replicas: 3}}
                """);

        assertThat(Yaml.parse("stack.yaml", text).listAt("deploy"))
                .extracting(entry -> entry.get("manifests").text().replaceFirst(".*/", ""))
                .containsExactly("experimental-install.yaml", "cert-manager.yaml", "cnpg-1.30.2.yaml", "app.yaml");
        assertThat(text)
                .containsOnlyOnce("add the operator")
                .contains("Queue.a.io")
                .doesNotContain("omit:");
    }

    @Test
    void helmfileGetsItsRenderCommandUnlessTheDirectoryHasManifests() throws IOException {
        var app = Files.createDirectory(directory.resolve("app"));
        Files.writeString(app.resolve("helmfile.yaml"), "releases: []");
        var draft = new SourceListDraft("shop", List.of(app.toString()), Map.of(), List.of(), List.of(), directory);

        assertThatThrownBy(() -> draft.verifiedText("schema", programs, StackDraftTest.TUNED))
                .isInstanceOfSatisfying(
                        Problem.class, problem -> assertThat(problem.remedy()).contains("helmfile template"));

        Files.writeString(app.resolve("web.yaml"), WEB);
        assertThat(draft.verifiedText("schema", programs, StackDraftTest.TUNED)).contains("web:80");
    }

    @Test
    void aKustomizationIsBuiltOnceWithItsNamespaceFromADirectoryBelowTheRoot() throws IOException {
        var app = Files.createDirectories(directory.resolve("cluster/apps/web"));
        Files.writeString(app.resolve("kustomization.yaml"), "configMapGenerator: [{name: settings}]");
        var flux = Files.writeString(
                Files.createDirectories(directory.resolve("cluster/flux/prod")).resolve("web.yaml"), """
                {apiVersion: kustomize.toolkit.fluxcd.io/v1, kind: Kustomization, metadata: {name: web},
                 spec: {path: ./apps/web, targetNamespace: prod}}
                """);
        programs.installed("kustomize").when("kustomize build", build -> {
            var built = Path.of(build.command().get(2));
            var edited = Yaml.read(built.resolve("kustomization.yaml"));
            assertThat(edited.textAt("namespace")).contains("prod");
            assertThat(edited.listAt("configMapGenerator")).hasSize(1);
            return new Output(0, WEB, "");
        });

        assertThat(new SourceListDraft("shop", List.of(flux.toString()), Map.of(), List.of(), List.of(), directory)
                        .verifiedText("schema", programs, StackDraftTest.TUNED))
                .contains("namespace: prod", "web:80");
    }

    @Test
    void aServiceThatIsNamedAsAFrontEndComesFirst() throws IOException {
        var caller = WEB.replace("web", "mailer").replace("image:", "env: [{name: QUEUE_HOST, value: queue}], image:");

        var text = draftOf(String.join("---\n", caller, WEB.replace("web", "queue"), WEB.replace("web", "frontend")));

        assertThat(Yaml.parse("stack.yaml", text).get("clients").map().keySet())
                .first()
                .isEqualTo("frontend");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        Snapshot | {schedule: daily}            | true
        Snapshot | {image: 'copier:1'}          | false
        Queue    | {size: 3}                    | false
        Mapping  | {prefix: /, service: web}    | false
        TcpRoute | {}                           | false
        """)
    void anUnknownResourceIsOmittedOnlyIfItsApiNeitherRunsNorRoutes(String kind, String spec, boolean omitted)
            throws IOException {
        var text = draftOf(WEB + """
                ---
                {apiVersion: a.io/v1, kind: %s, metadata: {name: one}, spec: %s}
                ---
                {apiVersion: a.io/v1, kind: Topic, metadata: {name: two}}
                """.formatted(kind, spec));

        assertThat(Yaml.parse("stack.yaml", text).textListAt("omit"))
                .isEqualTo(omitted ? List.of(kind, "Topic") : List.of());
    }
}
