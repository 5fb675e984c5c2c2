package aeterna.chaos.check;

import aeterna.chaos.model.Entry;
import aeterna.chaos.model.History;
import aeterna.chaos.model.RunEvent;
import aeterna.chaos.model.StepEvent;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/**
 * An injection or a removal. Each has its own recovery time.
 *
 * @param step the number of its step in a schedule; 0 without a schedule
 */
record FaultEvent(long at, boolean removal, int step) {
    /** An outage that begins or ends this soon after an event is attributed to it. */
    private static final Duration AT_ONCE = Duration.ofSeconds(2);

    /** All events in order; none before the fault. */
    static List<FaultEvent> of(History history) {
        var events = new ArrayList<FaultEvent>();
        for (var entry : history.entries()) {
            if (entry instanceof Entry.Injecting || entry instanceof RunEvent.ActedAgain) {
                events.add(new FaultEvent(entry.at(), false, 0));
            } else if (entry instanceof StepEvent.StepBegan began && began.step() > 1) {
                events.add(new FaultEvent(entry.at(), false, began.step()));
            } else if (entry instanceof StepEvent.StepRemoving removing) {
                events.add(new FaultEvent(entry.at(), true, removing.step()));
            }
        }
        if (!history.scheduled()) {
            history.removalBegan().ifPresent(at -> events.add(new FaultEvent(at, true, 0)));
        }
        return events;
    }

    /** Whether a moment follows this event by less than that many nanoseconds. */
    boolean precedes(long moment, long nanos) {
        return moment >= at && moment - at < nanos;
    }

    /**
     * Whether this is a removal that may have ended a disruption. That is ruled out only if the disruption began with another step,
     * and the two steps hit different workloads of one namespace. An operator or DNS in another namespace may be needed to recover.
     */
    boolean mayHaveEnded(ServedTime.Unserved disruption, History history) {
        var own = history.all(StepEvent.StepBegan.class)
                .filter(began -> began.step() == step)
                .findFirst();
        var cause = history.all(StepEvent.StepBegan.class)
                .filter(began -> began.at() <= disruption.began())
                .reduce((earlier, later) -> later);
        if (own.isEmpty() || cause.isEmpty() || precedes(disruption.outage().to(), AT_ONCE.toNanos())) {
            return removal;
        }
        var window = history.began().judging().window().toNanos();
        var beganWithOther = disruption.began() < own.get().at()
                || (cause.get().at() - own.get().at() >= window
                        && disruption.began() - cause.get().at() < AT_ONCE.toNanos());
        var removed = pods(own.get(), history);
        var failed = pods(cause.get(), history);
        return removal
                && (!beganWithOther
                        || removed.isEmpty()
                        || failed.isEmpty()
                        || removed.stream().anyMatch(one -> failed.stream().anyMatch(other -> related(one, other))));
    }

    private static boolean related(Entry.PodSeen one, Entry.PodSeen other) {
        var namespace = one.pod().substring(0, one.pod().indexOf('/') + 1);
        return one.owner().equals(other.owner()) || !other.pod().startsWith(namespace);
    }

    /** The pods that a step hit; empty if it hit more than pods that were observed. */
    private static List<Entry.PodSeen> pods(StepEvent.StepBegan began, History history) {
        var hit = began.planned().hit();
        var seen = history.all(Entry.PodSeen.class)
                .filter(pod -> hit.pods().contains(pod.pod()))
                .toList();
        var known = seen.stream().map(Entry.PodSeen::pod).distinct().count()
                == hit.pods().size();
        return known && hit.nodes().isEmpty() && hit.zones().isEmpty() ? seen : List.of();
    }
}
