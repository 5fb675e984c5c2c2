package aeterna.chaos.bench;

import static org.assertj.core.api.Assertions.assertThat;

import aeterna.chaos.time.SimulatedTime;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class LedgerBenchTest {
    @Tag("large")
    @ParameterizedTest
    @EnumSource
    void everyStoreIsCheckedWithinTheBudget(LedgerBench.StoreSpeed speed, @TempDir Path directory) throws IOException {
        var cost = new LedgerBench(speed, directory, new SimulatedTime()).run(4);

        assertThat(cost.right()).isTrue();
        assertThat(cost.lastRead()).isGreaterThanOrEqualTo(32);
        assertThat(cost.longestCheck()).isBetween(Duration.ofMillis(500), Duration.ofSeconds(5));
    }
}
