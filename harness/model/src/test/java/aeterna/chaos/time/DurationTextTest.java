package aeterna.chaos.time;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import aeterna.chaos.model.Problem;
import aeterna.chaos.model.TimerText;
import java.time.Duration;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class DurationTextTest {
    @ParameterizedTest
    @CsvSource({
        "0, 0.0 s, a few seconds",
        "340, 0.3 s, a few seconds",
        "9940, 9.9 s, a few seconds",
        "9960, 10 s, a few seconds",
        "47300, 47 s, 50 s",
        "59600, 1 min, 60 s",
        "312000, 5 min 12 s, 5 min",
        "3780000, 1 h 3 min, 63 min"
    })
    void durationsAreSaidAsPeopleDo(long millis, String exactly, String roughly) {
        assertThat(DurationText.of(Duration.ofMillis(millis))).isEqualTo(exactly);
        assertThat(DurationText.roughly(Duration.ofMillis(millis))).isEqualTo(roughly);
    }

    @ParameterizedTest
    @ValueSource(longs = {0, 300, 9900, 10_000, 47_000, 60_000, 312_000, 3_600_000, 3_780_000})
    void whatWasSaidIsReadAgain(long millis) {
        assertThat(DurationText.parseOrZero(DurationText.of(Duration.ofMillis(millis))))
                .isEqualTo(Duration.ofMillis(millis));
        assertThat(DurationText.parseOrZero(DurationText.written(Duration.ofMillis(millis))))
                .isEqualTo(Duration.ofMillis(millis));
    }

    @ParameterizedTest
    @CsvSource({
        "16s, 16000",
        "5000, 5000",
        "1 min, 60000",
        "1m30s, 90000",
        "250ms, 250",
        "0, 0",
        "1.5h, 5400000",
        "1d, 86400000"
    })
    void timersOfOtherProgramsAreRead(String text, long millis) {
        assertThat(TimerText.read(text, Duration.ofMillis(1))).hasValue(Duration.ofMillis(millis));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"", "soon", "5 seconds", "5S", "-5s", "1 2", "{{ .Values.timeout }}", "99999999999999999999"})
    void anInvalidTimerIsEmpty(String text) {
        assertThat(TimerText.seconds(text)).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"45s, 45000", "6m, 360000", "1500ms, 1500", "90 s, 90000", "1h, 3600000", "1m30s, 90000", "0.5s, 500"})
    void durationsAreReadAsPeopleWriteThem(String text, long millis) {
        assertThat(DurationText.parse(text)).isEqualTo(Duration.ofMillis(millis));
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "6", "six minutes", "0s", "-1s", "1d", "30s1m", "999999999s", "0.5ms"})
    void whatIsNoDurationIsRefused(String text) {
        assertThatThrownBy(() -> DurationText.parse(text))
                .isInstanceOf(Problem.class)
                .hasMessage("invalid duration '" + text + "'");
    }
}
