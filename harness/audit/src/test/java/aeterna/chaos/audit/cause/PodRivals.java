package aeterna.chaos.audit.cause;

import static aeterna.chaos.audit.cause.Scene.REFUSED;
import static aeterna.chaos.audit.cause.Scene.container;
import static aeterna.chaos.audit.cause.Scene.podSpec;

import aeterna.chaos.model.Diagnostic;
import aeterna.chaos.model.Explanation;
import aeterna.chaos.model.PodState.PodStep;
import aeterna.chaos.model.Undo;
import java.util.TreeSet;

/** The rivals of the causes that keep a pod from running. */
final class PodRivals {
    private static final String LIVENESS =
            container("livenessProbe: {httpGet: {path: /live, port: 8080}, periodSeconds: 2}");
    private static final String KILLING = "Container main failed liveness probe, will be restarted";
    private static final String STUCK = "0 of the 2 pods of the old revision are gone";
    private static final String REDUNDANCY = "redundancyTime";

    private PodRivals() {}

    static void addTo(Rivals rivals) {
        restarts(rivals);
        creation(rivals);
        scheduling(rivals);
        starts(rivals);
        evictions(rivals);
    }

    private static Scene.ScenePod replacement(Scene scene, String... patches) {
        scene.workload("web", 2, patches).pod("web-1").killed();
        return scene.successor("web", "a");
    }

    /** A pod that the fault did not hit. */
    private static Scene.ScenePod bystander(Scene scene) {
        scene.workload("web", 1, LIVENESS).workload("db", 1).pod("db-1").killed();
        return scene.pod("web-1");
    }

    private static Explanation removed(Scene scene, PodStep step, String message) {
        scene.workload("web", 1).pod("web-1").is(1, step, message).is(2, PodStep.DELETED);
        scene.successor("web", "a").starts(1.1, 20);
        return scene.failing(1, 20, REFUSED).outage();
    }

    private static void restarts(Rivals rivals) {
        rivals.add("liveness-restart", "a process that exits by itself", (scene, rival) -> {
            bystander(scene)
                    .restarts(8, 1, "Error")
                    .event(6, "Unhealthy", "Liveness probe failed: HTTP probe failed with statuscode: 503")
                    .event(7, rival ? "BackOff" : "Killing", rival ? "Back-off restarting" : KILLING);
            return scene.broken("noCollateralRestarts");
        });
        rivals.add("killed-while-starting", "a probe with a wrong path", (scene, rival) -> {
            replacement(scene, LIVENESS)
                    .is(0.2, PodStep.UNREADY)
                    .restarts(8, 0, "Completed")
                    .event(
                            6,
                            "Unhealthy",
                            "Liveness probe failed: " + (rival ? "statuscode: 404" : "connection refused"))
                    .event(7, "Killing", KILLING);
            return scene.broken(REDUNDANCY);
        });
        rivals.add("out-of-memory", "another SIGKILL", (scene, rival) -> {
            bystander(scene).restarts(8, 137, rival ? "Error" : "OOMKilled");
            return scene.broken("noCollateralRestarts");
        });
        rivals.add("hung-not-restarted", "a probe that is fast enough", (scene, rival) -> {
            scene.workload("web", 1, rival ? LIVENESS : "")
                    .hits("web-1")
                    .heldUntil(30, new Undo.ThawPods(new TreeSet<>()));
            scene.pod("web-1").is(3, PodStep.UNREADY).is(31, PodStep.READY);
            return scene.failing(0.1, 31, "timeout").outage();
        });
        rivals.add("crash", "the fault's own kill", (scene, rival) -> {
            scene.workload("web", 1)
                    .hits("web-1")
                    .pod("web-1")
                    .restarts(1, rival ? 137 : 2, "Error")
                    .is(20, PodStep.READY);
            return scene.failing(0.1, 20, REFUSED).outage();
        });
        rivals.add("evicted-by-kubelet", "an eviction through the API", (scene, rival) -> {
            return removed(scene, PodStep.ENDED, rival ? "EvictionByEvictionAPI: drain" : "Evicted: low on memory");
        });
        rivals.add("preempted", "a deletion", (scene, rival) -> {
            return removed(scene, PodStep.TERMINATING, rival ? "" : "PreemptionByScheduler: higher priority");
        });
    }

