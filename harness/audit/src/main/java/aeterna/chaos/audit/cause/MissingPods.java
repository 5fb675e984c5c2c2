package aeterna.chaos.audit.cause;

import aeterna.chaos.audit.kubernetes.admission.ImageRules;
import aeterna.chaos.audit.kubernetes.controllers.SinglePodRules;
import aeterna.chaos.audit.kubernetes.pods.Remedies;
import aeterna.chaos.audit.kubernetes.scheduling.SpreadRules;
import aeterna.chaos.audit.kubernetes.scheduling.TolerationRules;
import aeterna.chaos.manifest.ContainerProbe;
import aeterna.chaos.manifest.PodController;
import aeterna.chaos.model.PodState;
import aeterna.chaos.model.PodState.PodStep;
import aeterna.chaos.model.RunEvent;
import java.util.Comparator;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Finds what kept a workload from having its pods Ready.
 *
 * @param window the time to explain
 */
record MissingPods(Facts facts, PodSet workload, Spans window) {
    private static final Pattern LOCKED =
            Pattern.compile("(?i)\\block|in use|already running|another (process|instance|server)");

    /** The share of the window that a state must take. The ordinary steps of a start take the rest. */
    private static final double HALF = 0.5;

    /** Something that stopped the replacements, as opposed to a start that took its time. */
    Optional<FoundCause> obstacle() {
        var restarts = new Restarts(facts, workload);
        return FoundCause.first(
                this::barePod,
                () -> fills(workload.starting()) ? Optional.empty() : new Admission(facts, workload).cause(),
                () -> mostly(pod -> pod.in(PodStep.UNSCHEDULABLE)).map(new Scheduling(facts, workload)::unschedulable),
                () -> mostly(pod -> facts.isDisabled(pod) ? Spans.NONE : pod.in(PodStep.CANNOT_START))
                        .map(this::cannotStart),
                this::volumeTaken,
                () -> mostly(pod -> pod.in(PodStep.CREATING)).flatMap(this::notMounted),
                () -> fills(restarts.spans()) ? restarts.cause() : Optional.empty(),
                this::boundToNode,
                this::slowToStop);
    }

    /** An obstacle, or else what the pods spent the time on. */
    Optional<FoundCause> cause() {
        return FoundCause.first(
                this::obstacle,
                this::notReplaced,
                this::paused,
                this::minReady,
                this::hung,
                () -> mostly(pod -> pod.in(PodStep.STARTING, PodStep.UNREADY)).flatMap(this::probedLate),
                this::slowToStart);
    }

    private boolean fills(Spans spans) {
        return spans.shareOf(window) >= HALF;
    }

    /** If pods were in such a state for most of the window, the one that was longest. */
    private Optional<PodLife> mostly(Function<PodLife, Spans> state) {
        return workload.counted().stream()
                .max(Comparator.comparingLong(
                        pod -> state.apply(pod).and(window).length()))
                .filter(any -> fills(Spans.union(workload.counted().stream().map(state))));
    }

    private Optional<FoundCause> barePod() {
        return Optional.of(workload)
                .filter(any -> workload.kind().equals("Pod")
                        && workload.successors().isEmpty()
                        && workload.pods().get(0).stopped() < window.end())
                .map(any -> FoundCause.of(
                                "bare-pod",
                                workload,
                                workload.written().map(PodController::object),
                                "Pod " + workload.name() + " has no controller, so nothing replaced it.")
                        .advising(SinglePodRules.BARE_POD));
    }

