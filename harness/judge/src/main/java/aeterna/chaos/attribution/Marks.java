package aeterna.chaos.attribution;

import aeterna.chaos.model.BlastRadius;
import aeterna.chaos.model.Entry;
import aeterna.chaos.model.History;
import aeterna.chaos.model.Outage;
import aeterna.chaos.model.Stage;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Finds the events that end each recovery stage of one outage. */
final class Marks {
    private final History history;
    private final Outage outage;
    private final long act;
    private final long healed;
    /** The pods of the failed components that were hit, by their names without namespaces. */
    private final Set<String> victims;

    private final FailedComponents failed;

    Marks(History history, Outage outage) {
        this.history = history;
        this.outage = outage;
        act = history.injectedAt().orElseThrow();
        healed = history.healedAt().orElse(Long.MAX_VALUE);
        var hit = victims(history);
        failed = FailedComponents.of(history, outage, hit);
        victims = hit.stream().filter(failed::concern).collect(Collectors.toSet());
    }

    /**
     * The end of a stage.
     *
     * @param timer true when the stage was over because a timer had run out, and could not end before
     */
    record StageMark(long at, String what, boolean timer) {
        StageMark(long at, String what) {
            this(at, what, false);
        }
    }

    /** The stages whose end was seen; reconnecting ends with the outage. No stage ends before the one before it. */
    Map<Stage, StageMark> all() {
        var marks = new EnumMap<Stage, StageMark>(Stage.class);
        marks.put(Stage.RECONNECT, new StageMark(outage.to(), outage.client() + " was answered"));
        var before = outage.to();
        // Roles are polled every second and may be seen after their effects, so a later stage's end is an upper bound.
        for (var stage : List.of(Stage.PUBLISH, Stage.PROMOTE, Stage.DECIDE, Stage.DETECT)) {
            var mark = seen(stage, before);
            if (mark.isPresent()) {
                var at = Math.max(outage.from(), Math.min(before, mark.get().at()));
                marks.put(stage, new StageMark(at, mark.get().what(), mark.get().timer()));
                before = at;
            }
        }
        return marks;
    }

    private Optional<StageMark> seen(Stage stage, long before) {
        return switch (stage) {
            case DETECT -> detected(before);
            case DECIDE -> decided();
            case PROMOTE -> promoted();
            case PUBLISH ->
                promoted().isPresent()
                        ? published().filter(this::followsElection)
                        : returned().or(this::published);
            case RECONNECT -> throw new IllegalArgumentException("it ends with the outage");
        };
    }

    /** A Service of all members drops a dead one at once, which does not end an election. */
    private boolean followsElection(StageMark published) {
        return promoted().orElseThrow().at() <= published.at()
                || RelevantRoutes.of(history)
                        .filter(route -> route.at() == published.at())
                        .anyMatch(route -> RelevantRoutes.of(history)
                                .noneMatch(earlier -> earlier.at() < act
                                        && earlier.service().equals(route.service())
                                        && earlier.ready().containsAll(route.ready())));
    }

    /** The names of all pods that were hit, those on nodes that were hit among them. */
    static Set<String> victims(History history) {
        var act = history.injectedAt().orElseThrow();
        var blastRadius =
                history.injection().map(injecting -> injecting.planned().hit()).orElseGet(BlastRadius::none);
        var victims = new HashSet<String>();
        blastRadius.pods().forEach(pod -> victims.add(name(pod)));
        history.all(Entry.PodSeen.class)
                .filter(pod -> pod.at() <= act && blastRadius.nodes().contains(pod.node()))
                .forEach(pod -> victims.add(name(pod.pod())));
        return victims;
    }

    static String name(String pod) {
        return pod.substring(pod.indexOf('/') + 1);
    }

    private <E extends Entry> Stream<E> within(Class<E> kind) {
        return history.all(kind).filter(entry -> entry.at() >= act && entry.at() <= outage.to());
    }

    /**
     * When a target became NotReady or released its lease. A lease expiry counts only if neither preceded the next stage, because an
     * operator ignores the lease until it knows that the pod has failed.
     */
    private Optional<StageMark> detected(long before) {
        var unready = within(Entry.PodSeen.class)
                .filter(pod -> victims.contains(name(pod.pod())) && (!pod.ready() || pod.gone()))
                .findFirst()
                .map(pod -> new StageMark(
                        pod.at(), name(pod.pod()) + (pod.gone() ? " was terminating or deleted" : " was not Ready")));
        return Stream.concat(unready.stream(), expired().stream())
                .filter(mark -> mark.at() <= before)
                .min(Comparator.comparing(StageMark::timer).thenComparingLong(StageMark::at));
    }

