package aeterna.chaos.audit.output;

import static org.assertj.core.api.Assertions.assertThat;

import aeterna.chaos.audit.AuditReport;
import aeterna.chaos.audit.input.InputReader;
import aeterna.chaos.audit.rules.AuditRules;
import aeterna.chaos.topology.TopologyFile;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintStream;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.StreamSupport;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Every format says all of it, and what users wrote stays text in each. */
class AuditOutputTest {
    private static final String EVIL = "<script>alert(1)</script>\\u001b[31m`|\\u202e[x](y){0}";

    @TempDir
    private Path folder;

    private AuditReport report;

    @BeforeEach
    void audit() throws IOException {
        var file = Files.createDirectories(folder.resolve("my manifests")).resolve("50%20 done#1+a:b.yaml");
        Files.writeString(file, """
            apiVersion: apps/v1
            kind: Deployment
            metadata: {name: "%s"}
            spec:
              replicas: 3
              template:
                metadata: {labels: {app: app}}
                spec:
                  affinity:
                    podAntiAffinity:
                      requiredDuringSchedulingIgnoredDuringExecution:
                        - {labelSelector: {matchLabels: {app: app}}, topologyKey: topology.kubernetes.io/zone}
            ---
            # chaos:allow selects-nothing "%1$s" comes later
            apiVersion: v1
            kind: Service
            metadata: {name: later}
            spec: {selector: {app: later}}
            ---
            apiVersion: cert-manager.io/v1
            kind: Certificate
            metadata: {name: x}
            ---
            apiVersion: apps/v1
            kind: DEPLOYMENT
            metadata: {name: x}
            ---
            broken: [
            """.formatted(EVIL));
        report = AuditReport.of(
                AuditRules.all(),
                InputReader.read(folder, List.of("my manifests"), InputStream.nullInputStream()),
                new TopologyFile(Path.of("kind-config")).read("three-zones"),
                false,
                issue -> Optional.empty());
    }

    private String written(AuditFormat format) {
        return written(format, false);
    }

    private String written(AuditFormat format, boolean colours) {
        var out = new ByteArrayOutputStream();
        format.write(report, new AuditText(80, colours), new PrintStream(out, true, StandardCharsets.UTF_8));
        return out.toString(StandardCharsets.UTF_8);
    }

    private static List<JsonNode> list(JsonNode array) {
        return StreamSupport.stream(array.spliterator(), false).toList();
    }

    @Test
    void thereIsSomethingOfEverything() {
        assertThat(report.found()).extracting(found -> found.about().id()).contains("no-room", "no-budget");
        assertThat(report.accepted()).hasSize(1);
        assertThat(report.skipped())
                .contains(
                        "1 Certificate (cert-manager.io/v1): no rule checks this kind",
                        "1 DEPLOYMENT (apps/v1): no rule checks this kind; did you mean Deployment?");
        assertThat(report.problems()).hasSize(1);
    }

    @Test
    void textHasNoControlCharactersAndTheGravestFirst() {
        var text = written(AuditFormat.TEXT);

        assertThat(text).doesNotContain("\u001b").contains("<script>").contains("Incomplete audit", "1 allowed");
        assertThat(text.indexOf("ERROR no-room")).isBetween(0, text.indexOf("WARNING no-budget"));
        assertThat(written(AuditFormat.TEXT, true))
                .contains("\u001b[1;31mERROR\u001b[0m")
                .doesNotContain("\u001b[31m");
    }

    @Test
    void aNameIsNeitherALinkNorAPlaceholderInSarif() {
        var message = JsonMapper.shared()
                .readTree(written(AuditFormat.SARIF))
                .at("/runs/0/results/0/message/text")
                .asString();

        assertThat(message).contains("\\[x\\](y){{0}}").doesNotContain("\u001b");
    }

    @Test
    void aNameCannotReverseTheTextAroundIt() {
        assertThat(List.of(written(AuditFormat.TEXT), written(AuditFormat.HTML)))
                .noneMatch(text -> text.contains(Character.toString(0x202E)));
    }

    @Test
    void thePageRunsNoScript() {
        assertThat(written(AuditFormat.HTML))
                .doesNotContain("<script", "\u001b", "http-equiv=\"refresh\"")
                .contains(
                        "&lt;script&gt;",
                        "default-src 'none'",
                        "no-room",
                        "Allowed",
                        "Not examined",
                        "Why the audit is incomplete");
    }

    @Test
    void jsonHasWhatItsPageDescribes() throws IOException {
        var json = JsonMapper.shared().readTree(written(AuditFormat.JSON));
        var described = Files.readString(Path.of("docs/reference/audit-rules.md"));

        assertThat(json.path("format").asInt()).isEqualTo(1);
        assertThat(json.propertyNames())
                .allSatisfy(name -> assertThat(described).contains("`" + name + "`"));
        var first = json.path("findings").path(0);
        assertThat(first.propertyNames())
                .contains("rule", "severity", "file", "line", "object", "what", "harm", "fix")
                .allSatisfy(name -> assertThat(described).contains("`" + name + "`"));
        assertThat(first.path("object").asString()).startsWith("<script>");
    }

