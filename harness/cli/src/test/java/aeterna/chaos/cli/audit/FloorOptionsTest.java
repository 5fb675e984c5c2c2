package aeterna.chaos.cli.audit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import aeterna.chaos.aeterna.AeternaStack;
import aeterna.chaos.aeterna.StackImages;
import aeterna.chaos.aeterna.deploy.StackManifests;
import aeterna.chaos.manifest.ManifestModel;
import aeterna.chaos.model.Problem;
import aeterna.chaos.stack.Profile;
import java.nio.file.Path;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;

class FloorOptionsTest {
    private static final Path STACK = Path.of("stack");

    private static String printed(String profile, String... options) {
        var floors = CommandLine.populateCommand(new FloorOptions(), options);
        assertThat(floors.areAsked()).isEqualTo(options.length > 0);
        var objects = StackManifests.of(AeternaStack.DEFINITION, STACK, Profile.read(STACK, profile), StackImages.of())
                .objects();
        return floors.tables(Path.of(""), new ManifestModel(objects), "tuned").stream()
                .flatMap(table -> table.lines().stream())
                .collect(Collectors.joining("\n"))
                .replaceAll(" +", " ");
    }

    @Test
    void theTableTellsOfTheWholeStack() {
        assertThat(printed("recommended", "--floors"))
                .contains("OBJECT FAULT FLOOR WORST CASE DOMINANT TIMER")
                .containsPattern("Cluster/aeterna-postgres pod killed 7\\.4 s .*leaseDurationSeconds: 3")
                .contains("StatefulSet/aeterna-qdrant node powered off or isolated", "node timers: tuned");
    }

    @Test
    void aSuggestionIsWhatToWrite() {
        assertThat(printed("as-documented", "--suggest", "30s"))
                .contains("Cluster/aeterna-postgres: spec: {smartShutdownTimeout: 20}");
        assertThat(printed("as-documented", "--suggest", "30s", "--timers", "stock"))
                .contains("--node-monitor-grace-period=", "node timers: stock");
    }

    @Test
    void aPromiseThatIsNoTimeIsRefused() {
        assertThatThrownBy(() -> printed("recommended", "--suggest", "soon"))
                .isInstanceOf(Problem.class)
                .hasMessageContaining("soon");
    }
}
