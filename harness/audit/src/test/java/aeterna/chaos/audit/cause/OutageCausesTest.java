package aeterna.chaos.audit.cause;

import static aeterna.chaos.audit.cause.Expected.cause;
import static aeterna.chaos.audit.cause.Expected.noCause;
import static aeterna.chaos.audit.cause.Scene.REFUSED;
import static aeterna.chaos.audit.cause.Scene.container;
import static aeterna.chaos.audit.cause.Scene.podSpec;
import static org.assertj.core.api.Assertions.assertThat;

import aeterna.chaos.model.Diagnostic;
import aeterna.chaos.model.Entry;
import aeterna.chaos.model.Explanation;
import aeterna.chaos.model.PodState.PodStep;
import aeterna.chaos.model.Undo;
import aeterna.chaos.model.Wait;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The causes of failed requests. */
class OutageCausesTest {
    private static final String UNAVAILABLE = "HTTP 503";
    private static final String NO_PROBE = container("readinessProbe: null");

    private final Scene scene = new Scene();

    private static Undo powerOn(String... nodes) {
        return new Undo.PowerOn(new TreeSet<>(List.of(nodes)));
    }

    private Scene allStopFirst() {
        scene.hits("web-1", "web-2").pod("web-1").stops(0.1, 1, 0);
        scene.pod("web-2").stops(0.1, 1, 0);
        scene.successor("web", "b").starts(1, 20);
        return scene.failing(0.2, 20, REFUSED);
    }

    private Scene rolls(String name, double stopping, int code) {
        return RoutingRivals.rolls(scene, name, stopping, code);
    }

    @Test
    void recreate() {
        scene.workload("web", 2, "strategy: {type: Recreate}");
        var found = allStopFirst().outage();
        cause(found, "recreate", "web")
                .patches("Deployment shop/web [{'op':'replace','path':'/spec/strategy/type','value':'RollingUpdate'}]");
        assertThat(found.events())
                .extracting(Explanation.Milestone::text)
                .containsSubsequence(
                        "both pods of web stopped, so Service web had no endpoints",
                        "the first new pod of web was Ready");
    }

    @Test
    void recreateIsNoCauseWithoutARollout() {
        scene.workload("web", 1, "strategy: {type: Recreate}").pod("web-1").killed();
        scene.successor("web", "a").starts(0.2, 20);
        cause(scene.failing(0.1, 20, REFUSED).outage(), "single-replica", "web").patches("'/spec/replicas','value':2");
    }

    @Test
    void maxUnavailable() {
        scene.workload("web", 2, "strategy: {rollingUpdate: {maxUnavailable: 100%}}");
        cause(allStopFirst().outage(), "max-unavailable", "web").advises();
    }

    @Test
    void aSingleWriterGetsNoSecondReplica() {
        scene.workload("web", 1).writing().pod("web-1").killed();
        scene.successor("web", "a").starts(0.2, 20);
        cause(scene.failing(0.1, 20, REFUSED).outage(), "single-replica", "web").noPatch();
    }

    @Test
    void anAutoscalerOwnsTheReplicaCount() {
        scene.workload("web", 1).pod("web-1").killed();
        scene.object(
                "{apiVersion: autoscaling/v2, kind: HorizontalPodAutoscaler, metadata: {name: web}, spec: {minReplicas: 1,"
                        + " maxReplicas: 5, scaleTargetRef: {apiVersion: apps/v1, kind: Deployment, name: web}}}");
        scene.successor("web", "a").starts(0.2, 20);
        cause(scene.failing(0.1, 20, REFUSED).outage(), "single-replica", "web").advises();
    }

    @Test
    void aDependencyThatNoClientReachesIsNoCause() {
        scene.workload("web", 2).workload("reports", 1).pod("reports-1").killed();
        scene.successor("reports", "a").starts(0.2, 20);
        noCause(scene.failing(0.1, 20, UNAVAILABLE).outage());
    }

    @Test
    void aDependencyExplainsItsCallersReadiness() {
        scene.workload("web", 1)
                .workload("db", 1)
                .calls("web", "db")
                .pod("db-1")
                .killed();
        scene.successor("db", "a").starts(0.2, 20);
        scene.pod("web-1").is(3, PodStep.UNREADY).is(21, PodStep.READY);
        cause(scene.failing(0.1, 21, UNAVAILABLE).outage(), "single-replica", "db")
                .patches("Deployment shop/db");
    }

