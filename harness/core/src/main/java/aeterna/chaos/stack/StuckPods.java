package aeterna.chaos.stack;

import aeterna.chaos.cluster.Cluster;
import aeterna.chaos.cluster.Testbed;
import aeterna.chaos.cluster.state.ClusterEvent;
import aeterna.chaos.cluster.state.PodStartup;
import aeterna.chaos.cluster.state.PodStatus;
import aeterna.chaos.model.Problem;
import aeterna.chaos.stack.Obstacle.Nature;
import aeterna.chaos.time.Timekeeper;
import aeterna.chaos.yaml.Yaml;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * Detects pods that will never start, so that a deployment fails early. A pod may fail only because another one is not up yet, so a
 * failure counts only if it lasts or recurs after everything else has stopped making progress.
 */
final class StuckPods {
    private static final Duration POLL_INTERVAL = Duration.ofSeconds(2);

    /** The kubelet starts a crashing container again at once, then after back-offs of at least 10 s, 20 s and 40 s. */
    private static final Duration CRASH_GRACE = Duration.ofSeconds(20);

    /** Peers that start together may crash until their names resolve, and the cluster's DNS caches a miss for up to 30 s. */
    private static final Duration PEER_GRACE = Duration.ofSeconds(30);

    /** Time for a controller to create a Secret, a volume or a pod. */
    private static final Duration BLOCKED_GRACE = Duration.ofSeconds(40);

    /** An operator works out of sight, and may first wait a minute for the lease of its predecessor. */
    private static final Duration OPERATOR_GRACE = Duration.ofSeconds(90);

    private static final Duration REJECTED_GRACE = Duration.ofSeconds(30);

    /** A database can be Ready before it serves, because its probe succeeds during its initialisation or it has none. */
    private static final Duration WARM_UP = Duration.ofSeconds(30);

    private static final Duration WARM_UP_WITHOUT_PROBE = Duration.ofSeconds(90);

    private final Cluster cluster;
    private final List<String> namespaces;
    private final boolean operated;
    private final Timekeeper clock;
    private final ObstacleFinder obstacles;
    private final EarlierPods earlier;
    private final Set<String> completed = new HashSet<>();

    /** Since when each serving pod has been Ready, by UID. */
    private Map<String, Long> readySince = Map.of();

    private long lastProgress;
    private long lastMove;
    private long next;
    private String cause = "";

    /** In an existing cluster nothing is deployed, so no pods are watched. */
    StuckPods(Testbed testbed, StartupScope scope, Timekeeper clock) {
        cluster = testbed.cluster();
        namespaces = testbed.disposable() ? scope.namespaces() : List.of();
        operated = scope.operated();
        this.clock = clock;
        obstacles = new ObstacleFinder(cluster, clock);
        earlier = new EarlierPods(cluster, namespaces);
        lastProgress = clock.nanos();
        lastMove = clock.nanos();
        next = clock.nanos();
    }

    /** Whether the pod existed before the wait began. */
    boolean inherited(PodStatus pod) {
        return earlier.existed(pod);
    }

    /** Notes progress that the pods do not show. */
    void progressed() {
        lastProgress = clock.nanos();
    }

    /** How long nothing has made progress. */
    Duration idle() {
        return clock.since(lastProgress);
    }

    /** A progress text that starts with the latest cause, because a terminal cuts off the end. */
    String explained(String pending) {
        return cause.isEmpty() ? pending : cause + "; " + pending;
    }

    /**
     * Looks at the pods, unless it has just done so.
     *
     * @param awaited the pods whose failure can end the wait
     * @return the failure of a deployment that is hopeless
     */
    Optional<Problem> hopeless(Predicate<PodStatus> awaited) {
        if (clock.nanos() < next) {
            return Optional.empty();
        }
        next = clock.nanos() + POLL_INTERVAL.toNanos();
        try {
            return look(awaited);
        } catch (RuntimeException unreachable) {
            if (!cluster.isTransient(unreachable)) {
                throw unreachable;
            }
            // Nothing is known about this interval. The caller's own check reports the API server.
            progressed();
            return Optional.empty();
        }
    }

