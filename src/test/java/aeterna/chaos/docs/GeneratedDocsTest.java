package aeterna.chaos.docs;

import static org.assertj.core.api.Assertions.assertThat;

import aeterna.chaos.compatibility.ApiTypes;
import aeterna.chaos.fakes.Approved;
import aeterna.chaos.stackfile.StackSchema;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/**
 * Generates {@code docs/stack.schema.json} and the marked tables in {@code docs/} from the descriptors, and fails if a file is stale.
 * With {@code -Dchaos.updateDocs=true} it rewrites the files.
 */
class GeneratedDocsTest {
    private static final Pattern BLOCK =
            Pattern.compile("(?s)(<!-- generated: ([a-z-]+) -->\n).*?(<!-- end generated -->)");

    private static Map<String, String> tables() throws Exception {
        var tables = new HashMap<String, String>();
        tables.put("commands", CommandTable.markdown());
        tables.put("properties", CommandTable.properties());
        tables.put("audit-rules", AuditRuleTable.markdown());
        tables.put("promises", PromiseTables.withKey());
        tables.put("other-promises", PromiseTables.withoutKey());
        tables.put("faults", FaultTable.markdown());
        tables.put("foreign-names", FaultTable.foreignNames());
        tables.put("protocols", ClientTables.protocols());
        tables.put("client-keys", ClientTables.sharedKeys());
        tables.putAll(ClientTables.protocolKeys());
        tables.put("api", apiTypes());
        return tables;
    }

    @Test
    void theSchemaIsCurrent() throws IOException {
        new Approved(Path.of("docs/stack.schema.json")).assertContent(StackSchema.text());
    }

    @Test
    void theOwnerOfAnExistingClusterCanReadWhatEachProtocolWrites() throws IOException {
        var page = Files.readString(Path.of("docs/guides/existing-clusters.md"));
        var clients = Pattern.compile("(?m)^\\| ([^|]*) \\|")
                .matcher(page.substring(page.indexOf("| what it writes |")))
                .results()
                .map(row -> row.group(1))
                .collect(Collectors.joining());

        assertThat(ClientTables.writers()).isNotEmpty().allMatch(name -> clients.contains("`" + name + "`"));
    }

    @Test
    void eachTableIsCurrentAndOnOnePage() throws Exception {
        var tables = tables();
        try (var files = Files.walk(Path.of("docs"))) {
            for (var page :
                    files.filter(file -> file.toString().endsWith(".md")).toList()) {
                new Approved(page)
                        .assertContent(BLOCK.matcher(Files.readString(page)).replaceAll(block -> {
                            assertThat(tables.keySet()).as(page.toString()).contains(block.group(2));
                            return "$1" + Matcher.quoteReplacement(tables.remove(block.group(2))) + "$3";
                        }));
            }
        }
        assertThat(tables.keySet()).as("tables on no page").isEmpty();
    }

    private static String apiTypes() throws Exception {
        var byPackage = ApiTypes.all().stream()
                .collect(Collectors.groupingBy(
                        type -> type.getPackageName().replace("aeterna.chaos.", ""),
                        TreeMap::new,
                        Collectors.toList()));
        return table(
                List.of("package", "types"),
                byPackage.entrySet().stream()
                        .map(types -> List.of(
                                code(Stream.of(types.getKey())),
                                code(types.getValue().stream()
                                        .map(Class::getSimpleName)
                                        .sorted()))));
    }

    static String table(List<String> headings, Stream<List<String>> rows) {
        return row(headings) + "|---".repeat(headings.size()) + "|\n"
                + rows.map(GeneratedDocsTest::row).collect(Collectors.joining());
    }

    private static String row(List<String> cells) {
        return cells.stream()
                .map(cell -> cell.replaceFirst("\\.$", "").replace("|", "\\|"))
                .collect(Collectors.joining(" | ", "| ", " |\n"));
    }

    static String code(Stream<String> names) {
        return names.distinct().map(name -> "`" + name + "`").collect(Collectors.joining(", "));
    }
}
