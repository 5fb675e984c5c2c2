package aeterna.chaos.aeterna.plan.checks;

import static org.assertj.core.api.Assertions.assertThat;

import aeterna.chaos.audit.AuditReport;
import aeterna.chaos.audit.PlacedIssue;
import aeterna.chaos.audit.Rule;
import aeterna.chaos.audit.Severity;
import aeterna.chaos.audit.input.InputReader;
import aeterna.chaos.audit.rules.AuditRules;
import aeterna.chaos.topology.TopologyFile;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class AeternaChartRulesTest {
    private static final Path FILES = Path.of("harness/aeterna/src/test/resources/audit");

    static List<Rule> rules() {
        return new KnownCharts().rules();
    }

    private static List<PlacedIssue> found(List<Rule> rules, Path file) {
        var input = InputReader.read(Path.of(""), List.of(file.toString()), InputStream.nullInputStream());
        assertThat(input.problems()).isEmpty();
        return AuditReport.of(
                        rules,
                        input,
                        new TopologyFile(Path.of("kind-config")).read("three-zones"),
                        false,
                        issue -> Optional.empty())
                .found();
    }

    @ParameterizedTest
    @MethodSource("rules")
    void reportsTheMarkedLinesAndNothingOnceTheyAreFixed(Rule rule) throws IOException {
        var bad = FILES.resolve(rule.about().id()).resolve("bad.yaml");
        var lines = Files.readAllLines(bad);
        var marked = IntStream.range(0, lines.size())
                .filter(line -> lines.get(line).contains("# <- here"))
                .boxed()
                .toList();

        assertThat(AuditRules.all()).contains(rule);
        assertThat(found(List.of(rule), bad))
                .extracting(issue -> issue.place().line())
                .isNotEmpty()
                .hasSameElementsAs(marked);
        assertThat(found(AuditRules.all(), bad.resolveSibling("good.yaml")))
                .noneMatch(issue ->
                        issue.about().equals(rule.about()) || issue.about().severity() == Severity.ERROR);
    }
}