    private Optional<Problem> look(Predicate<PodStatus> awaited) {
        var events = new HashMap<String, List<ClusterEvent>>();
        var services = new HashMap<String, List<Yaml>>();
        var dependencies = new PodDependencies(namespace -> services.computeIfAbsent(namespace, cluster::services));
        var stuck = new LinkedHashMap<String, List<Obstacle>>();
        var starting = new ArrayList<PodStartup>();
        var serving = new ArrayList<PodStartup>();
        var pods = current();
        for (var pod : pods) {
            var status = pod.status();
            var obstacle = obstacles.of(pod, namespace -> events.computeIfAbsent(namespace, cluster::events));
            if (obstacle.isEmpty()) {
                (status.ready() && !status.terminating() && !pod.runsOnce() ? serving : starting).add(pod);
            } else if (awaited.test(status) && !earlier.superseded(status)) {
                if (earlier.replace(obstacle.orElseThrow())) {
                    progressed();
                } else {
                    stuck.computeIfAbsent(workload(status), any -> new ArrayList<>())
                            .add(obstacle.orElseThrow());
                }
            }
        }
        var all = stuck.values().stream().flatMap(List::stream).toList();
        note(serving);
        var retrying = starting.stream()
                .filter(pod -> isRetry(pod, stuck))
                .map(pod -> workload(pod.status()))
                .collect(Collectors.toSet());
        starting.removeIf(pod -> retrying.contains(workload(pod.status())) || onlyWaits(pod, all, dependencies));
        if (!starting.isEmpty()) {
            progressed();
        }
        if (starting.stream().anyMatch(pod -> mayMakeRoom(pod, pods))) {
            lastMove = clock.nanos();
        }
        cause = all.stream()
                .filter(obstacle -> !obstacle.pod().status().ready())
                .findFirst()
                .map(Obstacle::line)
                .orElse("");

        // An updated pod that is starting may yet show that the workload is sound.
        var busy = starting.stream().map(pod -> workload(pod.status())).collect(Collectors.toSet());
        var ownFault = all.stream()
                .anyMatch(obstacle -> obstacle.nature() == Nature.OWN_CRASH
                        && !obstacle.retrying()
                        && !earlier.wasRestarting(obstacle.pod().status())
                        && !busy.contains(workload(obstacle.pod().status())));
        var rejected = all.stream()
                .anyMatch(obstacle ->
                        obstacle.nature() == Nature.REJECTED && hasLasted(obstacle, lastMove, REJECTED_GRACE));
        // Each stuck workload must have had its chance, because the others may be waiting for it.
        var allFailed = !stuck.isEmpty()
                && retrying.isEmpty()
                && stuck.values().stream()
                        .allMatch(ofOne -> ofOne.stream().anyMatch(one -> lasts(one, serving, dependencies)));
        return ownFault || rejected || allFailed ? Optional.of(problem(stuck.values())) : Optional.empty();
    }

    /** A pod may leave its node, take its place in a spread, equip a node as a device plugin does, or let a roll-out go on. */
    private static boolean mayMakeRoom(PodStartup pod, List<PodStartup> all) {
        var status = pod.status();
        return status.terminating()
                || pod.runsOnce()
                || status.node().isEmpty()
                || status.controllerKind().equals("DaemonSet")
                || all.stream()
                        .map(PodStartup::status)
                        .anyMatch(other -> workload(other).equals(workload(status))
                                && !other.owner().equals(status.owner()));
    }

    private boolean hasLasted(Obstacle obstacle, long lastChange, Duration grace) {
        return clock.since(Math.max(obstacle.since(), lastChange)).compareTo(grace) >= 0;
    }

    private void note(List<PodStartup> serving) {
        var now = new HashMap<String, Long>();
        for (var pod : serving) {
            var since = readySince.get(pod.status().uid());
            if (since == null) {
                progressed();
                var ready = Duration.between(pod.readinessChanged(), clock.wallTime());
                since = clock.nanos() - Math.max(0, ready.toNanos());
            }
            now.put(pod.status().uid(), since);
        }
        readySince = now;
    }

