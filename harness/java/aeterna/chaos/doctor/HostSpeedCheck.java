package aeterna.chaos.doctor;

import aeterna.chaos.time.CpuTimes;
import aeterna.chaos.time.Timekeeper;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.LongSupplier;

/** Whether this machine can tell seconds apart, looked at before a run: how fast a processor is, and how much of them is free. */
public final class HostSpeedCheck {
    private static final Duration WATCHED = Duration.ofSeconds(2);

    /** A processor does them in {@link #USUAL} on the machine whose figures stand in {@code docs/measured.md}. */
    private static final int STEPS = 35_000_000;

    private static final Duration USUAL = Duration.ofMillis(50);

    /** The best of some counts: the first ones are slow until they are compiled, and any may be interrupted. */
    private static final int ATTEMPTS = 5;

    /** At half the usual speed, runs were seen in which most verdicts were VOID. */
    private static final int TOO_SLOW = 2;

    /** A testbed at rest with the stack on it leaves more. */
    private static final double LEAST_IDLE = 0.15;

    private static final double MOST_STOLEN = 0.05;

    private final Host host;
    private final Timekeeper time;
    private final LongSupplier work;

    /** Of the machine that this process runs on. */
    public HostSpeedCheck(Host host, Timekeeper time) {
        this(host, time, HostSpeedCheck::count);
    }

    HostSpeedCheck(Host host, Timekeeper time, LongSupplier work) {
        this.host = host;
        this.time = time;
        this.work = work;
    }

    /** Why many verdicts would be VOID here, by what that was measured, and what helps; empty where nothing speaks against them. */
    public Optional<String> objection() throws InterruptedException {
        var reasons = new ArrayList<String>();
        busy(reasons);
        var fastest = fastest();
        if (fastest.compareTo(USUAL.multipliedBy(TOO_SLOW)) > 0) {
            reasons.add(String.format(
                    Locale.ROOT,
                    "a CPU benchmark took %d ms instead of the usual %d ms",
                    fastest.toMillis(),
                    USUAL.toMillis()));
        }
        return reasons.isEmpty()
                ? Optional.empty()
                : Optional.of(
                        "this host is too slow or too busy to measure recovery times, so many verdicts may be VOID: "
                                + String.join("; ", reasons)
                                + ". Stop other programs, add CPUs, or use fewer nodes (--topology two-zones).");
    }

    private void busy(List<String> reasons) throws InterruptedException {
        var statistics = host.file("/proc/stat");
        try {
            var before = CpuTimes.read(statistics, time.nanos());
            time.pause(WATCHED);
            var now = CpuTimes.read(statistics, time.nanos());
            if (now.all() <= before.all()) {
                return;
            }
            var idle = now.share(before, CpuTimes::idle);
            if (idle < LEAST_IDLE) {
                reasons.add(percent(idle) + " of its CPU time is idle" + measured());
            }
            var stolen = now.share(before, CpuTimes::stolen);
            if (stolen > MOST_STOLEN) {
                reasons.add("its CPU steal time is " + percent(stolen) + measured());
            }
        } catch (IOException none) {
            // A system without these counts: how fast it works says enough.
        }
    }

    private static String measured() {
        return " (/proc/stat, " + WATCHED.toSeconds() + " s)";
    }

    private static String percent(double share) {
        return Math.round(share * 100) + " %";
    }

    private Duration fastest() {
        var fastest = Duration.ofDays(1);
        for (var attempt = 0; attempt < ATTEMPTS; attempt++) {
            var began = time.nanos();
            // What is computed is used, or a compiler would leave the work out; it is never 0.
            var took = work.getAsLong() == 0 ? fastest : time.since(began);
            fastest = took.compareTo(fastest) < 0 ? took : fastest;
        }
        return fastest;
    }

    /** Xorshift, which no compiler can shorten. */
    private static long count() {
        var value = 88_172_645_463_325_252L;
        for (var step = 0; step < STEPS; step++) {
            value ^= value << 13;
            value ^= value >>> 7;
            value ^= value << 17;
        }
        return value;
    }
}
