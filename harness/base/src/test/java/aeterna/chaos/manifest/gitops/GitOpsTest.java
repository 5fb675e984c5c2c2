package aeterna.chaos.manifest.gitops;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import aeterna.chaos.fakes.FakePrograms;
import aeterna.chaos.manifest.ArgoHooks;
import aeterna.chaos.manifest.HelmHooks;
import aeterna.chaos.manifest.KubeObjects;
import aeterna.chaos.manifest.RenderCommand;
import aeterna.chaos.process.Output;
import aeterna.chaos.yaml.FileText;
import aeterna.chaos.yaml.Yaml;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class GitOpsTest {
    private static final String CHART = "chart: {spec: {chart: chart}}";
    private static final Yaml PLACE = Yaml.parse("stack.yaml", "start");
    private static final Map<String, String> APIS = Map.of(
            "HelmRelease", "helm.toolkit.fluxcd.io/v2",
            "Kustomization", "kustomize.toolkit.fluxcd.io/v1",
            "Application", "argoproj.io/v1alpha1",
            "HelmChart", "helm.cattle.io/v1",
            "HelmChartConfig", "helm.cattle.io/v1");

    @TempDir
    private Path root;

    private final FakePrograms programs = new FakePrograms().installed("helm", "kustomize");
    private final List<Yaml> built = new ArrayList<>();

    @BeforeEach
    void tools() throws IOException {
        write("chart/Chart.yaml", "name: web");
        write("chart/values.yaml", "replicas: 3");
        write("chart/small.yaml", "size: 1");
        programs.when("kustomize build", build -> {
            var directory = Path.of(build.command().get(2));
            var own = Yaml.read(directory.resolve("kustomization.yaml"));
            built.add(own);
            var texts = own.textListAt("resources").stream().map(file -> FileText.of(directory.resolve(file)));
            return new Output(0, texts.collect(Collectors.joining("\n---\n")), "");
        });
    }

    private void write(String file, String... documents) throws IOException {
        Files.createDirectories(root.resolve(file).getParent());
        Files.writeString(root.resolve(file), String.join("\n---\n", documents));
    }

    private static String object(String kind, String name, String spec) {
        return "{apiVersion: %s, kind: %s, metadata: {name: %s}, spec: {%s}}"
                .formatted(APIS.get(kind), kind, name, spec);
    }

    private static String map(String name, String value) {
        return "apiVersion: v1\nkind: ConfigMap\nmetadata: {name: %s}\ndata:\n  key: |-\n    %s\n"
                .formatted(name, value);
    }

    private GitOps gitOps(String start) {
        var inputs = new GitOps.TestInputs(Map.of(), Map.of(), false);
        return new GitOps(new Checkout(root, root.resolve(start)), programs, inputs, any -> true);
    }

    private List<GitOpsPart> parts(String... objects) throws IOException {
        write("start.yaml", objects);
        return gitOps("start.yaml").parts(PLACE);
    }

    private GitOpsPart.NamedChart chart(String... objects) throws IOException {
        return parts(objects).stream()
                .flatMap(part -> part.chart().stream())
                .findFirst()
                .orElseThrow();
    }

    private static List<String> data(List<GitOpsPart> parts) {
        return parts.stream()
                .flatMap(part -> part.objects().stream())
                .map(map -> map.get("data").get("key").text())
                .toList();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        HelmRelease   | commonMetadata: {labels: {a: b}}                               | commonMetadata
        HelmRelease   | install: {later: true}                                         | later
        HelmRelease   | chart: {spec: {chart: chart, valuesFiles: [chart/small.yaml]}} | valuesFiles
        Kustomization | patchesStrategicMerge: [{kind: Service}]                       | patchesStrategicMerge
        Application   | sources: [{path: chart, plugin: {name: vault}}]                | plugin
        Application   | source: {path: chart, plugin: {}}                              | plugin
        Application   | source: {path: chart, helm: {valueFiles: ["*.yaml"]}}          | valueFiles
        Application   | sourceHydrator: {drySource: {path: chart}}                     | sourceHydrator
        Application   | source: {path: chart, helm: {parameters: [{value: $REV}]}}     | parameters
        HelmRelease   | values: {name: "${NAME^^}"}                                    | ${NAME^^}
        HelmChart     | chartContent: AAAA                                             | chartContent
        HelmChart     | chart: stable/redis                                            | stable/redis
        """)
    void aFieldThatIsNotFollowedIsRefusedByName(String kind, String spec, String field) {
        assertThatThrownBy(() -> parts(object(kind, "web", spec)))
                .hasMessageContainingAll("start.yaml:1", field, "not supported");
    }

    @Test
    void aHelmReleaseIsInstalledAsFluxDoes() throws IOException {
        var chart = chart(object("HelmRelease", "a".repeat(54), """
                install: {disableHooks: true, crds: Skip}, postRenderers: [], chart: {spec: {chart: chart,
                  ignoreMissingValuesFiles: true, valuesFiles: [chart/values.yaml, chart/none.yaml, chart/small.yaml]}}"""));

        assertThat(chart.release()).isEqualTo("a".repeat(40) + "-a3f01b693925");
        assertThat(chart.options()).containsExactly("--no-hooks", "--skip-crds");
        assertThat(chart.values()).containsExactly(root.resolve("chart/values.yaml"), root.resolve("chart/small.yaml"));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        7   | db.key                | --set db.key=7
        "7" | db.key                | --set-string db.key=7
        a,b | db.key, literal: true | --set-string db.key=a\\,b
        7   | top                   | ''
        """)
    void aTargetPathHasFluxsTypeAndPrecedence(String value, String target, String options) throws IOException {
        var spec =
                ", values: {top: 1, db: {key: 1}}, valuesFrom: [{kind: ConfigMap, name: one, valuesKey: key, targetPath: ";

        var chart = chart(map("one", value), object("HelmRelease", "web", CHART + spec + target + "}]"));

        assertThat(String.join(" ", chart.options())).isEqualTo(options);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        ${ROLE:-replica}         | replica
        ${EMPTY:=${HOST}}        | a.b.c
        ${HOST/./-} ${HOST//./-} | a-b.c a-b-c
        $${HOST} $HOST $$        | ${HOST} $HOST $
        """)
    void onlyAKustomizationWithPostBuildSubstitutes(String written, String substituted) throws IOException {
        write("app/map.yaml", map("script", written));

        var parts = parts(
                object("Kustomization", "plain", "path: app"),
                object("Kustomization", "other", "path: app, postBuild: {substitute: {HOST: a.b.c, EMPTY: ''}}"));

        assertThat(data(parts)).containsExactly(written, substituted);
    }

    @Test
    void theParentOfTheStartGivesItsVariablesAndPatches() throws IOException {
        write("cluster.yaml", object("Kustomization", "all", """
                path: prod, postBuild: {substitute: {SIZE: large}},
                  patches: [{patch: one, target: {kind: HelmRelease}}, {patch: two, target: {kind: Job}}]"""));
        write("prod/kustomization.yaml", "resources: [../base/web.yaml]");
        write("base/web.yaml", map("size", "${SIZE:=small}"), object("HelmRelease", "web", CHART));

        assertThat(data(gitOps("base").parts(PLACE))).containsExactly("large");
        assertThat(built.get(0).listAt("patches"))
                .extracting(patch -> patch.get("patch").text())
                .containsExactly("one");
    }

    @Test
    void settingsGoIntoACopyOfTheDirectorysOwnKustomization() throws IOException {
        var own =
                "{resources: [../map.yaml], namePrefix: a-, patches: [{path: a}], images: [{name: web, newName: ours, digest: x}]}";
        write("app/kustomization.yaml", own);
        write("map.yaml", map("one", "1"));

        var parts = parts(object("Kustomization", "web", """
                path: app, namePrefix: b-, patches: [{patch: b}], images: [{name: web, newTag: v2}],
                  components: [none], ignoreMissingComponents: true, commonMetadata: {labels: {team: shop}}"""));

        var edited = built.get(0);
        assertThat(edited.textAt("namePrefix")).contains("b-");
        assertThat(edited.listAt("patches")).extracting(Yaml::scalarText).containsExactly("a", "b");
        assertThat(edited.listAt("images").get(0).textMap())
                .isEqualTo(Map.of("name", "web", "newName", "ours", "newTag", "v2", "digest", ""));
        assertThat(edited.has("components")).isFalse();
        assertThat(parts.get(0).objects().get(0).textsAt("metadata", "labels")).containsEntry("team", "shop");
        assertThat(root.resolve("app/kustomization.yaml")).hasContent(own);
    }

    @Test
    void aDirectoryBesideItsKustomizationIsDeployedOnce() throws IOException {
        write("web/ks.yaml", object("Kustomization", "web", "path: ./web/app, targetNamespace: home"));
        write("web/app/kustomization.yaml", "resources: [release.yaml]");
        write("web/app/release.yaml", map("one", "1"), object("HelmRelease", "web", CHART));

        assertThat(gitOps("web").parts(PLACE))
                .extracting(part -> part.namespace().orElse(""))
                .containsExactly("home", "home");
    }

    @Test
    void kustomizeMayRenderCharts() {
        programs.fails("kustomize build", "no\tchart");

        assertThatThrownBy(() -> RenderCommand.kustomize(programs, root)).hasMessageContaining("no chart");
        assertThat(programs.commands()).singleElement().asString().endsWith("--enable-helm");
        assertThatThrownBy(() -> parts(object("Kustomization", "web", "path: chart, namePrefix: a")))
                .hasMessageContainingAll("start.yaml:1", root.resolve("chart").toString());
    }

    @Test
    void helmHooksBecomePhasesAndWaves() throws IOException {
        var hook =
                "{kind: Job, metadata: {name: %s, annotations: {helm.sh/hook: %s, helm.sh/hook-weight: '%d'}}}\n---\n";
        programs.prints(
                "helm template",
                hook.formatted("seed", "post-install", 0)
                        + hook.formatted("migrate", "pre-upgrade", 2)
                        + hook.formatted("create", "pre-install", -1)
                        + hook.formatted("check", "test", 0)
                        + map("web", "1"));

        var objects = parts(object("Application", "web", "source: {path: chart}"))
                .get(0)
                .objects();

        assertThat(objects).hasSize(4).noneMatch(HelmHooks::isAnyHook);
        assertThat(ArgoHooks.stages(objects))
                .extracting(stage -> KubeObjects.name(stage.get(0)))
                .containsExactly("create", "migrate", "web", "seed");
    }

    @Test
    void aLaterWaveWaitsForAnApplication() throws IOException {
        write("operator/map.yaml", map("operator", "operator"));

        var parts = parts(
                map("issuer, annotations: {argocd.argoproj.io/sync-wave: '1'}", "issuer"),
                object("Application", "operator", "source: {path: operator}"));

        assertThat(data(parts)).containsExactly("operator", "issuer");
        assertThat(parts.get(0).last()).isTrue();
    }

    @Test
    void anApplicationGivesHelmItsOptions() throws IOException {
        write("chart/.argocd-source.yaml", "helm: {parameters: [{name: id, value: web, forceString: true}]}");

        parts(object("Application", "web", """
                source: {path: chart, helm: {namespace: other, kubeVersion: 1.30.0, skipCrds: true,
                  parameters: [{name: replaced, value: x}]}}"""));

        assertThat(programs.commands("helm"))
                .singleElement()
                .asString()
                .contains("--namespace other", "--include-crds=false", "--kube-version 1.30.0", "--set-string id=web")
                .doesNotContain("replaced");
    }

    @Test
    void aHelmChartOfK3sIsInstalledWithItsConfigUnlessItIsOmitted() throws IOException {
        var parts =
                parts(object("HelmChartConfig", "cache", "valuesContent: 'a: 3'"), object("HelmChart", "cache", """
                    chart: redis, repo: 'https://charts.example.test', targetNamespace: home, valuesContent: 'a: 1', values: {a: 2},
                      set: {count: 3, tag: '7', tls: 'true'}"""));

        assertThat(parts).extracting(part -> part.namespace().orElse("")).containsExactly("home");
        var chart = parts.get(0).chart().orElseThrow();
        assertThat(chart.values())
                .extracting(file -> Yaml.read(file).scalarText())
                .containsExactly("1", "2", "3");
        assertThat(String.join(" ", chart.options())).isEqualTo("--set count=3 --set-string tag=7 --set tls=true");
        assertThat(gitOps("start.yaml").omitting(any -> true).parts(PLACE))
                .extracting(part -> part.objects().size())
                .containsExactly(2);
    }
}
