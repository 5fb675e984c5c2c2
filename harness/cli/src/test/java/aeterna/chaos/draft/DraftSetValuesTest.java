package aeterna.chaos.draft;

import static org.assertj.core.api.Assertions.assertThat;

import aeterna.chaos.yaml.Yaml;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DraftSetValuesTest {
    private static final List<Yaml> RENDERED = Yaml.parseAll("chart", """
        {kind: Secret, metadata: {name: db-secret}, stringData: {a: hunter, b: shop, c: "5432", d: "true",
          e: "postgres://shop:hunter@db/shop", f: "https://hooks.example.com/T01/x9Kq2"}}
        ---
        {kind: Pod, spec: {containers: [{image: "shop:3f9a2c17be01", env: [{name: LEVEL, value: debug}, {name: P, value: plainword}]}]}}
        """);

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        db.pw=hunter                                  | db.pw=abcdef01
        replicas=2,db.pw=hunter,hosts={a,b}           | replicas=2,db.pw=abcdef01,hosts={a,b}
        db.password=plainword                         | db.password=abcdef012
        unused.token=c2VjcmV0LXRva2Vu==               | unused.token=abcdef0123456789==
        db.url=postgres://shop:hunter@db/shop         | db.url=postgres://shop:abcdef01@db/shop
        notify=https://hooks.example.com/T01/x9Kq2    | notify=https://hooks.example.com/
        db.user=shop,db.port=5432,db.usePassword=true |
        image.tag=3f9a2c17be01,level=debug            |
        existingSecret=db-secret                      |
        """)
    void onlyCredentialsGetTestValues(String given, String drafted) {
        var values = DraftSetValues.of(List.of(given), RENDERED);

        assertThat(values.arguments()).containsExactly(drafted == null ? given : drafted);
        assertThat(values.replaced()).hasSize(drafted == null ? 0 : 1);
    }
}
