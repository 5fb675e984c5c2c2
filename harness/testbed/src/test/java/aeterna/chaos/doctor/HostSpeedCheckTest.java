package aeterna.chaos.doctor;

import static org.assertj.core.api.Assertions.assertThat;

import aeterna.chaos.doctor.HostSpeedCheck.SpeedReport;
import aeterna.chaos.fakes.FakePrograms;
import aeterna.chaos.fakes.FakeTime;
import aeterna.chaos.image.Recipes;
import aeterna.chaos.model.HostSpeed;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.function.LongFunction;
import java.util.function.LongUnaryOperator;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class HostSpeedCheckTest {
    @TempDir
    private Path root;

    private final FakeTime time = new FakeTime();
    private final FakePrograms programs = new FakePrograms().installed("docker").prints("docker info", "2 here 6.1");

    /** The benchmark's duration at the speed of each slice, by the slice's number. */
    private LongUnaryOperator millis = slice -> 60;

    private SpeedReport measure() throws InterruptedException {
        write("proc/sys/kernel/hostname", "here");
        write("proc/sys/kernel/osrelease", "6.1");
        return new HostSpeedCheck(
                        new Host(root, programs, Map.of(), "user"),
                        new EngineProbe(programs, Recipes.read(Path.of("images"))),
                        time,
                        slice -> {
                            time.stall(
                                    Duration.ofMillis(millis.applyAsLong(slice)).dividedBy(CpuBenchmark.SLICES));
                            return slice + 1;
                        })
                .measure("testbed=mine");
    }

    /** Rewrites a file during each interval of 200 ms. Two CPUs have 40 ticks in one. */
    private void counter(String file, LongFunction<String> afterIntervals) {
        write(file, afterIntervals.apply(0));
        for (var interval = 1L; interval <= 9; interval++) {
            var text = afterIntervals.apply(interval);
            time.at(time.nanos() + Duration.ofMillis(200 * interval - 100).toNanos(), () -> write(file, text));
        }
    }

    /** This process uses two ticks in each interval. */
    private void kernel(LongUnaryOperator idle, int stolen) {
        counter(
                "proc/stat",
                n -> "cpu  " + ((40 - stolen) * n - idle.applyAsLong(n)) + " 0 0 " + idle.applyAsLong(n) + " 0 0 0 "
                        + stolen * n + "\ncpu0 1\ncpu1 1\n");
        counter("proc/self/stat", n -> "7 (a b) S 1 1 1 0 0 0 0 0 0 0 " + n + " " + n + " 0 0");
    }

    private void write(String file, String text) {
        try {
            Files.createDirectories(root.resolve(file).getParent());
            Files.writeString(root.resolve(file), text);
        } catch (IOException unwritable) {
            throw new UncheckedIOException(unwritable);
        }
    }

    @ParameterizedTest
    @CsvSource({"38, 2", "18, 1"})
    void otherProgramsReduceTheFreeCpus(int idle, double free) throws Exception {
        kernel(n -> idle * n, 0);
        assertThat(measure()).isEqualTo(new SpeedReport(new HostSpeed(2, Optional.of(free), 60), Optional.empty()));
    }

    @ParameterizedTest
    @CsvSource({
        "cpuacct/docker/abc/cpuacct.usage, '', 200000000",
        "system.slice/docker-abc.scope/cpu.stat, 'usage_usec ', 200000"
    })
    void theTestbedsUsageCountsAsFree(String file, String key, long oneCpu) throws Exception {
        kernel(n -> 18 * n, 0);
        programs.prints("docker ps --quiet --no-trunc --filter label=testbed=mine", "abc");
        counter("sys/fs/cgroup/" + file, n -> key + n * oneCpu);
        assertThat(measure().speed().freeCpus()).contains(2.0);
    }

    @ParameterizedTest
    @CsvSource({"38, 600", "18, 1800"})
    void onlyAHostWithOtherProgramsIsWatchedInFull(int idle, long watchedMillis) throws Exception {
        kernel(n -> idle * n, 0);
        millis = slice -> 0;
        var began = time.nanos();

        measure();

        assertThat(time.since(began)).hasMillis(watchedMillis);
    }

    @Test
    void aShortBurstAndPreemptedSlicesDoNotCount() throws Exception {
        kernel(n -> 38 * Math.max(0, n - 4), 0);
        millis = slice -> slice % 2 == 0 ? 900 : 60;
        assertThat(measure().speed()).isEqualTo(new HostSpeed(2, Optional.of(2.0), 60));
    }

    @Test
    void aBusyHostGetsAWarningWithTheMeasurementsAndAFix() throws Exception {
        kernel(n -> 4 * n, 6);
        assertThat(measure().objection().orElseThrow())
                .contains("10 % of its CPU time is idle", "its CPU steal time is 15 %", "Stop other programs")
                .doesNotContain("a CPU benchmark");
    }

    @ParameterizedTest
    @CsvSource({"4 vm 6.6", "4 here 6.1"})
    void anEngineWhoseCgroupsAreNotVisibleIsMeasuredThroughDocker(String machine) throws Exception {
        kernel(n -> 38 * n, 0);
        programs.prints("docker info", machine)
                .prints("docker image inspect", "sha256:1")
                .prints("docker ps", "abc\ndef")
                .prints("docker stats", "110.00%\n50.00%")
                .prints("docker run", "{cpus: 4, idle: 0.1, stolen: 0}");
        var report = measure();
        assertThat(report.speed()).isEqualTo(new HostSpeed(4, Optional.of(2.0), 60));
        assertThat(report.objection().orElseThrow()).contains("10 % of Docker's CPU time is idle");
    }

    @Test
    void thisMachinesLoadIsNotRecordedForAnotherEngine() throws Exception {
        kernel(n -> 38 * n, 0);
        programs.prints("docker info", "4 vm 6.6");
        assertThat(measure().speed()).isEqualTo(new HostSpeed(4, Optional.empty(), 60));
    }

    @Test
    void aSlowCpuIsFoundWithoutDockerOrKernelCounters() throws Exception {
        programs.removed("docker");
        millis = slice -> 130;
        assertThat(measure().objection().orElseThrow())
                .contains("a CPU benchmark took 130 ms instead of the usual 50 ms");
    }
}