    private FoundCause cannotStart(PodLife pod) {
        var state = pod.last(PodStep.CANNOT_START).orElseThrow();
        var container = workload.container(state.container());
        var text = "Container " + state.container() + " of " + workload.title() + " cannot start: "
                + FoundCause.quoted(state.message());
        if (!state.message().matches("(?s)(ErrImage|ImagePull|InvalidImage).*")) {
            return FoundCause.of("cannot-start", workload, container, text);
        }
        // A changed template may name an image that does not exist.
        var policy = container
                .flatMap(found -> found.matching("Always", "imagePullPolicy"))
                .filter(any -> !workload.rolledOut());

        return FoundCause.of(
                        "image-not-pulled",
                        workload,
                        policy.or(() -> container.flatMap(found -> found.at("image"))),
                        text)
                .advising(
                        policy.isPresent()
                                ? ImageRules.PULL_POLICY_ALWAYS.about().fix()
                                : "Check the image's name and the access to its registry.");
    }

    /** On the old pod's node the volume can be mounted twice, and the application's own lock refuses the new pod. */
    private Optional<FoundCause> volumeTaken() {
        var blocked =
                workload.starting().and(Spans.union(workload.before().stream().map(PodLife::alive)));
        var refused = workload.successors().stream()
                .anyMatch(pod -> facts.events(pod, "FailedAttachVolume")
                                .anyMatch(event -> event.message().contains("Multi-Attach"))
                        || (new DataLocation(facts, workload).locksClaim()
                                && facts.log(pod)
                                        .anyMatch(line ->
                                                LOCKED.matcher(line.text()).find())));
        if (!workload.rolledOut() || !fills(blocked) || !refused) {
            return Optional.empty();
        }
        var setting = "strategy: {type: Recreate}";
        return facts.audit(workload, "volume-taken")
                .map(found -> FoundCause.of(
                                "volume-in-use",
                                workload,
                                Optional.of(found.place()),
                                "The rolling update of " + workload.title()
                                        + " starts the new pod while the old one still uses their ReadWriteOnce volume.")
                        .fixedBy(new Fixes(facts).ofSpec(workload, setting, Remedies.RECREATE)));
    }

    private Optional<FoundCause> notMounted(PodLife pod) {
        return Stream.of("FailedAttachVolume", "FailedMount", "FailedCreatePodSandBox")
                .flatMap(reason -> facts.events(pod, reason))
                .filter(event ->
                        event.at() >= pod.in(PodStep.CREATING).and(window).start() - Facts.BLUR
                                && !facts.lostItsNode(pod))
                // A busy kubelet often retries the mount of the service account token.
                .filter(event -> !event.message().contains("kube-api-access"))
                .findFirst()
                .map(event -> FoundCause.of(
                        "cannot-start",
                        workload,
                        workload.podField("volumes"),
                        "A new pod of " + workload.title() + " cannot start: " + FoundCause.quoted(event.message())));
    }

    /** {@code nodeName} bypasses the scheduler, so the replacements go to the failed node. */
    private Optional<FoundCause> boundToNode() {
        return workload.podSpec("nodeName")
                .filter(any -> workload.before().stream().allMatch(facts::lostItsNode) && fills(facts.held))
                .map(node -> FoundCause.of(
                                "pinned",
                                workload,
                                Optional.of(node),
                                workload.title() + " can run only on the node that failed.")
                        .advising(SpreadRules.PINNED_TO_ONE_DOMAIN));
    }

    /** Pods that took long to stop while nothing could take their place. */
    private Optional<FoundCause> slowToStop() {

        return mostly(pod -> facts.lostItsNode(pod)
                        ? Spans.NONE
                        : pod.in(PodStep.TERMINATING).without(workload.starting()))
                // A terminating pod still gets requests if no other pod is Ready.
                .filter(pod -> pod.in(PodStep.TERMINATING).and(window).length() > 2 * Facts.BLUR)
                .flatMap(new SlowStop(facts, workload)::cause);
    }

