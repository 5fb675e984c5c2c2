package aeterna.chaos.cli.audit;

import static aeterna.chaos.cli.audit.AuditWorkspace.BLOCKED;
import static aeterna.chaos.cli.audit.AuditWorkspace.SOUND;
import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class AuditedStackTest {
    private static final String STACK = """
        stack: shop
        clients: {web: {http: "web:80/"}}
        promises: {recoveryTime: 30s, redundancyTime: 3m}
        """;

    @TempDir
    private Path directory;

    private AuditWorkspace user;

    @BeforeEach
    void create() {
        user = new AuditWorkspace(directory);
    }

    @Test
    void findingsKeepTheirLinesAndTheirAllowances() {
        user.write("app.yaml", BLOCKED).write("stack.yaml", STACK + "deploy: [{manifests: .}, {run: ./setup.sh}]");
        assertThat(user.audit("stack.yaml")).isEqualTo(1);
        assertThat(user.out()).contains("app.yaml:20", "the audit runs no command");

        user.write(
                "app.yaml", BLOCKED.replace("spec: {minA", "# chaos:allow budget-blocks drained by hand\nspec: {minA"));
        assertThat(user.audit("stack.yaml")).isZero();
    }

    @Test
    void eachChartHasItsOwnReleaseNamespaceAndValues() {
        user.write("chart/Chart.yaml", "name: web\n")
                .write("ci.yaml", "a: b")
                .write(
                        "stack.yaml",
                        STACK
                                + "deploy: [{helm: chart, values: [ci.yaml]}, {helm: chart, release: b, namespace: other}]");
        user.programs.installed("helm").prints("helm template shop", SOUND).prints("helm template b", BLOCKED);

        assertThat(user.audit("stack.yaml --format json")).isEqualTo(1);
        assertThat(user.errors()).hasSize(1);
        assertThat(user.programs.commands("helm template shop"))
                .singleElement()
                .asString()
                .contains("--namespace shop", "ci.yaml");
        assertThat(user.programs.commands("helm template b"))
                .singleElement()
                .asString()
                .contains("--namespace other")
                .doesNotContain("ci.yaml");
    }

    @Test
    void nothingThatTheFileDecidesCanBeAdded() {
        user.write("app.yaml", SOUND)
                .write("stack.yaml", STACK + "deploy: {manifests: app.yaml}")
                .write("running.yaml", STACK);
        assertThat(user.audit("stack.yaml --set a=b")).isEqualTo(2);
        assertThat(user.err()).contains("--set has no effect with a stack file");
        assertThat(user.audit("stack.yaml app.yaml")).isEqualTo(2);
        assertThat(user.audit("running.yaml")).isEqualTo(2);
        assertThat(user.err()).contains("--context");
    }
}
