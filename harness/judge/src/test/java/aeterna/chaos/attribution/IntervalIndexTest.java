package aeterna.chaos.attribution;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Comparator;
import java.util.SplittableRandom;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class IntervalIndexTest {
    private record Span(long from, long to) {}

    @Test
    void findsWhatAScanFindsAmongOverlappingIntervals() {
        var random = new SplittableRandom(1);
        for (var round = 0; round < 500; round++) {
            var spans = random.longs(round % 12, 0, 40)
                    .mapToObj(start -> new Span(start, start + random.nextInt(15)))
                    .toList();
            var from = random.nextLong(-2, 60);
            var to = from + random.nextInt(6);

            assertThat(new IntervalIndex<>(spans, Span::from, Span::to).touching(from, to))
                    .containsExactlyElementsOf(spans.stream()
                            .filter(span -> span.from() <= to && span.to() >= from)
                            .sorted(Comparator.comparingLong(Span::from))
                            .toList());
        }
    }

    @Test
    void looksOnlyAtTheIntervalsNearTheTime() {
        var looks = new AtomicInteger();
        var index = new IntervalIndex<>(
                LongStream.range(0, 10_000).boxed().toList(),
                second -> {
                    looks.incrementAndGet();
                    return second;
                },
                second -> second + 1);
        looks.set(0);

        assertThat(index.touching(5000, 5001)).containsExactly(4999L, 5000L, 5001L);
        assertThat(looks).hasValueLessThan(10);
    }
}