    /** A new pod that passed its first probe, which came late. */
    private Optional<FoundCause> probedLate(PodLife pod) {
        var step = pod.in(PodStep.STARTING).and(window).length()
                        > pod.in(PodStep.UNREADY).and(window).length()
                ? PodStep.STARTING
                : PodStep.UNREADY;
        var name = step == PodStep.STARTING ? "startupProbe" : "readinessProbe";
        var waited = pod.in(step).since(facts.fault).length();
        return workload.container(pod.last(step).map(PodState::container).orElse(""))
                .filter(any -> pod.isNew() || !pod.restarts().isEmpty())
                .flatMap(container -> ContainerProbe.of(container, name))
                .flatMap(probe -> probe.written()
                        .numberAt("initialDelaySeconds")
                        .filter(delay -> delay > 10 && waited <= (delay + probe.period()) * Spans.SECOND + Facts.BLUR)
                        .map(delay -> FoundCause.of(
                                        "probed-late",
                                        workload,
                                        probe.written().at("initialDelaySeconds"),
                                        "A pod of " + workload.title() + " cannot be Ready for " + delay
                                                + " s, which is the initial delay of its " + name + ".")
                                .advising("Replace the delay with a startupProbe that has"
                                        + " a short period and a high failureThreshold.")));
    }

    /** Pods on a failed node, which their controller does not replace yet. */
    Optional<FoundCause> notReplaced() {
        var lost = workload.before().stream().filter(facts::lostItsNode).toList();
        if (lost.isEmpty() || workload.kind().equals("DaemonSet")) {
            return Optional.empty();
        }
        var pod = lost.get(0);
        var noticed = pod.in(PodStep.UNREACHABLE).and(facts.held);
        if (workload.kind().equals("StatefulSet")
                && fills(noticed.or(pod.in(PodStep.TERMINATING)).and(facts.held))) {
            return Optional.of(
                    FoundCause.of(
                                    "stateful-pod-on-lost-node",
                                    workload,
                                    workload.written().map(PodController::object),
                                    workload.title()
                                            + " does not replace a pod on an unreachable node until that node returns or is removed.")
                            .advising(
                                    "Let the application fail over to another instance, or taint the failed node as out-of-service."));
        }
        if (!workload.kind().equals("Deployment")
                || noticed.shareOf(window) < HALF / 2
                || !fills(Spans.of(facts.fault, pod.stopped()).and(facts.held))) {
            return Optional.empty();
        }
        var own = workload.written()
                .flatMap(pods -> TolerationRules.ofFailedNodes(pods).findFirst());
        var seconds = own.flatMap(one -> one.numberAt("tolerationSeconds"));
        // The default is a setting of the API server, so only the run shows it.
        var usual = (pod.stopped() < facts.held.end()
                        ? Spans.seconds(noticed.length())
                        : "more than " + Spans.seconds(noticed.length()))
                + " by default";
        var time = own.isEmpty() ? Optional.of(usual) : seconds.map(limit -> limit + " s");
        if (noticed.length() <= 10 * Spans.SECOND) {
            return Optional.empty();
        }
        return Optional.of(FoundCause.of(
                        "evicted-late",
                        workload,
                        own.or(() -> workload.podField("tolerations")),
                        "The pods of " + workload.title() + " tolerate an unreachable node "
                                + time.map(limit -> "for " + limit + ", and are replaced only then.")
                                        .orElse("without a time limit, so they are never replaced."))
                .advising(
                        time.isPresent()
                                ? TolerationRules.LONG_NODE_FAILURE_TOLERATION
                                : TolerationRules.UNLIMITED_NODE_FAILURE_TOLERATION));
    }

    private Optional<FoundCause> paused() {
        return facts.audit(workload, "never-updated")
                .filter(any -> workload.successors().isEmpty()
                        && facts.history.first(RunEvent.FaultStuck.class).isPresent())
                .map(found -> FoundCause.of(
                                "paused",
                                workload,
                                Optional.of(found.place()),
                                workload.title() + " is paused, so it creates no pod of the new revision.")
                        .fixedBy(Fixes.advice(found)));
    }

