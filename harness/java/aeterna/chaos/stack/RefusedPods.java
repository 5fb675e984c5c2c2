package aeterna.chaos.stack;

import aeterna.chaos.cluster.Cluster;
import aeterna.chaos.cluster.ClusterEvent;
import aeterna.chaos.cluster.Rollout;
import aeterna.chaos.model.Problem;
import aeterna.chaos.time.Timekeeper;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Pods that the API server does not let their controllers make, such as for want of quota. It accepted the controllers, and waiting for
 * their pods does not help.
 */
final class RefusedPods {
    /** Pods that are replaced count until they have ended, and the next try takes its time. */
    private static final Duration PASSING = Duration.ofSeconds(45);

    private static final Duration BETWEEN_LOOKS = Duration.ofSeconds(5);
    private static final String REASON = "FailedCreate";

    /** Not what comes by itself: the namespace's service account, a quota's first count, a webhook that starts. */
    private static final Pattern LASTING =
            Pattern.compile("(?!.*(service account|status unknown for quota)).*(is forbidden|is invalid).*");

    /** What Kubernetes puts before the words of the API server. */
    private static final String REPEATED = "^(\\(combined from similar events\\): )?(Error creating: )?";

    private final Cluster cluster;
    private final String namespace;
    private final Timekeeper clock;
    private final Instant began;
    private long next;

    RefusedPods(Cluster cluster, String namespace, Timekeeper clock) {
        this.cluster = cluster;
        this.namespace = namespace;
        this.clock = clock;
        began = clock.wallTime();
        next = clock.nanos() + PASSING.toNanos();
    }

    /** What has been refused for long enough, all of it; empty while there is hope, and between two looks. */
    Optional<Problem> lasting() {
        if (clock.nanos() < next) {
            return Optional.empty();
        }
        next = clock.nanos() + BETWEEN_LOOKS.toNanos();
        var refusals = cluster.events(namespace).stream()
                .filter(event -> event.reason().equals(REASON)
                        && LASTING.matcher(event.message()).matches()
                        && event.at().isAfter(began.plus(PASSING.dividedBy(2))))
                .toList();
        if (refusals.isEmpty()) {
            return Optional.empty();
        }
        var said = cluster.rollouts(namespace).stream()
                .filter(rollout -> !rollout.complete() && rollout.existing() < rollout.wanted())
                .flatMap(rollout -> refusals.stream()
                        .filter(event -> isAbout(event, rollout))
                        .max(Comparator.comparing(ClusterEvent::at))
                        .map(event ->
                                "\n  " + rollout.name() + ": " + event.message().replaceFirst(REPEATED, ""))
                        .stream())
                .collect(Collectors.joining());
        return Optional.of(said)
                .filter(found -> !found.isEmpty())
                .map(found -> new Problem(
                        "the API server rejects pods of the stack:" + found,
                        "Fix the reported cause, such as a ResourceQuota, LimitRange or admission policy in the namespace "
                                + namespace + "."));
    }

    /** A Deployment's pods are made by a ReplicaSet, whose name begins with its own. */
    private static boolean isAbout(ClusterEvent event, Rollout rollout) {
        return event.subject().equals(rollout.kind() + "/" + rollout.name())
                || (rollout.kind().equals("Deployment")
                        && event.subject().matches("ReplicaSet/\\Q" + rollout.name() + "\\E-[a-z0-9]+"));
    }
}
