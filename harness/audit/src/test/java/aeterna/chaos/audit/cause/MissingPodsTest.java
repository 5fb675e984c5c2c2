package aeterna.chaos.audit.cause;

import static aeterna.chaos.audit.cause.Expected.cause;
import static aeterna.chaos.audit.cause.Expected.noCause;
import static aeterna.chaos.audit.cause.Scene.container;
import static aeterna.chaos.audit.cause.Scene.podSpec;
import static org.assertj.core.api.Assertions.assertThat;

import aeterna.chaos.model.Diagnostic;
import aeterna.chaos.model.Explanation;
import aeterna.chaos.model.PodState.PodStep;
import aeterna.chaos.model.Undo;
import java.time.Duration;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The causes of operations that did not complete, and of redundancy that did not return. */
class MissingPodsTest {
    private static final String REFUSAL =
            "drain did not complete: shop/web-1: Cannot evict pod as it would violate the pod's disruption budget.";
    private static final String LIVENESS = "livenessProbe: {httpGet: {path: /live, port: 8080}, periodSeconds: 2}";

    private final Scene scene = new Scene();

    private Scene.ScenePod replacement(String... patches) {
        scene.workload("web", 2, patches).pod("web-1").killed();
        return scene.successor("web", "a");
    }

    private Scene budget(String name, String limit) {
        return scene.object("{apiVersion: policy/v1, kind: PodDisruptionBudget, metadata: {name: " + name + "}, spec: {"
                + limit + ", selector: {matchLabels: {app: web}}}}");
    }

    private Scene drains() {
        return scene.hitsNodes("node-1").heldUntil(41, new Undo.Uncordon(new TreeSet<>()));
    }

    @Test
    void aLivenessProbeKillsASlowStart() {
        replacement(container(LIVENESS))
                .is(0.2, PodStep.UNREADY)
                .restarts(8, 0, "Completed")
                .restarts(16, 0, "Completed")
                .event(15, "Killing", "Container main failed liveness probe, will be restarted");
        cause(scene.broken("redundancyTime"), "killed-while-starting", "web").advises();
    }

    @Test
    void aLivenessProbeRestartsBystanders() {
        scene.workload("web", 1, container(LIVENESS))
                .workload("db", 1)
                .pod("db-1")
                .killed();
        scene.pod("web-1")
                .restarts(8, 0, "Completed")
                .event(6, "Unhealthy", "Liveness probe failed: HTTP probe failed with statuscode: 503")
                .event(7, "Killing", "Container main failed liveness probe, will be restarted");
        cause(scene.broken("noCollateralRestarts"), "liveness-restart", "web").patches("livenessProbe/tcpSocket");
    }

    @Test
    void quotesAProbeThatFailedWithoutOutput() {
        assertThat(FoundCause.quoted("Readiness probe failed: ")).isEqualTo("Readiness probe failed.");
    }

    @Test
    void aSlowStartHasNoFix() {
        replacement().starts(0.2, 55).event(54, "Unhealthy", "Readiness probe failed: connection refused");
        cause(scene.broken("redundancyTime"), "slow-start", "web").noPatch();
    }

    @Test
    void aProbesDelayIsNoCauseIfTheStartOutlastsIt() {
        replacement(container("readinessProbe: {initialDelaySeconds: 30}"))
                .starts(0.2, 55)
                .event(54, "Unhealthy", "Readiness probe failed: connection refused");
        cause(scene.broken("redundancyTime"), "slow-start", "web");
    }

    @Test
    void aFailedHealthCheckWithReadyPodsHasNoCause() {
        replacement().starts(0.2, 3);
        noCause(scene.broken("redundancyTime"));
    }

    @Test
    void aPodThatWasPendingBeforeTheFaultIsNoCause() {
        replacement().starts(0.2, 3);
        scene.successor("web", "a").is(-30, PodStep.UNSCHEDULABLE, "4 node(s) didn't match pod anti-affinity rules.");
        noCause(scene.broken("redundancyTime"));
    }

    @Test
    void aRegistryDoesNotAnswer() {
        replacement(container("imagePullPolicy: Always"))
                .is(0.2, PodStep.CANNOT_START, "ImagePullBackOff: Back-off pulling image");
        cause(scene.broken("redundancyTime"), "image-not-pulled", "web").advises();
    }

    @Test
    void theSchedulersLastFilterDecides() {
        replacement(
                        podSpec(
                                "topologySpreadConstraints: [{maxSkew: 1, topologyKey: zone, whenUnsatisfiable: DoNotSchedule}]"))
                .is(
                        0.2,
                        PodStep.UNSCHEDULABLE,
                        "0/7 nodes are available: 1 node(s) didn't match Pod's node affinity/selector,"
                                + " 4 node(s) didn't match pod topology spread constraints.");
        cause(scene.broken("rescheduled.web"), "unschedulable-spread", "web").advises();
    }

