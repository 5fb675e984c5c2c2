package aeterna.chaos.cluster.existing;

import aeterna.chaos.cluster.existing.Scope.Removal;
import aeterna.chaos.cluster.state.PodStatus;
import aeterna.chaos.model.Degradation;
import aeterna.chaos.model.Mark;
import aeterna.chaos.yaml.Yaml;
import java.time.Duration;
import java.util.Collection;
import java.util.List;

/**
 * A Chaos Mesh object that targets one pod.
 *
 * @param victim selected by name only, because other selectors could match more pods
 * @param action the remaining YAML lines of the spec
 * @param longest the {@code duration} after which Chaos Mesh ends the fault
 */
record MeshObject(String kind, String name, PodStatus victim, String action, Duration longest) {
    /** The Chaos Mesh controller's timeout for a node. */
    static final Duration TIMEOUT = Duration.ofSeconds(60);

    /** Slightly above a run's recovery timeout. After it, the pod's network recovers even without the harness. */
    private static final Duration LONGEST_HELD = Duration.ofMinutes(6);

    /** SIGKILL to those containers. */
    static MeshObject kill(String name, PodStatus victim, Collection<String> containers) {
        return new MeshObject(
                ChaosMesh.KILLS,
                name,
                victim,
                "action: container-kill\ncontainerNames: [\"" + String.join("\", \"", containers) + "\"]\n",
                TIMEOUT);
    }

    /** No packet gets in or out. */
    static MeshObject cutOff(String name, PodStatus victim) {
        return network(name, victim, "action: partition\ndirection: both\n");
    }

    /** Degrades egress only. Degrading ingress would require changes to the sending pods. */
    static MeshObject degrade(String name, PodStatus victim, Degradation how) {
        var action = how.latency().isZero()
                ? "action: loss\nloss: {loss: \"" + how.lossPercent() + "\"}\n"
                : "action: delay\ndelay: {latency: " + how.latency().toMillis() + "ms, jitter: "
                        + how.jitter().toMillis() + "ms}\n";
        return network(name, victim, action + "direction: to\n");
    }

    private static MeshObject network(String name, PodStatus victim, String action) {
        return new MeshObject(ChaosMesh.NETWORK, name, victim, action, LONGEST_HELD);
    }

    /** In kubectl's notation. */
    String id() {
        return kind + "/" + name;
    }

    /** A manifest without an owner, for a dry run. */
    static String example(Removal how, PodStatus victim) {
        var name = "dry-run";
        var object = switch (how) {
            case KILL_ABRUPTLY -> kill(name, victim, List.of("any"));
            case ISOLATE -> cutOff(name, victim);
            case DELAY -> degrade(name, victim, Degradation.LATE_POD);
            case DROP -> degrade(name, victim, Degradation.LOSSY_POD);
            default -> throw new IllegalArgumentException("Chaos Mesh does not support " + how);
        };
        return object.manifest("none", "");
    }

    /** The manifest, owned by the run's client Job so that Kubernetes garbage-collects it. */
    String manifest(Yaml job) {
        return manifest(job.textAt("metadata", "labels", Mark.RUN).orElse(""), ownedBy(job));
    }

    /** The {@code ownerReferences} line for a Job. */
    static String ownedBy(Yaml job) {
        var metadata = job.get("metadata");
        return "  ownerReferences: [{apiVersion: batch/v1, kind: Job, name: \""
                + metadata.get("name").text() + "\", uid: \""
                + metadata.get("uid").text() + "\"}]\n";
    }

    private String manifest(String run, String owner) {
        return """
            apiVersion: %s
            kind: %s
            metadata:
              name: %s
              namespace: %s
              labels: {%s: "%s"}
            %sspec:
              mode: all
              selector: {pods: {"%s": ["%s"]}}
              duration: %ds
            """.formatted(
                                ChaosMesh.VERSION,
                                kind,
                                name,
                                Mark.NAMESPACE,
                                Mark.RUN,
                                run,
                                owner,
                                victim.namespace(),
                                victim.name(),
                                longest.toSeconds())
                + action.indent(2);
    }
}
