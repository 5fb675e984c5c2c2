package aeterna.chaos.run;

import aeterna.chaos.attribution.Attribution;
import aeterna.chaos.attribution.StarvedTime;
import aeterna.chaos.model.Finding;
import aeterna.chaos.model.History;
import aeterna.chaos.model.Outage;
import aeterna.chaos.model.Verdict;
import aeterna.chaos.model.Words;
import java.time.Duration;
import java.util.Comparator;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * What a shortage of processors excuses: a promise that was missed by no more than it can have cost is VOID. It costs nothing
 * while a recovery only waits for a timer, which needs no processor to run out.
 */
record CpuStarvation(History history, StarvedTime starvedTime) {
    static CpuStarvation of(History history) {
        return new CpuStarvation(history, StarvedTime.of(history));
    }

    /** The finding, or that nothing was proven when the limit lies within what the shortage can have cost. */
    Finding weigh(Finding finding) {
        if (finding.verdict() != Verdict.BROKEN || finding.limit().isEmpty()) {
            return finding;
        }
        var limit = finding.limit().get();
        var late = delays(finding)
                .filter(delay -> delay.measured().compareTo(limit) > 0)
                .toList();
        var worst = late.stream().max(Comparator.comparing(Delay::certain));
        if (worst.isEmpty()) {
            return finding;
        }
        var broken = worst.get().certain().compareTo(limit) > 0;
        // The sum is that of the outage which the finding speaks of, if it leads to the same verdict.
        var delay = late.stream()
                .filter(one -> !broken || one.certain().compareTo(limit) > 0)
                .filter(one -> finding.measured().equals(Optional.of(one.measured())))
                .findFirst()
                .orElse(worst.get());
        if (delay.starved().isZero()) {
            return finding;
        }
        var sum = " (measured " + Words.of(delay.measured()) + ": timers " + Words.of(delay.timers())
                + ", shortage at most " + Words.of(delay.starved()) + "; promised " + Words.of(limit) + ")";
        if (broken) {
            // Where only a part of the outage counts, such as that after healing, the sum of the whole explains
            // nothing.
            return finding.measured().equals(Optional.of(delay.measured()))
                    ? finding.but(Verdict.BROKEN, "; too few processors can explain only a part of it" + sum)
                    : finding;
        }
        return finding.but(
                Verdict.VOID,
                "; but for up to " + Words.of(delay.starved()) + " of it the testbed's machine was short of processors"
                        + sum);
    }

    /**
     * How long something took.
     *
     * @param timers how much of it was certainly spent waiting for timers
     * @param starved how much of it the shortage can have cost at most
     */
    private record Delay(Duration measured, Duration timers, Duration starved) {
        Duration certain() {
            return measured.minus(starved);
        }
    }

    private Stream<Delay> delays(Finding finding) {
        return finding.outages().isEmpty()
                // Which stretch was measured is the checker's affair, and so is which timers were in it.
                ? finding.measured().stream()
                        .map(length -> new Delay(length, Duration.ZERO, starvedTime.mostWithin(length)))
                : finding.outages().stream().map(this::delay);
    }

    private Delay delay(Outage outage) {
        if (outage.open()) {
            // A shortage makes things late; what never ended is not late.
            return new Delay(outage.measured(), Duration.ZERO, Duration.ZERO);
        }
        return Attribution.of(history, outage)
                .map(split -> new Delay(outage.measured(), split.waited(), split.starved()))
                .orElseGet(() ->
                        new Delay(outage.measured(), Duration.ZERO, starvedTime.between(outage.from(), outage.to())));
    }
}
