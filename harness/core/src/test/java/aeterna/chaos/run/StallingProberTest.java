package aeterna.chaos.run;

import static org.assertj.core.api.Assertions.assertThat;

import aeterna.chaos.fakes.Rig;
import aeterna.chaos.model.Entry;
import aeterna.chaos.model.Verdict;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The prober's own standstills: waited out before the fault, and not charged to the stack after it. */
class StallingProberTest {
    @TempDir
    Path folder;

    private Rig rig;

    @BeforeEach
    void assemble() {
        rig = new Rig(folder);
    }

    /** In each of the first so many seconds. */
    private void stallEachSecond(int seconds, Duration stall) {
        for (var second = 1; second <= seconds; second++) {
            rig.time.at(Duration.ofSeconds(second).toNanos(), () -> rig.time.stall(stall));
        }
    }

    private Result run(int secondsOfOutage) {
        rig.fault.doing(() -> rig.service.fail(Duration.ofSeconds(secondsOfOutage)));
        return rig.runner().run(rig.experiment().inject(rig.fault));
    }

    @Test
    void theFaultWaitsUntilTheClientsKeepTheirSchedule() {
        // Busy with itself for seven seconds, as a process is that has just started.
        stallEachSecond(7, Duration.ofMillis(500));
        var result = run(2);
        assertThat(result.verdict()).as(result.because()).isEqualTo(Verdict.HELD);
        var injecting = result.history().first(Entry.Injecting.class).orElseThrow();
        assertThat(Duration.ofNanos(injecting.at())).isBetween(Duration.ofSeconds(9), Duration.ofSeconds(11));
    }

    @Test
    void theFaultWaitsUntilTheMachineHasAProcessorToSpare() {
        rig.observers.add(recorder -> {
            for (var second = 1; second <= 7; second++) {
                var end = Duration.ofSeconds(second).toNanos();
                rig.time.at(end, () -> recorder.record(new Entry.Saturated(end - 500_000_000, end)));
            }
            return () -> {};
        });
        var result = run(2);
        assertThat(result.verdict()).as(result.because()).isEqualTo(Verdict.HELD);
        var injecting = result.history().first(Entry.Injecting.class).orElseThrow();
        assertThat(Duration.ofNanos(injecting.at())).isBetween(Duration.ofSeconds(9), Duration.ofSeconds(10));
    }

    @Test
    void aMachineThatNeverCalmsDownIsMeasuredAllTheSameAndSaidToBeSo() {
        stallEachSecond(200, Duration.ofMillis(200));
        var result = run(2);
        assertThat(result.verdict()).as(result.because()).isEqualTo(Verdict.HELD);
        assertThat(result.history().all(Entry.Trouble.class).map(Entry.Trouble::what))
                .containsExactly("not stable for 30 s before the fault: write new fell behind its request schedule");
    }

    @Test
    void aProberThatStallsElsewhereIsNotChargedToTheStack() {
        rig.fault.doing(() -> {
            rig.service.fail(Duration.ofSeconds(10));
            rig.time.at(
                    rig.time.nanos() + Duration.ofSeconds(5).toNanos(), () -> rig.time.stall(Duration.ofSeconds(8)));
        });
        var result = rig.runner().run(rig.experiment().inject(rig.fault));
        assertThat(result.verdict()).as(result.because()).isEqualTo(Verdict.HELD);
        var served = result.findings().get(0);
        assertThat(served.measured().orElseThrow().minusSeconds(10).abs()).isLessThanOrEqualTo(served.error());
    }

    @Test
    void onlyTheFirstExperimentWaitsForAHostThatNeverSettles() {
        stallEachSecond(400, Duration.ofMillis(200));

        assertThat(timeToFault(run(2))).isGreaterThan(Duration.ofSeconds(30));
        var second = run(2);

        assertThat(timeToFault(second)).isLessThan(Duration.ofSeconds(15));
        assertThat(second.history().all(Entry.Trouble.class).map(Entry.Trouble::what))
                .containsExactly("not stable before the fault: write new fell behind its request schedule");
    }

    private static Duration timeToFault(Result result) {
        return Duration.ofNanos(result.history().injectedAt().orElseThrow()
                - result.history().began().at());
    }
}
