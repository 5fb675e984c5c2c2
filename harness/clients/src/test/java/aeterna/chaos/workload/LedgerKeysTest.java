package aeterna.chaos.workload;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class LedgerKeysTest {
    @Test
    void keysOfAllWritersAreDistinctAndEquallyLongSoNoneContainsAnother() {
        var keys = Stream.of("api write new", "my api write new", "API write, new", "x".repeat(200))
                .flatMap(writer -> Stream.of(
                                Instant.EPOCH,
                                Instant.parse("2026-01-01T00:00:00Z"),
                                Instant.parse("2100-01-01T00:00:00Z"))
                        .map(start -> LedgerKeys.of(writer, start)))
                .flatMap(writer -> LongStream.of(0, 4, 40, 400, 99_999_999).mapToObj(writer::key));

        assertThat(keys).hasSize(60).doesNotHaveDuplicates().allMatch(key -> key.matches("[a-z][a-z0-9-]{30}[0-9]"));
    }
}
