package aeterna.chaos.audit.kubernetes.lifecycle;

import aeterna.chaos.audit.Findings;
import aeterna.chaos.audit.Manifests;
import aeterna.chaos.audit.Rule;
import aeterna.chaos.audit.Severity;
import aeterna.chaos.audit.kubernetes.pods.Remedies;
import aeterna.chaos.audit.kubernetes.pods.WorkloadCheck;
import aeterna.chaos.manifest.Backends;
import aeterna.chaos.manifest.Containers;
import aeterna.chaos.manifest.KubeObjects;
import aeterna.chaos.manifest.PodClaims;
import aeterna.chaos.manifest.PodController;
import aeterna.chaos.manifest.StorePods;
import aeterna.chaos.yaml.Yaml;
import aeterna.chaos.yaml.YamlText;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;

/** The rules for preStop hooks and grace periods. */
public final class TerminationRules {
    private TerminationRules() {}

    /** A container behind a Service that has no preStop delay. */
    public static final Rule MISSING_PRE_STOP_DELAY = new Rule(
            "leaves-at-once",
            Severity.WARNING,
            "During a rollout, drain or scale-down, some requests can be refused, because a terminating pod is removed"
                    + " from the endpoints with a delay.",
            "Delay the shutdown with lifecycle.preStop.sleep.seconds: 5,"
                    + " and leave the shutdown enough of the termination grace period after that.",
            "https://kubernetes.io/docs/concepts/workloads/pods/pod-lifecycle/#pod-termination",
            "RollingUpdateScenario",
            WorkloadCheck.of(TerminationRules::missingPreStopDelay));

    /** Common names of an application's own shutdown delay. */
    static final Pattern SHUTDOWN_DELAY =
            Pattern.compile("(?i)drain|lame.?duck|pre.?stop|shutdown.?(delay|wait|sleep)");

    private static void missingPreStopDelay(PodController pods, Manifests manifests, Findings findings) {
        // The clients of a quorum keep their connections and reconnect to another member.
        if (pods.replicas() < 2 || pods.quorum().isPresent()) {
            return;
        }
        var services = Backends.services(manifests, pods).stream()
                .filter(service -> !Backends.isHeadless(service))
                // An old primary that waits after the promotion acknowledges writes which are then lost.
                .filter(service -> !pods.isRoutedByOperator(service))
                .toList();
        Backends.containers(services, pods).stream()
                // A store's clients keep their connections open, so a delay does not help them.
                .filter(container -> !container.has("lifecycle", "preStop")
                        && !StorePods.keepsData(container)
                        && !SHUTDOWN_DELAY
                                .matcher(Containers.settings(container))
                                .find()
                        && !pods.config().contains(SHUTDOWN_DELAY))
                .forEach(container -> findings.at(
                        container,
                        pods.id(),
                        "container " + Backends.name(container) + " can stop while Service "
                                + KubeObjects.displayName(services.get(0)) + " still sends it requests",
                        "spec: {template: {spec: {"
                                + (pods.gracePeriod() < 10 ? "terminationGracePeriodSeconds: 30, " : "")
                                + "containers: [{name: " + YamlText.of(Backends.name(container))
                                + ", " + Remedies.PRE_STOP_DELAY + "}]}}}"));
    }

    /** A preStop hook that runs a shell or sleep in an image that is known to lack it. */
    public static final Rule PRE_STOP_NEEDS_SHELL = new Rule(
            "prestop-needs-shell",
            Severity.WARNING,
            "The hook fails at once, so the container stops without the intended delay and requests can be refused.",
            "Use lifecycle.preStop.sleep, which needs no program in the image (Kubernetes 1.30 or later).",
            "https://kubernetes.io/docs/concepts/containers/container-lifecycle-hooks/#hook-handler-implementations",
            "RollingUpdateScenario",
            Rule.forEach(Manifests::podControllers, TerminationRules::preStopNeedsShell));

    private static final Set<String> PROGRAMS = Set.of("sh", "bash", "ash", "dash", "sleep");

    /** Images that are built on scratch or on a distroless base. */
    private static final Pattern WITHOUT_SHELL = Pattern.compile(String.join(
            "|",
            "distroless",
            "[:-](scratch|chiseled)\\b",
            "^cgr\\.dev/chainguard/(?!wolfi-base|busybox|bash)(static|glibc-dynamic|nginx|python|node|jre)[:@]",
            "(^|/)coredns/coredns([:@]|$)",
            "^(registry\\.k8s\\.io|k8s\\.gcr\\.io)/(coredns|pause|metrics-server|kube-state-metrics|external-dns|sig-storage/csi-)",
            "^quay\\.io/jetstack/cert-manager-",
            "(^|/)(otel/opentelemetry-collector|traefik/whoami|hashicorp/http-echo|openpolicyagent/gatekeeper[:@])",
            "^ghcr\\.io/(kedacore/keda|external-secrets/external-secrets:v[\\d.]+$)",
            "^(docker\\.io/)?(library/)?nats(:[\\d.]+|:latest)?$"));

