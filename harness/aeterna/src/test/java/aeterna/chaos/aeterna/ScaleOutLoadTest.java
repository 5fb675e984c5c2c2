package aeterna.chaos.aeterna;

import static org.assertj.core.api.Assertions.assertThat;

import aeterna.chaos.yaml.Yaml;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ScaleOutLoadTest {
    @ParameterizedTest
    @CsvSource({"cpu, 0, 100", "cpu, 40, 100", "cpu, 75, 49", "cpu, 90, 0", "memory, 90, 100"})
    void theLoadGrowsOnlyByWhatIsMissing(String resource, int utilization, int percent) {
        var autoscaler = Yaml.parse("autoscaler", """
                spec: {metrics: [{resource: {name: cpu, target: {averageUtilization: 70}}}]}
                status: {currentMetrics: [{resource: {name: %s, current: {averageUtilization: %d}}}]}
                """.formatted(resource, utilization));

        assertThat(ScaleOutLoad.missingPercent(autoscaler)).isEqualTo(percent);
    }
}
