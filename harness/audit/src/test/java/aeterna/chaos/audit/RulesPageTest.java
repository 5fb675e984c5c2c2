package aeterna.chaos.audit;

import static org.assertj.core.api.Assertions.assertThat;

import aeterna.chaos.audit.rules.AuditRules;
import aeterna.chaos.floor.QuorumSystem;
import aeterna.chaos.manifest.OperatorResources;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** docs/reference/audit-rules.md agrees with the code. */
class RulesPageTest {
    private static final Path PAGE = Path.of("docs/reference/audit-rules.md");
    private static final Pattern ROW =
            Pattern.compile("(?m)^\\| `([a-z0-9-]+)` \\| (error|warning|info) \\| \\S.* \\|$");

    @Test
    void listsEveryRuleWithItsSeverity() throws IOException {
        assertThat(ROW.matcher(Files.readString(PAGE)).results().map(row -> row.group(1) + " " + row.group(2)))
                .containsExactlyInAnyOrderElementsOf(AuditRules.all().stream()
                        .map(rule -> rule.about().id() + " " + rule.about().severity())
                        .toList());
    }

    @Test
    void listsEveryQuorumSystemAndTheAnnotations() throws IOException {
        var page = Files.readString(PAGE);
        assertThat(QuorumSystem.values())
                .allSatisfy(system -> assertThat(page)
                        .containsIgnoringCase("| " + system.label().replaceFirst("^the ", "")));
        assertThat(page)
                .contains(
                        OperatorResources.NEEDS_MAJORITY,
                        OperatorResources.QUORUM_GROUP,
                        OperatorResources.LABELS_SET_LATER);
    }
}
