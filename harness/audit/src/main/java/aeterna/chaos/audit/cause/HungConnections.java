package aeterna.chaos.audit.cause;

import aeterna.chaos.model.Diagnostic;
import java.util.Optional;
import java.util.stream.Collectors;

/** A caller that never recovered, because it still waits on connections to a pod that lost power. */
record HungConnections(Facts facts, Failure failure, Hop hop, PodSet dependency) {
    Optional<FoundCause> cause() {
        var available = !hop.empty(facts).touches(facts.end - 2 * Facts.BLUR, facts.end);
        var stillFailing = failure.open() || failure.to() > facts.end - Facts.BLUR;
        return hop.caller().filter(any -> available && stillFailing).flatMap(this::of);
    }

    private Optional<FoundCause> of(PodSet caller) {
        // A pool that has reconnected may keep a few idle connections that harm nobody.
        var hung = facts.history
                .all(Diagnostic.HalfOpenConnections.class)
                .filter(found ->
                        has(caller, found.pod()) && has(dependency, found.peer()) && found.count() > found.intact())
                .toList();
        if (hung.isEmpty()) {
            return Optional.empty();
        }
        var connections = hung.stream()
                .limit(3)
                .map(found -> found.count() + " from " + name(found.pod()) + " to " + name(found.peer()) + " at "
                        + found.address())
                .collect(Collectors.joining(", ", "", hung.size() > 3 ? ", and more." : "."));
        return Optional.of(FoundCause.of(
                        "half-open-connections",
                        dependency,
                        "Its connections still point to a pod that died without closing them: " + connections)
                .advising("Set a socket timeout in the client of " + caller.title()
                        + ", such as socketTimeout in a JDBC URL, or TCP keepalive with a short idle time."));
    }

    private static boolean has(PodSet workload, String id) {
        return workload.pods().stream().anyMatch(pod -> pod.id().equals(id));
    }

    private static String name(String id) {
        return id.substring(id.indexOf('/') + 1);
    }
}
