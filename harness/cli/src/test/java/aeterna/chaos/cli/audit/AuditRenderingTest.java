package aeterna.chaos.cli.audit;

import static aeterna.chaos.cli.audit.AuditWorkspace.BLOCKED;
import static aeterna.chaos.cli.audit.AuditWorkspace.SOUND;
import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Charts and overlays are rendered, and input without a workload never passes. */
class AuditRenderingTest {
    @TempDir
    private Path directory;

    private AuditWorkspace user;

    @BeforeEach
    void create() {
        user = new AuditWorkspace(directory);
    }

    private void overlay(String name, String kustomization, String output) {
        user.write(name + "/kustomization.yaml", kustomization);
        user.programs.installed("kustomize").prints("kustomize build " + directory.resolve(name), output);
    }

    private void chart(String output) {
        user.write("chart/Chart.yaml", "name: shop\n").write("chart/templates/all.yaml", "{{ x }}");
        user.programs
                .installed("helm")
                .prints("helm template", output.replace("---\n", "---\n# Source: shop/templates/all.yaml\n"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"k/prod", "k", "k/prod/kustomization.yaml", "k/base k/prod"})
    void anOverlayIsBuiltOnceAndItsPartsAreNotAuditedAgain(String paths) {
        overlay("k/base", "resources: [all.yaml]", SOUND);
        overlay("k/prod", "{resources: [../base], patches: [{path: patch.yaml}]}", BLOCKED);
        user.write("k/base/all.yaml", SOUND).write("k/prod/patch.yaml", BLOCKED);

        assertThat(user.audit(paths + " --format json")).isEqualTo(1);

        assertThat(user.programs.commands()).hasSize(1);
        assertThat(user.json().path("objects").asInt()).isEqualTo(3);
        assertThat(user.errors()).singleElement().satisfies(error -> {
            assertThat(error.path("file").asString()).isEqualTo("k/prod/kustomization.yaml");
            assertThat(error.path("renderedLine").asInt()).isEqualTo(20);
        });
    }

    @Test
    void overlaysOfOneBaseAreSeparateEnvironments() {
        overlay("k/base", "resources: []", SOUND);
        overlay("k/dev", "resources: [../base]", SOUND);
        overlay("k/prod", "resources: [../base]", BLOCKED);

        assertThat(user.audit("k --format json")).isEqualTo(1);
        assertThat(user.errors())
                .extracting(error -> error.path("file").asString())
                .containsExactly("k/prod/kustomization.yaml");

        assertThat(user.audit("k --floors")).isEqualTo(2);
    }

    @Test
    void aBaselineOfOneOverlayDoesNotCoverAnother() {
        overlay("k/base", "resources: []", SOUND);
        overlay("k/dev", "resources: [../base]", BLOCKED);
        overlay("k/prod", "resources: [../base]", BLOCKED);
        assertThat(user.audit("k/dev --baseline b.json --update-baseline")).isZero();

        assertThat(user.audit("k --baseline b.json --format json")).isEqualTo(1);
        assertThat(user.errors())
                .extracting(error -> error.path("file").asString())
                .containsExactly("k/prod/kustomization.yaml");
    }

    @Test
    void aFileThatTheOverlayDoesNotUseIsListed() {
        overlay("k", "resources: []", SOUND);
        user.write("k/old.yaml", BLOCKED);

        assertThat(user.audit("k --format json")).isZero();
        assertThat(user.json().path("skipped").toString()).contains("k/old.yaml");
    }

    @Test
    void aChartIsRenderedWithItsValuesAndWithoutItsTests() {
        chart(BLOCKED + "---\n{apiVersion: v1, kind: Pod, metadata: {name: t, annotations: {helm.sh/hook: test}}}\n");
        user.write("a.yaml", "a: 1").write("b.yaml", "b: 1");

        assertThat(user.audit("chart --values a.yaml -f b.yaml --set c=1,d=2 --namespace sales --format json"))
                .isEqualTo(1);

        assertThat(user.programs.commands())
                .singleElement()
                .asString()
                .startsWith("helm template shop ")
                .contains("--namespace sales", "c=1,d=2")
                .containsSubsequence("a.yaml", "b.yaml");
        assertThat(user.json().path("objects").asInt()).isEqualTo(3);
        assertThat(user.errors())
                .extracting(error -> error.path("file").asString())
                .containsExactly("chart/templates/all.yaml");
    }

    @Test
    void aRemoteChartSeesTheApisOfTheOtherInput() {
        chart(BLOCKED);
        user.write(
                "api.yaml",
                "{apiVersion: apiregistration.k8s.io/v1, kind: APIService, metadata: {name: a}, spec: {group: a.io, version: v1}}");

        assertThat(user.audit("oci://r.invalid/web:1.0.0 api.yaml --kube-version 1.31 --api-versions b.io/v2"))
                .isEqualTo(1);

        assertThat(user.programs.commands())
                .singleElement()
                .asString()
                .startsWith("helm template web oci://r.invalid/web:1.0.0 ")
                .contains("--kube-version 1.31", "=a.io/v1", "=b.io/v2", "=policy/v1/PodDisruptionBudget");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "chart --chart-version 1",
                "chart --plain-http",
                "--repo team",
                "a.yaml --kube-version 1.31",
                "a.yaml --api-versions a.io/v1"
            })
    void aChartOptionWithoutItsChartIsRefused(String arguments) {
        chart(SOUND);
        user.write("a.yaml", SOUND);

        assertThat(user.audit(arguments)).isEqualTo(2);
        assertThat(user.err()).contains("has no effect");
    }

