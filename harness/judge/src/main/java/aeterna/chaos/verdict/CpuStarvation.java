package aeterna.chaos.verdict;

import aeterna.chaos.attribution.Attribution;
import aeterna.chaos.attribution.StarvedTime;
import aeterna.chaos.check.OverloadedHistory;
import aeterna.chaos.check.UnstarvedHistory;
import aeterna.chaos.model.Finding;
import aeterna.chaos.model.History;
import aeterna.chaos.model.Outage;
import aeterna.chaos.model.Phase;
import aeterna.chaos.model.Promise;
import aeterna.chaos.model.Quantile;
import aeterna.chaos.model.Reason;
import aeterna.chaos.model.Remark;
import aeterna.chaos.model.RunEvent;
import aeterna.chaos.model.Verdict;
import aeterna.chaos.model.Words;
import java.time.Duration;
import java.util.Collections;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Makes a missed promise VOID if measured CPU starvation can explain the miss. The excused time excludes known timers. */
record CpuStarvation(History history, StarvedTime starvedTime) {
    /** Starvation explains lateness, but not an event that never happened or an outage that only the fault's removal ended. */
    private static final Set<Reason> EXCUSABLE = EnumSet.of(Reason.LATE, Reason.RELAPSED, Reason.ERRORS);

    /** The largest share of a delay that waiting excuses if the stack may have caused that waiting itself. */
    private static final double MOST_OF_UNKNOWN_CAUSE = 0.5;

    /** The advice ignores the peaks of the demand above this quantile. */
    private static final double DEMAND_QUANTILE = 0.9;

    static CpuStarvation of(History history) {
        return new CpuStarvation(history, StarvedTime.of(history));
    }

    /**
     * The finding, or a VOID one if starvation can explain it.
     *
     * @param checker computes the finding from a history
     */
    Finding weigh(Promise promise, Finding finding, Function<History, Finding> checker) {
        var weighed = weigh(promise, finding);
        if (weighed.verdict() != Verdict.BROKEN) {
            return weighed;
        }
        if (keptWithoutStarvation(checker, this::ended)) {
            return excused(finding, "it was missed only while nodes waited for the host's CPUs");
        }
        return finding.reason() != Reason.ENDED_BY_HEALING && keptWithoutOverload(checker)
                ? finding.voidedByOverload(
                        "requests timed out while Ready pods waited for the CPUs of an overloaded host")
                : weighed;
    }

    /** The finding, or a VOID one if it meets its limit after the excused time is subtracted. */
    Finding weigh(Promise promise, Finding finding) {
        if (finding.verdict() != Verdict.BROKEN || !finding.overLimit() || !EXCUSABLE.contains(finding.reason())) {
            return finding;
        }
        var limit = finding.limit().orElseThrow();
        var delays = delays(promise, finding).toList();
        var worst = Collections.max(delays, Comparator.comparing(Delay::certain));
        var excused = worst.certain().compareTo(limit) <= 0;
        // If all outages are excused, the figures describe the one that the finding names.
        var shown = excused ? Collections.max(delays, Comparator.comparing(Delay::measured)) : worst;
        // Every busy host has some CPU wait. Reporting a negligible one would distract from the cause.
        if (shown.excuse().isZero()
                || (!excused && worst.excuse().compareTo(worst.measured().dividedBy(20)) < 0)) {
            return finding;
        }
        var sum = "measured " + Words.of(shown.measured()) + ": timers " + Words.of(shown.timers())
                + ", CPU starvation at most " + Words.of(shown.excuse()) + "; promised " + Words.of(limit);
        return excused
                ? excused(finding, sum)
                : finding.with(Remark.background("CPU starvation explains only part of the delay (" + sum + ")"));
    }

    private Finding excused(Finding finding, String evidence) {
        return finding.voidedBy(Reason.CPU_STARVED, "CPU starvation may explain the missed limit")
                .with(Remark.essential(evidence))
                .with(neededCpus().map(Remark::essential).stream().toList());
    }

