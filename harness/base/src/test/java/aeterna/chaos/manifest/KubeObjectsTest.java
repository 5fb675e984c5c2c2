package aeterna.chaos.manifest;

import static org.assertj.core.api.Assertions.assertThat;

import aeterna.chaos.yaml.Yaml;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class KubeObjectsTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        {a: x, b: [1, true]}  | {"b": [1.0, yes], "a": "x"} | true
        {a: &x {m: 1}, b: *x} | {a: {m: 1}, b: {m: 1}}      | true
        {mode: 0644, a: null} | {mode: 420}                 | true
        {port: 80}            | {port: "80"}                | false
        {a: [1, 2]}           | {a: [2, 1]}                 | false
        {emptyDir: {}}        | {}                          | false
        """)
    void equalityIgnoresHowAnObjectIsWritten(String one, String other, boolean equal) {
        assertThat(KubeObjects.areEqual(Yaml.parse("one", one), Yaml.parse("other", other)))
                .isEqualTo(equal);
    }
}