    @Test
    void aReadinessProbeChecksADependencyThatRequestsDoNotNeed() {
        scene.workload("web", 1)
                .workload("db", 1)
                .calls("web", "db")
                .pod("db-1")
                .killed();
        scene.successor("db", "a").starts(0.2, 20);
        scene.pod("web-1").is(3, PodStep.UNREADY).is(21, PodStep.READY);
        cause(scene.failing(3.1, 21, REFUSED).outage(), "readiness-too-strict", "web")
                .advises();
    }

    @Test
    void aReadinessProbePassesTooEarly() {
        scene.workload("web", 2, container("readinessProbe: {httpGet: null, tcpSocket: {port: 8080}}"));
        noCause(rolls("web", 1, 0).failing(1.1, 20, UNAVAILABLE).outage());

        scene.failingAt(scene.latest(), scene.pod("web-2"), 1.1, 20, UNAVAILABLE);
        cause(scene.outage(), "ready-too-early", "web").advises();

        noCause(scene.failingAt(scene.pod("web-2"), scene.latest(), 1.1, 20, UNAVAILABLE)
                .outage());
    }

    @Test
    void aDependencyWithoutAProbeIsNoCauseIfItsCallerNeverRecovers() {
        scene.workload("web", 2)
                .workload("db", 2, NO_PROBE)
                .calls("web", "db")
                .pod("web-1")
                .logs(1.2, 59, "broken pipe");
        rolls("db", 0.1, 0).latest().listens(30);
        var found = scene.failing(1.2, 60, UNAVAILABLE).outage();
        cause(found, "application-not-recovered", "web").noPatch();
        assertThat(found.logLines()).containsExactly("web-1, 50 times: broken pipe");
    }

    @Test
    void aDependencyWithoutAProbeRefusesItsCaller() {
        scene.workload("web", 2).workload("db", 2, NO_PROBE).calls("web", "db");
        rolls("db", 2, 0).latest().listensNowhere(6).listensNowhere(18);
        cause(scene.failing(1.2, 20, UNAVAILABLE).outage(), "no-readiness-probe", "db")
                .patches("tcpSocket");
    }

    @Test
    void aLineInTheDependencysLogDoesNotBlameItsProbe() {
        scene.workload("web", 2).workload("db", 2).calls("web", "db");
        rolls("db", 2, 0).latest().logs(39.5, 39.5, "accepted the first connection");
        noCause(scene.failing(1.2, 40, UNAVAILABLE).outage());

        scene.latest().listens(10);
        cause(scene.outage(), "application-not-recovered", "web");
    }

    @Test
    void aProbeCannotHelpTheOnlyPodAfterACrash() {
        scene.workload("web", 1, NO_PROBE).pod("web-1").killed();
        scene.successor("web", "a").starts(0.2, 1);
        cause(scene.failing(0.1, 20, REFUSED).outage(), "single-replica", "web").patches("'/spec/replicas'");
    }

    @Test
    void aSecondPodWouldWaitForTheLeaseToo() {
        scene.workload("web", 1).pod("web-1").killed();
        scene.successor("web", "a").starts(0.2, 20).logs(1, 19, "waiting for the lease of the previous owner");
        var found = scene.failing(0.1, 20, REFUSED).outage();
        assertThat(found.fix()).isEmpty();
        assertThat(found.logLines()).singleElement().asString().contains("waiting for the lease");

        scene.add(new Entry.LockSeen(Scene.at(-1), "web", "web-1_a", Duration.ofSeconds(19)))
                .add(new Entry.LockSeen(Scene.at(19), "web", "web-new1_b", Duration.ofSeconds(19)));
        cause(scene.outage(), "no-leader", "web for 19 s").advises();
    }

    @Test
    void onlyTheStartUpLineBeforeAWaitIsShown() {
        scene.workload("web", 1).pod("web-1").killed();
        scene.successor("web", "a")
                .starts(0.2, 20)
                .logs(0.8, 0.8, "version 3")
                .logs(0.9, 0.9, "WARN no cache")
                .logs(1, 1, "replaying the journal")
                .logs(19.5, 19.5, "listening");

        assertThat(scene.failing(0.1, 20, REFUSED).outage().logLines())
                .containsExactly("web-new1: WARN no cache", "web-new1: replaying the journal");
    }

    @Test
    void aHookThatStopsTheServerIsNoDelay() {
        scene.workload("web", 2, Scene.container("lifecycle: {preStop: {exec: {command: [nginx, -s, quit]}}}"));
        cause(rolls("web", 0.5, 0).failing(1.1, 1.6, REFUSED).broken("errorRate"), "no-prestop", "web")
                .advises();
    }

