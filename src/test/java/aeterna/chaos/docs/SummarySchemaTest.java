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

/** {@code docs/summary.schema.json} has one definition per object of {@code summary.json}, with exactly its keys and their types. */
class SummarySchemaTest {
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

    /** The documented type, by definition and key. */
    private final Map<String, Map<String, String>> definitions = new HashMap<>();

    private final Set<String> reached = new HashSet<>();

    @BeforeEach
    void readTheSchema() throws IOException {
        var schema = JsonMapper.shared().readTree(Files.readString(Path.of("docs/summary.schema.json")));
        assertThat(typeOf(schema)).isEqualTo("Run");
        for (var definition : schema.path("$defs").properties()) {
            var keys = definitions.computeIfAbsent(definition.getKey(), name -> new HashMap<>());
            for (var property : definition.getValue().path("properties").properties()) {
                var description = property.getValue().path("description").asString();
                assertThat(description).as(property.getKey()).isNotBlank();
                keys.put(property.getKey(), typeOf(property.getValue()));
            }
        }
    }

    /** The type in words, such as "array of Trial" or "integer or null". */
    private static String typeOf(JsonNode schema) {
        if (schema.has("$ref")) {
            return schema.path("$ref").asString().replace("#/$defs/", "");
        }
        if (schema.has("anyOf")) {
            return typeOf(schema.at("/anyOf/0")) + " or " + typeOf(schema.at("/anyOf/1"));
        }
        if (schema.has("items")) {
            return "array of " + typeOf(schema.path("items"));
        }
        if (schema.has("additionalProperties")) {
            return "map of " + typeOf(schema.path("additionalProperties"));
        }
        var type = schema.path("type");
        return type.isArray() ? type.path(0).asString() + " or " + type.path(1).asString() : type.asString();
    }

    @Test
    void listsEveryKeyWithItsTypeAndNoOther() {
        assertDescribes("Run", Summary.class);

        assertThat(definitions).containsOnlyKeys(reached);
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
        assertThat(definitions.get(name))
                .as("definition %s", name)
                .containsOnlyKeys(
                        components.stream().map(one -> key(one.getName())).toList());
        components.forEach(one -> assertDescribes(definitions.get(name).get(key(one.getName())), one.getGenericType()));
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
                assertThat(definitions.get(name)).containsKey(property.getKey());
                assertMatches(definitions.get(name).get(property.getKey()), property.getValue());
            }
        } else {
            assertThat(SCALARS).containsValue(name);
        }
    }
}
