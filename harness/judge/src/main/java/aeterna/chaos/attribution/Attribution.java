package aeterna.chaos.attribution;

import aeterna.chaos.model.Finding;
import aeterna.chaos.model.Floor;
import aeterna.chaos.model.History;
import aeterna.chaos.model.Outage;
import aeterna.chaos.model.Stage;
import aeterna.chaos.model.Words;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.apache.commons.lang3.ObjectUtils;

/**
 * One client's outage, split into the stages of the recovery.
 *
 * @param outage what is split
 * @param shares in order; together they are the whole outage
 */
public record Attribution(Outage outage, List<Share> shares) {
    /** A tolerance: an outage starts at the last response before it, and injection and rollback are not instantaneous. */
    private static final Duration BLUR = Duration.ofSeconds(2);

    public Attribution {
        shares = List.copyOf(shares);
    }

    /**
     * One part of an outage.
     *
     * @param stages several if no event marked the boundary between them
     * @param end what was seen at its end
     * @param timers the names of the floor's timers that start in it; empty when there are none
     * @param waited how much of it was certainly spent waiting for timers
     * @param starved how much of it was spent waiting for a CPU, outside those timers
     */
    public record Share(
            Set<Stage> stages, Duration took, String end, String timers, Duration waited, Duration starved) {
        public Share {
            stages = Set.copyOf(stages);
        }

        /** Such as {@code detect + decide}. */
        public String name() {
            return stages.stream().sorted().map(Stage::toString).collect(Collectors.joining(" + "));
        }
    }

    /** Splits the longest completed outage of any finding; empty if there is none. */
    public static Optional<Attribution> of(History history) {
        return history.all(Finding.class)
                .flatMap(finding -> finding.outages().stream())
                .filter(outage -> !outage.open())
                .max(Comparator.comparing(Outage::measured))
                .flatMap(outage -> of(history, outage));
    }

    /** Splits an outage; empty if it cannot be attributed to a single injection. */
    public static Optional<Attribution> of(History history, Outage outage) {
        return of(history, outage, StarvedTime.of(history));
    }

    /** The same for a caller that splits many outages, and so computes the history's waiting only once. */
    public static Optional<Attribution> of(History history, Outage outage, StarvedTime starvedTime) {
        var act = history.injectedAt();
        // The stages belong to one fault. In a schedule, it is not known which step an outage is due to.
        if (act.isEmpty()
                || history.scheduled()
                || outage.open()
                || outage.to() <= act.getAsLong()
                || beganAtRemoval(history, outage)) {
            return Optional.empty();
        }
        var floor = NodeDetection.binding(history, List.of(outage)).orElseGet(() -> new Floor(List.of()));
        var pendingTimers = new PendingTimers(floor, outage.from() - act.getAsLong());
        var shares = new ArrayList<Share>();
        var from = outage.from();
        Set<Stage> open = EnumSet.noneOf(Stage.class);
        var marks = new Marks(history, outage).all();
        for (var stage : Stage.values()) {
            open.add(stage);
            var mark = marks.get(stage);
            if (mark != null) {
                var took = Duration.ofNanos(mark.at() - from);
                var waited = pendingTimers.pass(open, took, mark.timer());
                var starved = ObjectUtils.min(starvedTime.between(from, mark.at()), took.minus(waited));
                shares.add(new Share(open, took, mark.what(), timers(floor, open), waited, starved));
                from = mark.at();
                open = EnumSet.noneOf(Stage.class);
            }
        }
        return Optional.of(new Attribution(outage, shares));
    }

    /** Whether the outage began with the fault's removal. The stages of the fault's recovery then do not apply. */
    public static boolean beganAtRemoval(History history, Outage outage) {
        var healing = history.healedAt().orElse(Long.MAX_VALUE) - BLUR.toNanos();
        var act = history.injectedAt().orElse(Long.MAX_VALUE);
        return !history.scheduled() && healing - BLUR.toNanos() > act && outage.from() > healing;
    }

    private static String timers(Floor floor, Set<Stage> stages) {
        return floor.parts().stream()
                .filter(part -> stages.contains(part.stage()))
                .map(Floor.Part::name)
                .collect(Collectors.joining(", "));
    }

    /** How much of the outage was certainly spent waiting for timers. */
    public Duration waited() {
        return shares.stream().map(Share::waited).reduce(Duration.ZERO, Duration::plus);
    }

    /** How much of the outage was spent waiting for a CPU. Known timers are left out: they run as fast on a busy machine. */
    public Duration starved() {
        return shares.stream().map(Share::starved).reduce(Duration.ZERO, Duration::plus);
    }

    /** The share that took longest. */
    public Share dominant() {
        return shares.stream().max(Comparator.comparing(Share::took)).orElseThrow();
    }

    /** The dominant share in one line, such as {@code detecting the failure took 31.2 s (node declared silent)}. */
    @Override
    public String toString() {
        if (shares.size() == 1) {
            return "no pod failure or failover was observed during the outage";
        }
        var dominant = dominant();
        // The last share is the remainder. Nothing shows that the client was reconnecting in it.
        if (dominant.stages().contains(Stage.RECONNECT)) {
            return "requests kept failing for " + Words.of(dominant.took()) + " after the last observed change: "
                    + shares.get(shares.size() - 2).end();
        }
        // Without a timer or a later stage, nothing shows that the recovery waited for this change.
        if (shares.size() == 2
                && dominant.stages().equals(Set.of(Stage.DETECT))
                && dominant.timers().isEmpty()) {
            return "no failover was observed, and the first change came after " + Words.of(dominant.took()) + ": "
                    + dominant.end();
        }
        // Several stages share a part if nothing marked the border between them, so not all of them need have taken
        // place.
        var took = " took " + Words.of(dominant.took())
                + (dominant.timers().isEmpty() ? "" : " (" + dominant.timers() + ")");
        return dominant.stages().size() == 1
                ? dominant.stages().iterator().next().activity() + took
                : "the longest wait" + took + ", and ended with this change: " + dominant.end();
    }
}