    @Test
    void aHookOfUnknownLengthThatTookLongIsNotBlamed() {
        scene.workload("web", 2, Scene.container("lifecycle: {preStop: {exec: {command: [drain]}}}"));
        noCause(rolls("web", 9, 0).failing(1.1, 1.6, UNAVAILABLE).broken("errorRate"));
    }

    @Test
    void aProbeOfAnotherPortNeedsNoLongerStart() {
        scene.workload("web", 2, Scene.container("livenessProbe: {tcpSocket: {port: 9}}"))
                .pod("web-1")
                .killed();
        scene.successor("web", "a")
                .is(0.2, PodStep.UNREADY)
                .listens(5)
                .restarts(8, 0, "Completed")
                .event(6, "Unhealthy", "Liveness probe failed: dial tcp 10.0.0.1:9: connect: connection refused")
                .event(7, "Killing", "Container main failed liveness probe, will be restarted");
        var found = scene.broken("redundancyTime");

        cause(found, "liveness-restart", "10.0.0.1:9");
        assertThat(found.fix()).isEmpty();
    }

    /** After a rollout, requests time out for 44 s. */
    private Scene timesOutAfterRollout() {
        scene.workload("web", 2);
        rolls("web", 0.5, 0);
        for (var tenth = 60; tenth < 500; tenth++) {
            scene.failsInFlight(tenth / 10.0, tenth / 10.0 + 2.5);
        }
        return scene.failing(1.1, 1.6, REFUSED);
    }

    @Test
    void newPodsAreNotBlamedForTimeoutsOnASaturatedHost() {
        timesOutAfterRollout().failingAt(scene.latest(), scene.latest(), 1.1, 1.6, REFUSED);
        cause(scene.broken("recoveryTime"), "ready-too-early", "web");
        noCause(scene.add(new Entry.Saturated(Scene.at(5), Scene.at(55))).broken("recoveryTime"));
    }

    @Test
    void newPodsAreNotBlamedForTheErrorRepliesOfAnOverload() {
        timesOutAfterRollout().add(new Entry.Saturated(Scene.at(5), Scene.at(55)));
        noCause(scene.failing(30, 33, UNAVAILABLE).broken("recoveryTime"));
    }

    @Test
    void anOverloadDoesNotHideErrorsThatBreakThePromiseByThemselves() {
        timesOutAfterRollout().add(new Entry.Saturated(Scene.at(5), Scene.at(55)));
        scene.successor("web", "b").starts(0.1, 1).stops(40, 40.5, 0);
        cause(scene.failing(40, 40.5, REFUSED).broken("recoveryTime"), "no-prestop", "explains only the others");
    }

    @Test
    void podsStopWhileTheyAreStillRoutedTo() {
        scene.workload("web", 2);
        cause(
                        rolls("web", 0.5, 0)
                                .failing(1.1, 1.6, REFUSED)
                                .failing(4.1, 4.5, REFUSED)
                                .broken("errorRate"),
                        "no-prestop",
                        "web")
                .patches("'sleep':{'seconds':5}");
    }

    @Test
    void aRollbackLosesRequestsOfAClientWhoseServiceIsUnknown() {
        scene.workload("api", 2).workload("db", 1);
        scene.successor("api", "b").starts(0.1, 1).stops(20, 20.5, 0);
        scene.pod("api-1").stops(1.1, 1.6, 0);

        cause(scene.failing(1.1, 1.6, REFUSED).failing(20, 20.5, REFUSED).broken("errorRate"), "no-prestop", "api");
    }

    @Test
    void anUnknownWayIsNotGuessedIfTheFaultTouchedSeveralWorkloads() {
        scene.workload("api", 2).workload("db", 1).hits("db-1");

        noCause(rolls("api", 0.5, 0)
                .failing(1.1, 1.6, REFUSED)
                .failing(4.1, 4.5, REFUSED)
                .broken("errorRate"));
    }

    @Test
    void aSidecarWithoutAHookProvesNothing() {
        scene.workload(
                "web",
                2,
                container("lifecycle: {preStop: {sleep: {seconds: 5}}}"),
                podSpec("containers: [{name: proxy, image: proxy}]"));
        noCause(rolls("web", 5.5, 0).failing(1.2, 9, UNAVAILABLE).outage());
    }

