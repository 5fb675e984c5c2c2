package aeterna.chaos.audit.cause;

import aeterna.chaos.audit.kubernetes.lifecycle.LivenessRules;
import aeterna.chaos.audit.kubernetes.pods.ByteSize;
import aeterna.chaos.manifest.PodController;
import aeterna.chaos.manifest.PodTemplates;
import aeterna.chaos.model.Diagnostic;
import aeterna.chaos.model.PodState;
import aeterna.chaos.model.PodState.PodStep;
import aeterna.chaos.model.Undo;
import aeterna.chaos.yaml.Yaml;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The causes of containers that exited although the fault did not kill them. */
record Restarts(Facts facts, PodSet workload) {
    private static final Pattern PROBE_KILL = Pattern.compile("Container (\\S+) failed (liveness|startup) probe");
    private static final Pattern NOT_LISTENING = Pattern.compile("(?i)connection refused");
    private static final Pattern REFUSED_PORT = Pattern.compile(":(\\d{1,5}): (connect: )?connection refused");
    private static final Pattern REJECTED = Pattern.compile("statuscode: 40[0-5]");

    /** The kubelet reports the restart after the container's preStop hook and its shutdown. */
    private static final long SHUTDOWN = 5 * Spans.SECOND;

    /** The exits of a pod's containers, without those that the fault itself caused. */
    private List<Long> exits(PodLife pod) {
        if (facts.isDisabled(pod)) {
            return List.of();
        }
        if (facts.lostItsNode(pod)) {
            // A node's return restarts each container once.
            return pod.exits().stream().skip(1).toList();
        }
        return pod.exits().stream()
                .filter(at -> !wasStressed(pod, at))
                .filter(at -> !facts.isHit(pod) || probeKill(pod).isPresent() || !wasKilled(pod, at))
                .toList();
    }

    /** The memory that a stress fault allocates is not the application's. */
    private boolean wasStressed(PodLife pod, long at) {
        return facts.isHit(pod)
                && facts.undoneBy(Undo.EndStrain.class)
                && pod.exitAt(at)
                        .filter(exit -> exit.reason().equals("OOMKilled"))
                        .isPresent();
    }

    private static boolean wasKilled(PodLife pod, long at) {
        return pod.exitAt(at)
                .map(exit -> exit.code() == PodLife.KILLED && !exit.reason().equals("OOMKilled"))
                .orElse(true);
    }

    private Optional<Matcher> probeKill(PodLife pod) {
        return facts.events(pod, "Killing")
                .map(event -> PROBE_KILL.matcher(event.message()))
                .filter(Matcher::find)
                .findFirst();
    }

    /** The pods that restarted by themselves. A probe that ends a freeze is the cure, and no cause. */
    private Stream<PodLife> restarted() {
        return workload.pods().stream()
                .filter(pod -> !exits(pod).isEmpty()
                        && !(facts.isFrozen(pod) && probeKill(pod).isPresent()));
    }

    /** While a pod was down because of such exits. A start that ends in an exit is lost time too. */
    Spans spans() {
        return Spans.union(restarted()
                .flatMap(pod -> exits(pod).stream().map(at -> {
                    var lastReady = pod.ready().and(Spans.of(0, at)).end();
                    var from = lastReady == 0 || neverListened(pod)
                            ? pod.created()
                            : Math.min(at, Math.max(lastReady, at - SHUTDOWN));
                    return Spans.of(from, at).or(pod.untilReady(at));
                })));
    }

    /** Without a readiness probe, a new pod is Ready although a probe finds its port closed. */
    private boolean neverListened(PodLife pod) {
        return pod.isNew()
                && probeKill(pod).isPresent()
                && facts.events(pod, "Unhealthy").findAny().isPresent()
                && facts.events(pod, "Unhealthy")
                        .allMatch(
                                event -> NOT_LISTENING.matcher(event.message()).find());
    }

    Optional<FoundCause> cause() {
        return restarted()
                .findFirst()
                .flatMap(pod -> FoundCause.first(
                        () -> outOfMemory(pod),
                        () -> restarted()
                                .flatMap(one ->
                                        probeKill(one)
                                                .map(kill -> killedByProbe(one, kill.group(1), kill.group(2)))
                                                .stream())
                                .findFirst(),
                        () -> crash(pod)));
    }

