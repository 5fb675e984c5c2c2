package aeterna.chaos.cluster.existing;

import aeterna.chaos.cluster.PodStatus;
import aeterna.chaos.cluster.existing.Scope.Removal;
import aeterna.chaos.model.Degradation;
import aeterna.chaos.model.Mark;
import aeterna.chaos.yaml.Yaml;
import java.time.Duration;
import java.util.Collection;
import java.util.List;

/**
 * What Chaos Mesh is told to do to one pod.
 *
 * @param kind and name are the object's
 * @param victim hit by its name alone: other selectors could match more
 * @param action the rest of its specification, in YAML's lines
 * @param longest when it ends by itself
 */
record MeshObject(String kind, String name, PodStatus victim, String action, Duration longest) {
    /** Its controller gives a node that long to answer. */
    static final Duration PATIENCE = Duration.ofSeconds(60);

    /** A little more than a run waits for its clients; after that the pod's network is whole again without us. */
    private static final Duration LONGEST_HELD = Duration.ofMinutes(6);

    /** SIGKILL to those containers. */
    static MeshObject kill(String name, PodStatus victim, Collection<String> containers) {
        return new MeshObject(
                ChaosMesh.KILLS,
                name,
                victim,
                "action: container-kill\ncontainerNames: [\"" + String.join("\", \"", containers) + "\"]\n",
                PATIENCE);
    }

    /** No packet gets in or out. */
    static MeshObject cutOff(String name, PodStatus victim) {
        return network(name, victim, "action: partition\ndirection: both\n");
    }

    /** What the pod sends is late or lossy: what it gets could only be so where others send it. */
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

    /** As kubectl has it. */
    String id() {
        return kind + "/" + name;
    }

    /** For a look at whether the API server would take such objects for that pod: they belong to no run. */
    static String example(Removal how, PodStatus victim) {
        var name = "dry-run";
        var object =
                switch (how) {
                    case KILL_ABRUPTLY -> kill(name, victim, List.of("any"));
                    case ISOLATE -> cutOff(name, victim);
                    case DELAY -> degrade(name, victim, Degradation.LATE_POD);
                    case DROP -> degrade(name, victim, Degradation.LOSSY_POD);
                    default -> throw new IllegalArgumentException("Chaos Mesh does not support " + how);
                };
        return object.manifest("none", "");
    }

    /** Bound to the Job of a run's clients, with which Kubernetes removes it. */
    String manifest(Yaml job) {
        return manifest(job.textAt("metadata", "labels", Mark.RUN).orElse(""), ownedBy(job));
    }

    /** Said in the metadata of what belongs to a Job. */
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