    @Test
    void sarifPointsAtTheTemplateAndDoesNotEditIt() {
        chart(BLOCKED);

        assertThat(user.audit("chart --format sarif")).isEqualTo(1);

        assertThat(user.json().at("/runs/0/results")).isNotEmpty().allSatisfy(result -> {
            assertThat(result.at("/locations/0/physicalLocation/artifactLocation/uri")
                            .asString())
                    .isEqualTo("chart/templates/all.yaml");
            assertThat(result.has("fixes")).isFalse();
        });
    }

    @Test
    void aCommentInATemplateAllowsAFinding() {
        chart(BLOCKED.replace(
                "spec: {minAvailable", "# chaos:allow budget-blocks drained manually\nspec: {minAvailable"));

        assertThat(user.audit("chart")).isZero();
    }

    @Test
    void whatCannotBeRenderedIsAProblemEvenBesideSoundManifests() {
        user.write("web.yaml", SOUND).write("chart/Chart.yaml", "name: shop\n");
        assertThat(user.audit(".")).isEqualTo(2);
        assertThat(user.err()).contains("helm", "PATH");

        user.programs.installed("helm").fails("helm", "Error: missing dependency");
        assertThat(user.audit(".")).isEqualTo(2);
        assertThat(user.err()).contains("missing dependency");
    }

    @Test
    void aChartThatRendersNothingIsAProblem() {
        chart("\n");
        user.write("web.yaml", SOUND);

        assertThat(user.audit(".")).isEqualTo(2);
        assertThat(user.err()).contains("chart renders no Kubernetes object");
    }

    @Test
    void valuesAreForExactlyOneChart() {
        chart(SOUND);
        user.write("other/Chart.yaml", "name: other\n");

        assertThat(user.audit(". --set a=1")).isEqualTo(2);
        assertThat(user.programs.commands()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "'{apiVersion: example.com/v1, kind: Database, metadata: {name: a}, spec: {size: 2}}' | k",
                "'{apiVersion: v1, kind: ConfigMap, metadata: {name: a}}' | k --checklist",
                "'{apiVersion: v1, kind: ConfigMap, metadata: {name: a}}' | k --suggest 30s",
                "'{apiVersion: v1, kind: List, items: []}' | k",
                "'a: 1' | k",
                "'' | k --format sarif"
            })
    void inputWithoutAWorkloadIsNoAllClear(String text, String arguments) {
        user.write("k/a.yaml", text);

        assertThat(user.audit(arguments)).isEqualTo(2);
        assertThat(user.err()).contains("no workload was examined");
    }

