package aeterna.chaos.verdict;

import aeterna.chaos.attribution.SaturatedTime;
import aeterna.chaos.check.Outages;
import aeterna.chaos.model.Entry;
import aeterna.chaos.model.ExperimentConditions;
import aeterna.chaos.model.History;
import aeterna.chaos.model.Quantile;
import aeterna.chaos.model.RunEvent;
import aeterna.chaos.model.RunEvent.ShortageResponse;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.ToDoubleFunction;
import org.apache.commons.lang3.ObjectUtils;

/** Reads from a history whether the host had CPU to spare. */
public final class SpareCpu {
    /** The idle CPUs that a failover needs. */
    private static final double NEEDED = 0.7;

    /** What it gets at the full rates, because their backlog competes with it. */
    private static final double AT_FULL_RATES = 1;

    /** The same at half the rates. A second halving lengthens the experiment, so it has to be more necessary. */
    private static final double AT_HALF_RATES = 0.9;

    /** With fewer idle CPUs, requests wait for the host. */
    private static final double SATURATED = 0.1;

    /** About what the clients use in addition when their rates are doubled. */
    private static final double DOUBLING = 0.25;

    /** A halving that frees fewer CPUs would only make the clients see less. */
    private static final double WORTH_FREEING = 0.15;

    private static final Duration RECENT = Duration.ofSeconds(10);
    private static final int LEAST_SAMPLES = 3;

    /** The host is sampled once in this time, so a shorter saturation may have been beside the outage. */
    private static final Duration SAMPLE = Duration.ofSeconds(1);

    private SpareCpu() {}

    /** The shortage in the last seconds; empty if a failover has enough CPU, or the host is not measured. */
    public static Optional<RunEvent.CpuShortage> shortage(History history, long now, double faultCpus, LoadLevel load) {
        var loads = loadsBefore(history, now);
        if (loads.size() < LEAST_SAMPLES) {
            return Optional.empty();
        }
        var users = users(loads);
        var lowers = load.mayFall() && users.map(SpareCpu::halvingMatters).orElse(true);
        // The higher demand only lowers the load. It never makes a host count as overloaded.
        var wanted = lowers ? wanted(faultCpus, load.percent()) : NEEDED;
        // A median would hide a stack that saturates the host every few seconds.
        var idle = mean(loads, SpareCpu::idle);
        if (idle >= wanted) {
            return Optional.empty();
        }
        var cpus = loads.get(0).cpus();
        var needed = Math.max(cpus + 1, (int) Math.ceil(median(loads, RunEvent.HostLoad::demand) + wanted));
        return Optional.of(new RunEvent.CpuShortage(
                now, cpus, idle, needed, lowers ? load.onShortage() : ShortageResponse.PROCEED, users));
    }

    /** The daemons and other programs use the same CPU time at any request rate. */
    private static boolean halvingMatters(RunEvent.CpuUsers users) {
        return (users.pods() + users.harness()) / 2 >= WORTH_FREEING;
    }

    private static Optional<RunEvent.CpuUsers> users(List<RunEvent.HostLoad> loads) {
        var all = loads.stream().flatMap(load -> load.users().stream()).toList();
        return all.isEmpty()
                ? Optional.empty()
                : Optional.of(new RunEvent.CpuUsers(
                        mean(all, RunEvent.CpuUsers::pods),
                        mean(all, RunEvent.CpuUsers::daemons),
                        mean(all, RunEvent.CpuUsers::harness),
                        mean(all, RunEvent.CpuUsers::others)));
    }

    private static <T> double mean(List<T> samples, ToDoubleFunction<T> value) {
        return samples.stream().mapToDouble(value).average().orElseThrow();
    }

    /** The idle CPUs that an experiment wants before rates of that percentage are halved. */
    private static double wanted(double fault, int percent) {
        return percent == ExperimentConditions.FULL_RATE
                ? AT_FULL_RATES + fault
                : Math.max(AT_HALF_RATES, NEEDED + fault);
    }

    /** Whether the next experiment would probably have enough CPU at twice the rates of that attempt. True if that is unknown. */
    public static boolean allowsDoubling(History attempt, double faultCpus) {
        return fitsDoubled(attempt, faultCpus, _ -> DOUBLING);
    }

    /** Whether the same experiment would have enough CPU at twice the rates, even if its pods and the harness needed twice as much. */
    public static boolean ensuresDoubling(History attempt, double faultCpus) {
        return fitsDoubled(
                attempt,
                faultCpus,
                load -> load.users()
                        .map(users -> users.pods() + users.harness())
                        .orElse(DOUBLING));
    }

    /** @param added the CPUs that twice the rates would use in addition */
    private static boolean fitsDoubled(History attempt, double faultCpus, ToDoubleFunction<RunEvent.HostLoad> added) {
        var loads = loadsBefore(attempt, attempt.injectedAt().orElseGet(attempt::lastTimestamp));
        // The median leaves out the start of the clients and the fault's preparation.
        return loads.size() < LEAST_SAMPLES
                || median(loads, load -> idle(load) - added.applyAsDouble(load))
                        >= wanted(faultCpus, 2 * attempt.fittedPercent());
    }

    private static List<RunEvent.HostLoad> loadsBefore(History history, long moment) {
        return history.all(RunEvent.CpuWaited.class)
                .filter(sample -> sample.at() > moment - RECENT.toNanos() && sample.at() <= moment)
                .flatMap(sample -> sample.host().stream())
                .filter(load -> load.idle().isPresent())
                .toList();
    }

    private static double idle(RunEvent.HostLoad load) {
        return load.idle().orElseThrow();
    }

    /** Whether the host has had idle CPU time in a whole sample since that moment, or is not measured. */
    public static boolean calmAfter(History history, long moment) {
        return history.last(RunEvent.CpuWaited.class)
                .flatMap(sample -> sample.host()
                        .flatMap(RunEvent.HostLoad::idle)
                        .map(idle -> sample.began() >= moment && idle >= SATURATED))
                .orElse(true);
    }

    private static double median(List<RunEvent.HostLoad> loads, ToDoubleFunction<RunEvent.HostLoad> value) {
        return Quantile.UPPER.of(
                loads.stream().map(value::applyAsDouble).sorted().toList(), 0.5);
    }

    /** The outage in which the host was saturated for longest; empty if it was in none. */
    public static Optional<RunEvent.OutageSaturated> duringOutage(History history, long now) {
        if (history.first(Entry.Saturated.class).isEmpty()
                || history.injectedAt().isEmpty()) {
            return Optional.empty();
        }
        var saturated = SaturatedTime.of(history);
        return Outages.of(history).values().stream()
                .flatMap(List::stream)
                .map(outage -> new RunEvent.OutageSaturated(
                        now,
                        ObjectUtils.min(saturated.between(outage.from(), outage.to()), outage.measured()),
                        outage.measured()))
                .max(Comparator.comparing(RunEvent.OutageSaturated::saturated))
                .filter(worst -> worst.saturated().compareTo(SAMPLE) >= 0);
    }
}
