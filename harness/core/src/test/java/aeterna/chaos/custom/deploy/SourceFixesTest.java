package aeterna.chaos.custom.deploy;

import static org.assertj.core.api.Assertions.assertThat;

import aeterna.chaos.fakes.FakePrograms;
import aeterna.chaos.manifest.SourceFormat;
import aeterna.chaos.model.Explanation;
import aeterna.chaos.process.Output;
import aeterna.chaos.stackfile.DeployStep;
import aeterna.chaos.stackfile.ManifestSource;
import aeterna.chaos.yaml.Yaml;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Helm is a fake whose value {@code replicas} scales both workloads, and {@code web.count} only one. */
class SourceFixesTest {
    private static final String WORKLOAD = """
            ---
            # Source: shop/templates/%1$s.yaml
            {apiVersion: apps/v1, kind: Deployment, metadata: {name: %1$s, annotations: {random: r%3$d}}, spec: {replicas: %2$d}}
            """;

    private final FakePrograms programs = new FakePrograms().installed("helm").installed("kustomize");
    private int renderings;

    @TempDir
    private Path directory;

    private Explanation explain(SourceFormat format, String field, Explanation.ObjectPatch... more) throws IOException {
        var values = Files.writeString(directory.resolve("own.yaml"), "web:\n  count: 1\n");
        programs.prints("helm show values", "replicas: 1")
                .prints("kustomize", WORKLOAD.formatted("web", 1, 0))
                .when("helm template", call -> {
                    var last =
                            Yaml.read(Path.of(call.command().get(call.command().lastIndexOf("--values") + 1)));
                    var all = last.numberAt("replicas").orElse(1);
                    return new Output(
                            0,
                            WORKLOAD.formatted(
                                            "web", last.numberAt("web", "count").orElse(all), ++renderings)
                                    + WORKLOAD.formatted("db", all, 0),
                            "");
                });
        var place = Yaml.parse("stack.yaml", "chart");
        var source = new ManifestSource(
                format, directory, List.of(values), List.of(), Optional.empty(), List.of(), List.of(), place);
        var step = new DeployStep.ApplyStep(place, Optional.of(source));
        var patch = new Explanation.ObjectPatch(
                "apps/v1",
                "Deployment",
                "shop",
                "web",
                "[{\"op\":\"add\",\"path\":\"/spec/" + field + "\",\"value\":2}]");
        return new SourceFixes(List.of(RenderedSource.of(step, "shop", "shop", programs, null, List.of())))
                .explain(
                        objects -> new Explanation(
                                List.of(),
                                Optional.of(new Explanation.Cause(
                                        "rule", "", objects.get(0).at("spec").map(Yaml::place))),
                                Optional.of(new Explanation.Fix(
                                        "",
                                        Stream.concat(Stream.of(patch), Stream.of(more))
                                                .toList())),
                                List.of()),
                        List.of())
                .withPlaces(found -> found.replace(directory + "/", ""));
    }

    @Test
    void theValueMustChangeNothingElse() throws IOException {
        var found = explain(SourceFormat.HELM, "replicas");

        assertThat(found.cause().orElseThrow().place()).contains("templates/web.yaml");
        assertThat(found.fix().orElseThrow().edits())
                .containsExactly(new Explanation.SourceEdit("own.yaml:2", "web:\n  count: 2"));
    }

    @Test
    void aNewClaimIsTheChartsPersistenceSwitch() {
        programs.prints("helm show values", "volumePermissions: {enabled: false}\npersistence: {enabled: false}")
                .when("helm template", call -> {
                    var values = call.command().lastIndexOf("--values");
                    var on = values > 0
                            && Yaml.read(Path.of(call.command().get(values + 1)))
                                    .isTrue("persistence", "enabled");
                    return new Output(
                            0, """
                        {apiVersion: apps/v1, kind: StatefulSet, metadata: {name: db}, spec: {template: {spec: {
                          containers: [{name: db, volumeMounts: [{name: data, mountPath: /data}]}], volumes: [{name: data, %s}]}}}}
                        """.formatted(on ? "persistentVolumeClaim: {claimName: of-chart}" : "emptyDir: {}"), "");
                });
        var place = Yaml.parse("stack.yaml", "chart");
        var chart = new ManifestSource(
                SourceFormat.HELM, directory, List.of(), List.of(), Optional.empty(), List.of(), List.of(), place);
        var source = RenderedSource.of(
                new DeployStep.ApplyStep(place, Optional.of(chart)), "shop", "shop", programs, null, List.of());
        var fix = new Explanation.Fix(
                "",
                List.of(
                        new Explanation.ObjectPatch("v1", "PersistentVolumeClaim", "shop", "db-data", """
                    [{"op": "add", "path": "", "value": {"apiVersion": "v1", "kind": "PersistentVolumeClaim"}}]"""),
                        new Explanation.ObjectPatch("apps/v1", "StatefulSet", "shop", "db", """
                    [{"op": "replace", "path": "/spec/template/spec/volumes/0",
                      "value": {"name": "data", "persistentVolumeClaim": {"claimName": "db-data"}}}]""")));

        var found = new SourceFixes(source)
                .explain(
                        objects -> new Explanation(List.of(), Optional.empty(), Optional.of(fix), List.of()),
                        List.of());

        assertThat(found.fix().orElseThrow().edits())
                .extracting(Explanation.SourceEdit::yaml)
                .containsExactly("persistence:\n  enabled: true");
    }

    @Test
    void withoutAValueTheTemplateIsNamed() throws IOException {
        assertThat(explain(SourceFormat.HELM, "minReadySeconds")
                        .fix()
                        .orElseThrow()
                        .edits())
                .containsExactly(new Explanation.SourceEdit("templates/web.yaml", ""));
    }

    @Test
    void aKustomizationGetsAPatchUnlessItOverridesTheField() throws IOException {
        Files.writeString(directory.resolve("kustomization.yaml"), "namePrefix: w\nreplicas: [{name: eb, count: 1}]");

        assertThat(explain(SourceFormat.KUSTOMIZE, "replicas")
                        .fix()
                        .orElseThrow()
                        .edits())
                .containsExactly(new Explanation.SourceEdit("kustomization.yaml:2", "count: 2"));
        var edit = explain(SourceFormat.KUSTOMIZE, "minReadySeconds")
                .fix()
                .orElseThrow()
                .edits()
                .get(0);
        var entry = Yaml.parse("edit", edit.yaml()).listAt("patches").get(0);
        assertThat(entry.textAt("target", "name")).contains("eb");
        assertThat(entry.get("patch").text()).contains("/spec/minReadySeconds");
    }

    @Test
    void aKustomizationAlsoGetsTheObjectThatItsPatchNeeds() throws IOException {
        Files.writeString(directory.resolve("kustomization.yaml"), "resources: []");
        var claim = new Explanation.ObjectPatch("v1", "PersistentVolumeClaim", "shop", "data", """
                [{"op": "add", "path": "", "value": {"apiVersion": "v1", "kind": "PersistentVolumeClaim", "metadata": {"name": "data"}}}]
                """);

        assertThat(explain(SourceFormat.KUSTOMIZE, "minReadySeconds", claim)
                        .fix()
                        .orElseThrow()
                        .edits())
                .last()
                .extracting(Explanation.SourceEdit::yaml)
                .asString()
                .contains("PersistentVolumeClaim");
    }
}
