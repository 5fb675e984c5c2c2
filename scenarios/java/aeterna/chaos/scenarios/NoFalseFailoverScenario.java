package aeterna.chaos.scenarios;

import static aeterna.chaos.check.Promises.neverTwoPrimaries;
import static aeterna.chaos.check.Promises.noAcknowledgedWriteLost;
import static aeterna.chaos.check.Promises.noCollateralRestarts;
import static aeterna.chaos.check.Promises.promotionsAtMost;
import static aeterna.chaos.check.Promises.redundantAgainWithin;
import static aeterna.chaos.check.Promises.servedAfterHealingWithin;
import static aeterna.chaos.check.Promises.totalDowntimeAtMost;
import static aeterna.chaos.junit.Verdicts.assertHeld;
import static java.time.Duration.ofMillis;
import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;

import aeterna.chaos.aeterna.AeternaStack;
import aeterna.chaos.fault.IsolateNode;
import aeterna.chaos.fault.Targets;
import aeterna.chaos.junit.ChaosScenario;
import aeterna.chaos.junit.EachOf;
import aeterna.chaos.junit.FromPage;
import aeterna.chaos.run.Experiment;
import aeterna.chaos.run.Runner;
import aeterna.chaos.workload.AckedWrites;

/**
 * Hypothesis: isolating the primary for up to 5 s causes no failover and no restart (HA requirements, "Failover Behavior", 3.5:
 * only an unhealthy primary is replaced).
 */
@ChaosScenario(topology = "three-zones", usually = "65s")
@FromPage("3.5")
class NoFalseFailoverScenario {
    @EachOf({"1", "2", "5"})
    void aBlipPromotesNobody(int seconds, AeternaStack stack, Targets targets, Runner runner) {
        var hypothesis = "isolating the primary for " + seconds + " s causes no failover";
        assertHeld(runner.run(thePrimaryIsCutOff(hypothesis, seconds, stack, targets)
                .promise(
                        servedAfterHealingWithin(ofSeconds(30)),
                        promotionsAtMost(0),
                        noCollateralRestarts(),
                        neverTwoPrimaries(),
                        redundantAgainWithin(ofMinutes(3)),
                        noAcknowledgedWriteLost())));
    }

    /** A failover is allowed but not required. The reports show the shortest isolation that triggers one. */
    @EachOf({"10", "15", "20", "25"})
    void aLongerSilencePromotesOneAtMost(int seconds, AeternaStack stack, Targets targets, Runner runner) {
        var hypothesis = "isolating the primary for " + seconds + " s causes at most one failover";
        assertHeld(runner.run(thePrimaryIsCutOff(hypothesis, seconds, stack, targets)
                .promise(
                        // The isolation is shorter than the limit, so removing the fault may end the outage.
                        totalDowntimeAtMost(ofSeconds(30)),
                        servedAfterHealingWithin(ofSeconds(30)),
                        promotionsAtMost(1),
                        neverTwoPrimaries(),
                        redundantAgainWithin(ofMinutes(3)),
                        noAcknowledgedWriteLost())));
    }

    private static Experiment thePrimaryIsCutOff(String hypothesis, int seconds, AeternaStack stack, Targets targets) {
        var node = targets.nodeOf(stack.postgres().primary());
        return Experiment.that(hypothesis)
                .steadyWhen(stack.everythingReady(), stack.postgres().standbysStreaming(2))
                .injectWhen(stack.postgres().operatorAtRest())
                .under(
                        AckedWrites.to(stack.api()).every(ofMillis(200)).withReads(),
                        AckedWrites.through(stack.pooler(), ofMillis(100)))
                .inject(IsolateNode.of(node).holdFor(ofSeconds(seconds)));
    }
}
