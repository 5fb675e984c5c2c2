package aeterna.chaos.doctor;

import aeterna.chaos.model.Quantile;
import aeterna.chaos.time.CpuTimes;
import aeterna.chaos.time.Timekeeper;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Measures the CPU load of this process's machine from the counters of Linux. */
record LocalCpuLoad(Host host, Timekeeper time) {
    /** The median of these intervals is the free share, so that a short burst of another program does not count. */
    private static final int INTERVALS = 9;

    /** A machine that is quiet for this many intervals has no burst to wait out. */
    private static final int QUIET_INTERVALS = 3;

    private static final long NANOS_PER_TICK = 10_000_000;

    /** The index of utime in {@code /proc/self/stat}, counted after the program's name. The next column is stime. */
    private static final int USER_TIME = 11;

    /**
     * Empty if a counter cannot be read.
     *
     * @param containers the full ids of the containers whose usage counts as free
     */
    Optional<CpuLoad> measure(Duration watched, List<String> containers) throws InterruptedException {
        try {
            var cpus = read("/proc/stat")
                    .lines()
                    .filter(line -> line.matches("cpu\\d.*"))
                    .count();
            var ownBefore = ownNanos(containers);
            var first = times();
            var last = first;
            var free = new ArrayList<Double>();
            var load = Optional.<CpuLoad>empty();
            while (free.size() < (load.filter(CpuLoad::quiet).isPresent() ? QUIET_INTERVALS : INTERVALS)) {
                time.pause(watched.dividedBy(INTERVALS));
                var own = ownNanos(containers);
                var now = times();
                // The kernel measures idle time but only samples busy time, so the clock is the more exact total.
                free.add((double) ((now.idle() - last.idle()) * NANOS_PER_TICK + own - ownBefore)
                        / (cpus * (now.at() - last.at())));
                ownBefore = own;
                last = now;
                Collections.sort(free);
                load = Optional.of(now)
                        .filter(end -> end.all() > first.all())
                        .map(end -> new CpuLoad(
                                end.share(first, CpuTimes::idle),
                                end.share(first, CpuTimes::stolen),
                                Optional.of(Quantile.LOWER.of(free, 0.5))));
            }
            return load;
        } catch (IOException | NumberFormatException unreadable) {
            return Optional.empty();
        }
    }

    private CpuTimes times() throws IOException {
        return CpuTimes.read(host.file("/proc/stat"), time.nanos());
    }

    private long ownNanos(List<String> containers) throws IOException {
        var process = read("/proc/self/stat");
        var columns = process.substring(process.lastIndexOf(')') + 2).split(" ", -1);
        var nanos = (Long.parseLong(columns[USER_TIME]) + Long.parseLong(columns[USER_TIME + 1])) * NANOS_PER_TICK;
        for (var id : containers) {
            // The paths of Docker's cgroupfs and systemd drivers.
            nanos += Stream.of("docker/" + id, "system.slice/docker-" + id + ".scope")
                    .flatMap(group -> cgroupNanos(group).stream())
                    .findFirst()
                    .orElseThrow(() -> new IOException("no cgroup of container " + id));
        }
        return nanos;
    }

    /** Reads cgroup v1, or else v2. */
    private Optional<Long> cgroupNanos(String group) {
        var key = "usage_usec ";
        return host.read("/sys/fs/cgroup/cpuacct/" + group + "/cpuacct.usage")
                .map(Long::parseLong)
                .or(() -> host.read("/sys/fs/cgroup/" + group + "/cpu.stat").stream()
                        .flatMap(String::lines)
                        .filter(line -> line.startsWith(key))
                        .map(line -> Long.parseLong(line.substring(key.length())) * 1_000)
                        .findFirst());
    }

    private String read(String file) throws IOException {
        return host.read(file).orElseThrow(() -> new IOException("cannot read " + file));
    }
}
