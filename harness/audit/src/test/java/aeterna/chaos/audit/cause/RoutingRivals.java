package aeterna.chaos.audit.cause;

import static aeterna.chaos.audit.cause.Scene.REFUSED;
import static aeterna.chaos.audit.cause.Scene.container;
import static aeterna.chaos.audit.cause.Scene.podSpec;

import aeterna.chaos.model.Diagnostic;
import aeterna.chaos.model.Explanation;
import aeterna.chaos.model.PodState.PodStep;
import aeterna.chaos.model.Undo;
import java.time.Duration;
import java.util.List;
import java.util.TreeSet;

/** The rivals of the causes that lie in a Service, its endpoints or its callers. */
final class RoutingRivals {
    private static final String UNAVAILABLE = "HTTP 503";
    private static final String NO_PROBE = container("readinessProbe: null");
    private static final String HOOK = container("lifecycle: {preStop: {sleep: {seconds: 5}}}");

    private RoutingRivals() {}

    static void addTo(Rivals rivals) {
        emptyService(rivals);
        badEndpoints(rivals);
        shutdowns(rivals);
        callers(rivals);
    }

    private static Explanation bothStop(Scene scene, String revision) {
        scene.hits("web-1", "web-2").pod("web-1").stops(0.1, 1, 0);
        scene.pod("web-2").stops(0.1, 1, 0);
        scene.successor("web", revision).starts(1, 20);
        return scene.failing(0.2, 20, REFUSED).outage();
    }

    /** @param evicted whether a drain evicts both pods. Otherwise they are deleted, which no budget prevents */
    private static Explanation bothLeave(Scene scene, boolean evicted) {
        scene.workload("web", 2).pod("web-2").ranOn("node-1");
        if (evicted) {
            scene.hitsNodes("node-1").heldUntil(30, new Undo.Uncordon(new TreeSet<>()));
        }
        return bothStop(scene, "a");
    }

    private static Explanation nodesFail(Scene scene, String ofSecondPod) {
        scene.workload("web", 2).pod("web-2").ranOn(ofSecondPod);
        scene.hitsNodes("node-1", ofSecondPod).heldUntil(40, new Undo.PowerOn(new TreeSet<>()));
        return scene.failing(0.1, 45, "timeout").outage();
    }

    private static Scene budget(Scene scene, String spec) {
        return scene.object(
                "{apiVersion: policy/v1, kind: PodDisruptionBudget, metadata: {name: front}, spec: {" + spec + "}}");
    }

    private static Scene service(Scene scene, String name, String spec) {
        return scene.object("{apiVersion: v1, kind: Service, metadata: {name: %s}, spec: {%s, ports: [{port: 8080}]}}"
                .formatted(name, spec));
    }