    /** What the schema of SARIF 2.1.0 and code hosts demand of the parts that are used here. */
    @Test
    void sarifIsWhatCodeHostsAccept() {
        var log = JsonMapper.shared().readTree(written(AuditFormat.SARIF));
        assertThat(log.path("version").asString()).isEqualTo("2.1.0");
        assertThat(log.path("$schema").asString()).contains("sarif-2.1.0");
        assertThat(log.propertyNames()).isSubsetOf("$schema", "version", "runs");
        var run = log.path("runs").path(0);
        var rules = list(run.path("tool").path("driver").path("rules"));
        assertThat(run.path("tool").path("driver").path("name").asString()).isNotBlank();
        assertThat(rules)
                .extracting(rule -> rule.path("id").asString())
                .doesNotHaveDuplicates()
                .allMatch(id -> !id.isBlank());
        assertThat(rules).allSatisfy(rule -> {
            assertThat(rule.path("shortDescription").path("text").asString())
                    .isNotBlank()
                    .hasSizeLessThanOrEqualTo(1024);
            assertThat(rule.path("help").path("text").asString()).isNotBlank();
            assertThat(rule.path("help").path("markdown").asString()).isNotBlank();
            assertThat(rule.path("defaultConfiguration").path("level").asString())
                    .isIn("error", "warning", "note");
            if (rule.has("helpUri")) {
                assertThat(URI.create(rule.path("helpUri").asString()).isAbsolute())
                        .isTrue();
            }
        });
        var results = list(run.path("results"));
        assertThat(results)
                .hasSize(report.found().size() + report.accepted().size())
                .allSatisfy(result -> {
                    assertThat(result.path("ruleId").asString())
                            .isEqualTo(rules.get(result.path("ruleIndex").asInt())
                                    .path("id")
                                    .asString());
                    assertThat(result.path("level").asString()).isIn("error", "warning", "note");
                    assertThat(result.path("message").path("text").asString()).isNotBlank();
                    assertThat(list(result.path("locations"))).hasSize(1);
                    var location = result.path("locations").path(0).path("physicalLocation");
                    var uri = location.path("artifactLocation").path("uri").asString();
                    assertThat(URI.create(uri).isAbsolute()).isFalse();
                    assertThat(URI.create(uri).getPath()).isEqualTo("my manifests/50%20 done#1+a:b.yaml");
                    region(location.path("region"));
                    list(result.path("fixes")).forEach(AuditOutputTest::fix);
                });
        assertThat(results).anyMatch(result -> result.has("fixes"));
        assertThat(results.stream().flatMap(result -> list(result.path("suppressions")).stream()))
                .singleElement()
                .satisfies(one -> {
                    assertThat(one.path("kind").asString()).isEqualTo("inSource");
                    assertThat(one.path("justification").asString()).contains("comes later");
                });
        var invocation = run.path("invocations").path(0);
        assertThat(invocation.path("executionSuccessful").asBoolean()).isFalse();
        assertThat(list(invocation.path("toolExecutionNotifications")))
                .hasSize(1 + report.skipped().size())
                .filteredOn(
                        notification -> notification.path("level").asString().equals("error"))
                .hasSize(1);
    }

    private static void region(JsonNode region) {
        assertThat(region.path("startLine").asInt()).isPositive();
        assertThat(region.path("startColumn").asInt()).isPositive();
        assertThat(Set.copyOf(region.propertyNames())).isSubsetOf("startLine", "startColumn", "endLine", "endColumn");
    }

    private static void fix(JsonNode fix) {
        assertThat(fix.path("description").path("text").asString()).isNotBlank();
        assertThat(list(fix.path("artifactChanges"))).isNotEmpty().allSatisfy(change -> {
            assertThat(change.path("artifactLocation").path("uri").asString()).isNotBlank();
            assertThat(list(change.path("replacements"))).isNotEmpty().allSatisfy(replacement -> {
                region(replacement.path("deletedRegion"));
                assertThat(replacement.path("insertedContent").path("text").asString())
                        .isNotBlank();
            });
        });
    }

    @Test
    void jsonKeepsATextThatLooksLikeAWorkflowCommand() {
        var bytes = new ByteArrayOutputStream();
        JsonOutput.write(
                JsonOutput.object("what", "###[error]x"), new PrintStream(bytes, true, StandardCharsets.UTF_8));
        var json = bytes.toString(StandardCharsets.UTF_8);
        assertThat(json).doesNotContain("##");
        assertThat(JsonMapper.shared().readTree(json).get("what").asString()).isEqualTo("###[error]x");
    }
}
