package aeterna.chaos.aeterna.plan;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import aeterna.chaos.aeterna.StackImages;
import aeterna.chaos.aeterna.deploy.AeternaRelease;
import aeterna.chaos.fakes.FakePrograms;
import aeterna.chaos.format.RunOption;
import aeterna.chaos.format.RunOptions;
import aeterna.chaos.manifest.KubeObjects;
import aeterna.chaos.model.Explanation;
import aeterna.chaos.model.Verdict;
import aeterna.chaos.plan.FlavourChoice;
import aeterna.chaos.plan.ReleaseChart;
import aeterna.chaos.plan.StackPlan;
import aeterna.chaos.session.Harness;
import aeterna.chaos.stack.Profile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What {@code --chart} deploys and refuses, with a fake Helm. */
class ReleasePlanTest {
    private static final String OBJECTS = """
            {apiVersion: v1, kind: Service, metadata: {name: aeterna}}
            ---
            apiVersion: apps/v1
            kind: Deployment
            metadata: {name: aeterna, labels: {app.kubernetes.io/version: 1.2.3}}
            spec: {template: {spec: {containers: [{name: aeterna, image: "mine/aeterna:7"}]}}}
            """;
    private static final Profile PROFILE = Profile.read(Path.of("stack"), "recommended");

    private final FakePrograms helm = new FakePrograms().installed("helm").prints("helm template", OBJECTS);

    @TempDir
    private Path chart;

    private StackPlan plan(Map<String, String> images) {
        var choice = new FlavourChoice(Map.of(), images, Map.of(), Optional.of(new ReleaseChart(chart, List.of())));
        return new Harness(Path.of("").toAbsolutePath(), "any", helm, Map.of()).plan(choice, Optional.empty());
    }

    private AeternaRelease release(Path... values) {
        return AeternaRelease.read(new ReleaseChart(chart, List.of(values)), Optional.empty(), Path.of("stack"), helm);
    }

    @Test
    void theChartSuppliesEveryObjectOfTheApi() {
        var objects = plan(Map.of()).contents(PROFILE, StackImages.of("api")).objects();

        assertThat(objects)
                .map(KubeObjects::id)
                .filteredOn(id -> id.matches(".*/aeterna(-migration)?"))
                .containsExactly("Namespace/aeterna", "Service/aeterna", "Deployment/aeterna");
        assertThat(objects.getLast().document()).contains("mine/aeterna:7");
    }

    @Test
    void aCauseInTheChartNamesItsTemplate() {
        helm.prints(
                "helm template",
                "---\n# Source: aeterna/templates/api.yaml\n"
                        + OBJECTS.replace("---", "---\n# Source: aeterna/templates/deployment.yaml"));
        var plan = plan(Map.of());

        var found = plan.explain(
                objects -> new Explanation(
                        List.of(),
                        objects.stream()
                                .filter(object -> KubeObjects.id(object).equals("Deployment/aeterna"))
                                .map(object -> new Explanation.Cause("rule", "", Optional.of(object.place())))
                                .findFirst(),
                        Optional.empty(),
                        List.of()),
                plan.contents(PROFILE, StackImages.of("api")).objects());

        assertThat(found.cause().orElseThrow().place()).contains(chart + "/templates/deployment.yaml");
    }

    @Test
    void theReleaseIsDeployedForEveryScenarioAndMustSurviveItsUpgrade() {
        var plan = plan(Map.of());
        var expectations = new AeternaProvider().expectations(Path.of("")).and(plan.expectations());

        assertThat(plan.unusedComponents(PROFILE, List.of("qdrant"))).containsExactlyInAnyOrder("opal", "monitoring");
        assertThat(expectations
                        .of("HelmUpgradeScenario.isServedThroughout", "recommended")
                        .metBy(Verdict.VOID))
                .isFalse();
    }

    @ParameterizedTest
    @CsvSource({"24, false", "32, true"})
    void onlyAnInvalidKeyIsReplaced(int bytes, boolean valid) {
        var key = Base64.getEncoder().encodeToString(Base64.getEncoder().encode(new byte[bytes]));
        helm.prints("helm template", OBJECTS + "---\n{kind: Secret, data: {kms-local-key: " + key + "}}");

        assertThat(release().validKey()).isEqualTo(valid);
        assertThat(helm.commands().toString().contains("release/key.yaml")).isEqualTo(!valid);
    }

    @Test
    void otherValuesAreAnotherRelease(@TempDir Path directory) throws IOException {
        var values = Files.writeString(directory.resolve("values.yaml"), "a: 1");
        var first = release(values);

        assertThat(first.version()).isEqualTo("1.2.3 (mine/aeterna:7)");
        assertThat(release(values).chart().checksum()).isEqualTo(first.chart().checksum());
        assertThat(release(Files.writeString(values, "a: 2")).chart().checksum())
                .isNotEqualTo(first.chart().checksum());
    }

    @Test
    void anUnusableChartIsNamed() {
        assertThatThrownBy(plan(Map.of("api", "mine/aeterna:8"))::validate).hasMessageContaining("runs mine/aeterna:7");
        helm.prints("helm template", OBJECTS.replace("name: aeterna", "name: web"));
        assertThatThrownBy(plan(Map.of())::validate).hasMessageContaining(chart + " is not Aeterna's chart");
        helm.fails("helm template", "Error: parse error at (templates/a.yaml:3)");
        assertThatThrownBy(plan(Map.of())::validate).hasMessageContaining("templates/a.yaml:3");
    }

    @Test
    void anEmptyOptionDoesNotSelectTheSubstitute() {
        assertThatThrownBy(() -> ReleaseChart.of(RunOptions.none().with(RunOption.CHART, "")))
                .hasMessage("the chart '' does not exist");
        assertThatThrownBy(() -> ReleaseChart.of(RunOptions.none().with(RunOption.VALUES, "pom.xml")))
                .hasMessage("--values needs --chart");
    }
}
