package aeterna.chaos.extension;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ArgumentsTest {
    private static final Key<Integer> COUNT = Key.required("count", ValueType.integer(1, 9), "How many.");
    private static final Key<Duration> PAUSE =
            Key.optional("pause", ValueType.duration(), "How long.").withDefault("5s");
    private static final Key<List<String>> WORDS = Key.optional("words", ValueType.listOf(ValueType.text()), "Any.");
    private static final List<Key<?>> KEYS = List.of(
            COUNT,
            PAUSE,
            WORDS,
            Key.optional("inner", ValueType.mapping(Key.optional("side", ValueType.oneOf("left"), "Where.")), "More."));

    @Test
    void aNullValueGetsTheDefault() {
        var arguments = Arguments.parse("{count: 2, pause: ~, words: one}", KEYS);

        assertThat(arguments.has(PAUSE)).isFalse();
        assertThat(arguments.get(PAUSE)).hasSeconds(5);
        assertThat(arguments.get(WORDS)).containsExactly("one");
    }

    @Test
    void itsTextParsesToTheSameValues() {
        var arguments = Arguments.parse(
                "{count: 2, words: ['null', '', 'a: b, #c', \"\\0\\r\\n\\x7f\\x80\\x85\\xff\\U0001F600\", '${id}']}",
                KEYS);

        assertThat(Arguments.parse(arguments.toString(), KEYS).get(WORDS)).isEqualTo(arguments.get(WORDS));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            {}                              | key 'count' is missing
            {cuont: 1}                      | unknown key 'cuont'
            {count: 10}                     | from 1 to 9
            {count: 1, pause: 5}            | invalid duration
            {count: 1, inner: {side: up}}   | invalid value 'up'
            {count: 1, inner: left}         | a mapping
            """)
    void aMistakeIsReportedWithItsLine(String yaml, String message) {
        assertThatThrownBy(() -> Arguments.parse("\n" + yaml, KEYS))
                .hasMessageStartingWith("arguments:2: ")
                .hasMessageContaining(message);
    }
}
