package aeterna.chaos.scenarios;

import static aeterna.chaos.check.Promises.aStandbyIsPromoted;
import static aeterna.chaos.check.Promises.neverTwoPrimaries;
import static aeterna.chaos.check.Promises.noAcknowledgedWriteLost;
import static aeterna.chaos.check.Promises.redundantAgainWithin;
import static aeterna.chaos.check.Promises.servedAgainWithin;
import static aeterna.chaos.junit.Verdicts.assertHeld;
import static java.time.Duration.ofMillis;
import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;

import aeterna.chaos.aeterna.AeternaStack;
import aeterna.chaos.fault.FreezeNode;
import aeterna.chaos.fault.HeldFault;
import aeterna.chaos.fault.IsolateNode;
import aeterna.chaos.fault.PauseNode;
import aeterna.chaos.fault.PowerOffNode;
import aeterna.chaos.fault.Targets;
import aeterna.chaos.junit.ChaosScenario;
import aeterna.chaos.junit.FromPage;
import aeterna.chaos.run.Experiment;
import aeterna.chaos.run.Runner;
import aeterna.chaos.workload.AckedWrites;
import aeterna.chaos.workload.Meanwhile;
import aeterna.chaos.workload.Workload;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Hypothesis: when the primary's node fails, clients recover within 30 s. No acknowledged write is lost, and there are never
 * two primaries. The old primary rejoins as a standby when its node returns (HA requirements, "Failover Behavior", 3.3 and
 * 3.5).
 */
@ChaosScenario(topology = "three-zones")
@FromPage({"3.3", "3.5"})
class PostgresPrimaryNodeLossScenario {
    @Test
    @Tag("gate")
    void aStandbyTakesOverWhenTheNodeLosesItsPower(AeternaStack stack, Targets targets, Runner runner) {
        var fault = PowerOffNode.of(targets.nodeOf(stack.postgres().primary()));
        assertHeld(
                runner.run(aStandbyTakesOver("writes resume while the primary's node is powered off", stack, fault)));
    }

    @Test
    void aStandbyTakesOverWithQueriesInFlight(AeternaStack stack, Targets targets, Runner runner) {
        var fault = PowerOffNode.of(targets.nodeOf(stack.postgres().primary())).withRequestsInFlight();
        assertHeld(runner.run(aStandbyTakesOver(
                "writes resume after the primary's node loses power with queries in flight", stack, fault)));
    }

    @Test
    void aStandbyTakesOverWhenTheNodeFreezes(AeternaStack stack, Targets targets, Runner runner) {
        var fault = FreezeNode.of(targets.nodeOf(stack.postgres().primary()));
        assertHeld(runner.run(aStandbyTakesOver("writes resume while the primary's node is frozen", stack, fault)));
    }

    /** Unlike a frozen node, a paused node does not accept TCP connections, because its kernel is stopped too. */
    @Test
    void aStandbyTakesOverWhenTheMachineIsPaused(AeternaStack stack, Targets targets, Runner runner) {
        var fault = PauseNode.of(targets.nodeOf(stack.postgres().primary()));
        assertHeld(runner.run(aStandbyTakesOver("writes resume while the primary's node is paused", stack, fault)));
    }

    @Test
    void aStandbyTakesOverWhenTheNodeIsIsolated(AeternaStack stack, Targets targets, Runner runner) {
        var fault = IsolateNode.of(targets.nodeOf(stack.postgres().primary()));
        assertHeld(runner.run(aStandbyTakesOver("writes resume while the primary's node is isolated", stack, fault)));
    }

    /** The operator has just requested the primary's status, and reuses that connection for its next request. */
    @Test
    void aStandbyTakesOverWhileTheOperatorIsBusy(AeternaStack stack, Targets targets, Runner runner) {
        var fault = PauseNode.of(targets.nodeOf(stack.postgres().primary()));
        assertHeld(runner.run(whileTheOperatorAsks(
                "writes resume while the operator waits for the status of a paused primary", stack, fault)));
    }

    /** As above, but the frozen node's kernel acknowledges the request, so no TCP timeout ends the operator's wait. */
    @Test
    void aStandbyTakesOverFromAFrozenNodeWhileTheOperatorIsBusy(AeternaStack stack, Targets targets, Runner runner) {
        var fault = FreezeNode.of(targets.nodeOf(stack.postgres().primary()));
        assertHeld(runner.run(whileTheOperatorAsks(
                "writes resume while the operator waits for the status of a frozen primary", stack, fault)));
    }

    private static Experiment whileTheOperatorAsks(String hypothesis, AeternaStack stack, HeldFault fault) {
        return aStandbyTakesOver(hypothesis, stack, fault)
                .injectWhen()
                .under(
                        writes(stack),
                        new Meanwhile(
                                "the operator polls the status of the PostgreSQL instances",
                                // Not a divisor of the 10 s baseline, or a poll would always coincide with the fault.
                                ofSeconds(4),
                                stack.postgres()::haveOperatorAsk));
    }

    private static Workload writes(AeternaStack stack) {
        return Workload.together(
                AckedWrites.to(stack.api()).every(ofMillis(200)).withReads(),
                AckedWrites.through(stack.pooler(), ofMillis(100)));
    }

    private static Experiment aStandbyTakesOver(String hypothesis, AeternaStack stack, HeldFault fault) {
        return Experiment.that(hypothesis)
                .steadyWhen(stack.everythingReady(), stack.postgres().standbysStreaming(2))
                .injectWhen(stack.postgres().operatorAtRest())
                .under(writes(stack))
                .inject(fault.untilServed(ofSeconds(45)))
                .promise(
                        servedAgainWithin(ofSeconds(30)),
                        redundantAgainWithin(ofMinutes(3)),
                        noAcknowledgedWriteLost(),
                        neverTwoPrimaries(),
                        aStandbyIsPromoted());
    }
}
