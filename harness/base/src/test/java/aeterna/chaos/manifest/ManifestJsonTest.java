package aeterna.chaos.manifest;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import aeterna.chaos.yaml.Yaml;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ManifestJsonTest {
    private final ManifestJson json = new ManifestJson(KubernetesFields.ofRelease());

    /** The object passes through its text, as it does before it is applied. */
    private String sent(String manifest, String field) {
        var object = KubeObjects.flatten(Yaml.parseAll("in.yaml", manifest)).get(0);
        return json.of(Yaml.parse("text", object.document())).get(field).toString();
    }

    /** The right side is the output of kubectl 1.32, without null fields. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            [0644, 0o644, 0x1F, -0x1, 1_000, 0b11, 08, +1, 9999999999] | [420,420,31,-1,1000,3,8,1,9999999999]
            [1e3, 1e+06, 1.10, .5, 1.0, 1.] | [1000,1000000,1.1,0.5,1,1]
            [2024-01-01, 1:30, 0.1.2, _1, 1e400, '7', "no"] | ["2024-01-01","1:30","0.1.2","_1","1e400","7","no"]
            [y, No, on, ~, Null, ''] | [true,false,true,null,null,""]
            [!!str 12, !!str yes, !!int "3", !!binary aGk=] | ["12","yes",3,"hi"]
            {a: 1, a: 2} | {"a":2}
            {on: a, 0x10: b, 1.50: c, 'off': d} | {"true":"a","16":"b","1.5":"c","off":"d"}
            {a: 1, <<: {a: 2, b: 2}} | {"a":2,"b":2}
            {<<: [{a: 2}, {a: 3, c: 1}], c: 5} | {"a":2,"c":5}
            {a: ~, b: {}, c: [], d: } | {"b":{},"c":[]}
            """)
    void aCustomResourceIsReadAsKubectlReadsIt(String written, String expected) {
        assertThat(sent("{apiVersion: a.io/v1, kind: Thing, spec: " + written + "}", "spec"))
                .isEqualTo(expected);
    }

    @Test
    void acceptsTheEscapesAndCommentsThatKubectlAccepts() {
        assertThat(sent("kind: A\nspec:\n- '\uD83D\uDE00 \\L'\n- \"it\\'s\\L\\P\\\t\"\n- |#note\n  a\n- b\t\n", "spec"))
                .isEqualTo("[\"\uD83D\uDE00 \\\\L\",\"it's\u2028\u2029\\t\",\"a\\n\",\"b\"]");
        assertThatThrownBy(() -> sent("a: \"\\'\"\nb: \"\\d\"", "b"))
                .hasMessageContaining("in.yaml:2: found unknown escape");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "{\"apiVersion\": \"v1\", \"kind\": \"Pod\"}\n{\n \"apiVersion\": \"v1\", \"kind\": \"Pod\"\n}\n",
                "apiVersion: v1\nkind: Pod\n---\n\uFEFFapiVersion: v1\nkind: Pod\n",
                "{apiVersion: v1, kind: PodList, items: [{metadata: {name: a}}, {apiVersion: v1, kind: Pod}]}"
            })
    void readsEveryObjectOfAStreamOrAList(String text) {
        assertThat(KubeObjects.flatten(Yaml.parseAll("in.yaml", text)))
                .extracting(object -> object.get("apiVersion").text() + "/" + KubeObjects.kind(object))
                .containsExactly("v1/Pod", "v1/Pod");
    }

    @Test
    void theSchemaDecidesTheTypeOfAScalar() {
        assertThat(sent("""
                apiVersion: v1
                kind: Pod
                spec:
                  hostNetwork: yes
                  hostname: on
                  priority: "7"
                  containers: [{env: [{value: 1.10}], resources: {limits: {cpu: 2}}}]
                """, "spec"))
                .isEqualTo("{\"hostNetwork\":true,\"hostname\":\"on\",\"priority\":7,\"containers\":"
                        + "[{\"env\":[{\"value\":\"1.10\"}],\"resources\":{\"limits\":{\"cpu\":2}}}]}");
        assertThat(sent("{apiVersion: v1, kind: Secret, data: {password: }}", "data"))
                .isEqualTo("{\"password\":\"\"}");
        assertThat(sent("{apiVersion: a.io/v1, kind: A, metadata: {namespace: '', labels: {v: 1.10}}}", "metadata"))
                .isEqualTo("{\"labels\":{\"v\":\"1.10\"}}");
    }
}
