package aeterna.chaos.audit.kubernetes.lifecycle;

import aeterna.chaos.audit.Findings;
import aeterna.chaos.audit.Manifests;
import aeterna.chaos.audit.Rule;
import aeterna.chaos.audit.Severity;
import aeterna.chaos.audit.kubernetes.pods.ContainerConfig;
import aeterna.chaos.audit.kubernetes.pods.WorkloadCheck;
import aeterna.chaos.manifest.Backends;
import aeterna.chaos.manifest.Containers;
import aeterna.chaos.manifest.DataStore;
import aeterna.chaos.manifest.PodController;
import aeterna.chaos.yaml.Yaml;
import java.util.regex.Pattern;

/** The rule for the order in which the containers of a pod stop. */
public final class SidecarRules {
    private SidecarRules() {}

    /** A container that stops during the preStop sleep of a container that depends on it. */
    public static final Rule SIDECAR_STOPS_FIRST = new Rule(
            "sidecar-stops-first",
            Severity.WARNING,
            "During a rollout, drain or scale-down, the pod still gets requests, and they fail.",
            "Move the sidecar to initContainers with restartPolicy: Always, so that it stops last. Or give it a longer preStop sleep.",
            "https://kubernetes.io/docs/concepts/workloads/pods/sidecar-containers/#sidecar-containers-and-pod-lifecycle",
            "RollingUpdateScenario",
            WorkloadCheck.of(SidecarRules::sidecarStopsFirst));

    /** Proxies that exist only to carry the database connections of their own pod. */
    private static final Pattern CONNECTOR = Pattern.compile("cloud-?sql-proxy|gce-proxy|alloydb-auth-proxy");

    /** These often declare no port. */
    private static final Pattern POOLER = Pattern.compile("pgbouncer|pgcat|pgpool|odyssey|proxysql|twemproxy");

    private static final Pattern LOOPBACK = Pattern.compile("(?:\\blocalhost|\\b127\\.0\\.0\\.1|\\[::1])(?::(\\d+))?");

    /** Requests do not depend on these. */
    private static final Pattern AUXILIARY =
            Pattern.compile("exporter|metrics|statsd|otel|telemetry|jaeger|zipkin|datadog|fluent|telegraf|reload");

    private static final Pattern OWN_DELAY = Pattern.compile("(?i)sigterm.delay|term_timeout");

    private static void sidecarStopsFirst(PodController pods, Manifests manifests, Findings findings) {
        for (var application : pods.containers()) {
            var serves = TerminationRules.sleepSeconds(application);
            // A store's own proxy is in front of it, and the members of a store address each other.
            if (serves == 0
                    || isAuxiliary(application)
                    || DataStore.of(application).isPresent()) {
                continue;
            }
            var config = new ContainerConfig(application, pods);
            pods.containers().stream()
                    .filter(sidecar -> TerminationRules.sleepSeconds(sidecar) < serves
                            && !mayWait(sidecar)
                            && !isAuxiliary(sidecar)
                            && uses(config, sidecar))
                    .forEach(sidecar -> findings.at(
                            sidecar,
                            pods.id(),
                            "container " + Backends.name(application) + " serves for "
                                    + (serves - TerminationRules.sleepSeconds(sidecar)) + " s after container "
                                    + Backends.name(sidecar) + ", which it uses, is told to stop"));
        }
    }

    /** Whether it has a hook or a setting that delays its shutdown for an unknown time. */
    private static boolean mayWait(Yaml sidecar) {
        var settings = Containers.settings(sidecar);
        return TerminationRules.doesMoreThanSleep(sidecar)
                || OWN_DELAY.matcher(settings).find()
                || TerminationRules.SHUTDOWN_DELAY.matcher(settings).find();
    }

    private static boolean isAuxiliary(Yaml container) {
        return AUXILIARY
                .matcher(Backends.name(container) + " " + Containers.imageName(container))
                .find();
    }

    private static boolean uses(ContainerConfig application, Yaml sidecar) {
        var image = Containers.imageName(sidecar);
        var ports = sidecar.listAt("ports").stream()
                .flatMap(port -> port.textAt("containerPort").stream())
                .toList();
        return CONNECTOR.matcher(image).find()
                || application.all().stream()
                        .flatMap(value -> LOOPBACK.matcher(value.text()).results())
                        .anyMatch(address -> POOLER.matcher(image).find()
                                || (address.group(1) != null && ports.contains(address.group(1))));
    }
}
