package aeterna.chaos.workload;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

class WrittenKeysTest {
    private final WrittenKeys keys = new WrittenKeys();
    private final List<String> asked = new ArrayList<>();

    private void write(int count) throws Exception {
        var writer = keys.writing((key, deadline) -> Connector.Answer.ok().now());
        for (var number = 0; number < count; number++) {
            writer.send(Integer.toString(number), Duration.ZERO);
        }
    }

    @Test
    void readsCoverEveryAgeWithFewKeys() throws Exception {
        write(100_000);
        var reader = keys.reading((key, deadline) -> {
            asked.add(key);
            return Connector.Answer.ok().now();
        });
        for (var read = 0; read < 1000; read++) {
            reader.send("own", Duration.ZERO);
        }

        assertThat(asked).contains("0", "99999").doesNotContain("own");
        assertThat(asked.stream()
                        .map(key -> Integer.toString(100_000 - Integer.parseInt(key))
                                .length()))
                .contains(1, 2, 3, 4, 5);
        assertThat(asked.stream().distinct()).hasSizeLessThan(128);
    }

    @Test
    void noKeyIsInTwoRequestsAtOnce() throws Exception {
        write(2);
        var reader = keys.reading((key, deadline) -> {
            asked.add(key);
            return new CompletableFuture<>();
        });
        for (var read = 0; read < 3; read++) {
            reader.send("own", Duration.ZERO);
        }

        assertThat(asked).containsExactlyInAnyOrder("0", "1", "own");
    }
}
