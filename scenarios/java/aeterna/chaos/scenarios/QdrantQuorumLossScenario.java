package aeterna.chaos.scenarios;

import static aeterna.chaos.check.Promises.noAcknowledgedWriteLost;
import static aeterna.chaos.check.Promises.nothingAcknowledgedDuringFault;
import static aeterna.chaos.check.Promises.redundantAgainWithin;
import static aeterna.chaos.check.Promises.servedAfterHealingWithin;
import static aeterna.chaos.junit.Verdicts.assertHeld;
import static java.time.Duration.ofMillis;
import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;

import aeterna.chaos.aeterna.AeternaStack;
import aeterna.chaos.aeterna.Api;
import aeterna.chaos.aeterna.Cache;
import aeterna.chaos.aeterna.Qdrant;
import aeterna.chaos.fault.FreezePod;
import aeterna.chaos.junit.ChaosScenario;
import aeterna.chaos.junit.FromPage;
import aeterna.chaos.junit.Uses;
import aeterna.chaos.run.Experiment;
import aeterna.chaos.run.Runner;
import aeterna.chaos.workload.AckedWrites;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Hypothesis: a single Qdrant peer out of three acknowledges no writes. The cluster is fully replicated again after the other
 * peers return (HA requirements, "Cluster Consensus", 4.2, which covers the failure of only one peer).
 */
@ChaosScenario(topology = "three-zones", usually = "90s")
@FromPage("4.2")
@Uses({Qdrant.ID, Api.ID, Cache.ID})
class QdrantQuorumLossScenario {
    @Test
    @Tag("gate")
    void onePeerAloneAcknowledgesNothingItCannotKeep(AeternaStack stack, Runner runner) {
        var peers = stack.qdrant().anyPeer();
        assertHeld(runner.run(Experiment.that("Qdrant acknowledges no writes without a quorum")
                .steadyWhen(stack.everythingReady(), stack.steady(stack.qdrant()))
                .under(
                        AckedWrites.through(peers, ofMillis(100)),
                        AckedWrites.through(stack.memoriesOrPoints(), ofMillis(200)))
                .inject(FreezePod.of(stack.qdrant().followers()).holdFor(ofSeconds(30)))
                .promise(
                        servedAfterHealingWithin(ofSeconds(30)),
                        redundantAgainWithin(ofMinutes(3)),
                        noAcknowledgedWriteLost(),
                        nothingAcknowledgedDuringFault())));
    }
}
