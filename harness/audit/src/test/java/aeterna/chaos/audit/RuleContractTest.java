package aeterna.chaos.audit;

import static org.assertj.core.api.Assertions.assertThat;

import aeterna.chaos.audit.input.InputReader;
import aeterna.chaos.audit.rules.AuditRules;
import aeterna.chaos.topology.TopologyFile;
import aeterna.chaos.yaml.Edit;
import aeterna.chaos.yaml.Yaml;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Every rule finds what it is for, where it is, and nothing where that is mended. It brings two files in {@code
 * harness/audit/src/test/resources/audit/<id>/}: {@code bad.yaml}, with {@code # <- here} on each line to report,
 * and {@code good.yaml}, the
 * same mended. They run on three zones with two nodes each, unless a line says {@code # topology: two-zones}.
 * A file such as {@code next-bad.yaml} is a second rendering of the same chart.
 */
class RuleContractTest {
    private static final Path FILES = Path.of("harness/audit/src/test/resources/audit");
    private static final Pattern TOPOLOGY = Pattern.compile("(?m)^# topology: (\\S+)$");
    private static final Comparator<Edit> LAST_FIRST = Comparator.comparing(Edit::startLine)
            .thenComparing(Edit::startColumn)
            .reversed();
    private static final String HERE = "# <- here";

    static Stream<String> rules() {
        var ofProducts = ProductCharts.load()
                .flatMap(product -> product.rules().stream())
                .toList();
        return AuditRules.all().stream()
                .filter(rule -> !ofProducts.contains(rule))
                .map(rule -> rule.about().id());
    }

    private static Rule rule(String id) {
        return AuditRules.all().stream()
                .filter(rule -> rule.about().id().equals(id))
                .findFirst()
                .orElseThrow();
    }

    private static List<PlacedIssue> found(List<Rule> rules, Path file) throws IOException {
        var topology = TOPOLOGY.matcher(Files.readString(file));
        var input = InputReader.read(Path.of(""), List.of(file.toString()), InputStream.nullInputStream());
        assertThat(input.problems()).isEmpty();
        var again = file.resolveSibling("next-" + file.getFileName());
        if (Files.exists(again)) {
            input.nextUpgrade().addRendering(input.objects(), Yaml.readAll(again));
        }
        return new Audit(rules)
                .of(new Manifests(
                        input,
                        new TopologyFile(Path.of("kind-config"))
                                .read(topology.find() ? topology.group(1) : "three-zones"),
                        false));
    }

    @ParameterizedTest
    @MethodSource("rules")
    void findsWhatIsWrongWhereItIs(String id) throws IOException {
        var bad = FILES.resolve(id).resolve("bad.yaml");
        var lines = Files.readAllLines(bad);
        var marked = new TreeSet<Integer>();
        for (var line = 0; line < lines.size(); line++) {
            if (lines.get(line).contains(HERE)) {
                marked.add(line + 1);
            }
        }
        assertThat(marked).as("lines with '%s' in %s", HERE, bad).isNotEmpty();
        assertThat(found(List.of(rule(id)), bad).stream()
                        .map(found -> found.place().line() + 1)
                        .distinct()
                        .sorted())
                .containsExactlyElementsOf(marked);
    }

    /** Neither does a rule about errors: what is shown as good must work. */
    @ParameterizedTest
    @MethodSource("rules")
    void findsNothingWhereThatIsMended(String id) throws IOException {
        var good = FILES.resolve(id).resolve("good.yaml");
        assertThat(found(AuditRules.all(), good))
                .filteredOn(found -> found.about().severity() == Severity.ERROR
                        || found.about().id().equals(id))
                .extracting(found -> found.place().place() + ": " + found.issue())
                .isEmpty();
    }

    /** What a rule offers as a patch is tried: the changes that code hosts offer beside a line, or the object that is missing. */
    @ParameterizedTest
    @MethodSource("rules")
    void aPatchMendsWhatWasFound(String id, @TempDir Path folder) throws IOException {
        var bad = FILES.resolve(id).resolve("bad.yaml");
        for (var found : found(List.of(rule(id)), bad)) {
            if (found.patch().isPresent()) {
                var mended = new ArrayList<>(Files.readAllLines(bad));
                found.edits().stream().sorted(LAST_FIRST).forEach(edit -> apply(edit, mended));
                if (found.edits().isEmpty()) {
                    mended.clear();
                    mended.addAll(
                            patched(bad, found.place().line(), found.patch().get()));
                }
                var file = Files.write(folder.resolve("mended.yaml"), mended);
                assertThat(found(List.of(rule(id)), file))
                        .as("%s", mended)
                        .noneMatch(left -> left.issue().equals(found.issue()));
            }
        }
    }

    /** The objects of a file with the patch made in the one that has the line, or beside them when it is an object itself. */
    private static List<String> patched(Path file, int line, String patch) {
        var changes = Yaml.parse("patch", patch);
        var documents = new ArrayList<>(Yaml.readAll(file));
        if (changes.at("apiVersion").isPresent()) {
            documents.add(changes);
        } else {
            var around = documents.stream()
                    .filter(document -> document.line() <= line)
                    .reduce((one, later) -> later)
                    .orElseThrow();
            documents.set(documents.indexOf(around), around.patched(changes));
        }
        return documents.stream()
                .flatMap(document ->
                        Stream.concat(Stream.of("---"), document.document().lines()))
                .toList();
    }

    private static void apply(Edit edit, List<String> lines) {
        assertThat(edit.startLine()).isEqualTo(edit.endLine());
        var line = lines.get(edit.startLine());
        lines.set(
                edit.startLine(),
                line.substring(0, edit.startColumn()) + edit.text() + line.substring(edit.endColumn()));
    }

    @ParameterizedTest
    @MethodSource("rules")
    void saysOfItselfWhatAUserNeeds(String id) {
        var about = rule(id).about();
        assertThat(about.kind()).hasToString(id);
        assertThat(List.of(about.harm(), about.fix())).allMatch(text -> text.matches("(?s)[A-Z].*\\."));
        assertThat(about.source())
                .satisfiesAnyOf(
                        source -> assertThat(source).startsWith("https://"),
                        source -> assertThat(Path.of(source)).exists());
        assertThat(about.scenario().stream()
                        .map(name -> Path.of("scenarios/java/aeterna/chaos/scenarios", name + ".java")))
                .allMatch(Files::exists);
    }

    @Test
    void noTwoRulesHaveOneNameAndNoFilesAreLeftOver() throws IOException {
        assertThat(rules()).doesNotHaveDuplicates().hasSizeGreaterThanOrEqualTo(10);
        try (var folders = Files.list(FILES)) {
            assertThat(folders.map(folder -> folder.getFileName().toString())
                            // Manifests on which all rules are tried together.
                            .filter(folder -> !folder.equals("public") && !folder.equals("cases")))
                    .containsExactlyInAnyOrderElementsOf(rules().toList());
        }
    }
}
