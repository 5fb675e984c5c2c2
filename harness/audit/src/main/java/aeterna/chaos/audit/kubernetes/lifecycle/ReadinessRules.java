package aeterna.chaos.audit.kubernetes.lifecycle;

import aeterna.chaos.audit.Findings;
import aeterna.chaos.audit.Manifests;
import aeterna.chaos.audit.Rule;
import aeterna.chaos.audit.Severity;
import aeterna.chaos.audit.kubernetes.pods.WorkloadCheck;
import aeterna.chaos.manifest.Backends;
import aeterna.chaos.manifest.ContainerProbe;
import aeterna.chaos.manifest.PodController;
import aeterna.chaos.manifest.StorePods;
import aeterna.chaos.yaml.Yaml;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The rules for how probes detect a pod that cannot serve. */
public final class ReadinessRules {
    private ReadinessRules() {}

    /** A container behind a Service that has no readiness probe. */
    public static final Rule NO_READINESS = new Rule(
            "no-readiness",
            Severity.WARNING,
            "The Service sends requests to pods that are still starting or that hang.",
            "Add a readinessProbe that makes the same kind of request as a client.",
            "https://kubernetes.io/docs/concepts/workloads/pods/pod-lifecycle/#types-of-probe",
            "RollingUpdateScenario",
            WorkloadCheck.includingDaemonSets(ReadinessRules::noReadiness));

    private static void noReadiness(PodController pods, Manifests manifests, Findings findings) {
        var unprobed = Backends.containers(Backends.services(manifests, pods), pods).stream()
                .filter(container -> !container.has("readinessProbe"))
                .toList();
        if (!unprobed.isEmpty()) {
            // The probe of another container may cover the whole pod.
            findings.atMost(
                            Severity.INFO,
                            ContainerProbe.all(pods, "readinessProbe").findAny().isPresent())
                    .at(
                            unprobed.get(0),
                            pods.id(),
                            "container " + unprobed.stream().map(Backends::name).collect(Collectors.joining(", "))
                                    + " is behind a Service and has no readinessProbe");
        }
    }

    /** A readiness probe that always succeeds. */
    public static final Rule ALWAYS_READY = new Rule(
            "always-ready",
            Severity.WARNING,
            "The Service sends requests to pods in any state, because the probe cannot fail.",
            "Use a probe that fails when client requests would fail.",
            "https://kubernetes.io/docs/concepts/workloads/pods/pod-lifecycle/#types-of-probe",
            "AeternaPodLossScenario",
            WorkloadCheck.of(ReadinessRules::alwaysReady));

    private static final Pattern CANNOT_FAIL =
            Pattern.compile("(\\S*/)?((ba|a)?sh -c )?((\\S*/)?true|exit 0|:|(\\S*/)?echo\\b[^|&;]*)");

    private static void alwaysReady(PodController pods, Manifests manifests, Findings findings) {
        ContainerProbe.all(pods, "readinessProbe")
                .filter(probe -> CANNOT_FAIL.matcher(probe.command()).matches())
                .forEach(probe -> findings.at(
                        probe.written(), pods.id(), "the readiness probe '" + probe.command() + "' always succeeds"));
    }

    /** A readiness probe that only opens a TCP connection. */
    public static final Rule TCP_READINESS_PROBE = new Rule(
            "open-port-is-ready",
            Severity.INFO,
            "A process that hangs still accepts connections, so its pod keeps receiving requests.",
            "Use an httpGet or grpc probe, or a command that sends a request.",
            "https://kubernetes.io/docs/concepts/workloads/pods/pod-lifecycle/#probe-check-methods",
            "PostgresPrimaryHungScenario",
            WorkloadCheck.of(ReadinessRules::tcpReadinessProbe));

    private static void tcpReadinessProbe(PodController pods, Manifests manifests, Findings findings) {
        // Peers that wait for each other's answers would never be ready.
        var services = pods.kind().equals("StatefulSet") ? List.<Yaml>of() : Backends.services(manifests, pods);
        for (var container : Backends.containers(services, pods)) {
            container
                    .at("readinessProbe", "tcpSocket")
                    .ifPresent(probe -> findings.at(
                            probe,
                            pods.id(),
                            "container " + Backends.name(container) + " is ready whenever its port is open"));
        }
    }

    /** A readiness probe that needs more than a minute to mark a pod as not ready. */
    public static final Rule SLOW_READINESS_PROBE = new Rule(
            "noticed-late",
            Severity.WARNING,
            "For more than a minute, the Service sends some requests to a pod that does not respond.",
            "Lower periodSeconds or failureThreshold. Their product is the time to detect a failure.",
            "https://kubernetes.io/docs/tasks/configure-pod-container/configure-liveness-readiness-startup-probes/"
                    + "#configure-probes",
            "AeternaPodLossScenario",
            WorkloadCheck.of(ReadinessRules::slowReadinessProbe));

    private static final int MINUTE = 60;

    private static void slowReadinessProbe(PodController pods, Manifests manifests, Findings findings) {
        // With a single voter or replica of a store, the Service has no other pod to use.
        if (pods.replicas() == 1 && StorePods.areStateful(pods)) {
            return;
        }
        // Clients of a quorum that get the members' own addresses choose a member themselves.
        var services = Backends.services(manifests, pods).stream()
                .filter(service -> pods.quorum().isEmpty() || !Backends.isHeadless(service))
                .toList();
        for (var container : Backends.containers(services, pods)) {
            ContainerProbe.of(container, "readinessProbe")
                    .filter(probe -> secondsInService(probe, pods) > MINUTE)
                    .ifPresent(probe -> findings.at(
                            probe.written(),
                            pods.id(),
                            "container " + Backends.name(container) + " stays in the Service for up to "
                                    + secondsInService(probe, pods) + " s after it stops responding"));
        }
    }

    /** A liveness probe that notices the hang ends it too, once the grace period is over. A port or a command may not notice it. */
    private static int secondsInService(ContainerProbe readiness, PodController pods) {
        return ContainerProbe.of(readiness.container(), "livenessProbe")
                .filter(liveness -> liveness.written().has("httpGet") || liveness.asksAs(readiness))
                .map(liveness -> liveness.secondsToFail()
                        + liveness.written()
                                .numberAt("terminationGracePeriodSeconds")
                                .orElse(pods.gracePeriod()))
                .filter(seconds -> seconds < readiness.secondsToFail())
                .orElse(readiness.secondsToFail());
    }

    /** A probe whose timeout is longer than its period. */
    public static final Rule TIMEOUT_OVER_PERIOD = new Rule(
            "timeout-over-period",
            Severity.INFO,
            "A pod that hangs is detected later than the probe's period suggests.",
            "Set timeoutSeconds below periodSeconds.",
            "https://kubernetes.io/docs/tasks/configure-pod-container/configure-liveness-readiness-startup-probes/"
                    + "#configure-probes",
            "PostgresPrimaryHungScenario",
            WorkloadCheck.of(ReadinessRules::timeoutOverPeriod));

    private static void timeoutOverPeriod(PodController pods, Manifests manifests, Findings findings) {
        Stream.of("readinessProbe", "livenessProbe")
                .flatMap(name -> ContainerProbe.all(pods, name))
                .filter(probe -> probe.timeout() > probe.period())
                .forEach(probe -> findings.at(
                        probe.written().at("timeoutSeconds").orElseThrow(),
                        pods.id(),
                        "the probe has a period of " + probe.period() + " s and a timeout of " + probe.timeout()
                                + " s, so " + probe.failures() + " failures can take "
                                + probe.timeout() * probe.failures() + " s"));
    }
}
