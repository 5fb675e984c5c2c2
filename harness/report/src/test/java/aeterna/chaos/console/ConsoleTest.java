package aeterna.chaos.console;

import static org.assertj.core.api.Assertions.assertThat;

import aeterna.chaos.format.SuggestedCommands;
import aeterna.chaos.model.Problem;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** What the launcher tells of the terminal. */
class ConsoleTest {
    private static Console told(Map<String, String> properties) {
        properties.forEach((name, value) -> System.setProperty("chaos." + name, value));
        return Console.ofSystem();
    }

    @AfterEach
    void forget() {
        for (var name : new String[] {"terminal", "columns", "rows", "plain"}) {
            System.clearProperty("chaos." + name);
        }
    }

    @Test
    void aTerminalHasItsWidthAndColours() {
        var console = told(Map.of("terminal", "true", "columns", "87", "rows", "30"));
        assertThat(console.terminal()).isTrue();
        assertThat(console.colours()).isTrue();
        assertThat(console.columns()).isEqualTo(87);
        assertThat(told(Map.of("plain", "true")).colours()).isFalse();
        assertThat(told(Map.of("plain", "true")).terminal()).isTrue();
    }

    @Test
    void onANarrowOneNoLineIsKeptUpToDate() {
        assertThat(told(Map.of("terminal", "true", "columns", "12")).terminal()).isFalse();
        assertThat(told(Map.of("columns", "12")).columns()).isEqualTo(20);
        assertThat(told(Map.of("columns", "0")).columns()).isEqualTo(100);
        assertThat(told(Map.of("columns", "wide")).columns()).isEqualTo(100);
    }

    @Test
    void theLauncherIsCalledAsItIsFound() {
        var bytes = new ByteArrayOutputStream();
        var out = new PrintStream(
                new CompletedCommands(bytes, new SuggestedCommands("'é/bin/chaos'", List.of())),
                true,
                StandardCharsets.UTF_8);
        out.println("Run `./chaos up`, or ./chaos. See ./chaos/web.yaml, a./chaos and ./chaos.yaml – so.");
        assertThat(bytes.toString(StandardCharsets.UTF_8))
                .isEqualTo("Run `'é/bin/chaos' up`, or 'é/bin/chaos'. See ./chaos/web.yaml, a./chaos and ./chaos.yaml –"
                        + " so.\n");
    }

    @Test
    void noTextBecomesAWorkflowCommandHoweverItIsWritten() {
        var text =
                "::error::a\n \t::warning::b\r\u00a0::c\n:::d\nx ##[error]e ###[f] ##vso[task]\nstd::vector [::1] ## g\n";
        var safe =
                ": :error::a\n \t: :warning::b\r\u00a0: :c\n: ::d\nx ## [error]e ### [f] ##vso [task]\nstd::vector [::1] ## g\n";
        var bytes = new ByteArrayOutputStream();
        var usual = System.err;
        System.setErr(new PrintStream(bytes, true, StandardCharsets.UTF_8));
        try {
            var err = Console.ofSystem().err();
            err.print(text);
            for (var one : text.getBytes(StandardCharsets.UTF_8)) {
                err.write(one);
                err.flush();
            }
        } finally {
            System.setErr(usual);
        }
        assertThat(bytes.toString(StandardCharsets.UTF_8)).isEqualTo(safe + safe);
    }

    @Test
    void aNameInAnErrorCannotControlTheTerminal() {
        var written = new ByteArrayOutputStream();
        var stream = new PrintStream(written, true, StandardCharsets.UTF_8);
        var console = new Console(stream, stream, true, 80);

        console.say(new Problem("no Service web\u001b]0;title\u0007:\n    line 2", "Rename \u001b[2Jit."));
        console.warn("web\u009b2J");

        assertThat(written.toString(StandardCharsets.UTF_8).lines())
                .containsExactly(
                        "chaos: no Service web ]0;title :", "    line 2", "  Rename it.", "chaos: warning: web 2J");
    }
}
