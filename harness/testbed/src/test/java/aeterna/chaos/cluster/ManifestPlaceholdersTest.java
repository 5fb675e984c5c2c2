package aeterna.chaos.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import aeterna.chaos.model.Problem;
import aeterna.chaos.yaml.Yaml;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Placeholders in manifests. */
class ManifestPlaceholdersTest {
    @Test
    void everyPlaceOfAManifestMustBeFilled() {
        assertThat(ManifestTemplates.fill("f.yaml", "image: ${image.a}\n", Map.of("image.a", "a:$1")))
                .isEqualTo("image: a:$1\n");
        assertThatThrownBy(() -> ManifestTemplates.fill("f.yaml", "x: 1\nimage: ${image.b}\n", Map.of("image.a", "a")))
                .isInstanceOf(Problem.class)
                .hasMessage("f.yaml:2: no value is defined for ${image.b}");
    }

    @Test
    void aManifestIncludesAFileVerbatim(@TempDir Path folder) throws IOException {
        var program = "print(\"${image.a} $1 \\0 é\")\n---\n\tpass\n";
        Files.writeString(Files.createDirectory(folder.resolve("code")).resolve("a.py"), program);
        Files.writeString(folder.resolve("a.yaml"), "program: ${file:code/a.py}\n");

        var filled = new ManifestTemplates(folder).filled(Map.of()).get(0);

        assertThat(Yaml.parse("a.yaml", filled).get("program").text()).isEqualTo(program);
        assertThatThrownBy(() -> ManifestTemplates.fill(folder.resolve("a.yaml").toString(), "${file:b.py}", Map.of()))
                .isInstanceOf(Problem.class)
                .hasMessage(folder.resolve("b.py") + " cannot be read");
    }

    @Test
    void whatAnEditorLeavesBesideManifestsIsNone(@TempDir Path folder) throws IOException {
        Files.writeString(folder.resolve("a.yaml"), "kind: Pod\n");
        Files.createSymbolicLink(folder.resolve(".#a.yaml"), Path.of("somebody@desk.4711"));
        Files.write(folder.resolve("._a.yaml"), new byte[] {0, 5, 22, 7, -1});
        assertThat(new ManifestTemplates(folder).texts()).containsExactly("kind: Pod\n");
    }

    @Test
    void theAddOnsNameOnlyKnownImages() {
        var images = List.of("coredns", "metrics-server", "local-path", "base").stream()
                .collect(Collectors.toMap(name -> "image." + name, name -> name + ":1"));
        assertThat(new ManifestTemplates(Path.of("kind-config/addons")).filled(images))
                .hasSize(3);
    }
}