    private static void emptyService(Rivals rivals) {
        rivals.add("recreate", "pods that were deleted", (scene, rival) -> {
            return bothStop(scene.workload("web", 2, "strategy: {type: Recreate}"), rival ? "a" : "b");
        });
        rivals.add("max-unavailable", "pods that were deleted during a careful rollout", (scene, rival) -> {
            scene.workload("web", 2, "strategy: {rollingUpdate: {maxUnavailable: " + (rival ? 0 : 2) + "}}");
            return bothStop(scene, "b");
        });
        rivals.add("single-replica", "a wait for the predecessor's lease", (scene, rival) -> {
            scene.workload("web", 1).pod("web-1").killed();
            scene.successor("web", "a").starts(0.2, 20).logs(1, 19, rival ? "waiting for the lock" : "loading");
            return scene.failing(0.1, 20, REFUSED).outage();
        });
        rivals.add(
                "one-node", "two nodes that failed", (scene, rival) -> nodesFail(scene, rival ? "node-2" : "node-1"));
        rivals.add(
                "one-zone", "two zones that failed", (scene, rival) -> nodesFail(scene, rival ? "node-3" : "node-2"));
        rivals.add("no-budget", "pods that were deleted", (scene, rival) -> bothLeave(scene, !rival));
        rivals.add("budget-too-loose", "pods that were deleted", (scene, rival) -> {
            return bothLeave(budget(scene, "maxUnavailable: 2, selector: {matchLabels: {app: web}}"), !rival);
        });
        rivals.add("budget-selects-nothing", "the budget of another workload", (scene, rival) -> {
            budget(
                    scene.workload("db", 1),
                    "minAvailable: 1, selector: {matchLabels: {app: " + (rival ? "db" : "www") + "}}");
            return bothLeave(scene, true);
        });
        rivals.add("readiness-too-strict", "a probe that fails with the requests", (scene, rival) -> {
            scene.workload("web", 1)
                    .workload("db", 1)
                    .calls("web", "db")
                    .pod("db-1")
                    .killed();
            scene.successor("db", "a").starts(0.2, 20);
            scene.pod("web-1").is(3, PodStep.UNREADY).is(21, PodStep.READY);
            return scene.failing(rival ? 0.1 : 3.1, 21, UNAVAILABLE).outage();
        });
        rivals.add("service-selects-one-pod", "a role that no pod took over", (scene, rival) -> {
            scene.controller("StatefulSet", "web", 2).pod("web-2").unselected();
            var label = rival ? "role: primary" : "statefulset.kubernetes.io/pod-name: web-1";
            service(scene, "web", "selector: {app: web, " + label + "}")
                    .pod("web-1")
                    .killed();
            scene.successor("web", "a").starts(0.2, 20);
            return scene.failing(0.1, 20, REFUSED).outage();
        });
        rivals.add("service-selects-other-pods", "failures that began before those pods joined", (scene, rival) -> {
            scene.workload("web", 2).stranger("web", "Job/migrate").starts(0.1, rival ? 9 : 1);
            return scene.failing(1.2, 50, REFUSED).broken("errorRate");
        });
        rivals.add("service-misses-pods", "a role label that is set late", (scene, rival) -> {
            scene.workload("web", 1).hits("web-1").pod("web-1").stops(2.1, 3, 0);
            scene.successor("web", rival ? "a" : "b").unselected().starts(0.1, 2);
            return scene.failing(2.2, 60, REFUSED).outage();
        });
    }

    /** A rolling update in which each new pod is Ready after a second. */
    static Scene rolls(Scene scene, String name, double stopping, int code) {
        for (var i = 1; i <= 2; i++) {
            scene.hits(name + "-" + i).successor(name, "b").starts(3 * i - 2.9, 3 * i - 2);
            scene.pod(name + "-" + i).stops(3 * i - 1.9, 3 * i - 1.9 + stopping, code);
        }
        return scene;
    }

    /** One of two pods is disturbed for 30 s. */
    private static Explanation disturbed(Scene scene, Undo fault, boolean leavesService) {
        scene.workload(
                        "web",
                        2,
                        container("readinessProbe: {httpGet: null, tcpSocket: {port: 8080}, periodSeconds: 8}"))
                .hits("web-1")
                .heldUntil(30, fault);
        if (leavesService) {
            scene.pod("web-1").is(22, PodStep.UNREADY).is(31, PodStep.READY);
        }
        return scene.failing(0.1, leavesService ? 22 : 30, "timeout").outage();
    }

