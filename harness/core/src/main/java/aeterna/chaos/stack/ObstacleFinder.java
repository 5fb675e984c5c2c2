package aeterna.chaos.stack;

import aeterna.chaos.cluster.Cluster;
import aeterna.chaos.cluster.state.ClusterEvent;
import aeterna.chaos.cluster.state.PodStartup;
import aeterna.chaos.cluster.state.PodStartup.ContainerCrash;
import aeterna.chaos.cluster.state.PodStartup.ContainerStartup;
import aeterna.chaos.stack.Obstacle.Nature;
import aeterna.chaos.time.Timekeeper;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.regex.Pattern;

/** Finds why a pod does not start, and remembers since when. */
final class ObstacleFinder {
    private static final int LOG_LINES = 12;

    /** A run that lasts this much longer than the one that crashed has got further. */
    private static final Duration FURTHER = Duration.ofSeconds(10);

    /** A pod that stays Ready for this long has recovered, however long its previous run was. */
    private static final Duration RECOVERED = Duration.ofSeconds(30);

    /** A shell's codes for a command that is not executable, and for one that is not found. */
    private static final Set<Integer> NO_COMMAND = Set.of(126, 127);

    /** The codes after SIGKILL and SIGTERM. */
    private static final Set<Integer> KILLED = Set.of(137, 143);

    private static final Pattern NOT_CREATED =
            Pattern.compile("CreateContainerConfigError|CreateContainerError|InvalidImageName|ErrImageNeverPull");
    private static final Pattern MISSING = Pattern.compile("(secret|configmap) \"([^\"]+)\" not found");

    /** A node that is down may return. */
    private static final Pattern NODE_DOWN = Pattern.compile("node\\.kubernetes\\.io/(not-ready|unreachable)");

    /** The scheduler's reasons that another pod may remove by starting or completing. */
    private static final Pattern MAY_FIT = Pattern.compile(
            "(?i)pod affinity|persistentvolumeclaim|volume|Insufficient (cpu|memory)|Too many pods|-pressure");

    /** Excludes a registry that is slow or limits the rate. */
    private static final Pattern NO_IMAGE =
            Pattern.compile("(?i)^Failed to pull image.*(not ?found|manifest unknown|denied|unauthorized|forbidden"
                    + "|no match for platform|dial tcp: lookup)");

    /** The testbed's provisioner is slow on a busy machine, and reports its own timeouts as failures. */
    private static final Pattern PROVISIONING =
            Pattern.compile("(?i)provisioner .rancher\\.io/local-path|timeout|timed out");

    private final Cluster cluster;
    private final Timekeeper clock;
    private final Map<String, Long> firstSeen = new HashMap<>();
    private final Map<String, String> logs = new HashMap<>();

    ObstacleFinder(Cluster cluster, Timekeeper clock) {
        this.cluster = cluster;
        this.clock = clock;
    }

    /** @param events a namespace's events, oldest first */
    Optional<Obstacle> of(PodStartup pod, Function<String, List<ClusterEvent>> events) {
        if (pod.status().terminating()) {
            return Optional.empty();
        }
        if (pod.status().node().isEmpty()) {
            return unboundClaim(pod, events).or(() -> unschedulable(pod));
        }
        return pod.containers().stream()
                .flatMap(container -> notCreated(pod, container).or(() -> crash(pod, container)).stream())
                .reduce((one, other) -> one.retrying() && !other.retrying() ? other : one)
                .or(() -> unmounted(pod, events))
                .or(() -> withoutImage(pod, events));
    }

    private Optional<Obstacle> crash(PodStartup pod, ContainerStartup container) {
        // After a node's restart, the containers wait for the init containers with their old runs on record.
        return container
                .crash()
                .filter(crash -> !container.waiting().startsWith("PodInitializing"))
                .filter(crash -> !container.running() || !gotFurther(pod, container, crash))
                .map(crash -> {
                    var key = pod.status().uid() + " " + container.name() + " " + crash.id();
                    var oom = crash.reason().equals("OOMKilled");
                    // The runtime's own timeout on a busy machine is a StartError too.
                    var notStarted = crash.reason().equals("StartError")
                            && !crash.message().contains("context ");
                    var own = oom || notStarted || NO_COMMAND.contains(crash.exitCode());
                    return new Obstacle(
                            pod,
                            own && container.restarts() >= 2 ? Nature.OWN_CRASH : Nature.CRASH,
                            describe(container, crash),
                            log(key, pod, container),
                            remedy(crash),
                            seen(key) - crash.ran().toNanos(),
                            container.running());
                });
    }

    private static String remedy(ContainerCrash crash) {
        if (crash.reason().equals("OOMKilled")) {
            return "Raise the container's memory limit.";
        }
        return KILLED.contains(crash.exitCode())
                ? "Check whether its liveness or startup probe kills the container before it has started."
                : "Fix the cause that the log shows.";
    }

    private boolean gotFurther(PodStartup pod, ContainerStartup container, ContainerCrash crash) {
        var running = clock.since(seen(pod.status().uid() + " " + container.name() + " after " + crash.id()));
        return running.compareTo(crash.ran().plus(FURTHER)) > 0
                || (pod.status().ready() && running.compareTo(RECOVERED) > 0);
    }

    private static String describe(ContainerStartup container, ContainerCrash crash) {
        return (container.restarts() > 0 ? "CrashLoopBackOff, " : "")
                + (container.init() ? "init container " : "container ")
                + container.name()
                + (crash.reason().equals("OOMKilled") ? " was OOMKilled" : " exited with code " + crash.exitCode())
                + crash.message()
                        .lines()
                        .findFirst()
                        .map(said -> " (" + said + ")")
                        .orElse("");
    }

