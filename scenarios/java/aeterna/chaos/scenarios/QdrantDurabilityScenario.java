package aeterna.chaos.scenarios;

import static aeterna.chaos.check.Promises.noAcknowledgedWriteLost;
import static aeterna.chaos.check.Promises.redundantAgainWithin;
import static aeterna.chaos.check.Promises.servedAfterHealingWithin;
import static aeterna.chaos.check.Promises.servedAgainWithin;
import static aeterna.chaos.junit.Verdicts.assertHeld;
import static java.time.Duration.ofMillis;
import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;

import aeterna.chaos.aeterna.AeternaStack;
import aeterna.chaos.aeterna.Qdrant;
import aeterna.chaos.fault.LoseVolume;
import aeterna.chaos.fault.PowerCut;
import aeterna.chaos.junit.ChaosScenario;
import aeterna.chaos.junit.FromPage;
import aeterna.chaos.junit.Uses;
import aeterna.chaos.run.Experiment;
import aeterna.chaos.run.Runner;
import aeterna.chaos.workload.AckedWrites;
import aeterna.chaos.workload.Reads;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Hypothesis: every acknowledged point is on disk, and on more than one peer (HA requirements, "Cluster Consensus", 4.2, and "Qdrant
 * Vector Database", 4.4). The profile {@code qdrant-defaults} has the settings that these experiments catch.
 */
@ChaosScenario(topology = "three-zones", usually = "150s")
@FromPage({"4.2", "4.4"})
class QdrantDurabilityScenario {
    /**
     * No peer keeps its memory, so a point survives only if it was synced before it was acknowledged. The peers' nodes may also run
     * PostgreSQL, so the limits are those of {@link PowerCutScenario}.
     */
    @Test
    void everyPointSurvivesWhenAllPeersLosePower(AeternaStack stack, Runner runner) {
        assertHeld(runner.run(writing("no acknowledged point is lost in a power cut of all Qdrant peers", stack)
                .inject(PowerCut.of(stack.qdrant().peers()).holdFor(ofSeconds(5)))
                .promise(
                        servedAfterHealingWithin(ofMinutes(2)),
                        redundantAgainWithin(ofMinutes(4)),
                        noAcknowledgedWriteLost())));
    }

    /** The peer cannot rejoin without an administrator. Its expectation accepts only that, and still demands service and data. */
    @Test
    @Tag("known-issues")
    @Uses(Qdrant.ID)
    void everyPointSurvivesWhenAPeerLosesItsVolume(AeternaStack stack, Runner runner) {
        assertHeld(runner.run(writing("no acknowledged point is lost when a Qdrant peer loses its volume", stack)
                .inject(LoseVolume.of(stack.qdrant().anyPod()))
                .timeout(ofSeconds(100))
                .promise(
                        servedAgainWithin(ofSeconds(30)),
                        redundantAgainWithin(ofSeconds(90)),
                        noAcknowledgedWriteLost())));
    }

    /** The API does not write here. Its upserts wait, which would also sync the earlier writes of other clients. */
    private static Experiment writing(String hypothesis, AeternaStack stack) {
        var peers = stack.qdrant().anyPeer();
        return Experiment.that(hypothesis)
                .steadyWhen(stack.everythingReady(), stack.steady(stack.qdrant()))
                .under(AckedWrites.through(peers, ofMillis(100)), Reads.through(peers, ofMillis(100)));
    }
}
