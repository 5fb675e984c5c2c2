package aeterna.chaos.stackfile;

import static org.assertj.core.api.Assertions.assertThat;

import aeterna.chaos.yaml.Yaml;
import com.networknt.schema.Error;
import com.networknt.schema.InputFormat;
import com.networknt.schema.SchemaRegistry;
import com.networknt.schema.SpecificationVersion;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** For the keys that have no descriptor, the parser, the schema's template and the reference page must agree. */
public class StackSchemaTest {
    private static final Path SCHEMA = Path.of("docs/stack.schema.json");
    private static final Path PAGE = Path.of("docs/reference/stack-yaml.md");

    private static final String EXPERIMENT = "properties.experiments.additionalProperties.properties";

    private static final String MINIMAL = """
        stack: shop
        clients: {db: {postgres: db/shop, secret: db}}
        promises: {recoveryTime: 30s, redundancyTime: 3m}
        """;

    public static List<Error> violations(String stackFile) throws IOException {
        return SchemaRegistry.withDefaultDialect(SpecificationVersion.DRAFT_7)
                .getSchema(Files.readString(SCHEMA))
                .validate(stackFile, InputFormat.YAML);
    }

    /** The rows of the table under a heading, by key: type, default and meaning. */
    private static Map<String, List<String>> table(String heading) throws IOException {
        var rows = new LinkedHashMap<String, List<String>>();
        Files.readAllLines(PAGE).stream()
                .dropWhile(line -> !line.replace("`", "").matches("#+ " + heading))
                .skip(1)
                .takeWhile(line -> !line.startsWith("#"))
                .filter(line -> line.startsWith("| `"))
                .map(line -> Arrays.stream(line.split("\\|"))
                        .skip(1)
                        .map(String::strip)
                        .toList())
                .forEach(cells -> rows.put(cells.get(0).replace("`", ""), cells.subList(1, cells.size())));
        return rows;
    }

    static Stream<Arguments> sections() {
        return Stream.of(
                Arguments.of("Top level", "properties", StackFileParser.KEYS),
                Arguments.of("deploy", "definitions.deployEntry.properties", DeploySection.KEYS),
                Arguments.of("leaders", "properties.leaders.additionalProperties.properties", LeaderSpec.KEYS),
                Arguments.of("experiments", EXPERIMENT, ExperimentsSection.KEYS),
                Arguments.of(
                        "blastRadius", EXPERIMENT + ".blastRadius.properties", ExperimentsSection.BLAST_RADIUS_KEYS),
                Arguments.of("plannedEvents", "properties.plannedEvents.properties", PlannedEvents.KEYS),
                Arguments.of("observation", "properties.observation.properties", ObservationSection.KEYS));
    }

    @ParameterizedTest
    @MethodSource("sections")
    void allThreeHaveTheSameKeysAndDefaults(String heading, String path, Set<String> keys) throws IOException {
        var schema = Yaml.read(SCHEMA).at(path.split("\\.")).orElseThrow().map();
        var rows = table(heading);

        assertThat(keys).allMatch(key -> key.matches("[a-z][a-zA-Z0-9]*"));
        assertThat(schema.keySet()).isEqualTo(keys);
        assertThat(rows.keySet()).isEqualTo(keys);
        rows.forEach((key, cells) -> {
            assertThat(cells).as(key).hasSize(3).doesNotContain("");
            assertThat(schema.get(key)
                            .textAt("default")
                            .map(value -> "`" + value + "`")
                            .orElse(""))
                    .as(key)
                    .isEqualTo(cells.get(1).startsWith("`") ? cells.get(1) : "");
        });
    }

    @Test
    void theSchemaHasTheKeysOfContainers() {
        var schema = Yaml.read(SCHEMA);

        Map.of(
                        "definitions.containerClient",
                        ContainerClientSpec.KEYS,
                        "properties.load.additionalProperties",
                        LoadSpec.KEYS,
                        "properties.checks.additionalProperties",
                        CheckSpec.KEYS)
                .forEach((path, keys) -> assertThat(schema.at(path.split("\\."))
                                .orElseThrow()
                                .get("properties")
                                .map()
                                .keySet())
                        .isEqualTo(keys));
    }

    @Test
    void theDocumentedDefaultsAreTheParsers() throws IOException {
        var plain = read(MINIMAL);

        var observation = new StringBuilder("observation:\n");
        table("observation").forEach((key, cells) -> {
            if (!cells.get(1).equals("none")) {
                observation.append("  " + key + ": " + cells.get(1) + "\n");
            }
        });
        var explicit = read((MINIMAL
                        + observation + "clientTimeout: "
                        + table("Top level").get("clientTimeout").get(1))
                .replace("`", ""));

        assertThat(explicit.objectives()).isEqualTo(plain.objectives());
        assertThat(explicit.clientTimeout()).isEqualTo(plain.clientTimeout());
    }

    private static StackFile read(String text) {
        return StackFile.read(Yaml.parse("stack.yaml", text), Path.of("."));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "examples/website/stack.yaml",
                "examples/feeds/stack.yaml",
                "examples/operator/stack.yaml",
                "src/test/custom-stacks/slow-failover/stack.yaml",
                "src/test/custom-stacks/ordered/stack.yaml",
                "src/test/custom-stacks/ordered/failing.yaml",
                "examples/container-client/stack.yaml",
                "examples/experiments/stack.yaml",
                "examples/experiments/no-fallback.yaml",
                "images/misbehaving/stack.yaml",
                "src/test/custom-stacks/charted.yaml",
                "src/test/custom-stacks/overlaid.yaml"
            })
    void examplesAreValid(String file) throws IOException {
        assertThat(StackFile.read(Path.of(file)).source()).isPresent();
        assertThat(violations(Files.readString(Path.of(file)))).isEmpty();
    }

    @Test
    void theExampleOnThePageIsValid(@TempDir Path directory) throws IOException {
        var example = Files.readString(PAGE).split("```(yaml)?", -1)[1];
        Files.createDirectory(directory.resolve("chart"));
        Files.createFile(directory.resolve("ci.yaml"));

        assertThat(StackFile.read(Yaml.parse("example", example), directory).clients())
                .hasSize(2);
        assertThat(violations(example)).isEmpty();
    }

    @Test
    void theSchemaAndTheGuideHaveTheKeysOfTargets() throws IOException {
        assertThat(Yaml.read(SCHEMA)
                        .get("definitions")
                        .get("target")
                        .get("properties")
                        .map())
                .containsOnlyKeys(TargetSection.KEYS);
        var guide = Files.readString(Path.of("docs/reference/experiments.md"));
        assertThat(TargetSection.KEYS)
                .allMatch(key -> guide.contains("`" + key + ":") || guide.contains("`" + key + "`"));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "redis: a, send: b",
                "redis: a, tcp: a",
                "every: 1s",
                "http: a, write: {to: /}",
                "tcp: a, tls: {cert: b}"
            })
    void theSchemaRejectsInvalidClients(String keys) throws IOException {
        assertThat(violations(MINIMAL.replace("postgres: db/shop, secret: db", keys)))
                .isNotEmpty();
    }

    @Test
    void theSchemaRejectsOldSpellings() throws IOException {
        assertThat(violations(MINIMAL)).isEmpty();
        assertThat(violations(MINIMAL + "clients end after: 1m")).hasSize(1);
    }
}
