package aeterna.chaos.scenarios;

import static aeterna.chaos.check.Promises.newPodReadyWithin;
import static aeterna.chaos.check.Promises.noAcknowledgedWriteLost;
import static aeterna.chaos.check.Promises.promotionsAtMost;
import static aeterna.chaos.check.Promises.servedAgainWithin;
import static aeterna.chaos.junit.Verdicts.assertHeld;
import static java.time.Duration.ofSeconds;

import aeterna.chaos.aeterna.AeternaStack;
import aeterna.chaos.aeterna.Api;
import aeterna.chaos.aeterna.Pooler;
import aeterna.chaos.fault.KillPod;
import aeterna.chaos.fault.OneShotFault;
import aeterna.chaos.fault.PowerOffNode;
import aeterna.chaos.fault.Targets;
import aeterna.chaos.junit.ChaosScenario;
import aeterna.chaos.junit.FromPage;
import aeterna.chaos.junit.Uses;
import aeterna.chaos.run.Experiment;
import aeterna.chaos.run.Runner;
import aeterna.chaos.workload.AckedWrites;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Hypothesis: when a connection pooler fails, the other pooler serves its clients within 30 s, and no acknowledged write is
 * lost (HA requirements, "Failover Behavior", 3.4).
 */
@ChaosScenario(topology = "three-zones", usually = "45s")
@FromPage("3.4")
class PoolerLossScenario {
    @Test
    @Tag("smoke")
    @Uses({Pooler.ID, Api.ID})
    void theOtherPoolerServesWhenOneDies(AeternaStack stack, Runner runner) {
        var dying = KillPod.of(stack.pooler().anyPod()).abruptly();
        assertHeld(
                runner.run(theOtherPoolerServes("the database stays reachable after a pooler crashes", stack, dying)));
    }

    @Test
    @Uses({Pooler.ID, Api.ID})
    void theOtherPoolerServesWhenOneIsDeleted(AeternaStack stack, Runner runner) {
        var deleted = KillPod.of(stack.pooler().anyPod()).gracefully();
        assertHeld(runner.run(
                theOtherPoolerServes("the database stays reachable after a pooler is deleted", stack, deleted)));
    }

    /** The node may also run the primary, so a promotion is allowed. */
    @Test
    void theOtherPoolerServesWithQueriesInFlight(AeternaStack stack, Targets targets, Runner runner) {
        var fault = PowerOffNode.of(targets.nodeOf(stack.pooler().anyPod())).withRequestsInFlight();
        assertHeld(runner.run(Experiment.that(
                        "the database is reachable again after a pooler's node loses power with queries in flight")
                .steadyWhen(stack.everythingReady())
                .under(
                        AckedWrites.through(stack.pooler()),
                        AckedWrites.to(stack.api()).withReads())
                .inject(fault.untilServed(ofSeconds(45)))
                .promise(servedAgainWithin(ofSeconds(30)), noAcknowledgedWriteLost())));
    }

    private static Experiment theOtherPoolerServes(String hypothesis, AeternaStack stack, OneShotFault fault) {
        return Experiment.that(hypothesis)
                .steadyWhen(stack.everythingReady())
                .under(
                        AckedWrites.through(stack.pooler()),
                        AckedWrites.to(stack.api()).withReads())
                .inject(fault)
                .promise(
                        servedAgainWithin(ofSeconds(30)),
                        newPodReadyWithin(ofSeconds(30)),
                        noAcknowledgedWriteLost(),
                        promotionsAtMost(0));
    }
}
