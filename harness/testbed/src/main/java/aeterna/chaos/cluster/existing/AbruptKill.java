package aeterna.chaos.cluster.existing;

import aeterna.chaos.cluster.state.PodStatus;
import aeterna.chaos.model.Problem;
import aeterna.chaos.time.Timekeeper;
import aeterna.chaos.yaml.Yaml;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;

/** Kills all containers of a pod with Chaos Mesh. The result is verified in the pod's status, not in Chaos Mesh's. */
record AbruptKill(ExistingClusterApi api, PodStatus victim) {
    /** Chaos Mesh selects its targets once, within this time. */
    private static final Duration SELECTION = Duration.ofSeconds(10);

    /** The exit code after SIGKILL. */
    private static final int KILLED = 137;

    /**
     * Returns once the kubelet reports the containers as terminated.
     *
     * @throws Problem when they were not killed
     */
    void carryOut(Timekeeper time) throws InterruptedException {
        var mesh = new ChaosMesh(api);
        var targeted = running();
        var object = MeshObject.kill("kill-" + UUID.randomUUID(), victim, targeted.keySet());
        var asked = time.nanos();
        try {
            mesh.make(object);
            var spared = time.until(
                    MeshObject.TIMEOUT,
                    ChaosMesh.LOOK,
                    () -> spared(targeted),
                    left -> left.isEmpty()
                            || (time.since(asked).compareTo(SELECTION) > 0
                                    && mesh.status(object).selectedNothing()));
            if (!spared.isEmpty()) {
                var status = mesh.status(object);
                throw new Problem(
                        "Chaos Mesh did not kill " + String.join(", ", spared.keySet()) + " of " + victim.id()
                                + "; it reports " + status,
                        status.remedy(victim));
            }
        } finally {
            // Unlike a network fault, a kill that failed does not hold its object back.
            mesh.remove(object);
        }
    }

    /** The containers that run now, by name, with the container runtime's ids. */
    private Map<String, String> running() {
        var running = new TreeMap<String, String>();
        for (var container : containers()) {
            if (container.at("state", "running").isPresent()) {
                running.put(
                        container.get("name").text(),
                        container.get("containerID").text());
            }
        }
        if (running.isEmpty()) {
            throw new Problem(
                    victim.id() + " has no running container", "Run the command again when the stack is steady.");
        }
        return running;
    }

    private List<Yaml> containers() {
        return api.cluster()
                .manifest("v1", "Pod", victim.namespace(), victim.name())
                .filter(pod -> pod.textAt("metadata", "uid").orElse("").equals(victim.uid()))
                .map(pod -> pod.listAt("status", "containerStatuses"))
                .orElse(List.of());
    }

    /** The containers that the kubelet has not reported as killed. A restarted container reports it in {@code lastState}. */
    private Map<String, String> spared(Map<String, String> targeted) {
        var spared = new TreeMap<>(targeted);
        for (var container : containers()) {
            for (var state : List.of("state", "lastState")) {
                container
                        .at(state, "terminated")
                        .filter(end -> end.numberAt("exitCode").orElse(0) == KILLED)
                        .flatMap(end -> end.textAt("containerID"))
                        .ifPresent(spared.values()::remove);
            }
        }
        return spared;
    }
}
