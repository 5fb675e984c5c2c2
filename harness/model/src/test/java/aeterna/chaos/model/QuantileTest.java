package aeterna.chaos.model;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.LongStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class QuantileTest {
    @ParameterizedTest
    @CsvSource({
        "0, 0.5, 0, 0",
        "1, 0.99, 1, 1",
        "4, 0.5, 2, 3",
        "5, 0.5, 3, 3",
        "100, 0.07, 7, 8",
        "101, 0.99, 100, 100",
        "3, 0, 1, 1",
        "3, 1, 3, 3"
    })
    void theRulesDifferOnlyBetweenTwoSamples(int size, double share, long lower, long upper) {
        var samples = LongStream.rangeClosed(1, size).toArray();

        assertThat(Quantile.LOWER.of(samples, share)).isEqualTo(lower);
        assertThat(Quantile.UPPER.of(samples, share)).isEqualTo(upper);
    }
}