    /** When a target's lease expired or was released. */
    private Optional<StageMark> expired() {
        Map<String, Entry.LockSeen> last = new HashMap<>();
        for (var lock : history.all(Entry.LockSeen.class).toList()) {
            var earlier = last.put(lock.lock(), lock);
            if (lock.at() >= act
                    && earlier != null
                    && victims.contains(earlier.holder())
                    && !lock.holder().equals(earlier.holder())) {
                var over = earlier.at() + earlier.ttl().toNanos();
                return Optional.of(
                        over <= lock.at() && !earlier.ttl().isZero()
                                ? new StageMark(
                                        Math.max(act, over), "the lease of " + earlier.holder() + " expired", true)
                                : new StageMark(lock.at(), earlier.holder() + " released its lease"));
            }
        }
        return Optional.empty();
    }

    /** If several leases were lost, the last one to get a new holder ends the stage. */
    private Optional<StageMark> decided() {
        Map<String, StageMark> first = new HashMap<>();
        Map<String, String> holders = new HashMap<>();
        for (var lock : history.all(Entry.LockSeen.class).toList()) {
            var earlier = holders.getOrDefault(lock.lock(), "");
            if (lock.at() >= act
                    && lock.at() <= outage.to()
                    && !lock.holder().isEmpty()
                    && failed.concern(lock.holder())
                    && !lock.holder().equals(earlier)) {
                first.putIfAbsent(lock.lock(), new StageMark(lock.at(), lock.holder() + " holds the lease"));
            }
            if (!lock.holder().isEmpty()) {
                holders.put(lock.lock(), lock.holder());
            }
        }
        return first.values().stream().max(Comparator.comparingLong(StageMark::at));
    }

    /** If several components failed, the last one to get a new leader ends the stage. */
    private Optional<StageMark> promoted() {
        Map<String, Entry.RoleChanged> first = new HashMap<>();
        within(Entry.RoleChanged.class)
                .filter(change ->
                        change.leads() && failed.include(change.component()) && !victims.contains(change.pod()))
                .forEach(change -> first.putIfAbsent(change.component(), change));
        return first.values().stream()
                .max(Comparator.comparingLong(Entry.RoleChanged::at))
                .map(change -> new StageMark(change.at(), change.pod() + " is " + change.what()));
    }

    /** Recovery without a failover: a Service with no endpoints routes to the target again, for example after a restart. */
    private Optional<StageMark> returned() {
        var empty = new HashSet<String>();
        for (var route : RelevantRoutes.of(history)
                .filter(seen -> seen.at() >= act && seen.at() <= outage.to() && seen.at() < healed)
                .toList()) {
            if (route.ready().isEmpty()) {
                empty.add(route.service());
            } else if (empty.contains(route.service()) && victims.containsAll(route.ready())) {
                return Optional.of(new StageMark(
                        route.at(),
                        route.label() + " routes to " + String.join(", ", route.ready())
                                + " again, without a failover"));
            }
        }
        return Optional.empty();
    }

    /**
     * When every Service of a target routes only to other pods. After the fault's removal only a new endpoint counts: a headless Service
     * drops its targets just as their node returns, which is no part of the recovery.
     */
    private Optional<StageMark> published() {
        var elsewhere = new HashSet<String>();
        Map<String, List<String>> concerned = new HashMap<>();
        StageMark last = null;
        for (var route : RelevantRoutes.of(history).toList()) {
            var victim = route.ready().stream().anyMatch(victims::contains);
            if (route.at() < act && victim) {
                concerned.put(route.service(), route.ready());
            }
            if (route.at() >= act
                    && route.at() <= outage.to()
                    && concerned.containsKey(route.service())
                    && (route.at() < healed || !concerned.get(route.service()).containsAll(route.ready()))
                    && !route.ready().isEmpty()
                    && !victim
                    && elsewhere.add(route.service())) {
                last = new StageMark(route.at(), route.label() + " routes to " + String.join(", ", route.ready()));
            }
        }
        return Optional.ofNullable(last);
    }
}
