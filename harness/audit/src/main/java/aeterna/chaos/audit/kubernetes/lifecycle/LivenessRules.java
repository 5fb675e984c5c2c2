package aeterna.chaos.audit.kubernetes.lifecycle;

import aeterna.chaos.audit.Findings;
import aeterna.chaos.audit.Manifests;
import aeterna.chaos.audit.Rule;
import aeterna.chaos.audit.Severity;
import aeterna.chaos.audit.kubernetes.admission.AdmissionWebhook;
import aeterna.chaos.audit.kubernetes.pods.WorkloadCheck;
import aeterna.chaos.manifest.Backends;
import aeterna.chaos.manifest.ContainerProbe;
import aeterna.chaos.manifest.ContainerVariable;
import aeterna.chaos.manifest.DataStore;
import aeterna.chaos.manifest.PodController;
import aeterna.chaos.manifest.StorePods;
import aeterna.chaos.yaml.Yaml;
import java.util.Optional;
import java.util.regex.Pattern;

/** The rules for probes that restart containers. */
public final class LivenessRules {
    private LivenessRules() {}

    /** A liveness probe that requests a readiness endpoint, or another one that may check dependencies. */
    public static final Rule LIVENESS_ON_READINESS_ENDPOINT = new Rule(
            "liveness-asks-readiness",
            Severity.WARNING,
            "If the endpoint checks a dependency such as a database, an outage of that dependency restarts all pods.",
            "Use an endpoint that checks only the process, such as /livez or /healthz.",
            "https://kubernetes.io/docs/concepts/workloads/pods/pod-lifecycle/#when-should-you-use-a-readiness-probe",
            "PostgresPrimaryLossScenario",
            WorkloadCheck.of(LivenessRules::livenessOnReadinessEndpoint));

    private static final Pattern READY = Pattern.compile("(?i).*\\b(ready|readyz|readiness)\\b.*");

    /** Spring Boot and Quarkus add a check for each database and broker to these. */
    private static final Pattern ALL_CHECKS = Pattern.compile(".*/(actuator|management|q)/health/?(\\?.*)?");

    private static final Pattern PROCESS_ONLY =
            Pattern.compile("(?i).*(\\b(a?live(z|ness)?|ping|version|metrics)\\b.*|\\.\\w+)|/?");

    private static final Pattern DEPENDENCY = Pattern.compile(
            "(?i)(.*_)?(DB|DATABASE|DATASOURCE|PG|POSTGRES(QL)?|MYSQL|MARIADB|MONGO(DB)?|REDIS|VALKEY|RABBITMQ|AMQP|KAFKA|ELASTICSEARCH)"
                    + "(_.*)?_?(HOST(NAME)?|UR[LI]|DSN|ADDR(ESS)?|SERVER|BROKER)S?");

    private static void livenessOnReadinessEndpoint(PodController pods, Manifests manifests, Findings findings) {
        for (var probe : ContainerProbe.all(pods, "livenessProbe").toList()) {
            var what =
                    "container " + Backends.name(probe.container()) + " is restarted when " + probe.path() + " fails";
            if (READY.matcher(probe.path()).matches()) {
                // The readiness of an admission webhook usually depends only on its own server.
                findings.atMost(Severity.INFO, AdmissionWebhook.isServedBy(pods, manifests))
                        .at(probe.written(), pods.id(), what);
            } else if (ALL_CHECKS.matcher(probe.path()).matches()) {
                findings.atMost(Severity.INFO, dependency(probe, pods).isEmpty())
                        .advising("Use /actuator/health/liveness in Spring Boot, or /q/health/live in Quarkus.", true)
                        .at(probe.written(), pods.id(), what + ", which includes its dependencies by default");
            } else if (asksAsReadiness(probe)) {
                dependency(probe, pods)
                        .ifPresent(variable -> findings.unless(
                                        Optional.of("the path may not check the server in " + variable))
                                .at(probe.written(), pods.id(), what + ", which also decides its readiness"));
            }
        }
    }

    private static boolean asksAsReadiness(ContainerProbe liveness) {
        return !PROCESS_ONLY.matcher(liveness.path()).matches()
                && ContainerProbe.of(liveness.container(), "readinessProbe")
                        .filter(liveness::asksAs)
                        .isPresent();
    }

    /** A variable with the address of a store that the container uses. A store's own variables name itself or its peers. */
    private static Optional<String> dependency(ContainerProbe probe, PodController pods) {
        return pods.config().variables(probe.container()).stream()
                .filter(variable -> variable.value().filter(Yaml::isEmpty).isEmpty())
                .map(ContainerVariable::name)
                .filter(DEPENDENCY.asMatchPredicate())
                .findFirst()
                .filter(any -> DataStore.of(probe.container()).isEmpty());
    }

