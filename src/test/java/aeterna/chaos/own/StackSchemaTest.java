package aeterna.chaos.own;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import aeterna.chaos.yaml.Yaml;
import java.nio.file.Path;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What editors complete is what is read, and the examples are read too. */
class StackSchemaTest {
    private static final Yaml SCHEMA = Yaml.read(Path.of("docs/stack.schema.json"));

    @ParameterizedTest
    @ValueSource(
            strings = {
                "examples/website/stack.yaml",
                "examples/feeds/stack.yaml",
                "images/misbehaving/stack.yaml",
                "src/test/custom-stacks/charted.yaml",
                "src/test/custom-stacks/overlaid.yaml"
            })
    void examplesAreWhole(String file) {
        var example = StackFile.read(Path.of(file));

        assertThat(example.source()).isPresent();
    }

    @Test
    void theSchemaKnowsTheKeysThatAFileMayHave() {
        assertKeys("stack: 1\nunheard-of: 1", "properties");
        assertKeys("clients: {web: {unheard-of: 1}}", "properties", "clients", "additionalProperties", "properties");
        assertKeys("deploy: {unheard-of: 1}", "properties", "deploy", "properties");
        assertKeys("promises: {unheard-of: 1}", "properties", "promises", "properties");
        assertKeys("promises: {}\nobservation: {unheard-of: 1}", "properties", "observation", "properties");
        assertKeys("leaders: {db: {unheard-of: 1}}", "properties", "leaders", "additionalProperties", "properties");
    }

    /** The remedy for an unknown key lists the known ones. */
    private static void assertKeys(String file, String... path) {
        var known = String.join(
                ", ", new TreeSet<>(SCHEMA.at(path).orElseThrow().map().keySet()));
        assertThatThrownBy(() -> StackFile.read(Yaml.parse("a.yaml", file), Path.of(".")))
                .hasMessageContaining("Known are " + known + ".");
    }
}