    /** Empty if the demand was not measured. */
    private Optional<String> neededCpus() {
        var loads = history.all(RunEvent.CpuWaited.class)
                .filter(waited -> waited.at() > history.injectedAt().orElseThrow())
                .flatMap(waited -> waited.host().stream())
                .toList();
        if (loads.isEmpty()) {
            return Optional.empty();
        }
        var cpus = loads.get(0).cpus();
        var unmet = loads.stream()
                .map(RunEvent.HostLoad::demand)
                .filter(demand -> demand > cpus)
                .sorted()
                .toList();
        var needed = unmet.isEmpty() ? cpus + 1 : (int) Math.ceil(Quantile.UPPER.of(unmet, DEMAND_QUANTILE));
        return Optional.of("about " + needed + " CPUs would be enough, and the host has " + cpus);
    }

    /** A cap on the excuse is a share of one delay, so it cannot be applied to a whole history. */
    private boolean keptWithoutStarvation(Function<History, Finding> checker, Predicate<Outage> ended) {
        if (starvedTime.isEmpty() || largestShare() < 1) {
            return false;
        }
        return kept(checker.apply(new UnstarvedHistory(history, starvedTime).estimate(ended)));
    }

    private boolean keptWithoutOverload(Function<History, Finding> checker) {
        return largestShare() >= 1
                && OverloadedHistory.estimate(history)
                        .map(checker)
                        .filter(CpuStarvation::kept)
                        .isPresent();
    }

    private static boolean kept(Finding finding) {
        return finding.verdict() != Verdict.BROKEN && finding.reason() != Reason.HARNESS_ERROR;
    }

    /** Whether the waiting so far could excuse a miss once its outage has ended. */
    boolean mayExcuse(Finding finding, Function<History, Finding> checker) {
        var from = finding.outages().stream()
                .mapToLong(Outage::from)
                .min()
                .orElse(history.injectedAt().orElseThrow());
        var inTime = finding.overLimit()
                && delay(finding.measured().orElseThrow(), Duration.ZERO, starvedTime.between(from, Long.MAX_VALUE))
                                .certain()
                                .compareTo(finding.limit().orElseThrow())
                        <= 0;
        return inTime || keptWithoutStarvation(checker, outage -> true) || keptWithoutOverload(checker);
    }

    /**
     * How long something took.
     *
     * @param timers how much of it was certainly spent waiting for timers
     * @param excuse how much of it waiting for a CPU excuses
     */
    private record Delay(Duration measured, Duration timers, Duration excuse) {
        Duration certain() {
            return measured.minus(excuse);
        }
    }

    private Stream<Delay> delays(Promise promise, Finding finding) {
        var measured = finding.measured().orElseThrow();
        var began = promise.recoveryBegan(history);
        if (began.isEmpty()) {
            return finding.outages().isEmpty()
                    ? Stream.of(delay(measured, Duration.ZERO, Duration.ZERO))
                    : finding.outages().stream().map(this::delay);
        }
        var from = began.getAsLong();
        var end = from + measured.toNanos();
        var ended =
                finding.outages().stream().filter(outage -> outage.to() <= end).allMatch(this::ended);
        return Stream.of(delay(measured, Duration.ZERO, ended ? starvedTime.between(from, end) : Duration.ZERO));
    }

    private Delay delay(Outage outage) {
        if (!ended(outage)) {
            return delay(outage.measured(), Duration.ZERO, Duration.ZERO);
        }
        return Attribution.of(history, outage, starvedTime)
                .map(split -> delay(outage.measured(), split.waited(), split.starved()))
                .orElseGet(
                        () -> delay(outage.measured(), Duration.ZERO, starvedTime.between(outage.from(), outage.to())));
    }

    /** Whether a whole window followed it: a service that flaps until the end never recovered. */
    private boolean ended(Outage outage) {
        var end = history.began(Phase.READ_BACK).orElse(Long.MAX_VALUE);
        return !outage.open()
                && outage.to() < end - history.began().judging().window().toNanos();
    }

    private Delay delay(Duration measured, Duration timers, Duration waited) {
        var most = Duration.ofNanos((long) (largestShare() * measured.toNanos()));
        return new Delay(measured, timers, Collections.min(List.of(waited, most)));
    }

    private double largestShare() {
        return Math.min(
                history.began().judging().cpuExcuse(), StarvedTime.causedByHost(history) ? 1 : MOST_OF_UNKNOWN_CAUSE);
    }
}
