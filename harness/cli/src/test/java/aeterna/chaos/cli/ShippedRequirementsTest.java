package aeterna.chaos.cli;

import static org.assertj.core.api.Assertions.assertThat;

import aeterna.chaos.expect.Expectations;
import aeterna.chaos.junit.Catalogue;
import aeterna.chaos.report.CatalogueNames;
import aeterna.chaos.report.RequirementsFile;
import aeterna.chaos.yaml.Yaml;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** {@code scenarios/requirements.yaml} and the reports' list of experiments agree with the catalogue. */
class ShippedRequirementsTest {
    private static final Path FILE = Path.of("scenarios/requirements.yaml");

    private final CatalogueNames names = Catalogue.onClassPath().names();

    @Test
    void everyNameExists() throws IOException {
        assertThat(RequirementsFile.read(FILE).requirements())
                .hasSize(6)
                .allSatisfy(requirement ->
                        assertThat(requirement.unknown(names.all())).isEmpty());
        var reference = Files.readString(Path.of("docs/reference/promises.md"));
        assertThat(Yaml.read(FILE).get("requirements").map().values().stream()
                        .flatMap(entry ->
                                Stream.concat(entry.listAt("promises").stream(), entry.listAt("times").stream())))
                .isNotEmpty()
                .allSatisfy(id -> assertThat(reference).containsPattern("(?m)^(\\|[^|]*)?\\| `" + id.text() + "[`.]"));
    }

    @Test
    void reportsExpectWhatAFullRunSelects() {
        var catalogue = Catalogue.onClassPath();

        assertThat(catalogue.chosen(List.of())).map(Catalogue.Case::toString).hasSameElementsAs(names.regular());
        assertThat(catalogue.chosen(List.of("known-issues")))
                .map(Catalogue.Case::toString)
                .hasSameElementsAs(names.knownIssues());
    }

    @Test
    void everyKnownIssueHasAReason() {
        var expectations = Expectations.read(Path.of("scenarios/expected.yaml"));

        assertThat(names.knownIssues())
                .allSatisfy(
                        name -> assertThat(expectations.of(name, "recommended").reason())
                                .isNotEmpty());
    }
}
