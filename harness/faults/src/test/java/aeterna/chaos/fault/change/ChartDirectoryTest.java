package aeterna.chaos.fault.change;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ChartDirectoryTest {
    @Test
    void onlyTheReportsOfRunsAreLeftOut(@TempDir Path directory) throws IOException {
        var chart = Files.createDirectory(directory.resolve("shop"));
        var scratch = Files.createDirectory(directory.resolve("scratch"));
        Files.writeString(chart.resolve("Chart.yaml"), "name: shop");
        Files.createDirectories(chart.resolve("reports/monthly"));
        assertThat(new ChartDirectory(chart).withoutReports(scratch)).isEqualTo(chart);

        Files.createDirectories(chart.resolve("results/2030-01-02T03-04-05"));
        var copy = new ChartDirectory(chart).withoutReports(scratch);

        assertThat(copy.toFile().list()).containsExactlyInAnyOrder("Chart.yaml", "reports");
        assertThat(copy.resolve("Chart.yaml")).hasContent("name: shop");
    }
}
