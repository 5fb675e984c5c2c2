package aeterna.chaos.scenarios;

import static aeterna.chaos.check.Promises.leaderElectedWithin;
import static aeterna.chaos.check.Promises.noAcknowledgedWriteLost;
import static aeterna.chaos.check.Promises.readsServedAgainWithin;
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
import aeterna.chaos.fault.FreezeNode;
import aeterna.chaos.fault.KillPod;
import aeterna.chaos.fault.Targets;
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
 * Hypothesis: two of three Qdrant peers form a quorum and elect a leader within 5 s. Searches recover within 5 s after a crash,
 * and within 30 s after a node freezes. No acknowledged point is lost (HA requirements, "Cluster Consensus", 4.2, and "Qdrant
 * Vector Database", 4.4).
 */
@ChaosScenario(topology = "three-zones", usually = "60s")
@FromPage({"4.2", "4.4"})
class QdrantPeerLossScenario {
    @Test
    @Tag("smoke")
    @Uses({Qdrant.ID, Api.ID, Cache.ID})
    @Tag("gate")
    void anotherPeerLeadsWhenTheLeaderDies(AeternaStack stack, Runner runner) {
        assertHeld(runner.run(twoPeersAreEnough("searches continue when the Qdrant leader crashes", stack)
                .inject(KillPod.of(stack.qdrant().leader()).abruptly())
                .promise(
                        readsServedAgainWithin(ofSeconds(5)),
                        servedAgainWithin(ofSeconds(30)),
                        leaderElectedWithin("qdrant", ofSeconds(5)),
                        redundantAgainWithin(ofMinutes(3)),
                        noAcknowledgedWriteLost())));
    }

    @Test
    @Uses({Qdrant.ID, Api.ID, Cache.ID})
    void theQuorumStaysWhenAFollowerDies(AeternaStack stack, Runner runner) {
        assertHeld(runner.run(twoPeersAreEnough("searches continue when a Qdrant follower crashes", stack)
                .inject(KillPod.of(stack.qdrant().anyFollower()).abruptly())
                .promise(
                        readsServedAgainWithin(ofSeconds(5)),
                        servedAgainWithin(ofSeconds(30)),
                        redundantAgainWithin(ofMinutes(3)),
                        noAcknowledgedWriteLost())));
    }

    @Test
    void anotherPeerLeadsWhenTheLeadersNodeFreezes(AeternaStack stack, Targets targets, Runner runner) {
        var node = targets.nodeOf(stack.qdrant().leader());
        assertHeld(runner.run(twoPeersAreEnough("searches continue when the Qdrant leader's node freezes", stack)
                .inject(FreezeNode.of(node).untilServed(ofSeconds(45)))
                .promise(
                        servedAgainWithin(ofSeconds(30)),
                        leaderElectedWithin("qdrant", ofSeconds(5)),
                        redundantAgainWithin(ofMinutes(3)),
                        noAcknowledgedWriteLost())));
    }

    private static Experiment twoPeersAreEnough(String hypothesis, AeternaStack stack) {
        var peers = stack.qdrant().anyPeer();
        return Experiment.that(hypothesis)
                .steadyWhen(stack.everythingReady(), stack.steady(stack.qdrant()))
                .under(
                        AckedWrites.through(peers, ofMillis(100)),
                        Reads.through(peers, ofMillis(100)),
                        AckedWrites.through(stack.api().memoriesOrTenants(), ofMillis(200)));
    }
}
