package aeterna.chaos.doctor;

import aeterna.chaos.doctor.EngineProbe.EngineMachine;
import aeterna.chaos.model.HostSpeed;
import aeterna.chaos.model.Problem;
import aeterna.chaos.time.Timekeeper;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.LongUnaryOperator;
import java.util.function.Supplier;

/** Measures the host's speed, and checks that its CPUs are fast and idle enough to measure recovery times. */
public final class HostSpeedCheck {
    private static final Duration WATCHED = Duration.ofMillis(1_800);

    /** The benchmark's time on a CPU of about 4 GHz. */
    private static final Duration USUAL = Duration.ofMillis(50);

    /** At half the reference speed, most verdicts can be VOID. */
    private static final int TOO_SLOW = 2;

    private final Host host;
    private final EngineProbe engine;
    private final LocalCpuLoad local;
    private final CpuBenchmark benchmark;

    /**
     * The result of the check.
     *
     * @param objection a warning with the measurements and a fix if many verdicts would be VOID on this host
     */
    public record SpeedReport(HostSpeed speed, Optional<String> objection) {}

    /** Measures the CPU speed of this process's machine, and the CPU count and load of Docker's. */
    public HostSpeedCheck(Host host, EngineProbe engine, Timekeeper time) {
        this(host, engine, time, CpuBenchmark::compute);
    }

    HostSpeedCheck(Host host, EngineProbe engine, Timekeeper time, LongUnaryOperator slice) {
        this.host = host;
        this.engine = engine;
        local = new LocalCpuLoad(host, time);
        benchmark = new CpuBenchmark(time, slice);
    }

    /**
     * Watches the load, and then runs the benchmark.
     *
     * @param ownLabel the label of the testbed's containers, as {@code KEY=VALUE}. The CPU time that they use counts as free
     */
    public SpeedReport measure(String ownLabel) throws InterruptedException {
        var machine = fromDocker(engine::machine);
        var containers = fromDocker(() -> machine.map(any -> engine.containers(ownLabel)))
                .orElse(List.of());
        var whose = "its";
        var load = machine.map(this::isLocal).orElse(true)
                ? local.measure(WATCHED, containers)
                : Optional.<CpuLoad>empty();
        if (load.isEmpty()) {
            load = fromDocker(() -> engine.cpuLoad(WATCHED, containers));
            if (load.isPresent()) {
                whose = "Docker's";
            } else {
                // Until netops is built, only the machine that runs the clients can be measured.
                load = local.measure(WATCHED, List.of())
                        .map(clients -> new CpuLoad(clients.idle(), clients.stolen(), Optional.empty()));
            }
        }
        int cpus = machine.map(EngineMachine::cpus).orElseGet(Runtime.getRuntime()::availableProcessors);
        var speed = new HostSpeed(
                cpus,
                load.flatMap(CpuLoad::free)
                        .map(share -> Math.round(Math.max(0, Math.min(1, share)) * cpus * 10) / 10.0),
                Math.max(1, benchmark.run().toMillis()));
        return new SpeedReport(speed, warning(speed, load, whose));
    }

    private boolean isLocal(EngineMachine machine) {
        return host.read("/proc/sys/kernel/hostname").equals(Optional.of(machine.hostname()))
                && host.read("/proc/sys/kernel/osrelease").equals(Optional.of(machine.kernel()));
    }

    private static <T> Optional<T> fromDocker(Supplier<Optional<T>> query) {
        try {
            return query.get();
        } catch (Problem unusable) {
            // The step that needs the engine reports this, with its fix.
            return Optional.empty();
        }
    }

    private static Optional<String> warning(HostSpeed speed, Optional<CpuLoad> load, String whose) {
        var reasons = new ArrayList<String>();
        var source = " (/proc/stat)";
        load.ifPresent(usage -> {
            if (usage.busy()) {
                reasons.add(percent(usage.idle()) + " of " + whose + " CPU time is idle" + source);
            }
            if (usage.oversubscribed()) {
                reasons.add(whose + " CPU steal time is " + percent(usage.stolen()) + source);
            }
        });
        if (speed.benchmarkMs() > TOO_SLOW * USUAL.toMillis()) {
            reasons.add("a CPU benchmark took " + speed.benchmarkMs() + " ms instead of the usual " + USUAL.toMillis()
                    + " ms");
        }
        return reasons.isEmpty()
                ? Optional.empty()
                : Optional.of(
                        "this host is too slow or too busy to measure recovery times, so many verdicts may be VOID: "
                                + String.join("; ", reasons)
                                + ". Stop other programs, add CPUs, or use fewer nodes (--topology two-zones).");
    }

    private static String percent(double share) {
        return Math.round(share * 100) + " %";
    }
}