    @Test
    void aMissingProbeAndAMissingHookCannotBeToldApart() {
        scene.workload("web", 2, NO_PROBE);
        cause(
                        rolls("web", 0.5, 0)
                                .failing(1.1, 1.6, REFUSED)
                                .failing(4.1, 4.5, REFUSED)
                                .broken("errorRate"),
                        "no-readiness-probe",
                        "web")
                .advises();
    }

    @Test
    void aCallerNamesOnePod() {
        scene.workload("web", 1, container("env: [{name: DB, value: 'db-1.db:8080'}]"))
                .controller("StatefulSet", "db", 3)
                .calls("web", "db");
        scene.hits("db-1").pod("db-1").restarts(0.2, 137, "Error").is(20, PodStep.READY);
        cause(scene.failing(0.2, 20, UNAVAILABLE).outage(), "bound-to-one-pod", "db-1");
    }

    @Test
    void theOnlyPodIsPinnedToTheFailedNode() {
        scene.workload("web", 1, podSpec("nodeSelector: {kubernetes.io/hostname: node-1}"))
                .hitsNodes("node-1")
                .heldUntil(40, powerOn("node-1"));
        cause(scene.failing(0.1, 45, "timeout").outage(), "pinned", "web").advises();
    }

    @Test
    void aProbeThatFailsWithTheRequestsIsNotTooStrict() {
        scene.workload("web", 1, container("readinessProbe: {failureThreshold: 1}"))
                .workload("db", 1)
                .calls("web", "db");
        scene.hits("db-1").pod("db-1").stops(0.1, 3, 0);
        scene.successor("db", "a").starts(0.2, 20);
        scene.pod("web-1").is(3.1, PodStep.UNREADY).is(21, PodStep.READY);
        cause(scene.failing(3, 21, UNAVAILABLE).outage(), "single-replica", "db");
    }

    @Test
    void noHookHelpsAgainstAnAbruptKill() {
        scene.workload("web", 2).pod("web-1").killed();
        scene.successor("web", "a").starts(0.2, 5);
        noCause(scene.failing(0.1, 0.8, REFUSED).broken("errorRate"));
    }

    @Test
    void aHookUsesUpTheGracePeriod() {
        scene.workload(
                "web",
                2,
                podSpec("terminationGracePeriodSeconds: 2"),
                container("lifecycle: {preStop: {sleep: {seconds: 2}}}"));
        cause(
                        rolls("web", 2.5, 137)
                                .failing(3, 3.3, "reset")
                                .failing(6, 6.3, "reset")
                                .broken("errorRate"),
                        "grace-period-too-short",
                        "web")
                .advises();
    }

    @Test
    void aServicePublishesUnreadyPods() {
        scene.workload("web", 2)
                .object("{apiVersion: v1, kind: Service, metadata: {name: web}, spec: {selector: {app: web},"
                        + " publishNotReadyAddresses: true, ports: [{port: 8080}]}}");
        scene.hits("web-1", "web-2").successor("web", "b").published().starts(0.1, 20);
        cause(scene.failing(0.5, 20, REFUSED).outage(), "unready-published", "web")
                .patches("Service shop/web", "'value':false");
    }

    private Scene frozen() {
        return scene.hits("web-1").heldUntil(30, new Undo.ThawPods(new TreeSet<>()));
    }

    @Test
    void aHungPodLeavesTheServiceLate() {
        scene.workload("web", 2, container("readinessProbe: {periodSeconds: 8}"))
                .pod("web-1")
                .event(20, "Unhealthy", "Readiness probe failed: timeout")
                .is(22, PodStep.UNREADY)
                .is(31, PodStep.READY);
        cause(frozen().failing(0.1, 22, "timeout").outage(), "readiness-too-slow", "web")
                .patches("periodSeconds','value':1");
    }

    @Test
    void aHungPodPassesItsTcpProbe() {
        scene.workload("web", 2, container("readinessProbe: {httpGet: null, tcpSocket: {port: 8080}}"));
        cause(frozen().failing(0.1, 30, "timeout").outage(), "readiness-too-shallow", "web")
                .advises();
    }

    @Test
    void nothingRestartsTheOnlyPodWhenItHangs() {
        scene.workload("web", 1).pod("web-1").is(3, PodStep.UNREADY).is(31, PodStep.READY);
        cause(frozen().failing(0.1, 31, "timeout").outage(), "hung-not-restarted", "web")
                .advises();
    }

    @Test
    void aProbesDelayDoesNotShowThatTheStartIsFaster() {
        scene.workload("web", 1, container("readinessProbe: {initialDelaySeconds: 30}"))
                .pod("web-1")
                .killed();
        scene.successor("web", "a").starts(0.2, 31);
        cause(scene.failing(0.1, 31, REFUSED).outage(), "single-replica", "web");
    }

