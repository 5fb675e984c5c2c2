package aeterna.chaos.format;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.Base64;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class SecretMaskTest {
    @Test
    void theExpiryOfATokenHidesNoTimestamps() {
        var withExpiry = new SecretMask();
        withExpiry.add("expiration", "2027-01-06T17:40:11Z");

        assertThat(withExpiry.of("2027-01-05T17:41:02Z started")).isEqualTo("2027-01-05T17:41:02Z started");
    }

    private final SecretMask mask = new SecretMask();

    @Test
    void aWordThatAValueAlsoHasStaysInALongIdentifier() {
        mask.addText("cnpg_x9Qz7Lk2_instance");
        var name = "PowerCut.everyCommitSurvivesWhenAllInstancesLosePower";

        assertThat(mask.of(name)).isEqualTo(name);
        assertThat(mask.of("cnpg_x9Qz7Lk2_instance")).isEqualTo("[redacted]");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "postgres://app:%s@db/shop",
                "redis://:%s@cache",
                "password=%s",
                "{\"password\": \"%s\"}",
                "app:%s@tcp(db:3306)/shop",
                "{'user': 'app', 'password': '%s'}",
                "Server=db;Pwd=%s;Uid=app",
                "DB_PASS=%s",
                "password = %s",
                "SECRET_KEY=%s",
                "AWS_SECRET_ACCESS_KEY=%s",
                "{\"msg\":\"settings {\\\"password\\\":\\\"%s\\\"}\"}",
                "/keys?token=%s&page=2",
                "apiKey: %s, retrying"
            })
    void theValueOfAFormIsMaskedAndNothingElse(String form) {
        var masked = form.replace("%s", "[redacted]");
        for (var password : List.of("madeup-01", "P@made;up")) {
            assertThat(mask.of(form.replace("%s", password))).isEqualTo(masked);
        }
        assertThat(mask.of(masked)).isEqualTo(masked);
    }

    @Test
    void headersQuotesAndColoursHideNothing() {
        assertThat(mask.of("Authorization: Basic madeup-11")).isEqualTo("Authorization: Basic [redacted]");
        assertThat(mask.of("password=\"two \\\" words\" next")).isEqualTo("password=\"[redacted]\" next");
        assertThat(mask.of("\u001b[3mpassword\u001b[0m=madeup")).isEqualTo("password=[redacted]");
        assertThat(mask.of("token=" + "a".repeat(100_000))).isEqualTo("token=[redacted]");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "password authentication failed for user \"postgres\"",
                "Add secret: NAME",
                "(using password: YES)",
                "bypass=on key=chaos-1",
                "aeterna/aeterna-postgres-1 on aeterna-chaos is ready: true",
                "http://db:5432/shop in production",
                "storefront-0 and store-1"
            })
    void namesAndSettingsStayReadable(String text) {
        mask.allow("aeterna-chaos");
        mask.add("username", "postgres");
        mask.add("port", "5432");
        mask.add("MODE", "production");
        List.of("aeterna", "aeterna-chaos", "postgres", "postgres123", "true", "store")
                .forEach(value -> mask.add("password", value));
        assertThat(mask.of(text)).isEqualTo(text);
    }

    @Test
    void knownValuesAreMaskedAlsoEncodedTruncatedOrTakenFromALongerValue() {
        mask.add("any", "Xy7/made\"up9\n");
        mask.add("uri", "postgres://app:tulip@db/shop");
        mask.add("tls.key", "-----BEGIN KEY-----\nMadeUpMadeUpMadeUp12\n-----END KEY-----");
        assertThat(mask.of(
                        "Xy7/made\"up9 Xy7/made\\\"up9 Xy7%2Fmade%22up9 Xy7/mad tulip dHVsaXA= MadeUpMadeUpMadeUp12 "))
                .isEqualTo("[redacted] ".repeat(7));
    }

    @Test
    void theEncodingsOfClientsAndLoggersAreMasked() {
        mask.add("password", "a&b/c dé-7");
        assertThat(mask.of("a%26b%2Fc%20d%C3%A9-7 a\\u0026b/c dé-7 a&b\\/c d\\u00e9-7 "))
                .isEqualTo("[redacted] ".repeat(3));
        for (var user : List.of("a", "ad", "ada")) {
            assertThat(mask.of(Base64.getEncoder().encodeToString((user + ":a&b/c dé-7").getBytes(UTF_8))))
                    .matches(".{3,6}\\[redacted]");
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "orders-db:5432",
                "http://api.example.com/v1/orders",
                "/var/lib/postgresql/data",
                "production",
                "-Xmx512m",
                "268435456",
                "drop column item",
                "- alert: PostgreSQLInstanceDown\n- alert: QdrantClusterDegraded",
                "{\"config\":{\"entries\":[]}}"
            })
    void anOrdinarySettingStaysReadable(String value) {
        mask.allow("orders-db");
        mask.addSetting("ANY", value);

        assertThat(mask.of(value)).isEqualTo(value);
    }

    @ParameterizedTest
    @ValueSource(strings = {"hunter2", "swordfish", "my-secret-pw", "483920175", "correct-horse-battery-staple"})
    void aPasswordThatPeopleChooseIsMaskedUnderAnyName(String password) {
        mask.addSetting("ANY", password);

        assertThat(mask.of("refused " + password + " for app")).isEqualTo("refused [redacted] for app");
    }
}
