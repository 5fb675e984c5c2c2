package aeterna.chaos.audit;

import static org.assertj.core.api.Assertions.assertThat;

import aeterna.chaos.manifest.OperatorResources;
import aeterna.chaos.manifest.QuorumSystem;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;

/** docs/reference/audit-rules.md agrees with the code. {@code GeneratedDocsTest} checks its table of rules. */
class RulesPageTest {
    private static final Path PAGE = Path.of("docs/reference/audit-rules.md");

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