    private Optional<FoundCause> outOfMemory(PodLife pod) {
        return exits(pod).stream()
                .flatMap(at -> pod.exitAt(at).stream())
                .filter(exit -> exit.reason().equals("OOMKilled"))
                .findFirst()
                .map(exit -> {
                    var container = workload.container(exit.container());
                    var limit = container.flatMap(found -> found.scalarAt("resources", "limits", "memory"));
                    var found = FoundCause.of(
                            "out-of-memory",
                            workload,
                            limit.or(() -> container),
                            "Container " + exit.container() + " of " + workload.title() + " ran out of memory"
                                    + limit.map(size -> " at its limit of " + size.text())
                                            .orElse("") + ", and was killed.");
                    // The run does not show how much it needs, so the fix is generous.
                    return found.fixedBy(limit.filter(any -> !mayKeepGrowing(pod))
                            .flatMap(size -> ByteSize.ofQuantity(size.text()))
                            .map(size -> "resources: {limits: {memory: "
                                    + Math.max(256, Math.round(4 * size.bytes() / ByteSize.MEBIBYTE)) + "Mi}}")
                            .map(setting ->
                                    new Fixes(facts).ofContainer(workload, container.orElseThrow(), setting, setting)));
                });
    }

    /** A backlog for another workload, or a leak in a new version, would fill a higher limit too. Both grow while the pod serves. */
    private boolean mayKeepGrowing(PodLife pod) {
        var exit = exits(pod).get(0);
        var served = pod.ready().touches(exit - 2 * Facts.BLUR, exit - Spans.SECOND);
        return served && (othersDown().touches(exit - Facts.BLUR, exit) || (pod.isNew() && workload.rolledOut()));
    }

    private FoundCause killedByProbe(PodLife pod, String name, String kind) {
        var probe = kind + "Probe";
        var container = workload.container(name);
        var place = ProbeFixes.place(container, probe);
        var failures = facts.events(pod, "Unhealthy")
                .map(Diagnostic.EventSeen::message)
                .filter(message -> message.toLowerCase(Locale.ROOT).startsWith(kind))
                .toList();
        var rejected = failures.stream()
                .filter(message -> REJECTED.matcher(message).find() || asksAnotherPort(pod, container, message))
                .findFirst();
        if (rejected.isPresent()) {
            // The process may have started long ago, and the probe asks it for something that it does not offer.
            return FoundCause.of(
                    kind.equals("startup") ? "never-ready" : "liveness-restart",
                    workload,
                    place,
                    "The " + kind + " probe of " + workload.title() + " kills container " + name + ": "
                            + FoundCause.quoted(rejected.get()));
        }
        if (kind.equals("startup") || wasStarting(pod, container, failures)) {
            return FoundCause.of(
                            "killed-while-starting",
                            workload,
                            place,
                            "The " + kind + " probe of " + workload.title() + " kills container " + name
                                    + " before it has finished starting.")
                    .advising(LivenessRules.SHORT_STARTUP_ALLOWANCE);
        }
        var check = container
                .map(found -> " (" + ProbeFixes.words(found, probe) + ")")
                .orElse("");
        var found = FoundCause.of(
                "liveness-restart",
                workload,
                place,
                "The liveness probe of " + workload.title() + check
                        + " failed after the fault, so Kubernetes restarted its containers.");
        if (failures.stream().noneMatch(message -> message.contains("statuscode")) || !othersWereDown(pod)) {
            // Only a process that still answered, and reported the failure of another, was restarted in vain.
            return found;
        }
        return found.fixedBy(container.flatMap(written -> ProbeFixes.connecting(written, probe)
                .map(handler -> ProbeFixes.set(facts, workload, written, probe, handler))));
    }