    /** @param once whether a pod is created afterwards, which then starts slowly */
    private static Explanation refused(Scene scene, String message, boolean once) {
        scene.workload("web", 2).pod("web-1").killed();
        scene.add(new Diagnostic.EventSeen(Scene.at(1), "FailedCreate", "ReplicaSet/web-a", message, 1));
        if (once) {
            scene.successor("web", "a").starts(2, 58);
        }
        return scene.broken(REDUNDANCY);
    }

    private static Explanation nodeFails(Scene scene, String kind, double replacedAt) {
        scene.controller(kind, "web", 2).hitsNodes("node-1").heldUntil(55, new Undo.PowerOn(new TreeSet<>()));
        scene.pod("web-1")
                .is(10, PodStep.UNREACHABLE)
                .is(replacedAt, PodStep.TERMINATING)
                .is(replacedAt + 0.1, PodStep.DELETED);
        scene.successor("web", "a").starts(replacedAt + 0.2, 59);
        return scene.broken("rescheduled.web");
    }

    private static void creation(Rivals rivals) {
        rivals.add("quota-exceeded", "a refusal that passed", (scene, rival) -> {
            return refused(scene, "exceeded quota: team, requested: pods=1, used: pods=2", rival);
        });
        rivals.add("webhook-unavailable", "a webhook that denies the pod", (scene, rival) -> {
            return refused(scene, rival ? "admission webhook denied the request" : "failed calling webhook", false);
        });
        rivals.add(
                "not-created",
                "a refusal that passed",
                (scene, rival) -> refused(scene, "violates PodSecurity", rival));
        rivals.add("evicted-late", "a slow start", (scene, rival) -> nodeFails(scene, "Deployment", rival ? 12 : 54));
        rivals.add("stateful-pod-on-lost-node", "a slow start", (scene, rival) -> {
            return nodeFails(scene, "StatefulSet", rival ? 12 : 54);
        });
        rivals.add("slow-termination", "a slow start", (scene, rival) -> {
            var gone = rival ? 1 : 25;
            scene.controller("StatefulSet", "web", 1).hits("web-1").pod("web-1").stops(0.1, gone, 0);
            scene.successor("web", "a").starts(gone + 0.1, 27);
            return scene.failing(0.1, 27, REFUSED).outage();
        });
        rivals.add("paused", "a rollout that was resumed", (scene, rival) -> {
            scene.workload("web", 2, "paused: true").hits("web-1", "web-2");
            if (rival) {
                scene.successor("web", "b").is(0.2, PodStep.UNREADY);
            }
            return scene.stuck(STUCK);
        });
        rivals.add("min-ready", "a pod that is never Ready", (scene, rival) -> {
            scene.workload("web", 2, "minReadySeconds: 60").hits("web-1", "web-2");
            scene.successor("web", "b").is(0.2, PodStep.UNREADY).is(2, rival ? PodStep.UNREADY : PodStep.READY);
            return scene.stuck(STUCK);
        });
        rivals.add("bare-pod", "a pod that hangs", (scene, rival) -> {
            var pod = scene.barePod("web");
            if (rival) {
                pod.is(1, PodStep.UNREADY);
            } else {
                pod.killed();
            }
            return scene.broken(REDUNDANCY);
        });
    }

    /** The rival's message has both refusals. A node that a later filter refused has passed the earlier ones. */
    private static void scheduler(Rivals rivals, String id, String refusal, String rivalsRefusal) {
        rivals.add(id, "'" + rivalsRefusal + "'", (scene, rival) -> {
            var message = "0/6 nodes are available: 3 " + refusal + (rival ? ", 3 " + rivalsRefusal : "") + ".";
            replacement(scene).is(0.2, PodStep.UNSCHEDULABLE, message);
            return scene.broken(REDUNDANCY);
        });
    }

