package aeterna.chaos.manifest;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import aeterna.chaos.model.Problem;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ValuesFileTest {
    @TempDir
    private Path directory;

    private List<String> options(String text, Charset charset) throws IOException {
        return HelmTemplate.values(
                List.of(Files.writeString(directory.resolve("values.yaml"), text, charset)), List.of());
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "web:\n\u00A0\u00A0replicas: 2",
                "web:\n  replicas:\u00A02",
                "a: 1\nreplicas: 2\u00A0",
                "a: 1\n```\n",
                "a:\n\tb: 1"
            })
    void pastedTextIsRefusedWithItsLine(String text) {
        assertThatThrownBy(() -> options(text, StandardCharsets.UTF_8))
                .isInstanceOf(Problem.class)
                .hasMessageContaining("values.yaml:2:");
    }

    @Test
    void anotherEncodingIsRefusedWithItsLine() {
        assertThatThrownBy(() -> options("a: 1\nname: café", StandardCharsets.ISO_8859_1))
                .hasMessageContaining("values.yaml:2:");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "price: 5\u00A0EUR",
                "note: '\u00A0'",
                "page: |\n  ```\n  \u00A0a:\u00A0b\n",
                "a: 1\na: 5\u00A0EUR",
                ""
            })
    void textMayContainAnything(String text) throws IOException {
        assertThat(options(text, StandardCharsets.UTF_8)).hasSize(2);
    }

    @Test
    void aCommaInThePathIsQuoted() {
        assertThat(HelmTemplate.values(List.of(Path.of("/Acme, \"Inc\"/values.yaml")), List.of()))
                .containsExactly("--values", "\"/Acme, \"\"Inc\"\"/values.yaml\"");
    }
}
