package aeterna.chaos.client;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RedactionTest {
    @ParameterizedTest
    @CsvSource({
        "bad tok-0123, bad [redacted]",
        "bad tok-0123…, bad [redacted]…",
        "a: tok-0…; b: tok-0123456789abc… (twice), a: [redacted]…; b: [redacted]… (twice)",
        "bad ab…cd…, bad [redacted]…",
        "…no tok…, …no tok…"
    })
    void masksTheStartOfASecretWhereverATextIsCut(String error, String shown) {
        var redaction = new Redaction(List.of("tok-0123456789abcdef", "ab…cdef"));
        assertThat(redaction.of(error)).isEqualTo(shown);
    }
}