    private static void scheduling(Rivals rivals) {
        var own = "node(s) didn't match pod anti-affinity rules";
        var others = "node(s) didn't satisfy existing pods anti-affinity rules";
        var spread = "node(s) didn't match pod topology spread constraints";
        var cpu = "Insufficient cpu";
        rivals.add("unschedulable-anti-affinity", "the anti-affinity of other pods", (scene, rival) -> {
            var rule =
                    "affinity: {podAntiAffinity: {requiredDuringSchedulingIgnoredDuringExecution: [{topologyKey: zone}]}}";
            replacement(scene, podSpec(rule)).is(0.2, PodStep.UNSCHEDULABLE, rival ? others : own);
            return scene.broken(REDUNDANCY);
        });
        rivals.add("unschedulable-spread", "nodes without the topology's label", (scene, rival) -> {
            replacement(scene).is(0.2, PodStep.UNSCHEDULABLE, spread + (rival ? " (missing required label)" : ""));
            return scene.broken(REDUNDANCY);
        });
        scheduler(rivals, "kept-out", others, own);
        scheduler(rivals, "unschedulable-affinity", "node(s) didn't match pod affinity rules", own);
        scheduler(rivals, "volume-on-lost-node", "node(s) had volume node affinity conflict", spread);
        scheduler(rivals, "unschedulable-resources", cpu, spread);
        scheduler(rivals, "unschedulable-host-port", "node(s) didn't have free ports for the requested pod ports", cpu);
        scheduler(rivals, "pinned", "node(s) didn't match Pod's node affinity/selector", cpu);
        scheduler(rivals, "unschedulable", "node(s) were unschedulable", cpu);
    }

    private static Explanation waits(Scene scene, PodStep step, String message, double until) {
        replacement(scene).is(0.2, step, message).is(until, PodStep.UNREADY).is(55, PodStep.READY);
        return scene.broken(REDUNDANCY);
    }

    private static Explanation readyAt(Scene scene, int initialDelay, double ready) {
        replacement(scene, container("readinessProbe: {initialDelaySeconds: " + initialDelay + "}"))
                .starts(0.2, ready);
        return scene.broken(REDUNDANCY);
    }

    private static void starts(Rivals rivals) {
        rivals.add("image-not-pulled", "one failed pull before a slow start", (scene, rival) -> {
            return waits(scene, PodStep.CANNOT_START, "ErrImagePull: timeout", rival ? 3 : 54);
        });
        rivals.add("cannot-start", "one failed attempt before a slow start", (scene, rival) -> {
            return waits(scene, PodStep.CANNOT_START, "CreateContainerConfigError: no secret", rival ? 3 : 54);
        });
        rivals.add(
                "slow-init",
                "a slow main container",
                (scene, rival) -> waits(scene, PodStep.INITIALIZING, "", rival ? 3 : 54));
        rivals.add(
                "probed-late",
                "a start that outlasts the delay",
                (scene, rival) -> readyAt(scene, rival ? 20 : 50, 51));
        rivals.add("slow-start", "a probe's delay", (scene, rival) -> readyAt(scene, rival ? 50 : 0, 51));
        rivals.add("never-ready", "a slow start", (scene, rival) -> readyAt(scene, 0, rival ? 55 : 99));
        rivals.add("volume-in-use", "a new version that fails for another reason", (scene, rival) -> {
            scene.workload("web", 1, LostDataTest.CLAIM, LostDataTest.MOUNT).hits("web-1");
            scene.object("{apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: data},"
                    + " spec: {accessModes: [ReadWriteOnce]}}");
            scene.pod("web-1").locks(rival ? "/run/own.lock" : "/data/lock");
            scene.successor("web", "b")
                    .is(0.2, PodStep.UNREADY)
                    .restarts(2, 1, "Error")
                    .logs(1, 30, "already in use");
            return scene.stuck(STUCK);
        });
    }

    private static Scene budget(Scene scene, String name) {
        return scene.object("{apiVersion: policy/v1, kind: PodDisruptionBudget, metadata: {name: " + name
                + "}, spec: {minAvailable: 2, selector: {matchLabels: {app: web}}}}");
    }

    private static void evictions(Rivals rivals) {
        var violates = "shop/web-1: Cannot evict pod as it would violate the pod's disruption budget.";
        var uncordon = new Undo.Uncordon(new TreeSet<>());
        rivals.add("budget-blocks", "a replacement that is not Ready", (scene, rival) -> {
            budget(scene.workload("web", rival ? 3 : 2), "web")
                    .hitsNodes("node-1")
                    .heldUntil(41, uncordon);
            if (rival) {
                scene.pod("web-2").ranOn("node-1").stops(0.2, 1, 0);
                scene.successor("web", "a").is(0.3, PodStep.UNREADY);
            }
            return scene.stuck(violates);
        });
        rivals.add("budgets-overlap", "one of the budgets that blocks", (scene, rival) -> {
            budget(budget(scene.workload("web", 2), "one"), "two")
                    .hitsNodes("node-1")
                    .heldUntil(41, uncordon);
            return scene.stuck(rival ? violates : "shop/web-1: This pod has more than one PodDisruptionBudget");
        });
    }
}
