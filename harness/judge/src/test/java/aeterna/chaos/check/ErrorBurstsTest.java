package aeterna.chaos.check;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ErrorBurstsTest {
    /** The number of the first request after the fault. */
    private static final int FAULT = 11;

    @ParameterizedTest
    @ValueSource(ints = {1, 2, 4, 10})
    void sparseErrorsAreABurstAfterAnOutageOfAnyLength(int outage) {
        assertThat(lastRequests(outage, IntStream.of(23, 35, 47))).endsWith(47);
        assertThat(lastRequests(outage, IntStream.of(50, 59, 71, 99))).endsWith(99);
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2, 4, 20})
    void strayErrorsAreNoBurstAfterAnOutageOfAnyLength(int outage) {
        assertThat(lastRequests(outage, IntStream.of(50, 120, 310))).allMatch(last -> last < FAULT + outage);
    }

    @Test
    void anEarlierErrorDoesNotShortenABurst() {
        assertThat(lastRequests(7, IntStream.of(23, 37, 39, 52))).endsWith(52);
        assertThat(lastRequests(7, IntStream.of(20, 23, 37, 39, 52))).endsWith(52);
    }

    @Test
    void onlyErrorsThatFollowCloselyMayContinueABurst() {
        assertThat(ErrorBursts.continuing(new int[] {7, 19}, 0.005, 0.01)).isEqualTo(2);
        assertThat(ErrorBursts.continuing(new int[] {1, 13, 25, 400}, 0.005, 0.01))
                .isEqualTo(3);
        assertThat(ErrorBursts.continuing(new int[] {50, 100, 150, 200}, 0.005, 0.01))
                .isEqualTo(4);
        assertThat(ErrorBursts.continuing(new int[] {70, 140}, 0.005, 0.01)).isZero();
    }

    /** The last request of each burst, for an outage of that many requests and some later errors. */
    private static List<Integer> lastRequests(int outage, IntStream later) {
        var bad =
                IntStream.concat(IntStream.range(FAULT, FAULT + outage), later).toArray();
        return ErrorBursts.in(bad, 0.005, 0.01, number -> number < FAULT + 3, 1).stream()
                .map(burst -> bad[burst.last()])
                .toList();
    }
}
