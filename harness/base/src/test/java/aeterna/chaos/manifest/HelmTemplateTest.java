package aeterna.chaos.manifest;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import aeterna.chaos.fakes.FakePrograms;
import aeterna.chaos.model.Problem;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class HelmTemplateTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
        true  | execution error at (web/templates/a.yaml:3:9): a host is required
        true  | executing "web/templates/a.yaml" at <.Values.db.host>: nil pointer evaluating interface {}.host
        true  | values don't meet the specifications of the schema(s) in the following chart(s)
        false | parse error at (web/templates/a.yaml:3): unclosed action
        """)
    void onlyAnErrorAboutValuesAsksForValues(boolean asks, String error) {
        var programs = new FakePrograms().installed("helm").fails("helm template", "Error: " + error);
        var helm = new HelmTemplate(programs, "web", "web", List.of(), ChartCapabilities.ofTestbed());

        assertThatThrownBy(() -> helm.render(Path.of("web"))).isInstanceOfSatisfying(Problem.class, problem -> {
            assertThat(problem).hasMessageContaining(error);
            assertThat(problem.remedy().contains("--set")).isEqualTo(asks);
        });
    }
}