    /** A liveness probe that makes the same check as the readiness probe and fails no later. */
    public static final Rule LIVENESS_EQUALS_READINESS = new Rule(
            "restarted-at-once",
            Severity.WARNING,
            "An overloaded pod is restarted instead of being taken out of the Service. Its load can then overload the next pod.",
            "Give the livenessProbe a higher failureThreshold than the readinessProbe.",
            "https://kubernetes.io/docs/tasks/configure-pod-container/configure-liveness-readiness-startup-probes/",
            "LoadUnderFailureScenario",
            WorkloadCheck.of(LivenessRules::livenessEqualsReadiness));

    private static void livenessEqualsReadiness(PodController pods, Manifests manifests, Findings findings) {
        pods.containers().stream().filter(LivenessRules::restartsBeforeUnready).forEach(container -> {
            var liveness = ContainerProbe.of(container, "livenessProbe").orElseThrow();
            // The overload can only spread if there are other replicas.
            findings.atMost(
                            Severity.INFO,
                            pods.replicas() < 2 && pods.autoscalers().isEmpty())
                    .at(
                            liveness.written(),
                            pods.id(),
                            "container " + Backends.name(container) + " is restarted after " + liveness.secondsToFail()
                                    + " s of failures, and marked not ready after "
                                    + ContainerProbe.of(container, "readinessProbe")
                                            .orElseThrow()
                                            .secondsToFail() + " s");
        });
    }

    public static boolean restartsBeforeUnready(Yaml container) {
        return ContainerProbe.of(container, "readinessProbe")
                .flatMap(readiness -> ContainerProbe.of(container, "livenessProbe")
                        .filter(probe -> probe.asksAs(readiness) && probe.secondsToFail() <= readiness.secondsToFail()))
                .isPresent();
    }

    /** A liveness probe with failureThreshold: 1. */
    public static final Rule LIVENESS_THRESHOLD_OF_ONE = new Rule(
            "one-slow-answer",
            Severity.WARNING,
            "One slow response restarts the container, so a load peak can become an outage.",
            "Set the failureThreshold of the livenessProbe to 3 or more.",
            "https://kubernetes.io/docs/tasks/configure-pod-container/configure-liveness-readiness-startup-probes/",
            "LoadUnderFailureScenario",
            WorkloadCheck.of(LivenessRules::livenessThresholdOfOne));

    private static void livenessThresholdOfOne(PodController pods, Manifests manifests, Findings findings) {
        ContainerProbe.all(pods, "livenessProbe")
                .filter(probe -> probe.failures() == 1)
                .forEach(probe -> findings.at(
                        probe.written().at("failureThreshold").orElseThrow(),
                        pods.id(),
                        "container " + Backends.name(probe.container())
                                + " is restarted after one response that takes longer than " + probe.timeout() + " s"));
    }

    /** A probe that restarts a container which needs more than 10 seconds to start. */
    public static final Rule SHORT_STARTUP_ALLOWANCE = new Rule(
            "killed-at-start",
            Severity.WARNING,
            "On a busy node, for example after a failure, the container can be restarted repeatedly before it finishes starting.",
            "Use a startupProbe whose failureThreshold x periodSeconds covers the slowest start.",
            "https://kubernetes.io/docs/concepts/workloads/pods/pod-lifecycle/#when-should-you-use-a-startup-probe",
            "AeternaPodLossScenario",
            WorkloadCheck.of(LivenessRules::shortStartupAllowance));

    /** In seconds. A start that normally takes one second takes several on a busy node. */
    private static final int SHORT_STARTUP = 10;

    private static void shortStartupAllowance(PodController pods, Manifests manifests, Findings findings) {
        ContainerProbe.limitingStart(pods)
                .filter(probe -> probe.startTime() <= SHORT_STARTUP)
                .forEach(probe -> findings.at(
                        probe.written(),
                        pods.id(),
                        "container " + Backends.name(probe.container()) + " is restarted if it does not respond within "
                                + probe.startTime() + " s of its start"));
    }

    /** A probe that gives a data store 30 seconds or less to start. */
    public static final Rule SHORT_STORE_STARTUP_ALLOWANCE = new Rule(
            "killed-in-recovery",
            Severity.WARNING,
            "After a crash, the store replays its log before it responds. If that takes longer, the probe restarts it and"
                    + " recovery never finishes.",
            "Add a startupProbe that allows several minutes, such as failureThreshold: 60 with periodSeconds: 5.",
            "https://kubernetes.io/docs/tasks/configure-pod-container/configure-liveness-readiness-startup-probes/"
                    + "#define-startup-probes",
            "PostgresPrimaryLossScenario",
            WorkloadCheck.of(LivenessRules::shortStoreStartupAllowance));

    /** The seconds that Kubernetes' default probe settings allow. */
    private static final int DEFAULT_STARTUP = 30;

    private static void shortStoreStartupAllowance(PodController pods, Manifests manifests, Findings findings) {
        ContainerProbe.limitingStart(pods)
                .filter(probe -> StorePods.keepsData(probe.container()) && probe.startTime() <= DEFAULT_STARTUP)
                .forEach(probe -> findings.at(
                        probe.written(),
                        pods.id(),
                        "container " + Backends.name(probe.container()) + " has " + probe.startTime()
                                + " s for crash recovery"));
    }
}