    @Test
    void valuesThatAeternasChartIgnoresAreErrorsOnlyForThatChart() {
        chart(SOUND);
        user.write("ha.yaml", "aeterna: {replicaCount: 3}\npostgresql: {cloudnativepg: {instances: 3}}\n");
        var arguments = "chart -f ha.yaml --set a=1,qdrant.replicaCount=3,dragonfly=null --format json";
        assertThat(user.audit(arguments)).isZero();

        user.write("chart/Chart.yaml", "name: aeterna\n");
        assertThat(user.audit(arguments)).isEqualTo(1);
        assertThat(user.errors())
                .extracting(error -> error.path("file").asString() + ":" + error.path("line"))
                .containsExactlyInAnyOrder("ha.yaml:2", "--set:1");
    }

    @Test
    void aHelmReleaseIsAuditedAsItsChartAndAcceptsNoOtherValues() {
        chart(BLOCKED);
        user.write("a.yaml", "a: 1").write("release.yaml", """
            {apiVersion: helm.toolkit.fluxcd.io/v2, kind: HelmRelease, metadata: {name: web},
             spec: {chart: {spec: {chart: ./chart, sourceRef: {kind: GitRepository, name: shop}}}}}
            """);

        assertThat(user.audit("release.yaml chart --format json")).isEqualTo(1);
        assertThat(user.errors()).hasSize(1);
        assertThat(user.programs.commands()).singleElement().asString().startsWith("helm template web ");

        assertThat(user.audit("release.yaml chart --values a.yaml")).isEqualTo(2);
        assertThat(user.out() + user.err()).contains("--values and --set cannot apply to chart");
    }

    @Test
    void anAutoscalerIsJudgedByEveryPodThatItsSelectorMatches() {
        var deployment = """
            {apiVersion: apps/v1, kind: Deployment, metadata: {name: %s}, spec: {selector: {matchLabels: %s},
              template: {metadata: {labels: %<s}, spec: {containers: [{name: app, image: 'b:1', resources: %s}]}}}}
            ---
            """;
        user.write(
                "b.yaml",
                deployment.formatted("b", "{app: b}", "{requests: {cpu: 100m}}")
                        + deployment.formatted("worker", "{app: b, role: worker}", "{}") + """
            {apiVersion: autoscaling/v1, kind: HorizontalPodAutoscaler, metadata: {name: b},
             spec: {scaleTargetRef: {kind: Deployment, name: b}, maxReplicas: 9, targetCPUUtilizationPercentage: 70}}
            """);

        user.audit("b.yaml --format json");

        assertThat(user.json().path("findings").toString())
                .contains("Deployment/worker, which its selector also matches, requests no cpu");
    }

    @Test
    void aSecondDefinitionMayBeWrittenDifferently() {
        user.write("a.yaml", SOUND)
                .write(
                        "b.yaml",
                        SOUND.replace("{name: c, image: \"example/app:1\",", "{image: example/app:1, name: c,"));
        assertThat(user.audit("a.yaml b.yaml")).isZero();
    }

    @Test
    void whatATopologySetsBesidesLabelsIsListed() {
        user.write("a.yaml", SOUND).write("nodes.yaml", """
            kind: Cluster
            apiVersion: kind.x-k8s.io/v1alpha4
            nodes:
              - role: control-plane
              - role: worker
                kubeadmConfigPatches:
                  - |
                    kind: JoinConfiguration
                    nodeRegistration:
                      kubeletExtraArgs: {system-reserved: cpu=6, node-labels: topology.kubernetes.io/zone=a}
                      taints: [{key: pool, value: batch, effect: NoSchedule}]
                  - "{kind: KubeletConfiguration, kubeReserved: {cpu: '1'}}"
            """);
        assertThat(user.audit("a.yaml --format json --topology " + directory.resolve("nodes.yaml")))
                .isZero();
        assertThat(user.out()).contains("system-reserved, taints, kubeReserved: ignored");
    }
}
