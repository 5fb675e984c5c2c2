package aeterna.chaos.attribution;

import aeterna.chaos.model.Entry;
import aeterna.chaos.model.Floor;
import aeterna.chaos.model.History;
import aeterna.chaos.model.Outage;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** Decides whether an outage waited for Kubernetes to notice that a node had stopped responding. */
public final class NodeDetection {
    /** An outage ends with a request, and a watch reports the event a little after the Services have changed. */
    private static final Duration BLUR = Duration.ofSeconds(2);

    private NodeDetection() {}

    /** Whether the outage lasted until Kubernetes marked the first pod of a silent node as not ready. */
    private static boolean during(History history, Floor floor, Outage outage) {
        if (history.injectedAt().isEmpty()
                || history.scheduled()
                || floor.parts().stream().noneMatch(part -> part.name().equals(Floor.NODE_DETECTION))) {
            return false;
        }
        var act = history.injectedAt().getAsLong();
        var healed = history.healedAt().orElse(Long.MAX_VALUE);
        var victims = Marks.victims(history);
        return history.all(Entry.PodSeen.class)
                .filter(pod ->
                        pod.at() >= act && pod.at() < healed && !pod.ready() && victims.contains(Marks.name(pod.pod())))
                .findFirst()
                .filter(pod -> outage.from() < pod.at() && (outage.open() || pod.at() - BLUR.toNanos() <= outage.to()))
                .isPresent();
    }

    /** The recorded floor, unless it is avoidable and none of these outages waited for it. */
    public static Optional<Floor> binding(History history, List<Outage> outages) {
        return history.first(Entry.FloorComputed.class)
                .filter(computed -> !computed.avoidable()
                        || outages.stream().anyMatch(outage -> during(history, computed.floor(), outage)))
                .map(Entry.FloorComputed::floor);
    }
}
