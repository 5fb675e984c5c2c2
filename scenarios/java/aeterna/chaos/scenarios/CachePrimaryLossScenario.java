package aeterna.chaos.scenarios;

import static aeterna.chaos.check.Promises.lossWindowWithin;
import static aeterna.chaos.check.Promises.redundantAgainWithin;
import static aeterna.chaos.check.Promises.servedAgainWithin;
import static aeterna.chaos.junit.Verdicts.assertHeld;
import static java.time.Duration.ofMillis;
import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;

import aeterna.chaos.aeterna.AeternaStack;
import aeterna.chaos.aeterna.Api;
import aeterna.chaos.aeterna.Cache;
import aeterna.chaos.aeterna.Qdrant;
import aeterna.chaos.fault.KillPod;
import aeterna.chaos.fault.OneShotFault;
import aeterna.chaos.junit.ChaosScenario;
import aeterna.chaos.junit.FromPage;
import aeterna.chaos.junit.Uses;
import aeterna.chaos.run.Experiment;
import aeterna.chaos.run.Runner;
import aeterna.chaos.workload.AckedWrites;
import aeterna.chaos.workload.Reads;
import org.junit.jupiter.api.Test;

/**
 * Hypothesis: the cache replica takes over within 30 s. Replication is asynchronous, so acknowledged writes may be lost, but
 * only within a window of 1 s. The report lists them (HA requirements, "Dragonfly Cache", 6.1 and 6.2).
 */
@ChaosScenario(topology = "three-zones", usually = "50s")
@FromPage({"6.1", "6.2"})
@Uses({Cache.ID, Api.ID, Qdrant.ID})
class CachePrimaryLossScenario {
    @Test
    void theReplicaTakesOverWhenThePrimaryDies(AeternaStack stack, Runner runner) {
        var dying = KillPod.of(stack.cache().primary()).abruptly();
        assertHeld(runner.run(theReplicaTakesOver("the cache recovers after its primary crashes", stack, dying)
                .promise(
                        servedAgainWithin(ofSeconds(30)),
                        redundantAgainWithin(ofMinutes(3)),
                        lossWindowWithin(ofSeconds(1)))));
    }

    /** Dragonfly's operator promotes the replica at once, while the old primary acknowledges writes until its SIGTERM arrives. */
    @Test
    void theReplicaTakesOverWhenThePrimaryIsDeleted(AeternaStack stack, Runner runner) {
        var deleted = KillPod.of(stack.cache().primary()).gracefully();
        assertHeld(runner.run(theReplicaTakesOver("the cache recovers after its primary is deleted", stack, deleted)
                .promise(
                        servedAgainWithin(ofSeconds(30)),
                        redundantAgainWithin(ofMinutes(3)),
                        lossWindowWithin(ofSeconds(1)))));
    }

    private static Experiment theReplicaTakesOver(String hypothesis, AeternaStack stack, OneShotFault fault) {
        var cache = stack.cache().direct();
        return Experiment.that(hypothesis)
                .steadyWhen(stack.everythingReady(), stack.steady(stack.cache()))
                .under(
                        AckedWrites.through(cache),
                        Reads.through(cache),
                        Reads.through(stack.api().memoriesOrTenants(), ofMillis(200)))
                .inject(fault);
    }
}
