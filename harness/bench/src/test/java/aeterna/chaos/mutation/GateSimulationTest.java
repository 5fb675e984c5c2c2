package aeterna.chaos.mutation;

import static org.assertj.core.api.Assertions.assertThat;

import aeterna.chaos.fakes.JudgedTrials;
import aeterna.chaos.gate.Baseline;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** The gate's error rates with the noise of a steady host. {@code ./chaos bench gate} uses a slow one. */
@Tag("large")
class GateSimulationTest {
    private static GateSimulation simulation(GateSimulation.NoiseModel noise) {
        return new GateSimulation(
                Baseline.read(Path.of(
                                System.getProperty("chaos.home"), "harness/bench/src/test/resources/steady-host.json"))
                        .orElseThrow(),
                noise,
                name -> Duration.ofSeconds(90));
    }

    @ParameterizedTest
    @EnumSource
    void anUnchangedSystemPassesWithFewTrials(GateSimulation.NoiseModel noise) {
        var gates = simulation(noise).run(300, 1, List.of(), Duration.ZERO);
        assertThat(gates.share(0)).isGreaterThanOrEqualTo(0.95);
        assertThat(gates.duration(0.5)).isLessThanOrEqualTo(Duration.ofMinutes(20));
        assertThat(gates.duration(0.99)).isLessThanOrEqualTo(Duration.ofMinutes(40));
    }

    @ParameterizedTest
    @EnumSource
    void aFailoverThatIsFiveSecondsSlowerFails(GateSimulation.NoiseModel noise) {
        var simulation = simulation(noise);
        var killed = simulation.failovers().stream()
                .filter(name -> name.contains("DyingPrimary"))
                .toList();
        assertThat(killed).hasSize(1);
        for (var slower : List.of(killed, simulation.failovers())) {
            assertThat(simulation.run(100, 1, slower, Duration.ofSeconds(5)).share(1))
                    .as("%s", slower)
                    .isGreaterThanOrEqualTo(0.8);
        }
    }

    /** One experiment of a minute, with a limit of 30 s. A drift of 3 slows the host by 5 % with each trial. */
    @ParameterizedTest
    @CsvSource({"500, 0, 8", "1000, 0, 8", "2000, 0, 8", "1000, 3, 10"})
    void aReferenceSeparatesEightSecondsFromNoiseAndDrift(long deviation, double drift, int trialsToFail) {
        var measured = Baseline.of(new JudgedTrials("run", "A.a")
                .recovered(8_000 - deviation, 8_000, 8_000 + deviation)
                .histories());
        var simulation = new GateSimulation(measured, GateSimulation.NoiseModel.GAMMA, name -> Duration.ofMinutes(1));

        var unchanged = simulation.against(1_000, 1, List.of(), Duration.ZERO, drift);
        assertThat(unchanged.share(0)).isGreaterThanOrEqualTo(0.99);
        assertThat(unchanged.duration(0.5)).hasMinutes(4);

        var slower = simulation.against(500, 1, List.of("A.a"), Duration.ofSeconds(8), drift);
        assertThat(slower.share(1)).isGreaterThanOrEqualTo(0.99);
        assertThat(slower.duration(0.5)).isLessThanOrEqualTo(Duration.ofMinutes(trialsToFail));
    }
}