    /** An empty log is read again, because it may not have been readable yet. */
    private String log(String key, PodStartup pod, ContainerStartup container) {
        return logs.compute(
                key,
                (any, known) -> known != null && !known.isEmpty()
                        ? known
                        : cluster.containerLog(
                                        pod.status().namespace(),
                                        pod.status().name(),
                                        container.name(),
                                        container.running(),
                                        LOG_LINES)
                                .strip());
    }

    private Optional<Obstacle> notCreated(PodStartup pod, ContainerStartup container) {
        return Optional.of(container.waiting())
                .filter(waiting -> NOT_CREATED.matcher(waiting).lookingAt() && !hasAppeared(pod, waiting))
                // The runtime reports its own timeouts on a busy machine in this way too.
                .filter(waiting -> !waiting.contains("deadline exceeded") && !waiting.contains("is reserved for"))
                .map(waiting -> blocked(
                        pod, "container", waiting, "Fix the container's spec, or add what it needs to the manifests."));
    }

    private Optional<Obstacle> unmounted(PodStartup pod, Function<String, List<ClusterEvent>> events) {
        if (!pod.status().phase().equals("Pending") || pod.containers().stream().anyMatch(ContainerStartup::running)) {
            return Optional.empty();
        }
        return events.apply(pod.status().namespace()).stream()
                .filter(event -> event.subject().equals("Pod/" + pod.status().name())
                        && event.reason().equals("FailedMount")
                        && !event.at().isBefore(pod.created()))
                .map(ClusterEvent::message)
                .filter(message -> MISSING.matcher(message).find() && !hasAppeared(pod, message))
                .findFirst()
                .map(message -> blocked(pod, "mount", "FailedMount: " + message, "Add it to the manifests."));
    }

    /** Only the events have the registry's answer while the kubelet backs off. */
    private Optional<Obstacle> withoutImage(PodStartup pod, Function<String, List<ClusterEvent>> events) {
        if (pod.containers().stream().noneMatch(ContainerStartup::pullFailed)) {
            return Optional.empty();
        }
        return events.apply(pod.status().namespace()).stream()
                .filter(event -> event.subject().equals("Pod/" + pod.status().name())
                        && !event.at().isBefore(pod.created()))
                .map(ClusterEvent::message)
                .filter(message -> message.startsWith("Failed to pull image"))
                .reduce((earlier, later) -> later)
                .filter(message -> NO_IMAGE.matcher(message).find())
                .map(
                        message -> lacking(
                                pod,
                                Nature.REJECTED,
                                "image",
                                "ImagePullBackOff: " + message,
                                "Correct the image's name. If no manifest names it, pull or build it, and name it in an annotation."));
    }

    /** The kubelet backs off for up to two minutes, so its message outlives the cause. */
    private boolean hasAppeared(PodStartup pod, String message) {
        var missing = MISSING.matcher(message);
        return missing.find()
                && cluster.object(
                                "v1",
                                missing.group(1).equals("secret") ? "Secret" : "ConfigMap",
                                pod.status().namespace(),
                                missing.group(2))
                        .isPresent();
    }

    private Optional<Obstacle> unschedulable(PodStartup pod) {
        return Optional.of(pod.status().notReadyReason())
                .filter(trouble -> trouble.startsWith("Unschedulable")
                        && !NODE_DOWN.matcher(trouble).find())
                .map(
                        trouble -> lacking(
                                pod,
                                MAY_FIT.matcher(trouble).find() ? Nature.BLOCKED : Nature.REJECTED,
                                "node",
                                trouble.replaceFirst("\\.? (no new claims to deallocate, )?preemption: .*", ""),
                                "Change the pod's placement or requests, or choose a topology that fits them with --topology."));
    }

    private Optional<Obstacle> unboundClaim(PodStartup pod, Function<String, List<ClusterEvent>> events) {
        var namespace = pod.status().namespace();
        return pod.claims().stream()
                .flatMap(claim -> events.apply(namespace).stream()
                        .filter(event -> event.subject().equals("PersistentVolumeClaim/" + claim)
                                && !event.at().isBefore(pod.created())
                                && Set.of("ProvisioningFailed", "ExternalProvisioning", "FailedBinding")
                                        .contains(event.reason())
                                && !PROVISIONING.matcher(event.message()).find())
                        .reduce((earlier, later) -> later)
                        .filter(event -> cluster.manifest("v1", "PersistentVolumeClaim", namespace, claim)
                                .filter(live -> live.is("Pending", "status", "phase"))
                                .isPresent())
                        .map(event -> blocked(
                                pod,
                                "claim",
                                "the PersistentVolumeClaim " + claim + " is not bound: " + event.message(),
                                "The testbed's volumes are file systems. It supplies each StorageClass that"
                                        + " the manifests name but do not define."))
                        .stream())
                .findFirst();
    }

    private Obstacle blocked(PodStartup pod, String what, String cause, String remedy) {
        return lacking(pod, Nature.BLOCKED, what, cause, remedy);
    }

    private Obstacle lacking(PodStartup pod, Nature nature, String what, String cause, String remedy) {
        return new Obstacle(pod, nature, cause, "", remedy, seen(pod.status().uid() + " lacks " + what), false);
    }

    private long seen(String key) {
        return firstSeen.computeIfAbsent(key, any -> clock.nanos());
    }
}