    private static void badEndpoints(Rivals rivals) {
        var freeze = new Undo.ThawPods(new TreeSet<>());
        rivals.add("no-readiness-probe", "a caller that recovers late", (scene, rival) -> {
            var pod = rolls(scene.workload("web", 2).workload("db", 2, NO_PROBE).calls("web", "db"), "db", 2, 0)
                    .latest()
                    .listensNowhere(5);
            (rival ? pod.listens(7) : pod.listensNowhere(17)).logs(19.5, 19.5, "serving");
            return scene.failing(1.2, 20, UNAVAILABLE).outage();
        });
        rivals.add("ready-too-early", "a dependency that restarted too", (scene, rival) -> {
            rolls(scene.workload("web", 2).workload("db", 2).calls("web", "db"), "web", 1, 0);
            var fresh = scene.latest();
            if (rival) {
                scene.pod("db-1").killed();
                scene.successor("db", "a").starts(0.2, 2);
            }
            return scene.failingAt(fresh, scene.pod("web-2"), 1.1, 20, UNAVAILABLE)
                    .outage();
        });
        rivals.add("ready-but-failing", "old pods that fail", (scene, rival) -> {
            scene.workload("web", 2).pod("web-1").killed();
            var fresh = scene.successor("web", "a").starts(0.2, 2);
            return scene.failingAt(
                            rival ? scene.pod("web-2") : fresh, rival ? fresh : scene.pod("web-2"), 2, 60, "timeout")
                    .outage();
        });
        rivals.add("pinned-connection", "a caller that uses every pod", (scene, rival) -> {
            scene.workload("web", 1)
                    .workload("db", 2)
                    .calls("web", "db")
                    .hits("db-1")
                    .heldUntil(30, freeze);
            scene.add(new Diagnostic.PodsUnused(Scene.at(-1), rival ? List.of() : List.of("shop/db-2")));
            return scene.failing(0.1, 30, "HTTP 504").outage();
        });
        rivals.add(
                "readiness-too-slow", "a probe that never fails", (scene, rival) -> disturbed(scene, freeze, !rival));
        rivals.add(
                "readiness-too-shallow", "a probe that fails late", (scene, rival) -> disturbed(scene, freeze, rival));
        rivals.add("unreachable-endpoint", "a probe that fails late", (scene, rival) -> {
            return disturbed(scene, new Undo.ClearTraffic("tag"), rival);
        });
        rivals.add("unready-published", "a Service without any Ready pod", (scene, rival) -> {
            service(scene.workload("web", 1), "web", "selector: {app: web}, publishNotReadyAddresses: true");
            if (rival) {
                scene.pod("web-1").killed();
            }
            scene.successor("web", rival ? "a" : "b").published().starts(0.2, 20);
            return scene.failing(0.5, 20, REFUSED).outage();
        });
        rivals.add("local-traffic-only", "a failure despite a pod on the caller's node", (scene, rival) -> {
            scene.workload("web", 1)
                    .workload("db", 2)
                    .calls("web", "db")
                    .pod("db-1")
                    .killed();
            service(scene, "db", "selector: {app: db}, internalTrafficPolicy: Local");
            scene.successor("db", "a").on(rival ? "node-1" : "node-6").starts(0.2, 2);
            return scene.failing(0.1, 60, UNAVAILABLE).outage();
        });
        rivals.add("node-not-detected", "a client that fails over by itself", (scene, rival) -> {
            scene.workload("web", 2).hitsNodes("node-1").heldUntil(55, new Undo.PowerOn(new TreeSet<>()));
            scene.pod("web-1").is(30, PodStep.UNREACHABLE);
            return scene.failing(0.1, rival ? 10 : 30.5, "timeout").outage();
        });
    }

    /** Two pods are killed after a grace period of 10 s. Each loses a request that was sent that long before. */
    private static Explanation killed(Scene scene, double requestAge, boolean ignoresSignal) {
        rolls(scene.workload("web", 2, HOOK, podSpec("terminationGracePeriodSeconds: 10")), "web", 10.5, 137)
                .latest()
                .ignoresItsSignal(ignoresSignal);
        return scene.failsInFlight(11.1 - requestAge, 11.1)
                .failsInFlight(14.1 - requestAge, 14.1)
                .broken("errorRate");
    }