    @Test
    void aRequiredAntiAffinityLeavesNoNode() {
        replacement(
                        podSpec(
                                "affinity: {podAntiAffinity: {requiredDuringSchedulingIgnoredDuringExecution: [{topologyKey: zone}]}}"))
                .is(
                        0.2,
                        PodStep.UNSCHEDULABLE,
                        "0/7 nodes are available: 4 node(s) didn't match pod anti-affinity rules.");
        cause(scene.broken("redundancyTime"), "unschedulable-anti-affinity", "web")
                .advises();
    }

    @Test
    void theSecondFaultOfASequenceHasItsOwnTime() {
        scene.workload("web", 1).hitsNodes("node-1").heldUntil(55, new Undo.PowerOn(new TreeSet<>()));
        scene.thenPowersOff(20, "node-1").pod("web-1").is(30, PodStep.UNREACHABLE);

        assertThat(scene.failing(20, 50, Scene.REFUSED).outage().events())
                .contains(new Explanation.Milestone(Duration.ofSeconds(20), "the only pod of web lost its node"));
    }

    @Test
    void aQuotaHasNoRoomForTheSurge() {
        scene.workload("web", 2)
                .hits("web-1", "web-2")
                .object(
                        "{apiVersion: v1, kind: ResourceQuota, metadata: {name: team}, spec: {hard: {requests.cpu: 100m}}}");
        scene.add(new Diagnostic.EventSeen(
                Scene.at(20),
                "FailedCreate",
                "ReplicaSet/web-b",
                "Error creating: pods \"web-b-x\" is forbidden: exceeded quota: team, requested: requests.cpu=50m,"
                        + " used: requests.cpu=100m, limited: requests.cpu=100m",
                9));
        cause(scene.stuck("0 of the 2 pods of the old revision are gone"), "quota-exceeded", "web")
                .patches("ResourceQuota shop/team", "'200m'");
    }

    @Test
    void aRollingUpdateSharesAVolume() {
        scene.workload(
                        "web",
                        1,
                        podSpec("volumes: [{name: data, persistentVolumeClaim: {claimName: data}}]"),
                        container("volumeMounts: [{name: data, mountPath: /data}]"))
                .hits("web-1")
                .pod("web-1")
                .locks("/data/lock");
        scene.object(
                "{apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: data}, spec: {accessModes: [ReadWriteOnce]}}");
        scene.successor("web", "b")
                .is(0.2, PodStep.UNREADY)
                .restarts(2, 1, "Error")
                .logs(1, 30, "FATAL cannot lock /data");
        cause(scene.stuck("0 of the 1 pods of the old revision are gone"), "volume-in-use", "web")
                .patches("'value':{'type':'Recreate'}");
    }

    @Test
    void podsStayOnAFailedNodeForFiveMinutes() {
        scene.workload("web", 2)
                .hitsNodes("node-1")
                .heldUntil(55, new Undo.PowerOn(new TreeSet<>()))
                .pod("web-1")
                .is(10, PodStep.UNREACHABLE);
        cause(scene.broken("rescheduled.web"), "evicted-late", "web").advises();
    }

    @Test
    void theOrderOfAStatefulSetDoesNotHideItsUnreadyPod() {
        scene.controller("StatefulSet", "web", 2).pod("web-1").killed();
        scene.pod("web-2").killed();
        scene.successor("web", "a").is(0.2, PodStep.UNREADY);
        cause(scene.broken("redundancyTime"), "never-ready", "web").noPatch();
    }

    @Test
    void twoBudgetsBlockADrain() {
        scene.workload("web", 2);
        budget("one", "maxUnavailable: 1");
        budget("two", "minAvailable: 1");
        cause(
                        drains().stuck(
                                        "shop/web-1 can never be evicted: This pod has more than one PodDisruptionBudget"),
                        "budgets-overlap",
                        "web")
                .advises();
    }

    @Test
    void oneEvictionIsNoFixForTwoVoters() {
        scene.controller("StatefulSet", "web", 2, container("image: zookeeper"));
        budget("web", "minAvailable: 2");
        cause(drains().stuck(REFUSAL), "budget-blocks", "web").noPatch();
    }

    @Test
    void aBudgetProtectsTheOnlyPod() {
        scene.workload("web", 1);
        budget("web", "minAvailable: 1");
        cause(drains().stuck(REFUSAL), "budget-blocks", "web").advises();
    }

    @Test
    void aSoundBudgetWaitsForAReplacementThatHasNoNode() {
        scene.workload("web", 2, podSpec("nodeSelector: {disk: ssd}"))
                .pod("web-2")
                .ranOn("node-1")
                .stops(0.2, 1, 0);
        budget("web", "maxUnavailable: 1");
        scene.successor("web", "a")
                .on("")
                .is(
                        0.3,
                        PodStep.UNSCHEDULABLE,
                        "0/7 nodes are available: 5 node(s) didn't match Pod's node affinity/selector.");
        cause(drains().stuck(REFUSAL), "pinned", "web").advises();
    }