    private Optional<FoundCause> minReady() {

        return workload.spec("minReadySeconds")
                .filter(any -> workload.rolledOut())
                .flatMap(written -> written.numberAt()
                        .filter(seconds -> seconds > 2)
                        .filter(seconds -> fills(Spans.union(workload.successors().stream()
                                .filter(pod -> !pod.ready().isEmpty())
                                .map(pod -> Spans.of(
                                        pod.ready().start(), pod.ready().start() + seconds * Spans.SECOND)))))
                        .map(seconds -> FoundCause.of(
                                        "min-ready",
                                        workload,
                                        Optional.of(written),
                                        "The rollout of " + workload.title() + " waits " + seconds
                                                + " s after each new pod is Ready.")
                                .advising("Lower minReadySeconds, or give the rollout more time.")));
    }

    /** A frozen container that nothing restarted. */
    Optional<FoundCause> hung() {
        return mostly(pod -> facts.isFrozen(pod) ? facts.silenced(pod) : Spans.NONE)
                .flatMap(pod -> workload.written().flatMap(pods -> {
                    var container = pod.last(PodStep.UNREADY)
                            .flatMap(state -> workload.container(state.container()))
                            .or(() -> pods.containers().stream().findFirst());
                    return container.flatMap(found -> {
                        var present = ContainerProbe.of(found, "livenessProbe");
                        // The kernel accepts connections for a frozen process.
                        var passed = found.has("livenessProbe", "tcpSocket");
                        if (present.isPresent()
                                && !passed
                                && present.get().secondsToFail() * Spans.SECOND < HALF * window.length()) {
                            return Optional.empty();
                        }
                        var why = present.map(probe -> passed
                                        ? "its liveness probe (" + ProbeFixes.words(found, "livenessProbe")
                                                + ") does not notice that."
                                        : "its liveness probe needs " + probe.secondsToFail() + " s to restart it.")
                                .orElse("it has no liveness probe that would restart it.");
                        return Optional.of(
                                FoundCause.of(
                                                "hung-not-restarted",
                                                workload,
                                                ProbeFixes.place(container, "livenessProbe"),
                                                "A pod of " + workload.title() + " hung, and " + why)
                                        .advising(
                                                passed
                                                        ? ProbeFixes.BEYOND_TCP
                                                        : "Add a startupProbe, and a livenessProbe on a path that checks no dependency."));
                    });
                }));
    }

    /** Pods that ran without being Ready. */
    private Optional<FoundCause> slowToStart() {
        var initializing = mostly(pod -> pod.in(PodStep.INITIALIZING));
        if (initializing.isPresent()) {
            var name =
                    initializing.get().last(PodStep.INITIALIZING).orElseThrow().container();
            return Optional.of(FoundCause.of(
                    "slow-init",
                    workload,
                    workload.container(name),
                    "New pods of " + workload.title() + " wait for their init container " + name + "."));
        }
        return mostly(pod -> pod.in(PodStep.STARTING, PodStep.UNREADY).without(facts.silenced(pod)))
                .map(pod -> {
                    var state = pod.last(PodStep.UNREADY)
                            .or(() -> pod.last(PodStep.STARTING))
                            .orElseThrow();
                    var probe = state.step() == PodStep.STARTING ? "startupProbe" : "readinessProbe";
                    var failure = facts.events(pod, "Unhealthy")
                            .filter(event -> event.message().contains("probe failed"))
                            .reduce((earlier, later) -> later)
                            .map(event -> ": " + FoundCause.quoted(event.message()))
                            .orElse(".");
                    var ran = Spans.seconds(pod.in(PodStep.STARTING, PodStep.UNREADY)
                            .and(Spans.of(facts.fault, facts.end))
                            .length());
                    var never = !pod.ready().contains(facts.end);
                    return FoundCause.of(
                            never ? "never-ready" : "slow-start",
                            workload,
                            never ? ProbeFixes.place(workload.container(state.container()), probe) : Optional.empty(),
                            "The pod " + pod.name() + " of " + workload.title() + " ran for " + ran
                                    + (never ? " without becoming Ready" + failure : " before it was Ready."));
                });
    }
}
