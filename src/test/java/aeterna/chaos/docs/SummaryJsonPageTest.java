package aeterna.chaos.docs;

import static org.assertj.core.api.Assertions.assertThat;

import aeterna.chaos.report.Report;
import aeterna.chaos.report.RunDirectory;
import aeterna.chaos.report.Summary;
import java.io.IOException;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** {@code docs/reference/summary-json.md} has one section per object of {@code summary.json}, with exactly its keys and their types. */
class SummaryJsonPageTest {
    private static final String NULLABLE = " or null";
    private static final Map<Type, String> SCALARS = Map.of(
            String.class, "string",
            int.class, "integer",
            long.class, "integer",
            Integer.class, "integer",
            Long.class, "integer",
            double.class, "number",
            Double.class, "number",
            boolean.class, "boolean");

    /** The documented type, by section and key. A link to a section is reduced to its title. */
    private final Map<String, Map<String, String>> sections = new HashMap<>();

    private final Set<String> reached = new HashSet<>();

    @BeforeEach
    void readThePage() throws IOException {
        Map<String, String> keys = new HashMap<>();
        for (var line : Files.readAllLines(Path.of("docs/reference/summary-json.md"))) {
            if (line.startsWith("## ")) {
                keys = sections.computeIfAbsent(line.substring(3), title -> new HashMap<>());
            } else if (line.startsWith("| `")) {
                var cells = line.split("\\|", -1);
                var type = cells[2].strip().replaceAll("\\[(\\w+)]\\(.*\\)", "$1");
                assertThat(cells[3]).as("meaning in %s", line).isNotBlank();
                assertThat(keys.put(cells[1].strip().replace("`", ""), type))
                        .as("duplicate %s", line)
                        .isNull();
            }
        }
    }

    @Test
    void listsEveryKeyWithItsTypeAndNoOther() {
        assertDescribes("Run", Summary.class);

        assertThat(sections).containsOnlyKeys(reached);
    }

    @Test
    void describesTheSummaryOfAStoredRun() {
        var report = Report.read(new RunDirectory(Path.of("harness/core/src/test/resources/history-format-1")));

        assertMatches(
                "Run",
                JsonMapper.shared().readTree(Summary.of(report.histories()).json()));
    }

    private void assertDescribes(String documented, Type type) {
        if (type instanceof ParameterizedType container) {
            var prefix = Map.class.isAssignableFrom((Class<?>) container.getRawType()) ? "map of " : "array of ";
            var arguments = container.getActualTypeArguments();
            assertThat(documented).as("%s", type).startsWith(prefix);
            assertDescribes(documented.substring(prefix.length()), arguments[arguments.length - 1]);
            return;
        }
        var plain = (Class<?>) type;
        var name = plain.isPrimitive() ? documented : documented.replace(NULLABLE, "");
        if (!plain.isRecord()) {
            assertThat(name).as("%s", type).isEqualTo(SCALARS.get(type));
            return;
        }
        reached.add(name);
        var components = List.of(plain.getRecordComponents());
        assertThat(sections.get(name))
                .as("section %s", name)
                .containsOnlyKeys(
                        components.stream().map(one -> key(one.getName())).toList());
        components.forEach(one -> assertDescribes(sections.get(name).get(key(one.getName())), one.getGenericType()));
    }

    private static String key(String component) {
        return component.replaceAll("([A-Z])", "_$1").toLowerCase(Locale.ROOT);
    }

    private void assertMatches(String documented, JsonNode value) {
        var name = documented.replace(NULLABLE, "");
        if (value.isNull()) {
            assertThat(documented).endsWith(NULLABLE);
        } else if (Stream.of("array of ", "map of ").anyMatch(documented::startsWith)) {
            value.forEach(element -> assertMatches(documented.replaceFirst("\\w+ of ", ""), element));
        } else if (value.isObject()) {
            for (var property : value.properties()) {
                assertThat(sections.get(name)).containsKey(property.getKey());
                assertMatches(sections.get(name).get(property.getKey()), property.getValue());
            }
        } else {
            assertThat(SCALARS).containsValue(name);
        }
    }
}
