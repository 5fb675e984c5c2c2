package aeterna.chaos.attribution;

import aeterna.chaos.model.Entry;
import aeterna.chaos.model.Finding;
import aeterna.chaos.model.Floor;
import aeterna.chaos.model.History;
import aeterna.chaos.model.Outage;
import aeterna.chaos.model.Verdict;
import aeterna.chaos.model.Words;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * Kubernetes noticed that a node had stopped responding.
 *
 * @param at when it marked the first pod of the node as not ready
 * @param took the time since the injection
 * @param floor the floor's wait for this event
 */
public record NodeDetection(long at, Duration took, Floor.Part floor) {
    /** An outage ends with a request, and a watch reports the event a little after the Services have changed. */
    private static final Duration BLUR = Duration.ofSeconds(2);

    /** Empty unless the outage lasted until Kubernetes noticed a silent node. */
    public static Optional<NodeDetection> during(History history, Outage outage) {
        if (history.injectedAt().isEmpty() || history.scheduled()) {
            return Optional.empty();
        }
        var act = history.injectedAt().getAsLong();
        var healed = history.healedAt().orElse(Long.MAX_VALUE);
        var victims = Marks.victims(history);
        return history.first(Entry.FloorComputed.class).stream()
                .flatMap(computed -> computed.floor().parts().stream())
                .filter(part -> part.name().equals(Floor.NODE_DETECTION))
                .findFirst()
                .flatMap(part -> history.all(Entry.PodSeen.class)
                        .filter(pod -> pod.at() >= act
                                && pod.at() < healed
                                && !pod.ready()
                                && victims.contains(Marks.name(pod.pod())))
                        .findFirst()
                        .map(pod -> new NodeDetection(pod.at(), Duration.ofNanos(pod.at() - act), part)))
                .filter(seen -> outage.from() < seen.at && (outage.open() || seen.at - BLUR.toNanos() <= outage.to()));
    }

    /** The recorded floor, unless it is avoidable and none of these outages waited for it. */
    public static Optional<Floor> binding(History history, List<Outage> outages) {
        return history.first(Entry.FloorComputed.class)
                .filter(computed -> !computed.avoidable()
                        || outages.stream()
                                .anyMatch(outage -> during(history, outage).isPresent()))
                .map(Entry.FloorComputed::floor);
    }

    /** For a custom stack that missed a limit: how long the detection took, and what the user can change. */
    public static Optional<String> advice(History history) {
        if (history.began().setting().conditions().stackFile().isEmpty()) {
            return Optional.empty();
        }
        return history.all(Finding.class)
                .filter(finding -> finding.verdict() == Verdict.BROKEN)
                .flatMap(finding -> finding.limit().stream()
                        .flatMap(limit -> finding.outages().stream()
                                .sorted(Comparator.comparing(Outage::measured).reversed())
                                .flatMap(outage ->
                                        during(history, outage)
                                                .map(seen -> seen.advice(history, outage, limit))
                                                .stream())))
                .findFirst();
    }

    private String advice(History history, Outage outage, Duration limit) {
        var said = "Kubernetes took " + Words.of(took) + " to notice the node (" + floor.timer() + "). ";
        var healed = history.healedAt().orElse(Long.MAX_VALUE);
        var unserved = RelevantRoutes.of(history)
                .filter(route -> route.ofClient() && route.at() < healed)
                .collect(Collectors.toMap(
                        Entry.RouteSeen::service,
                        route -> route.ready().isEmpty(),
                        (earlier, later) -> later,
                        TreeMap::new))
                .entrySet()
                .stream()
                .filter(Map.Entry::getValue)
                .map(Map.Entry::getKey)
                .findFirst();
        if (unserved.isPresent()) {
            return said + "Service " + unserved.get()
                    + " then had no Ready pod: it needs a replica or a failover on another node.";
        }
        // Faster detection helps only if the rest of the outage fits within the limit.
        if (outage.open() || outage.to() - at >= limit.toNanos()) {
            return said
                    + "The outage outlasted that by more than the limit, so faster detection alone cannot keep the promise.";
        }
        var tuned = history.began().setting().conditions().nodeTimers().equals("stock") ? " (try --timers tuned)" : "";
        return said + "Lower that timer" + tuned
                + ", let clients or a proxy retry on another pod, or promise more time.";
    }
}