    /** Leaves out pods that have ended, except the failed attempts of a Job that is still trying. */
    private List<PodStartup> current() {
        var pods = namespaces.stream()
                .flatMap(namespace -> cluster.startups(namespace).stream())
                .toList();
        var succeeded = pods.stream()
                .filter(pod -> pod.status().phase().equals("Succeeded"))
                .map(pod -> workload(pod.status()))
                .toList();
        if (completed.addAll(succeeded)) {
            progressed();
        }
        return pods.stream()
                .filter(pod -> switch (pod.status().phase()) {
                    case "Succeeded" -> false;
                    case "Failed" ->
                        isOfJob(pod)
                                && !inherited(pod.status())
                                && !completed.contains(workload(pod.status()))
                                && pod.containers().stream()
                                        .anyMatch(one -> one.crash().isPresent());
                    default -> true;
                })
                .toList();
    }

    /** A Job's next attempt is a restart in a new pod. Its result is awaited, but it is not progress. */
    private static boolean isRetry(PodStartup pod, Map<String, List<Obstacle>> stuck) {
        return isOfJob(pod) && stuck.containsKey(workload(pod.status()));
    }

    private static boolean isOfJob(PodStartup pod) {
        return pod.status().controllerKind().equals("Job");
    }

    private static boolean onlyWaits(PodStartup pod, List<Obstacle> stuck, PodDependencies dependencies) {
        return !pod.status().terminating()
                && stuck.stream()
                        .anyMatch(other -> !workload(other.pod().status()).equals(workload(pod.status()))
                                && dependencies.awaits(pod, other));
    }

    private boolean lasts(Obstacle obstacle, List<PodStartup> serving, PodDependencies dependencies) {
        if (obstacle.nature() == Nature.REJECTED) {
            return hasLasted(obstacle, lastProgress, REJECTED_GRACE);
        }
        if (obstacle.nature() == Nature.BLOCKED) {
            return hasLasted(obstacle, lastProgress, operated ? OPERATOR_GRACE : BLOCKED_GRACE);
        }
        if (hasGivenUp(obstacle.pod())) {
            // It crashes no more, but the stack may not need it.
            return hasLasted(obstacle, lastProgress, WARM_UP_WITHOUT_PROBE);
        }
        var awaiting = operated ? OPERATOR_GRACE : PEER_GRACE;
        var grace = PodDependencies.mayAwaitAny(obstacle) ? awaiting : CRASH_GRACE;
        return !obstacle.retrying()
                && obstacle.since() - lastProgress >= grace.toNanos()
                && serving.stream()
                        .noneMatch(other -> warmedUpLater(other, obstacle) && dependencies.mayAwait(obstacle, other));
    }

    private boolean hasGivenUp(PodStartup pod) {
        var status = pod.status();
        return isOfJob(pod)
                && cluster.manifest("batch/v1", "Job", status.namespace(), status.controller()).stream()
                        .flatMap(job -> job.listAt("status", "conditions").stream())
                        .anyMatch(condition -> condition.is("Failed", "type") && condition.is("True", "status"));
    }

    private boolean warmedUpLater(PodStartup pod, Obstacle crash) {
        var warmUp = pod.probed() ? WARM_UP : WARM_UP_WITHOUT_PROBE;
        return crash.since() - readySince.get(pod.status().uid()) < warmUp.toNanos();
    }

    private static String workload(PodStatus pod) {
        return pod.namespace() + "/"
                + (pod.owner().isEmpty() ? pod.name() : pod.controllerKind() + "/" + pod.controller());
    }

    /** Shows the latest failure of each workload, because replicas fail alike. */
    private static Problem problem(Collection<List<Obstacle>> stuck) {
        var shown = stuck.stream()
                .map(ofOne -> ofOne.stream()
                        .max(Comparator.comparingLong(Obstacle::since))
                        .orElseThrow())
                .toList();
        return new Problem(
                "the stack cannot start: "
                        + shown.stream().map(Obstacle::details).collect(Collectors.joining("\n")),
                shown.stream().map(Obstacle::remedy).distinct().collect(Collectors.joining(" ")));
    }
}
