package aeterna.chaos.model;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.time.Duration;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class WordsTest {
    @ParameterizedTest
    @CsvSource({"'', ''", "abc, abc", "abcd, abc…", "ab😀, ab😀", "ab😀d, ab😀…"})
    void marksWhereItShortensATextAndSplitsNoCharacter(String text, String shortened) {
        assertThat(Words.shortened(text, 3)).isEqualTo(shortened);
    }

    @ParameterizedTest
    @CsvSource({
        "PT0S, 0 s",
        "PT0.0204S, 0.02 s",
        "PT0.25S, 0.25 s",
        "PT5S, 5 s",
        "PT47.304S, 47.3 s",
        "PT100S, 100 s",
        "PT119.96S, 120 s",
        "PT2M, 2 min",
        "PT5M, 5 min",
        "PT5M1S, 301 s",
        "PT0.0000004S, 0 s"
    })
    void formatsDurations(Duration duration, String words) {
        assertThat(Words.of(duration)).isEqualTo(words);
    }

    @Test
    void aNameKeepsItsCaseAtTheStartOfASentence() {
        assertThat(Words.sentence("web has no Ready pod", Set.of("web"))).startsWith("web ");
        assertThat(Words.sentence("no pod of web is Ready", Set.of("web"))).startsWith("No ");
    }

    @Test
    void appendsTheRootCause() {
        var timeout = new IOException("timeout");
        assertThat(Words.withCause(new IllegalStateException("Operation: [list] failed.", timeout)))
                .isEqualTo("Operation: [list] failed: timeout");
        assertThat(Words.withCause(new IllegalStateException(timeout))).isEqualTo("java.io.IOException: timeout");
        assertThat(Words.withCause(timeout)).isEqualTo("timeout");
        assertThat(Words.withCause(new IOException())).isEqualTo("IOException");
    }

    @Test
    void aFaultDurationMustBePositive() {
        assertThatThrownBy(() -> Hold.holdFor(Duration.ZERO)).isInstanceOf(IllegalArgumentException.class);
        assertThatThrownBy(() -> Hold.untilServed(Duration.ZERO)).isInstanceOf(IllegalArgumentException.class);
        assertThat(Hold.oneShot()).hasToString("one-shot");
        assertThat(Hold.untilServed()).hasToString("in place until clients recover, at least 10 s");
        assertThat(Hold.holdFor(Duration.ofMinutes(2))).hasToString("in place for 2 min");
    }
}
