package aeterna.chaos.cluster.existing;

import aeterna.chaos.cluster.Prober;
import aeterna.chaos.cluster.Prober.Dial;
import aeterna.chaos.cluster.Prober.ProbeResult;
import aeterna.chaos.cluster.existing.Scope.Removal;
import aeterna.chaos.cluster.state.PodStatus;
import aeterna.chaos.model.Degradation;
import aeterna.chaos.model.Mark;
import aeterna.chaos.model.Place;
import aeterna.chaos.model.Problem;
import aeterna.chaos.time.Timekeeper;
import aeterna.chaos.yaml.Yaml;
import java.time.Duration;
import java.util.Collections;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.Predicate;

/**
 * Tests Chaos Mesh on a pod created for that purpose. With a wrong runtime socket, kernel or CNI plugin, a user's pod could stay broken.
 *
 * @param prober connects from the client pods
 */
record ChaosMeshSelfTest(ExistingClusterApi api, Prober prober, Timekeeper time) {
    static final Duration USUALLY = Duration.ofSeconds(10);

    /** The fastest attempt counts, because any single one may be delayed. */
    private static final int TRIES = 3;

    /** A closed port is enough: a refused connection proves a round trip. */
    private static final int CLOSED = 1;

    /** Longer than all tests together can take. */
    private static final Duration LIFETIME = Duration.ofMinutes(6);

    /**
     * Injects and verifies the mechanisms that these faults need.
     *
     * @throws Problem if one does not work
     */
    void carryOut(Set<Removal> removals) throws InterruptedException {
        var mesh = new ChaosMesh(api);
        var name = name();
        var job = job(name, mesh.run());
        try {
            try {
                api.cluster().apply(job);
                test(removals, started(name));
            } finally {
                api.cluster().delete(job);
            }
        } catch (Problem failed) {
            // Chaos Mesh releases a network fault that it could not apply only when the pod is gone.
            try {
                mesh.awaitRemoval(time, any -> true);
            } catch (Problem stuck) {
                stuck.addSuppressed(failed);
                throw new Problem(failed.getMessage() + "\n  " + stuck.getMessage(), stuck.remedy(), stuck);
            }
            throw failed;
        }
    }

    private void test(Set<Removal> removals, PodStatus victim) throws InterruptedException {
        if (removals.contains(Removal.ISOLATE)) {
            requireReachable(victim);
            hit(MeshObject.cutOff(name(), victim), "isolate", "isolate-pod", Optional::isEmpty);
        }
        if (removals.contains(Removal.DELAY) || removals.contains(Removal.DROP)) {
            // Both use netem, and a delay is quicker to verify.
            var late = requireReachable(victim)
                    .plus(Degradation.LATE_POD.latency().multipliedBy(9).dividedBy(10));
            hit(
                    MeshObject.degrade(name(), victim, Degradation.LATE_POD),
                    "slow down",
                    "pod-latency and pod-packet-loss",
                    took -> took.filter(one -> one.compareTo(late) >= 0).isPresent());
        }
        // Last, because the pod does not restart.
        if (removals.contains(Removal.KILL_ABRUPTLY)) {
            new AbruptKill(api, victim).carryOut(time);
        }
    }

    private static String name() {
        return "trial-" + UUID.randomUUID();
    }

    /** The usual connection time. */
    private Duration requireReachable(PodStatus victim) throws InterruptedException {
        // A CNI plugin may need a moment to admit a new pod.
        return time.until(ChaosMesh.APPLYING, ChaosMesh.LOOK, () -> quickest(victim), Optional::isPresent)
                .orElseThrow(() -> new Problem(
                        "the client pods cannot reach " + victim.id() + ", so they cannot observe it",
                        "NetworkPolicies must allow connections within the namespace " + Mark.NAMESPACE + "."));
    }

    /**
     * Injects one network fault and removes it.
     *
     * @param faults the names of the faults that need it
     * @param shows detects the fault from the fastest connection time, which is empty if the target does not respond
     */
    private void hit(MeshObject object, String what, String faults, Predicate<Optional<Duration>> shows)
            throws InterruptedException {
        var mesh = new ChaosMesh(api);
        var victim = object.victim();
        var otherwise = " Alternatively, select faults other than " + faults + ".";
        try {
            mesh.make(object);
            if (!time.until(ChaosMesh.APPLYING, ChaosMesh.LOOK, () -> shows.test(quickest(victim)))) {
                var status = mesh.status(object);
                throw new Problem(
                        "it did not " + what + " " + victim.id() + "; it reports " + status,
                        status.remedy(victim) + otherwise);
            }
        } finally {
            mesh.remove(object);
        }
        if (!time.until(
                ChaosMesh.REMOVAL,
                ChaosMesh.LOOK,
                () -> !mesh.left().contains(object.id()) && !shows.test(quickest(victim)))) {
            throw new Problem(
                    "it did " + what + " " + victim.id() + ", but did not remove the fault",
                    "Ask the cluster owner to check the log of chaos-daemon on " + victim.node() + "." + otherwise);
        }
    }

    /** The fastest connection time from the client pods; empty if there is no response. */
    private Optional<Duration> quickest(PodStatus victim) {
        var attempts = api.cluster().pods(Mark.NAMESPACE, Map.of()).stream()
                .filter(pod -> pod.labels().containsKey(Mark.RUN) && pod.ready() && !pod.terminating())
                .map(pod -> Dial.connect(new Place(pod.node(), pod.uid()), victim.address(), CLOSED))
                .flatMap(attempt -> Collections.nCopies(TRIES, attempt).stream())
                .toList();
        if (attempts.isEmpty()) {
            throw new Problem(
                    "no client pod is Ready to observe " + victim.id(),
                    "See kubectl get pods -n " + Mark.NAMESPACE + ".");
        }
        return prober.reach(attempts).stream()
                .filter(ProbeResult::answered)
                .map(ProbeResult::took)
                .min(Duration::compareTo);
    }

    /** A Job with one idle pod. It copies the client pods' spec, which the cluster is known to admit and schedule. */
    private static String job(String name, Yaml clients) {
        var spec = clients.get("spec").get("template").get("spec");
        var idle = Yaml.parse("test pod", """
            terminationGracePeriodSeconds: 1
            containers: [{name: "%s", command: [sleep, "%d"], args: null, readinessProbe: null}]
            """.formatted(
                        spec.listAt("containers").get(0).get("name").text(), LIFETIME.toSeconds()));
        return """
            apiVersion: batch/v1
            kind: Job
            metadata:
              name: %s
              namespace: %s
            %sspec:
              backoffLimit: 0
              activeDeadlineSeconds: %d
              template:
                spec:
            """.formatted(name, Mark.NAMESPACE, MeshObject.ownedBy(clients), LIFETIME.toSeconds())
                + spec.patched(idle).document().indent(6);
    }

    private PodStatus started(String job) throws InterruptedException {
        return time.until(
                        MeshObject.TIMEOUT,
                        ChaosMesh.LOOK,
                        () -> api.cluster().pods(Mark.NAMESPACE, Map.of()).stream()
                                .filter(pod -> pod.controller().equals(job) && pod.ready())
                                .findFirst(),
                        Optional::isPresent)
                .orElseThrow(() -> new Problem(
                        "the pod of the Job " + job + " did not start",
                        "See kubectl get events -n " + Mark.NAMESPACE + "."));
    }
}
