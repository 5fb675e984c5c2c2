package aeterna.chaos.format;

import static org.assertj.core.api.Assertions.assertThat;

import aeterna.chaos.manifest.HelmTemplate;
import aeterna.chaos.model.Problem;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The secrets in a chart's values are masked. */
class ChartSecretsTest {
    @Test
    void problemsLoseTheirCredentials() {
        assertThat(new Problem("cannot read https://me:madeup@example.test/a?token=madeup", "Retry."))
                .hasMessage("cannot read https://me:[redacted]@example.test/a?token=[redacted]");
        var masked = HelmTemplate.secretsIn(List.of("host=shop,db.auth=made,tulip"))
                .of(new Problem(
                        "key \"tulip\" has no value",
                        "Run --set host=shop,db.auth=made,tulip",
                        new IllegalStateException("tulip")));
        assertThat(masked).hasMessage("key \"[redacted]\" has no value").hasNoCause();
        assertThat(masked.remedy()).isEqualTo("Run --set host=shop,db.auth=[redacted],[redacted]");
    }
}