    private static final Pattern WITH_TOOLS = Pattern.compile(":.*(debug|-dev\\b)");

    /** These have sh but no bash. */
    private static final Pattern WITHOUT_BASH = Pattern.compile(
            "^(docker\\.io/)?(library/)?((alpine|busybox|traefik)([:@]|$)|(nginx|haproxy|httpd|redis|node|python):.*alpine)");

    private static final Pattern ONLY_SLEEPS = Pattern.compile("(?:\\S*sh -c )?\\S*sleep (\\d{1,6})s?");

    private static void preStopNeedsShell(PodController pods, Manifests manifests, Findings findings) {
        for (var container : pods.containers()) {
            var command = container.textListAt("lifecycle", "preStop", "exec", "command");
            if (!command.isEmpty() && isMissingProgram(command.get(0), container)) {
                findings.of(pods)
                        .at(
                                container.get("lifecycle").get("preStop"),
                                pods.id(),
                                "the preStop hook of container " + Backends.name(container) + " runs "
                                        + command.get(0) + ", which "
                                        + container.textAt("image").orElse("") + " does not contain",
                                sleepPatch(container, pods));
            }
        }
    }

    private static boolean isMissingProgram(String path, Yaml container) {
        var program = program(path);
        var image = container.textAt("image").orElse("");
        // A volume may supply the program. It also exists if the container's command uses it.
        return PROGRAMS.contains(program)
                && container.textListAt("command").stream()
                        .limit(1)
                        .map(TerminationRules::program)
                        .noneMatch(program::equals)
                && container.listAt("volumeMounts").stream()
                        .flatMap(mount -> mount.textAt("mountPath").stream())
                        .noneMatch(path::startsWith)
                && ((WITHOUT_SHELL.matcher(image).find()
                                && !WITH_TOOLS.matcher(image).find())
                        || (program.equals("bash")
                                && WITHOUT_BASH.matcher(image).find()));
    }

    private static String program(String path) {
        return path.substring(path.lastIndexOf('/') + 1);
    }

    private static Optional<String> sleepPatch(Yaml container, PodController pods) {
        var sleep = ONLY_SLEEPS.matcher(command(container));
        return sleep.matches() && pods.object().has("spec", "template") && !pods.isJob()
                ? Optional.of("spec: {template: {spec: {containers: [{name: " + YamlText.of(Backends.name(container))
                        + ", lifecycle: {preStop: {exec: null, sleep: {seconds: " + Integer.parseInt(sleep.group(1))
                        + "}}}}]}}}")
                : Optional.empty();
    }

    /** A preStop sleep that uses up the termination grace period. */
    public static final Rule PRE_STOP_EXCEEDS_GRACE_PERIOD = new Rule(
            "killed-while-leaving",
            Severity.ERROR,
            "The container is killed without time to shut down. Requests in progress fail, and a data store needs crash recovery.",
            "Set terminationGracePeriodSeconds to the sleep plus the longest request plus a few seconds.",
            "https://kubernetes.io/docs/concepts/workloads/pods/pod-lifecycle/#pod-termination",
            "RollingUpdateScenario",
            WorkloadCheck.of(TerminationRules::preStopExceedsGracePeriod));

    private static final Pattern SLEEP = Pattern.compile("\\bsleep (\\d{1,6})(m?)s?\\b");

    /** A command that tells the container's process to stop. */
    private static final Pattern STOPS = Pattern.compile("(?i)\\b(p?kill(all)?|quit|stop|shutdown)\\b");

    /** What may precede a sleep that certainly runs, and that certainly comes before the shutdown. */
    private static final Pattern NO_EFFECT =
            Pattern.compile("(?:\\S*sh(?: -\\w++)++\\s++)?(?:echo[^;&|>\\n]*+(?:;|&&|\\n)\\s*+)*+[\\w/]*+");

