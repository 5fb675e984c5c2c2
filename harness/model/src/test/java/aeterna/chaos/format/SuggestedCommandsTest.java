package aeterna.chaos.format;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SuggestedCommandsTest {
    private static SuggestedCommands after(String... arguments) {
        return new SuggestedCommands("../chaos", SuggestedCommands.selecting(List.of(arguments)));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
        Run `./chaos down`. | Run `../chaos down --name second`.
        ./chaos down, ./chaos up. | ../chaos down --name second, ../chaos up --name second --stack 'my shop/s.yaml' --topology ./t.yaml.
        `./chaos down --name search-1` | `../chaos down --name search-1`
        `./chaos status --stack FILE` | `../chaos status --name second --stack 'my shop/s.yaml'`
        `./chaos list --stack FILE` lists | `../chaos list --stack 'my shop/s.yaml'` lists
        `./chaos list faults` with the same --stack shows | `../chaos list faults --stack 'my shop/s.yaml'` with the same --stack shows
        `./chaos kubectl get pods` | `CHAOS_TESTBED=second ../chaos kubectl get pods`
        CHAOS_TESTBED=third ./chaos kubectl | CHAOS_TESTBED=third ../chaos kubectl
        ./chaos run has no option -x | ../chaos run has no option -x
        ./chaos report 2026 | ../chaos report --reports out 2026
        ./chaos doctor, ./chaos doctor --speed | ../chaos doctor, ../chaos doctor --speed --name second
        ./chaos list flavors, ./chaos/up.yaml | ../chaos list flavors, ./chaos/up.yaml
        """)
    void aCommandGetsTheOptionsThatItNeeds(String written, String completed) {
        var commands = after(
                "run",
                "--stack",
                "my shop/s.yaml",
                "--topology=./t.yaml",
                "--name",
                "second",
                "--reports",
                "out",
                "--seed",
                "1");
        assertThat(commands.complete(written)).isEqualTo(completed);
        var inCheckout = new SuggestedCommands("./chaos", commands.options());
        assertThat(inCheckout.complete(inCheckout.complete(written))).isEqualTo(inCheckout.complete(written));
    }

    @Test
    void aRunInAnExistingClusterNeverPointsAtATestbed() {
        assertThat(after("run", "--context", "prod", "--stack", "s.yaml", "--yes")
                        .complete("`./chaos heal`, `./chaos status`, `./chaos kubectl get svc`, `./chaos rbac`"))
                .isEqualTo("`../chaos heal --context prod`, `kubectl --context prod get pods --all-namespaces`,"
                        + " `kubectl --context prod get svc`,"
                        + " `../chaos rbac --context prod --stack s.yaml`");
    }

    @Test
    void theContextOfAnAuditIsNotOfferedForFaults() {
        assertThat(after("audit", "--context", "prod").complete("./chaos run NodeDrain"))
                .isEqualTo("../chaos run NodeDrain");
    }

    @Test
    void wordsAreQuotedForTheShell() {
        assertThat(Shell.line(List.of("a/b.yaml", "", "it's", "$HOME", "~", "kill[web]")))
                .isEqualTo("a/b.yaml '' 'it'\\''s' '$HOME' '~' 'kill[web]'");
    }
}