    @Test
    void aWebhooksErrorIsQuotedAndItsPolicyStays() {
        scene.workload("web", 2)
                .hits("web-1", "web-2")
                .add(new Diagnostic.EventSeen(
                        Scene.at(20),
                        "FailedCreate",
                        "ReplicaSet/web-b",
                        "failed calling webhook \"signed\": x509: unknown authority",
                        9));

        cause(scene.stuck("0 of the 2 pods of the old revision are gone"), "webhook-unavailable", "x509")
                .noPatch();
    }

    @Test
    void aProbeDelaysTheReplacement() {
        replacement(container("readinessProbe: {initialDelaySeconds: 50}")).starts(0.2, 51);

        cause(scene.broken("redundancyTime"), "probed-late", "web").advises();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        unschedulable-affinity  | 6 node(s) didn't match pod affinity rules
        unschedulable-resources | 2 Insufficient cpu, 4 Insufficient memory
        unschedulable-resources | 6 Too many pods
        unschedulable-host-port | 6 node(s) didn't have free ports for the requested pod ports
        volume-on-lost-node     | 6 node(s) had volume node affinity conflict
        volume-on-lost-node     | 6 node(s) didn't match PersistentVolume's node affinity
        unschedulable           | 6 node(s) were unschedulable
        """)
    void theSchedulerNamesTheCauseBeforeItReportsOnPreemption(String id, String refusal) {
        replacement()
                .is(
                        0.2,
                        PodStep.UNSCHEDULABLE,
                        "0/6 nodes are available: " + refusal
                                + ". preemption: 0/6 nodes are available: 6 Insufficient cpu.");

        cause(scene.broken("redundancyTime"), id, "web").noPatch();
    }

    @Test
    void aContainerLacksItsSecret() {
        replacement().is(0.2, PodStep.CANNOT_START, "CreateContainerConfigError: secret \"login\" not found");

        cause(scene.broken("redundancyTime"), "cannot-start", "secret \"login\" not found")
                .noPatch();
    }

    @Test
    void aRetriedTokenMountDoesNotHideTheVolumeThatFails() {
        replacement()
                .is(0.2, PodStep.CREATING)
                .event(1, "FailedMount", "MountVolume.SetUp failed for volume \"kube-api-access-x\"")
                .event(2, "FailedMount", "MountVolume.SetUp failed for volume \"settings\"");

        cause(scene.broken("redundancyTime"), "cannot-start", "volume \"settings\"")
                .noPatch();
    }

    @Test
    void anInitContainerDelaysTheReplacement() {
        replacement().is(0.2, PodStep.INITIALIZING).is(50, PodStep.UNREADY).is(51, PodStep.READY);

        cause(scene.broken("redundancyTime"), "slow-init", "web").noPatch();
    }

    @Test
    void anAdmissionPolicyRefusesTheReplacement() {
        scene.workload("web", 2).pod("web-1").killed();
        scene.add(new Diagnostic.EventSeen(
                Scene.at(20), "FailedCreate", "ReplicaSet/web-a", "forbidden: violates PodSecurity", 9));

        cause(scene.broken("redundancyTime"), "not-created", "PodSecurity").noPatch();
    }

    @Test
    void aRolloutWaitsAfterEachReadyPod() {
        scene.workload("web", 2, "minReadySeconds: 60").hits("web-1", "web-2");
        scene.successor("web", "b").starts(0.2, 2);

        cause(scene.stuck("0 of the 2 pods of the old revision are gone"), "min-ready", "web")
                .advises();
    }

    @Test
    void minReadySecondsIsNoCauseIfNoPodBecomesReady() {
        scene.workload("web", 2, "minReadySeconds: 60").hits("web-1", "web-2");
        scene.successor("web", "b").is(0.2, PodStep.UNREADY);

        cause(scene.stuck("0 of the 2 pods of the old revision are gone"), "never-ready", "web");
    }

    @Test
    void aStatefulSetWaitsForItsFailedNode() {
        scene.controller("StatefulSet", "web", 2)
                .hitsNodes("node-1")
                .heldUntil(55, new Undo.PowerOn(new TreeSet<>()))
                .pod("web-1")
                .is(10, PodStep.UNREACHABLE);

        cause(scene.broken("rescheduled.web"), "stateful-pod-on-lost-node", "web")
                .advises();
    }

    @Test
    void nothingReplacesAPodWithoutAController() {
        scene.barePod("web").killed();

        cause(scene.broken("redundancyTime"), "bare-pod", "web").advises();
    }
}
