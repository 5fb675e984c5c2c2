package aeterna.chaos.scenarios;

import static aeterna.chaos.check.Promises.alertFiresWithin;
import static aeterna.chaos.check.Promises.alertsResolveWithin;
import static aeterna.chaos.check.Promises.onlyTheseAlerts;
import static aeterna.chaos.check.Promises.redundantAgainWithin;
import static aeterna.chaos.junit.Verdicts.assertHeld;
import static java.time.Duration.ofMillis;
import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;

import aeterna.chaos.aeterna.AeternaStack;
import aeterna.chaos.fault.FreezePod;
import aeterna.chaos.fault.Partition;
import aeterna.chaos.fault.PowerOffNode;
import aeterna.chaos.fault.Targets;
import aeterna.chaos.junit.ChaosScenario;
import aeterna.chaos.junit.FromPage;
import aeterna.chaos.run.Experiment;
import aeterna.chaos.run.Runner;
import aeterna.chaos.workload.Reads;
import org.junit.jupiter.api.Test;

/**
 * Hypothesis: each fault fires its alerts in time and fires no other alerts. The alerts resolve after the fault is removed (HA
 * requirements, "Critical Alerts", 8.1 to 8.5). The steady-state check also requires that the metrics of every alert rule are
 * exported.
 */
@ChaosScenario(topology = "three-zones", usually = "2m")
@FromPage({"8.1", "8.2", "8.3", "8.4", "8.5"})
class AlertsFireScenario {
    /** With more than the minimum of replicas, the alert would rightly stay silent. */
    @Test
    void whenAnApiReplicaHangs(AeternaStack stack, Runner runner) {
        assertHeld(runner.run(theRightAlertsFire("an alert fires when an API replica hangs", stack)
                .beginWhen(stack.api().atItsFewest(stack.profile()))
                .inject(FreezePod.of(stack.api().anyPod()).holdFor(ofSeconds(80)))
                .promise(
                        alertFiresWithin("AeternaPodsBelowMinReplicas", ofSeconds(60)),
                        onlyTheseAlerts("AeternaPodsBelowMinReplicas", "TargetDown"),
                        alertsResolveWithin(ofMinutes(2)),
                        redundantAgainWithin(ofMinutes(3)))));
    }

    /** Only replication stalls. If the whole standby hung, the kubelet would restart it before the alert is due. */
    @Test
    void whenAStandbyHangs(AeternaStack stack, Runner runner) {
        var postgres = stack.postgres();
        assertHeld(runner.run(theRightAlertsFire("an alert fires when a standby's replication stalls", stack)
                .inject(Partition.between(postgres.primary(), postgres.anyStandby())
                        .holdFor(ofSeconds(100)))
                .promise(
                        alertFiresWithin("PostgreSQLNotReplicating", ofSeconds(90)),
                        onlyTheseAlerts("PostgreSQLNotReplicating"),
                        alertsResolveWithin(ofMinutes(2)),
                        redundantAgainWithin(ofMinutes(3)))));
    }

    @Test
    void whenAQdrantPeerHangs(AeternaStack stack, Runner runner) {
        assertHeld(runner.run(theRightAlertsFire("an alert fires when a Qdrant peer hangs", stack)
                .inject(FreezePod.of(stack.qdrant().anyFollower()).holdFor(ofSeconds(80)))
                .promise(
                        alertFiresWithin("QdrantClusterDegraded", ofSeconds(60)),
                        onlyTheseAlerts("QdrantClusterDegraded", "TargetDown"),
                        alertsResolveWithin(ofMinutes(2)),
                        redundantAgainWithin(ofMinutes(3)))));
    }

    @Test
    void whenANodeIsGone(AeternaStack stack, Targets targets, Runner runner) {
        assertHeld(runner.run(theRightAlertsFire("alerts fire when a node is powered off", stack)
                .inject(PowerOffNode.of(targets.nodeOf(stack.postgres().anyStandby()))
                        .holdFor(ofSeconds(100)))
                .promise(
                        alertFiresWithin("NodeNotReady", ofSeconds(60)),
                        alertFiresWithin("PostgreSQLNotReplicating", ofSeconds(90)),
                        onlyTheseAlerts(
                                "NodeNotReady",
                                "PostgreSQLNotReplicating",
                                "PostgreSQLInstanceDown",
                                "TargetDown",
                                // Other pods may run on the same node.
                                "AeternaPodsBelowMinReplicas",
                                "QdrantClusterDegraded",
                                "CacheWithoutReplica",
                                "OpalServersBelowMinReplicas",
                                "PoolerBelowReplicas"),
                        alertsResolveWithin(ofMinutes(2)),
                        redundantAgainWithin(ofMinutes(3)))));
    }

    private static Experiment theRightAlertsFire(String hypothesis, AeternaStack stack) {
        return Experiment.that(hypothesis)
                .steadyWhen(stack.everythingReady(), stack.steady(stack.monitoring()))
                .under(Reads.through(stack.api(), ofMillis(200)));
    }
}
