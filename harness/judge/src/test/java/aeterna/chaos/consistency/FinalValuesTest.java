package aeterna.chaos.consistency;

import static org.assertj.core.api.Assertions.assertThat;

import aeterna.chaos.model.KeyOp;
import aeterna.chaos.model.KeyOp.KeyFunction;
import aeterna.chaos.model.KeyOp.KeyOutcome;
import aeterna.chaos.model.KeyOp.KeyWorkload;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class FinalValuesTest {

    /** Each write is its value, start, end and outcome. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            1 0 1 OK; 2 2 3 OK           | [2]
            1 0 1 OK; 0 2 3 OK           | [0]
            1 0 2 OK; 2 2 3 OK           | [1, 2]
            1 0 9 OK; 2 1 2 OK; 3 3 4 OK | [1, 3]
            1 0 1 UNKNOWN; 0 2 3 OK      | [0, 1]
            0 0 1 UNKNOWN; 2 2 3 OK      | [0, 2]
            1 0 1 OK; 2 2 3 FAIL         | [1, 2]
            1 0 1 OK; 0 2 3 MISMATCH     | [1]
            1 0 1 UNKNOWN                | [0, 1]
            """)
    void onlyALaterAcknowledgedWriteRulesAValueOut(String writes, String allowed) {
        var ops = Stream.of(writes.split("; ", -1))
                .map(write -> write.split(" ", -1))
                .map(words -> new KeyOp(
                        "db",
                        KeyWorkload.OVERWRITE,
                        1,
                        "k",
                        KeyFunction.WRITE,
                        0,
                        Long.parseLong(words[0]),
                        Long.parseLong(words[1]),
                        Long.parseLong(words[2]),
                        KeyOutcome.valueOf(words[3]),
                        ""))
                .toList();
        assertThat(new FinalValues(ops).allowed()).hasToString(allowed);
    }
}
