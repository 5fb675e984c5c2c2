package aeterna.chaos.console;

import static org.assertj.core.api.Assertions.assertThat;

import aeterna.chaos.fakes.FakeTime;
import aeterna.chaos.model.Progress;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

class ConsoleProgressTest {
    private final FakeTime time = new FakeTime();
    private final ByteArrayOutputStream out = new ByteArrayOutputStream();

    @Test
    void aLogHearsOfALongStepOnceAMinute() {
        try (var step = progress(false).begin("compiling", Duration.ofMinutes(2))) {
            step.at(30, 100, "a/package");
            time.pass(Duration.ofSeconds(80));
        }
        assertThat(lines())
                .containsExactly(
                        "compiling: 30/100, 10 s elapsed, about 20 s left | a/package",
                        "compiling: 30/100, 1 min 10 s elapsed, about 3 min left | a/package",
                        "compiling: done in 1 min 20 s");
        time.pass(Duration.ofMinutes(5));
        assertThat(lines()).hasSize(3);
    }

    /** Seven scenarios have 84 phases. */
    @Test
    void aLogHasALineForWhatTookItsTimeAndNoneForTheRest() {
        var progress = progress(false);
        for (int seconds = 0; seconds < 5; seconds++) {
            try (var step = progress.begin("phase " + seconds, Duration.ZERO)) {
                step.at(0, 0, "at work");
                time.pass(Duration.ofSeconds(seconds));
            }
        }
        assertThat(lines()).containsExactly("phase 3: done in 3.0 s", "phase 4: done in 4.0 s");
    }

    @Test
    void aStepThatTakesLongerThanUsualSaysSo() {
        progress(false).begin("compiling", Duration.ofSeconds(3));
        time.pass(Duration.ofSeconds(10));
        assertThat(lines()).last().asString().endsWith("elapsed, but usually takes a few seconds");
    }

    @Test
    void aFailureSaysWhy() {
        var step = progress(false).begin("compiling", Duration.ZERO);
        step.failed("no disk");
        step.close();
        assertThat(lines()).containsExactly("compiling: FAILED after 0.0 s: no disk");
    }

    @Test
    void aTerminalHasOneLiveLineAndKeepsOnlySlowSteps() {
        Progress progress = progress(true);
        var first = progress.begin("first", Duration.ZERO);
        progress.begin("second", Duration.ZERO);
        progress.begin("quick", Duration.ZERO).close();
        time.pass(Duration.ofSeconds(4));
        first.close();
        assertThat(out.toString(StandardCharsets.UTF_8))
                .contains("second: 0.0 s elapsed (+1)")
                .doesNotContain("quick: done")
                .endsWith("\u001b[1A\u001b[Jfirst: done in 4.0 s\nsecond: 4.0 s elapsed\n");
    }

    @Test
    void linesFitIntoTheTerminal() {
        var step = progress(true).begin("x", Duration.ZERO);
        step.at(0, 0, "\u001b[31mred\u001b[0m\t" + "y".repeat(200));
        time.pass(Duration.ofMillis(300));
        String drawn = lines().getLast().replace("\u001b[1A\u001b[J", "");
        assertThat(drawn).hasSize(39).contains("red").doesNotContain("[31m").endsWith("…");
    }

    private Progress progress(boolean terminal) {
        var stream = new PrintStream(out, true, StandardCharsets.UTF_8);
        return new ConsoleProgress(new Console(stream, stream, terminal, 40, 40, false), time);
    }

    private List<String> lines() {
        return out.toString(StandardCharsets.UTF_8).lines().toList();
    }
}
