package aeterna.chaos.observe;

import aeterna.chaos.model.Entry;
import aeterna.chaos.model.Observer;
import aeterna.chaos.model.Recorder;
import aeterna.chaos.time.CpuTimes;
import aeterna.chaos.time.Timekeeper;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;

/**
 * Records when the harness's machine had no idle CPU time, so that the fault waits for a calm machine. Utilisation excuses nothing:
 * see {@link CpuWaitWatch}. Silent on machines that have no such counts.
 *
 * @param statistics the kernel's, {@code /proc/stat}
 * @param time the runner's own
 */
public record CpuIdleWatch(Path statistics, Timekeeper time) implements Observer {
    private static final Duration INTERVAL = Duration.ofMillis(500);
    private static final Duration LIMIT = Duration.ofSeconds(5);

    /** With less than this idle, processes wait for a processor. */
    private static final double SPARE = 0.05;

    @Override
    public Watch watch(Recorder recorder) {
        if (!Files.isReadable(statistics)) {
            return () -> {};
        }
        var before = new CpuTimes[1];
        return time.ask(
                INTERVAL,
                LIMIT,
                () -> CpuTimes.read(statistics, time.nanos()),
                now -> {
                    if (before[0] != null && now.all() > before[0].all()) {
                        tell(recorder, before[0], now);
                    }
                    before[0] = now;
                },
                (why, first) -> {
                    if (first) {
                        recorder.record(new Entry.Trouble(time.nanos(), "CPU usage", why));
                    }
                })::close;
    }

    private static void tell(Recorder recorder, CpuTimes before, CpuTimes now) {
        if (now.share(before, CpuTimes::idle) < SPARE) {
            recorder.record(new Entry.Saturated(before.at(), now.at()));
        }
    }
}
