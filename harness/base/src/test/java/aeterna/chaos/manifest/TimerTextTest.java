package aeterna.chaos.manifest;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class TimerTextTest {
    @ParameterizedTest
    @CsvSource({"16s, 16", "5000, 5", "'1 min', 60", "1m30s, 90", "250ms, 0.25", "2h, 7200", "0, 0", "1.5h, 5400"})
    void readsWhatPostgresAndPrometheusRead(String text, double seconds) {
        assertThat(TimerText.seconds(text, 0.001)).hasValue(seconds);
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "soon", "5 apples", "-5s", "{{ .Values.timeout }}", "99999999999999999999"})
    void ofAnythingElseItSaysNothing(String text) {
        assertThat(TimerText.seconds(text, 1)).isEmpty();
    }
}
