package aeterna.chaos.junit;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import java.util.Properties;
import org.junit.jupiter.api.Test;

class BuildCommandTest {
    @Test
    void namesTheToolThatStartedTheTest() {
        var properties = new Properties();
        properties.putAll(Map.of("chaos.stack", "my stack.yaml", "chaos.seed", "1", "chaos.pushMetrics", "secret"));
        assertThat(BuildCommand.of("ShopIT", "kill", properties))
                .startsWith("mvn verify -Dit.test=")
                .contains("ShopIT#kill")
                .endsWith(" -Dchaos.stack='my stack.yaml'");
        assertThat(BuildCommand.of("ShopTest", "kill", properties)).startsWith("mvn test -Dtest=");
        properties.putAll(
                Map.of("org.gradle.test.worker", "1", "org.gradle.internal.worker.tmpdir", "build/tmp/chaosTest/work"));
        assertThat(BuildCommand.of("ShopIT", "kill", properties))
                .isEqualTo("gradle chaosTest --rerun --tests ShopIT.kill -Dchaos.stack='my stack.yaml'");
    }
}