    @Test
    void aStatefulSetWaitsForAPodThatIgnoresSigterm() {
        scene.controller("StatefulSet", "web", 1).hits("web-1").pod("web-1").stops(0.1, 30.5, 137);
        scene.successor("web", "a").starts(30.6, 32);
        var found = scene.failing(0.1, 32, REFUSED).outage();
        cause(found, "slow-termination", "web");
        assertThat(found.fix()).isEmpty();

        scene.latest().ignoresItsSignal(true);
        cause(scene.outage(), "stop-signal-ignored", "sh").advises();
    }

    @Test
    void theRemainingPodRunsOutOfMemory() {
        scene.workload("web", 2, container("resources: {limits: {memory: 100Mi}}"))
                .pod("web-1")
                .killed();
        scene.successor("web", "a").starts(0.2, 25);
        scene.pod("web-2").restarts(3, 137, "OOMKilled").is(24, PodStep.READY);
        cause(scene.failing(3, 24, REFUSED).outage(), "out-of-memory", "web").patches("'400Mi'");
    }

    @Test
    void aBacklogWouldFillAHigherLimitToo() {
        scene.workload("web", 1, container("resources: {limits: {memory: 100Mi}}"))
                .workload("db", 1)
                .pod("db-1")
                .killed();
        scene.successor("db", "a").starts(0.2, 25);
        scene.pod("web-1").restarts(3, 137, "OOMKilled").is(24, PodStep.READY);
        var found = scene.failing(3, 24, REFUSED).outage();

        cause(found, "out-of-memory", "web");
        assertThat(found.fix()).isEmpty();
    }

    @Test
    void aSelectorIsNotBlamedForARenamedPort() {
        scene.workload("web", 1)
                .object("{apiVersion: v1, kind: Service, metadata: {name: web},"
                        + " spec: {selector: {app: web}, ports: [{port: 80, targetPort: http}]}}")
                .hits("web-1")
                .pod("web-1")
                .stops(2.1, 3, 0);
        scene.successor("web", "b").unselected().starts(0.1, 2);
        var found = scene.failing(2.2, 60, REFUSED).outage();

        cause(found, "service-misses-pods", "or a port with the name http");
        assertThat(found.fix()).isEmpty();
    }

    @Test
    void aSecondPodWouldSplitWritesThatAreNotReadBack() {
        scene.workload("web", 1).pod("web-1").killed();
        scene.successor("web", "a").starts(0.2, 20);
        cause(scene.writingUnchecked().failing(0.1, 20, REFUSED).outage(), "single-replica", "web")
                .advises();
    }

    @Test
    void aRolloutsProbeIsNotBlamedForAJobInTheService() {
        scene.workload("web", 2).stranger("web", "Job/migrate").starts(0.1, 1);
        cause(rolls("web", 1, 0).failing(1.1, 20, REFUSED).outage(), "service-selects-other-pods", "the pod stranger");
    }

    @Test
    void aCallerExitsWithItsDependency() {
        scene.workload("web", 1)
                .workload("db", 1)
                .calls("web", "db")
                .pod("db-1")
                .killed();
        scene.successor("db", "a").starts(0.2, 5);
        scene.pod("web-1")
                .restarts(1, 1, "Error")
                .restarts(3, 1, "Error")
                .is(4, PodStep.EXITED, "CrashLoopBackOff")
                .restarts(30, 1, "Error")
                .is(31, PodStep.READY);
        cause(scene.failing(0.1, 31, REFUSED).outage(), "crash", "web").noPatch();
    }

    @Test
    void aKilledContainerIsNoCrash() {
        scene.workload("web", 1)
                .hits("web-1")
                .pod("web-1")
                .restarts(1, 137, "Error")
                .is(20, PodStep.READY);
        cause(scene.failing(0.1, 20, REFUSED).outage(), "single-replica", "web");
    }

    @Test
    void fewerPodsAloneShowNoOverload() {
        scene.workload("web", 2).pod("web-1").killed();
        scene.successor("web", "a").starts(0.2, 20);
        scene.pod("web-2")
                .logs(0.4, 0.4, "WARN peer left")
                .logs(0.5, 20, "pool is full")
                .logs(40, 50, "ERROR later");
        scene.add(new Diagnostic.CpuThrottled(Scene.at(10), Map.of("web-2", Duration.ofSeconds(9))));
        var found = scene.failing(0.5, 20, "HTTP 429").outage();

        noCause(found);
        assertThat(found.logLines()).containsExactly("web-2, 50 times: pool is full", "web-2: WARN peer left");
        assertThat(found.limits()).singleElement().asString().startsWith("web-2: its CPU limit held it back for 9");
    }

