package aeterna.chaos.custom.deploy;

import static org.assertj.core.api.Assertions.assertThat;

import aeterna.chaos.manifest.KubeObjects;
import aeterna.chaos.model.Explanation.ObjectPatch;
import aeterna.chaos.model.testbed.Image;
import aeterna.chaos.process.Invocation;
import aeterna.chaos.process.SystemPrograms;
import aeterna.chaos.yaml.Yaml;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class PostRendererTest {
    private static final String CHART = """
        ---
        # Source: nothing.yaml
        ---
        {apiVersion: v1, kind: Secret, metadata: {name: login}, stringData: {empty: , text: "grüße"}}
        ---
        apiVersion: batch/v1
        kind: Job
        metadata: {name: seed}
        spec: {ttlSecondsAfterFinished: 0, template: {spec: {containers: [{name: main, image: "app:1"}]}}}
        """;

    private static List<Yaml> render(Invocation program, Path directory) throws IOException {
        Files.writeString(directory.resolve("in.yaml"), CHART);
        var command = Invocation.of("sh", "-c", "exec \"$@\" <in.yaml", "sh").and(program.command());
        var output = new SystemPrograms(System.getenv("PATH"))
                .capture(new Invocation(
                        command.command(), Optional.of(directory), program.environment(), Optional.empty(), Set.of()));
        assertThat(output.ok()).as(output.err()).isTrue();
        return Yaml.parseAll("out", output.out());
    }

    @Test
    void theProgramAppliesTheFixOfItsChart(@TempDir Path directory) throws IOException {
        var fix = new ManifestPatches(List.of(
                new ObjectPatch("batch/v1", "Job", "shop", "seed", """
                    [{"op": "add", "path": "/spec/backoffLimit", "value": 2}]"""),
                new ObjectPatch("v1", "Secret", "shop", "login", """
                    [{"op": "remove", "path": ""}]"""),
                new ObjectPatch("v1", "ConfigMap", "shop", "new", """
                    [{"op": "add", "path": "", "value": {"apiVersion": "v1", "kind": "ConfigMap", "metadata": {"name": "new"}}}]""")));

        var objects = render(PostRenderer.invocation(Map.of("app:1", "built/app:2"), fix, "shop"), directory);

        assertThat(objects).extracting(KubeObjects::id).containsExactly("ConfigMap/new", "Job/seed");
        assertThat(objects.get(1).numberAt("spec", "backoffLimit")).contains(2);
        assertThat(objects.get(1).document()).contains("built/app:2");
    }

    @Test
    void theProgramChangesOnlyImagesAndExpiry(@TempDir Path directory) throws IOException {
        var objects = render(
                PostRenderer.invocation(Map.of("app:1", "built/app:2"), ManifestPatches.NONE, "shop"), directory);

        assertThat(objects).hasSize(2);
        assertThat(objects.get(0).get("stringData").map()).containsOnlyKeys("empty", "text");
        assertThat(objects.get(0).textAt("stringData", "text")).contains("grüße");
        assertThat(objects.get(1).document())
                .contains("built/app:2", "IfNotPresent")
                .doesNotContain("ttlSeconds", "namespace");
    }

    @Test
    void theNodesGetTheSubstituteOfAHookUnderBothNames() {
        var images = Map.of("app:1", new Image("app", Image.Flavour.OFFLINE, "built/app:2", "sha256:a", "sha256:a"));
        var hook = CHART.replace("{name: seed}", "{name: seed, annotations: {helm.sh/hook: pre-install}}");

        assertThat(List.of(CHART, hook))
                .extracting(text -> new ManifestImages(CustomManifests.parse("chart", text))
                        .use(images, true).inPods().stream()
                                .map(image -> image.reference() + " " + image.id())
                                .toList())
                .containsExactly(List.of("built/app:2 sha256:a"), List.of("built/app:2 sha256:a", "app:1 sha256:a"));
    }
}