    /**
     * Whether a probe was refused at a port that is not the container's. A metrics agent or a sidecar may listen long before the
     * application does, so other open ports alone do not show that.
     */
    private boolean asksAnotherPort(PodLife pod, Optional<Yaml> container, String failure) {
        var refused = REFUSED_PORT.matcher(failure);
        if (!refused.find()) {
            return false;
        }
        var port = Integer.valueOf(refused.group(1));
        var seen = workload.pods().stream()
                .filter(other -> other.revision().equals(pod.revision()))
                .flatMap(facts::ports)
                .flatMap(look -> look.listening().stream())
                .toList();
        var own = declaredPorts(container.stream());
        if (seen.contains(port)) {
            return false;
        }
        if (!own.contains(port)) {
            return !seen.isEmpty() || !own.isEmpty();
        }
        // Only a new version can have moved to a port that its manifest lacks.
        return facts.isChange()
                && !declaredPorts(workload.written().stream().flatMap(pods -> PodTemplates.allContainers(pods.pod())))
                        .containsAll(seen);
    }

    private static List<Integer> declaredPorts(Stream<Yaml> containers) {
        return containers
                .flatMap(found -> found.listAt("ports").stream())
                .flatMap(port -> port.numberAt("containerPort").stream())
                .toList();
    }

    private boolean othersWereDown(PodLife pod) {
        var down = othersDown();
        return facts.events(pod, "Unhealthy").anyMatch(event -> down.touches(event.at() - Facts.BLUR, event.at()));
    }

    private Spans othersDown() {
        return Spans.union(facts.workloads.stream()
                        .filter(other -> !other.equals(workload))
                        .map(facts::reduced))
                .or(facts.held);
    }

    /** Whether the first run that the probe ended had never served. Without a readiness probe, a pod is Ready from its start. */
    private boolean wasStarting(PodLife pod, Optional<Yaml> container, List<String> failures) {
        if (container.filter(found -> found.has("startupProbe")).isPresent()) {
            return false;
        }
        var first = pod.exits().get(0);
        var startedAnew = pod.isNew()
                || facts.lostItsNode(pod)
                || (facts.isHit(pod)
                        && first - facts.fault < SHUTDOWN
                        && wasKilled(pod, first)
                        && facts.held.isEmpty());
        var killed = pod.isNew() ? first : pod.exits().getLast();
        var began = pod.isNew() ? pod.created() : first;
        return startedAnew
                && (pod.ready().and(Spans.of(began + Spans.SECOND, killed)).isEmpty()
                        || (container
                                        .filter(found -> !found.has("readinessProbe"))
                                        .isPresent()
                                && failures.stream()
                                        .anyMatch(message ->
                                                NOT_LISTENING.matcher(message).find())));
    }

    private Optional<FoundCause> crash(PodLife pod) {
        var exits = exits(pod);
        return pod.exitAt(exits.get(0)).map(exit -> {
            var backOff = pod.last(PodStep.EXITED)
                    .filter(state -> state.message().startsWith("CrashLoopBackOff"))
                    .isPresent();
            return FoundCause.of(
                    "crash",
                    workload,
                    workload.container(exit.container()),
                    "Container " + exit.container() + " of " + workload.title() + " exited with code "
                            + exit.code()
                            + (exits.size() > 1 ? ", " + exits.size() + " times in one pod" : " after the fault")
                            + (backOff ? ", and Kubernetes delayed its restart (CrashLoopBackOff)." : "."));
        });
    }

    /** Pods that the kubelet or the scheduler removed. */
    Optional<FoundCause> removal() {
        return workload.pods().stream()
                .filter(pod -> pod.stopped() >= facts.fault)
                .flatMap(pod -> Stream.of(PodStep.ENDED, PodStep.TERMINATING).flatMap(step -> pod.last(step).stream()))
                .map(PodState::message)
                .filter(message -> message.startsWith("Evicted") || message.startsWith("PreemptionByScheduler"))
                .findFirst()
                .map(message -> FoundCause.of(
                        message.startsWith("Evicted") ? "evicted-by-kubelet" : "preempted",
                        workload,
                        workload.written().map(PodController::object),
                        "Kubernetes removed a pod of " + workload.title() + ": " + FoundCause.quoted(message)));
    }
}