    private static void shutdowns(Rivals rivals) {
        rivals.add("no-prestop", "an exit with requests in flight", (scene, rival) -> {
            rolls(scene.workload("web", 2), "web", 0.5, 0);
            return (rival ? scene.failsInFlight(0.2, 1.2) : scene.failing(1.1, 1.6, REFUSED)).broken("errorRate");
        });
        rivals.add("prestop-failed", "a hook that fails after its delay", (scene, rival) -> {
            rolls(scene.workload("web", 2, container("lifecycle: {preStop: {exec: {command: [drain]}}}")), "web", 9, 0);
            var at = rival ? 9 : 1.1;
            scene.pod("web-1").event(at, "FailedPreStopHook", "PreStopHook failed");
            return scene.failing(at, at + 0.5, REFUSED).broken("errorRate");
        });
        rivals.add("grace-period-too-short", "a process that keeps taking requests", (scene, rival) -> {
            return killed(scene, rival ? 1 : 8, false);
        });
        rivals.add("stop-signal-ignored", "a process that drains for long", (scene, rival) -> killed(scene, 1, !rival));
        rivals.add("requests-cut-off", "errors before the exit", (scene, rival) -> {
            var at = rival ? 2 : 6.2;
            return rolls(scene.workload("web", 2, HOOK), "web", 5.5, 0)
                    .failing(at, at + 0.4, "Connection reset")
                    .broken("errorRate");
        });
    }

    private static Scene dependencyIsReplaced(Scene scene) {
        scene.workload("web", 1)
                .workload("db", 1)
                .calls("web", "db")
                .pod("db-1")
                .killed();
        scene.successor("db", "a").starts(0.2, 2);
        return scene.failing(0.1, 60, "timeout");
    }

    private static void callers(Rivals rivals) {
        rivals.add("injected-latency", "a slowdown that outlasts the delay", (scene, rival) -> {
            return scene.workload("web", 2).delaying(0.6, rival ? 60 : 30).slowerThan(Duration.ofMillis(500));
        });
        rivals.add("jobs-abandoned", "workers that finish no job any more", (scene, rival) -> {
            scene.workload("web", 1)
                    .workload("db", 1)
                    .workload("worker", 2)
                    .calls("web", "db")
                    .calls("worker", "db");
            scene.pod("worker-1").killed();
            return scene.unfinished(-2, rival ? 60 : 0);
        });
        rivals.add("needs-dependency", "a caller that fails after the fault", (scene, rival) -> {
            scene.workload("web", 1).workload("db", 1).calls("web", "db").hits("web-1", "db-1");
            return scene.heldUntil(20, new Undo.ClearTraffic("tag"))
                    .failing(rival ? 20 : 0.1, rival ? 50 : 20, UNAVAILABLE)
                    .outage();
        });
        rivals.add("bound-to-one-pod", "a caller that fails while that pod runs", (scene, rival) -> {
            scene.workload("web", 1, container("env: [{name: DB, value: 'db-1.db:8080'}]"))
                    .controller("StatefulSet", "db", 3)
                    .calls("web", "db");
            var pod = rival ? "db-2" : "db-1";
            scene.hits(pod).pod(pod).restarts(0.2, 137, "Error").is(20, PodStep.READY);
            return scene.failing(0.2, 20, UNAVAILABLE).outage();
        });
        rivals.add("half-open-connections", "a few idle connections of a pool that reconnected", (scene, rival) -> {
            return dependencyIsReplaced(scene)
                    .add(new Diagnostic.HalfOpenConnections(
                            Scene.at(60), "shop/web-1", "shop/db-1", "10.42.1.2:5432", 3, rival ? 7 : 0))
                    .outage();
        });
        rivals.add(
                "application-not-recovered", "a dependency that is Ready and answers with errors", (scene, rival) -> {
                    dependencyIsReplaced(scene).latest().listens(30, rival ? new String[] {"web-1"} : new String[0]);
                    scene.pod("web-1").logs(0.2, 59, "ERROR db failed");
                    return scene.outage();
                });
    }
}
