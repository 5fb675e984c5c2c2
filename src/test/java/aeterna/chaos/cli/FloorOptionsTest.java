package aeterna.chaos.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import aeterna.chaos.aeterna.AeternaStack;
import aeterna.chaos.console.Console;
import aeterna.chaos.fakes.FakePrograms;
import aeterna.chaos.fakes.FakeTime;
import aeterna.chaos.fakes.StackImages;
import aeterna.chaos.model.Problem;
import aeterna.chaos.stack.Profile;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;

class FloorOptionsTest {
    private static final Path STACK = Path.of("stack");

    private static String printed(String profile, String... options) {
        var out = new ByteArrayOutputStream();
        var console = new Console(new PrintStream(out, true, StandardCharsets.UTF_8), System.err, false, 100);
        var cliContext =
                new CliContext(Path.of("").toAbsolutePath(), Map.of(), console, new FakeTime(), new FakePrograms());
        var floors = CommandLine.populateCommand(new FloorOptions(), options);
        assertThat(floors.areAsked()).isEqualTo(options.length > 0);
        floors.print(
                cliContext,
                AeternaStack.DEFINITION
                        .manifests(STACK, Profile.read(STACK, profile), StackImages.of())
                        .objects(),
                "tuned");
        return out.toString(StandardCharsets.UTF_8).replaceAll(" +", " ");
    }

    @Test
    void theTableTellsOfTheWholeStack() {
        assertThat(printed("recommended", "--floors"))
                .contains("OBJECT FAULT FLOOR WORST CASE DOMINANT TIMER")
                .containsPattern("Cluster/aeterna-postgres pod killed 7\\.4 s .*leaseDurationSeconds: 3")
                .contains("StatefulSet/aeterna-qdrant machine off or cut off", "node timers: tuned");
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