    private Scene drainedTogether() {
        scene.workload("web", 2).hitsNodes("node-1").heldUntil(30, new Undo.Uncordon(new TreeSet<>()));
        scene.pod("web-1").stops(0.2, 1, 0);
        scene.pod("web-2").ranOn("node-1").stops(0.2, 1, 0);
        scene.successor("web", "a").starts(0.3, 15);
        return scene.failing(0.3, 15, REFUSED);
    }

    @Test
    void aDrainWithoutABudget() {
        cause(drainedTogether().outage(), "no-budget", "web").advises();
    }

    @Test
    void aBudgetSelectsNothing() {
        drainedTogether()
                .object("{apiVersion: policy/v1, kind: PodDisruptionBudget, metadata: {name: front},"
                        + " spec: {minAvailable: 1, selector: {matchLabels: {name: web}}}}");
        cause(scene.outage(), "budget-selects-nothing", "web").advises();
    }

    @Test
    void aNodeSelectorKeepsAllPodsInOneZone() {
        scene.workload("web", 2, podSpec("nodeSelector: {topology.kubernetes.io/zone: zone-a}"))
                .hitsNodes("node-1", "node-2")
                .heldUntil(40, powerOn("node-1", "node-2"));
        cause(scene.failing(0.1, 45, "timeout").outage(), "one-zone", "their node selection")
                .advises();
    }

    private Explanation nodeNoticedAt30(double servedAgain) {
        scene.workload("web", 2)
                .hitsNodes("node-1")
                .heldUntil(55, powerOn("node-1"))
                .pod("web-1")
                .is(30, PodStep.UNREACHABLE);
        return scene.failing(0.1, servedAgain, "timeout").outage();
    }

    @Test
    void kubernetesNoticesAFailedNodeLate() {
        var found = nodeNoticedAt30(30.5);
        cause(found, "node-not-detected", "web").noPatch();
        assertThat(found.fix().orElseThrow().text()).contains("node timers");
    }

    @Test
    void theDelayBeforeALaterInjectionIsNoDetectionTime() {
        scene.thenPowersOff(20, "node-1");
        noCause(nodeNoticedAt30(30.5));
    }

    @Test
    void aLaterFaultsNodeIsNoticedAfterItsOwnTime() {
        scene.workload("web", 2)
                .hitsNodes("node-1")
                .heldUntil(55, powerOn("node-1"))
                .thenPowersOff(20, "node-1");
        scene.pod("web-1").is(30, PodStep.UNREACHABLE);

        cause(scene.failing(20, 30.5, "timeout").outage(), "node-not-detected", "took 10 s");
    }

    @Test
    void timersAreNotAdvisedWhereTheyCannotKeepThePromise() {
        var found = nodeNoticedAt30(40);
        cause(found, "node-not-detected", "web");
        assertThat(found.fix()).isEmpty();
    }

    @Test
    void anOutageThatEndsBeforeTheNodeIsNoticedHasAnotherCause() {
        noCause(nodeNoticedAt30(10));
    }

    @Test
    void aServiceMissesTheNewVersion() {
        scene.workload("web", 1)
                .hits("web-1")
                .successor("web", "b")
                .unselected()
                .starts(0.1, 2);
        scene.pod("web-1").stops(2.1, 3, 0);
        cause(scene.failing(2.2, 60, REFUSED).outage(), "service-misses-pods", "web");
    }

    @Test
    void aCallerHasNoFallback() {
        scene.workload("web", 1)
                .workload("db", 1)
                .calls("web", "db")
                .hits("web-1", "db-1")
                .heldUntil(20, new Undo.ClearTraffic("tag"));
        cause(scene.failing(0.1, 20, UNAVAILABLE).outage(), "needs-dependency", "web")
                .noPatch();
    }

    @Test
    void aStoreLosesItsQuorumWithAZone() {
        scene.controller("StatefulSet", "web", 3, container("image: zookeeper"))
                .hitsNodes("node-1", "node-2")
                .heldUntil(40, powerOn("node-1", "node-2"));
        cause(scene.failing(0.1, 45, "timeout").outage(), "quorum-lost", "web");
    }

    private Scene waits(int second, String component, Wait.Relevance relevance, String what, String confirms) {
        return scene.add(new Entry.Waiting(Scene.at(second), component, relevance, what, confirms));
    }