    private static void preStopExceedsGracePeriod(PodController pods, Manifests manifests, Findings findings) {
        var limit = pods.gracePeriod();
        for (var container : pods.containers()) {
            var sleep = delaySeconds(container);
            container
                    .at("lifecycle", "preStop")
                    .filter(hook -> limit > 0 && sleep >= limit)
                    .ifPresent(hook -> findings
                            // A sidecar may sleep in order to outlive the application.
                            .atMost(Severity.WARNING, pods.containers().size() > 1)
                            // A script may start the shutdown, or never reach its sleep.
                            .atMost(
                                    Severity.WARNING,
                                    !NO_EFFECT.matcher(beforeSleep(container)).matches())
                            .at(
                                    hook,
                                    pods.id(),
                                    "the preStop hook of container " + Backends.name(container) + " sleeps " + sleep
                                            + " s, and the grace period is " + limit + " s",
                                    "spec: {template: {spec: {terminationGracePeriodSeconds: " + (sleep + 30) + "}}}"));
        }
    }

    /** How long the hook delays the shutdown. One that first stops the process does not, and ends with it. */
    private static int delaySeconds(Yaml container) {
        var commands = beforeSleep(container).replaceAll("\\b(echo|touch)\\b[^;&|\\n]*", "");
        return STOPS.matcher(commands).find() ? 0 : sleepSeconds(container);
    }

    private static String beforeSleep(Yaml container) {
        var command = command(container);
        var sleep = SLEEP.matcher(command);
        return sleep.find() ? command.substring(0, sleep.start()) : "";
    }

    /** A shutdown that the application's own settings allow to last longer than the termination grace period. */
    public static final Rule SHUTDOWN_EXCEEDS_GRACE_PERIOD = new Rule(
            "shutdown-cut-short",
            Severity.WARNING,
            "The container is killed before its own shutdown timeout ends, so the longest requests and jobs fail in every rollout.",
            "Set terminationGracePeriodSeconds to the preStop sleep plus the shutdown timeout plus a few seconds.",
            "https://kubernetes.io/docs/concepts/workloads/pods/pod-lifecycle/#pod-termination",
            "RollingUpdateScenario",
            WorkloadCheck.of(TerminationRules::shutdownExceedsGracePeriod));

    private static void shutdownExceedsGracePeriod(PodController pods, Manifests manifests, Findings findings) {
        var limit = pods.gracePeriod();
        for (var container : pods.containers()) {
            var delay = delaySeconds(container);
            ShutdownTimeout.of(container, pods)
                    // Other rules report a grace period that leaves no time at all.
                    .filter(timeout -> delay < limit && delay + timeout.seconds() > limit)
                    .ifPresent(timeout -> findings.at(
                            timeout.place(),
                            pods.id(),
                            timeout.setting() + " gives container " + Backends.name(container) + " " + timeout.seconds()
                                    + " s to shut down, and the grace period leaves " + (limit - delay) + " s",
                            "spec: {template: {spec: {terminationGracePeriodSeconds: " + (delay + timeout.seconds() + 5)
                                    + "}}}"));
        }
    }

    /** Whether a container has a preStop hook that does more than sleep. */
    public static boolean doesMoreThanSleep(Yaml container) {
        return container.has("lifecycle", "preStop")
                && !container.has("lifecycle", "preStop", "sleep")
                && !ONLY_SLEEPS.matcher(command(container)).matches();
    }

    /** How long a container's preStop hook sleeps; zero if it does not. */
    public static int sleepSeconds(Yaml container) {
        var command = SLEEP.matcher(command(container));
        return container
                .numberAt("lifecycle", "preStop", "sleep", "seconds")
                .orElseGet(() -> command.find()
                        ? Integer.parseInt(command.group(1)) * (command.group(2).isEmpty() ? 1 : 60)
                        : 0);
    }

    /** The command of a container's preStop hook, as one line. */
    private static String command(Yaml container) {
        return String.join(" ", container.textListAt("lifecycle", "preStop", "exec", "command"));
    }

    /** A stateful workload with terminationGracePeriodSeconds: 0. */
    public static final Rule ZERO_GRACE_PERIOD = new Rule(
            "killed-without-notice",
            Severity.ERROR,
            "Each pod deletion is a crash. A replacement pod can write to the data while the old pod still runs.",
            "Remove terminationGracePeriodSeconds, or set it to the duration of a clean shutdown.",
            "https://kubernetes.io/docs/concepts/workloads/controllers/statefulset/#deployment-and-scaling-guarantees",
            WorkloadCheck.of(TerminationRules::zeroGracePeriod));

    private static void zeroGracePeriod(PodController pods, Manifests manifests, Findings findings) {
        if (pods.kind().equals("StatefulSet") || PodClaims.has(pods)) {
            pods.pod()
                    .matching("0", "terminationGracePeriodSeconds")
                    .ifPresent(seconds -> findings.at(
                            seconds,
                            pods.id(),
                            "the pods are deleted without waiting for their containers to stop",
                            "spec: {template: {spec: {terminationGracePeriodSeconds: 30}}}"));
        }
    }
}
