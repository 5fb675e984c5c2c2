package aeterna.chaos.yaml;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import aeterna.chaos.model.Problem;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class YamlTest {
    @Test
    void readsMappingsListsAndScalars() {
        var root = Yaml.parse("f.yaml", "a: {b: [1, two]}\nempty:\n");
        assertThat(root.get("a").get("b").list().get(0).number(0, 9)).isEqualTo(1);
        assertThat(root.get("a").get("b").list().get(1).text()).isEqualTo("two");
        assertThat(root.get("empty").map()).isEmpty();
        assertThat(root.find("missing")).isEmpty();
    }

    @Test
    void resolvesMergeKeys() {
        var root = Yaml.parse("f.yaml", "a: &a {x: 1, y: 2}\nb: {<<: *a, y: 3}\nc: {<<: [{x: 4}, *a]}\n");
        assertThat(root.get("b").textMap()).isEqualTo(Map.of("x", "1", "y", "3"));
        assertThat(root.get("c").textMap()).isEqualTo(Map.of("x", "4", "y", "2"));
    }

    @Test
    void embeddedDocumentsKeepTheirLineNumbers() {
        var texts =
                Yaml.parse("f.yaml", "- |\n  a: 1\n  ---\n  b: 2\n- 'c: 3'\n").list();
        assertThat(texts.get(0).documents()).extracting(Yaml::place).containsExactly("f.yaml:2", "f.yaml:4");
        assertThat(texts.get(1).documents()).extracting(Yaml::place).containsExactly("f.yaml:5");
        assertThatThrownBy(() -> Yaml.parse("f.yaml", "a: {b: 1}").get("a").documents())
                .hasMessage("f.yaml:1: a string is expected here");
    }

    @Test
    void reportsAllErrorsTogether() {
        var root = Yaml.parse("f.yaml", "a: x\nb: y\nc: z\n");
        var errors = new ValidationErrors();
        errors.throwIfAny("f.yaml", "is nothing", "See g.yaml.");
        errors.add(root.get("b"), "it is old", "Write w.");
        errors.add(root.get("c"), "it is old", "Write w.");
        assertThatThrownBy(() -> errors.throwIfAny("f.yaml", "is nothing", "See g.yaml."))
                .isInstanceOfSatisfying(
                        Problem.class, problem -> assertThat(problem.remedy()).isEqualTo("Write w."))
                .hasMessage("f.yaml:2: it is old (line 3 too)");
        assertThat(errors.reading(() -> root.get("a").number(1, 2))).isEmpty();
        assertThatThrownBy(() -> errors.throwIfAny("f.yaml", "is nothing", "See g.yaml."))
                .isInstanceOfSatisfying(
                        Problem.class, problem -> assertThat(problem.remedy()).isEqualTo("See g.yaml."))
                .hasMessage("f.yaml is nothing, for 2 reasons:\n  line 2: it is old (line 3 too). Write w."
                        + "\n  line 1: 'x' is not an integer from 1 to 2. Write a number from 1 to 2.");
    }

    @Test
    void errorsNameTheLineAndTheCause() {
        var root = Yaml.parse("f.yaml", "a:\n  b: x\n");
        assertThatThrownBy(() -> root.get("a").get("b").number(1, 5))
                .isInstanceOf(Problem.class)
                .hasMessage("f.yaml:2: 'x' is not an integer from 1 to 5");
        assertThatThrownBy(() -> root.get("a").get("c")).hasMessage("f.yaml:2: 'c' is missing");
        assertThatThrownBy(() -> root.get("a").list()).hasMessage("f.yaml:2: a list is expected here");
        assertThatThrownBy(() -> root.get("a").text()).hasMessage("f.yaml:2: a single value is expected here");
        assertThatThrownBy(() -> root.get("a").only(Set.of("d"))).hasMessage("f.yaml:2: unknown key 'b'");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "a:~\tb: 1|2: this line is indented with a tab",
                "```yaml~a: 1~```|1: this line is a Markdown code fence",
                "a: 1~b:\u00A0x~c: y|2: this line contains a no-break space",
                "a: 1~b: {{ .b }}|2: this line contains an unrendered template",
                "// why~{~\"a\": 1}|1: JSON and YAML do not support this comment syntax",
                "{~// why~\"a\": 1}|2: JSON and YAML do not support this comment syntax",
                "a: b: c|1: mapping values are not allowed here"
            })
    void explainsCommonSyntaxErrors(String text, String message) {
        assertThatThrownBy(() -> Yaml.parse("f.yaml", text.replace('~', '\n') + "\n"))
                .isInstanceOf(Problem.class)
                .hasMessageStartingWith("f.yaml:" + message);
    }

    @Test
    void reportsTheLineWithInvalidUtf8(@TempDir Path folder) throws IOException {
        var file = Files.writeString(folder.resolve("f.yaml"), "a: 1\n# Büro\n", StandardCharsets.ISO_8859_1);
        assertThatThrownBy(() -> Yaml.read(file)).hasMessage(file + ":2: this line is not valid UTF-8");
    }

    @Test
    void rejectsMalformedInput() {
        assertThatThrownBy(() -> Yaml.parse("f.yaml", "a: 1\nb: [1\n"))
                .isInstanceOf(Problem.class)
                .hasMessageStartingWith("f.yaml:3: ");
        assertThatThrownBy(() -> Yaml.parse("f.yaml", "a: 1\na: 2\n").map())
                .isInstanceOf(Problem.class)
                .hasMessageContaining("f.yaml:");
        assertThatThrownBy(() -> Yaml.parse("f.yaml", "")).hasMessage("f.yaml is empty");
        assertThatThrownBy(() -> Yaml.read(Path.of("no-such-file.yaml")))
                .hasMessage("no-such-file.yaml does not exist");
    }
}
