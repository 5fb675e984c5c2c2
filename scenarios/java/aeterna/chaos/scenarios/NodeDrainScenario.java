package aeterna.chaos.scenarios;

import static aeterna.chaos.check.Promises.aStandbyIsPromoted;
import static aeterna.chaos.check.Promises.evenlySpread;
import static aeterna.chaos.check.Promises.neverFewerReady;
import static aeterna.chaos.check.Promises.neverTwoPrimaries;
import static aeterna.chaos.check.Promises.noAcknowledgedWriteLost;
import static aeterna.chaos.check.Promises.onlyTheseStayPending;
import static aeterna.chaos.check.Promises.redundantAgainWithin;
import static aeterna.chaos.check.Promises.rescheduledWithin;
import static aeterna.chaos.check.Promises.servedAgainWithin;
import static aeterna.chaos.junit.Verdicts.assertHeld;
import static java.time.Duration.ofMillis;
import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;

import aeterna.chaos.aeterna.AeternaStack;
import aeterna.chaos.aeterna.Api;
import aeterna.chaos.aeterna.Opal;
import aeterna.chaos.aeterna.Postgres;
import aeterna.chaos.aeterna.Qdrant;
import aeterna.chaos.fault.DrainNode;
import aeterna.chaos.fault.Targets;
import aeterna.chaos.junit.ChaosScenario;
import aeterna.chaos.junit.EachOf;
import aeterna.chaos.junit.FromPage;
import aeterna.chaos.model.Target;
import aeterna.chaos.model.Topology;
import aeterna.chaos.run.Experiment;
import aeterna.chaos.run.Runner;
import aeterna.chaos.workload.AckedWrites;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Hypothesis: any worker node can be drained for maintenance. PodDisruptionBudgets are respected, and clients recover within 30
 * s. Stateless pods are rescheduled within 60 s, and only pods with a volume on that node stay Pending (HA requirements, "Pod
 * Disruption Budgets", 2.3, 4.3, 5.1 and 7.1, and "Topology Spread Constraints", 2.2).
 */
@ChaosScenario(topology = "three-zones", usually = "95s")
@FromPage({"7.1", "2.3", "4.3", "5.1", "2.2"})
class NodeDrainScenario {
    @EachOf({"node-1", "node-2", "node-3", "node-4", "node-5", "node-6"})
    void budgetsAreKept(String node, AeternaStack stack, Topology topology, Targets targets, Runner runner) {
        assertHeld(runner.run(drained(node, targets.node(node), stack, topology)));
    }

    @Test
    @Tag("gate")
    void thePrimarysNodeIsDrained(AeternaStack stack, Topology topology, Targets targets, Runner runner) {
        var node = targets.nodeOf(stack.postgres().primary());

        assertHeld(runner.run(drained("the primary's node", node, stack, topology)
                .alsoPromise(aStandbyIsPromoted(), neverTwoPrimaries())));
    }

    private static Experiment drained(String name, Target node, AeternaStack stack, Topology topology) {
        return Experiment.that("clients are served while " + name + " is drained")
                .steadyWhen(
                        stack.everythingReady(), stack.postgres().standbysStreaming(2), stack.steady(stack.qdrant()))
                .under(
                        AckedWrites.to(stack.api()).every(ofMillis(200)).withReads(),
                        AckedWrites.through(stack.memoriesOrPoints(), ofMillis(200)),
                        AckedWrites.through(stack.pooler(), ofMillis(100)))
                .inject(DrainNode.of(node, ofMinutes(2)).untilServed())
                .promise(
                        servedAgainWithin(ofSeconds(30)),
                        neverFewerReady(Api.CONTROLLER, 2),
                        neverFewerReady(Postgres.CONTROLLER, 2),
                        neverFewerReady(Qdrant.CONTROLLER, 2),
                        neverFewerReady(Opal.CONTROLLER, 1),
                        rescheduledWithin(ofSeconds(60), stack.stateless()),
                        onlyTheseStayPending(stack.nodeBound(), stack.stateless()),
                        evenlySpread(topology, Api.CONTROLLER),
                        redundantAgainWithin(ofMinutes(3)),
                        noAcknowledgedWriteLost());
    }
}
