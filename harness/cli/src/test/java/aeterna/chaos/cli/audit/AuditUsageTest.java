package aeterna.chaos.cli.audit;

import static aeterna.chaos.cli.audit.AuditWorkspace.BLOCKED;
import static aeterna.chaos.cli.audit.AuditWorkspace.SOUND;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Every argument has an effect or is refused. */
class AuditUsageTest {
    @TempDir
    private Path directory;

    private AuditWorkspace user;

    @BeforeEach
    void create() {
        user = new AuditWorkspace(directory);
    }

    @ParameterizedTest
    @CsvSource({
        "--namespace shop, --namespace",
        "a.yaml --namespace shop, --namespace",
        "a.yaml --profile nonsense, --profile",
        "--context prod --profile recommended, --profile",
        "a.yaml --timers stock, --timers",
        "a.yaml --floors --timers nonsense, nonsense",
        "a.yaml --floors --topology two-zones, --topology",
        "a.yaml --floors --fail-on info, --fail-on",
        "a.yaml --checklist --baseline b.json, --baseline",
        "a.yaml --update-baseline, --update-baseline",
        "a.yaml --baseline b.json --update-baseline --fail-on info, --fail-on",
        "a.yaml --values a.yaml, --values",
        "--set a=1, --set",
        "a.yaml --topology=, --topology",
        "a.yaml --rules, --rules",
        "--rules --explain no-budget, --explain",
        "--explain no-budget --checklist, --checklist",
        "--format json manifests, manifests",
        "a.yaml residue, residue"
    })
    void anArgumentWithoutEffectIsRefusedByName(String arguments, String named) {
        user.write("a.yaml", SOUND);

        assertThat(user.audit(arguments)).isEqualTo(2);
        assertThat(user.err()).contains(named);
        assertThat(user.out()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({
        "--rules, /rules/0/rule",
        "--explain no-budget, /rules/0/fix",
        "a.yaml --checklist, /checklist/0/status",
        "a.yaml --floors, /floors/0/floor",
        "a.yaml --suggest 5s, /suggestions/0/newFloor",
        "a.yaml --checklist --floors --suggest 5s, /floors/0/worstCase"
    })
    void everyViewHasEveryFormat(String view, String field) throws IOException {
        user.write("a.yaml", SOUND);

        assertThat(user.audit(view + " --format json")).isZero();
        assertThat(user.json().at(field).asString()).isNotBlank();
        assertThat(Files.readString(Path.of("docs/reference/audit-rules.md")))
                .contains(user.json().at(field.replaceFirst("/\\w+$", "")).propertyNames().stream()
                        .map(name -> "`" + name + "`")
                        .toList());

        assertThat(user.audit(view + " --format sarif")).isZero();
        assertThat(user.json().at("/runs/0/tool/driver/rules")).isNotEmpty();

        assertThat(user.audit(view + " --format html")).isZero();
        assertThat(user.out()).startsWith("<!doctype html>").contains("<article>");
    }

    @ParameterizedTest
    @ValueSource(strings = {"--floors", "--floors --format html", "--suggest 5s", "--format text"})
    void namesStayTextInTablesAndInErrorMessages(String view) {
        var twice = "---\n{\"\\e[2J\": 1, \"\\e[2J\": 2}\n";
        user.write("a.yaml", SOUND.replace("name: web", "name: \"\\e[2J<b>\"") + twice);

        assertThat(user.audit("a.yaml " + view)).isEqualTo(2);

        assertThat(user.out())
                .contains(view.endsWith("html") ? "[2J&lt;b&gt;" : "[2J<b>")
                .doesNotContain("\u001b");
        assertThat(user.err()).contains("[2J").doesNotContain("\u001b");
    }

    @ParameterizedTest
    @CsvSource({
        "manifests, 2",
        "manifests --topology two-zones, 2",
        "residue, 2",
        "./manifests, 1",
        "manifests/, 1",
        "-- manifests, 1",
        "--format json manifests, 1",
        "other.yaml manifests, 1"
    })
    void aDirectoryWithTheNameOfASubcommandIsAuditedOrRefused(String arguments, int exitCode) {
        user.write("manifests/a.yaml", BLOCKED)
                .write("residue/a.yaml", BLOCKED)
                .write("other.yaml", SOUND.replace("web", "api"));

        assertThat(user.audit(arguments)).isEqualTo(exitCode);
        assertThat(exitCode == 1 ? user.out() : user.err()).contains(exitCode == 1 ? "budget-blocks" : "ambiguous");
    }

    @Test
    void anOptionOfTheSubcommandSelectsIt() {
        user.write("manifests/a.yaml", BLOCKED);

        assertThat(user.audit("manifests --profile recommended")).isZero();
        assertThat(user.out()).contains("recommended");
    }

    @Test
    void runningOutOfMemoryIsAProblemAndNotAFinding() {
        user.write("k/kustomization.yaml", "resources: []");
        user.programs.installed("kustomize").when("kustomize", invocation -> {
            throw new OutOfMemoryError("Java heap space");
        });

        assertThat(user.audit("k")).isEqualTo(2);
        assertThat(user.err()).contains("out of memory", "-Xmx").hasLineCount(2);
    }
}
