package aeterna.chaos.check;

import aeterna.chaos.model.Entry;
import aeterna.chaos.model.History;
import aeterna.chaos.model.RunEvent;
import aeterna.chaos.model.StepEvent;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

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
     * and this step hit another workload of the same namespace. An operator or DNS in another namespace may be needed to recover.
     */
    boolean mayHaveEnded(ServedTime.Unserved disruption, History history) {
        var own = history.all(StepEvent.StepBegan.class)
                .filter(began -> began.step() == step)
                .findFirst();
        var others = history.all(StepEvent.StepBegan.class)
                .filter(began -> began.step() != step && began.at() <= disruption.began())
                .toList();
        if (!removal
                || own.isEmpty()
                || others.isEmpty()
                || precedes(disruption.outage().to(), AT_ONCE.toNanos())) {
            return removal;
        }
        var latest = others.getLast().at();
        var harmlessAlone =
                latest - own.get().at() >= history.began().judging().window().toNanos();
        var beganWithOther = disruption.began() < own.get().at()
                || (harmlessAlone && disruption.began() - latest < AT_ONCE.toNanos());
        var removed = pods(own.get(), history);
        return !beganWithOther || others.stream().anyMatch(other -> related(removed, pods(other, history)));
    }

    private static boolean related(List<Entry.PodSeen> some, List<Entry.PodSeen> others) {
        var namespaces = Stream.concat(some.stream(), others.stream())
                .map(pod -> pod.pod().split("/", 2)[0])
                .distinct()
                .count();
        return some.isEmpty()
                || others.isEmpty()
                || namespaces > 1
                || some.stream()
                        .anyMatch(one ->
                                others.stream().anyMatch(other -> one.owner().equals(other.owner())));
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