    private void primaryKilled() {
        scene.controller("Cluster", "db", 3)
                .add(new Entry.RoleChanged(Scene.at(-5), "postgres", "db-1", "primary", "", Duration.ZERO));
        scene.failing(0.1, 50, "timeout").pod("db-1").killed();
    }

    @Test
    void theFailedComponentsMostRelevantReportDecides() {
        primaryKilled();
        waits(30, "cache", Wait.Relevance.CAUSE, "no primary", "");
        waits(30, "postgres", Wait.Relevance.SYMPTOM, "sessions wait", "");
        waits(58, "postgres", Wait.Relevance.CAUSE, "after the outage", "");
        noCause(scene.outage());
        waits(30, "postgres", Wait.Relevance.CAUSE, "a lease is held", "");
        waits(40, "postgres", Wait.Relevance.SYMPTOM, "more wait", "");
        cause(scene.outage(), "reported", "a lease is held");
    }

    @Test
    void aReportDuringTheFaultGoesBeforeOneThatItsRemovalBrought() {
        primaryKilled();
        scene.heldUntil(35, new Undo.ClearTraffic("tag"));
        waits(30, "postgres", Wait.Relevance.CAUSE, "a lease is held", "");
        waits(40, "postgres", Wait.Relevance.CAUSE, "the old primary stops", "");
        cause(scene.outage(), "reported", "a lease is held");
    }

    @Test
    void aReportConfirmsTheAuditsFindingAboutSynchronousReplication() {
        primaryKilled();
        scene.object("""
            apiVersion: postgresql.cnpg.io/v1
            kind: Cluster
            metadata: {name: db}
            spec:
              instances: 3
              postgresql:
                synchronous: {method: any, number: 2}
            """);
        var found = waits(30, "postgres", Wait.Relevance.CAUSE, "91 sessions wait for 2 standbys", "writes-stop")
                .outage();
        cause(found, "synchronous-replication", "db").advises();
        assertThat(found.cause().orElseThrow().place()).contains("app.yaml:307");
    }

    @Test
    void votersInTwoFailedZonesAreNotToldToSpread() {
        scene.controller("StatefulSet", "web", 3, container("image: zookeeper"))
                .hitsNodes("node-1", "node-3")
                .heldUntil(40, powerOn("node-1", "node-3"));

        assertThat(scene.failing(0.1, 45, "timeout")
                        .outage()
                        .fix()
                        .orElseThrow()
                        .text())
                .startsWith("Run 5 voters");
    }

    @Test
    void theFaultsInvalidImageIsNoCause() {
        scene.workload("web", 1, container("imagePullPolicy: Always")).heldUntil(30, new Undo.RestorePods("tag"));
        scene.pod("web-1")
                .is(1, PodStep.CANNOT_START, "InvalidImageName: chaos-failed!shop:1")
                .restarts(31, 137, "Error")
                .is(32, PodStep.READY);

        cause(frozen().failing(0.1, 32, REFUSED).outage(), "single-replica", "web");
    }

    @Test
    void aFlushingHookIsNamedAndKeepsItsTime() {
        scene.controller(
                        "StatefulSet",
                        "web",
                        1,
                        podSpec("terminationGracePeriodSeconds: 600"),
                        container("lifecycle: {preStop: {exec: {command: [/flush]}}}"))
                .hits("web-1")
                .pod("web-1")
                .is(0.1, PodStep.TERMINATING);

        cause(scene.failing(0.1, 60, REFUSED).outage(), "slow-termination", "preStop hook")
                .noPatch();
    }

    @Test
    void aSelectionThatAllowsEveryZoneIsNotBlamed() {
        var found = scene.workload("web", 2, podSpec("nodeSelector: {kubernetes.io/arch: amd64, pool: web}"))
                .hitsNodes("node-1", "node-2")
                .heldUntil(40, powerOn("node-1", "node-2"))
                .failing(0.1, 45, "timeout")
                .outage();

        cause(found, "one-zone", "web ran in zone-a.").advises();
    }

    @Test
    void anAffinityToOtherPodsStays() {
        scene.workload(
                        "web",
                        2,
                        podSpec(
                                "affinity: {podAffinity: {requiredDuringSchedulingIgnoredDuringExecution: [{topologyKey: zone}]}}"))
                .hitsNodes("node-1", "node-2")
                .heldUntil(40, powerOn("node-1", "node-2"));

        cause(scene.failing(0.1, 45, "timeout").outage(), "one-zone", "pod affinity")
                .advises();
    }

    @Test
    void theReadyConditionDecidesIfTheKubeletDropsItsEvents() {
        scene.workload("web", 2, container("readinessProbe: {periodSeconds: 5}"))
                .hits("web-1")
                .heldUntil(30, new Undo.ClearTraffic("tag"));
        scene.pod("web-1").is(15, PodStep.UNREADY).is(31, PodStep.READY);

        cause(scene.failing(0.1, 15, "timeout").outage(), "readiness-too-slow", "web");
    }

    @Test
    void writersAreNeverRolledSideBySide() {
        scene.workload("web", 2, "strategy: {type: Recreate}").writing();

        cause(allStopFirst().outage(), "recreate", "web").advises();
    }

    @Test
    void aDelayDoesNotTakeAStoresTimeToFlush() {
        scene.workload("web", 2).writing();

        cause(
                        rolls("web", 0.5, 0)
                                .failing(1.1, 1.6, REFUSED)
                                .failing(4.1, 4.5, REFUSED)
                                .broken("errorRate"),
                        "no-prestop",
                        "web")
                .advises();
    }

    @Test
    void theMemoryOfAStressFaultIsNoCause() {
        scene.workload("web", 1, container("resources: {limits: {memory: 100Mi}}"))
                .hits("web-1")
                .heldUntil(30, new Undo.EndStrain("tag", new TreeSet<>()));
        scene.pod("web-1").restarts(1, 137, "OOMKilled").is(20, PodStep.READY);

        cause(scene.failing(1, 20, REFUSED).outage(), "single-replica", "web");
    }

    @Test
    void publishingAnUnreadyPodIsNoCauseWithoutAReadyOne() {
        scene.workload("web", 1)
                .object("{apiVersion: v1, kind: Service, metadata: {name: web}, spec: {selector: {app: web},"
                        + " publishNotReadyAddresses: true, ports: [{port: 8080}]}}")
                .pod("web-1")
                .killed();
        scene.successor("web", "a").published().starts(0.2, 20);

        cause(scene.failing(0.1, 20, REFUSED).outage(), "single-replica", "web");
    }

    @Test
    void aBudgetAllowsTheEvictionOfAllPods() {
        drainedTogether()
                .object("{apiVersion: policy/v1, kind: PodDisruptionBudget, metadata: {name: web},"
                        + " spec: {maxUnavailable: 2, selector: {matchLabels: {app: web}}}}");

        cause(scene.outage(), "budget-too-loose", "web").advises();
    }

    @Test
    void aPreStopHookFails() {
        scene.workload("web", 2, container("lifecycle: {preStop: {exec: {command: [drain]}}}"));
        rolls("web", 0.5, 0).pod("web-1").event(1.1, "FailedPreStopHook", "PreStopHook failed");

        cause(scene.failing(1.1, 1.6, REFUSED).broken("errorRate"), "prestop-failed", "web")
                .advises();
    }

    @Test
    void podsDropRequestsAfterTheirHookHasEnded() {
        scene.workload("web", 2, container("lifecycle: {preStop: {sleep: {seconds: 5}}}"));
        rolls("web", 5.5, 0).failing(6.2, 6.6, "Connection reset").failing(9.2, 9.6, "Connection reset");

        cause(scene.broken("errorRate"), "requests-cut-off", "web").advises();
    }

    @ParameterizedTest
    @CsvSource({
        "evicted-by-kubelet, ENDED, Evicted: The node was low on resource: memory.",
        "preempted, TERMINATING, PreemptionByScheduler: preempting to accommodate a higher priority pod"
    })
    void kubernetesRemovesTheOnlyPod(String id, PodStep step, String message) {
        scene.workload("web", 1).pod("web-1").is(1, step, message).is(2, PodStep.DELETED);
        scene.successor("web", "a").starts(1.1, 20);

        cause(scene.failing(1, 20, REFUSED).outage(), id, "web").noPatch();
    }

    @Test
    void aLateRestartIsNotTheCauseBecauseAnotherClientNoticedOnlyThat() {
        scene.workload("web", 1, container("livenessProbe: {httpGet: {path: /live, port: 8080}}"));
        scene.pod("web-1")
                .event(29, "Killing", "Container main failed liveness probe, will be restarted")
                .restarts(30, 0, "Completed")
                .is(45, PodStep.READY);
        noCause(scene.alsoFailing("visitor read other", 30, 45.5)
                .failing(0, 45, "timeout")
                .outage());
    }
}
