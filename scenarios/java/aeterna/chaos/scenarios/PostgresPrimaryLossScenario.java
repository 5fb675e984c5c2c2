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
import aeterna.chaos.aeterna.Api;
import aeterna.chaos.aeterna.Pooler;
import aeterna.chaos.aeterna.Postgres;
import aeterna.chaos.fault.KillPod;
import aeterna.chaos.fault.OneShotFault;
import aeterna.chaos.junit.ChaosScenario;
import aeterna.chaos.junit.FromPage;
import aeterna.chaos.junit.Uses;
import aeterna.chaos.run.Experiment;
import aeterna.chaos.run.Runner;
import aeterna.chaos.workload.AckedWrites;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Hypothesis: when the PostgreSQL primary fails, writes resume within 30 s. No acknowledged write is lost, and there are never
 * two primaries (HA requirements, "Failover Behavior" and "Simulate Component Failure").
 */
@ChaosScenario(topology = "three-zones", usually = "65s")
@FromPage({"9.2", "3.3", "3.4"})
@Tag("smoke")
@Uses({Postgres.ID, Pooler.ID, Api.ID})
class PostgresPrimaryLossScenario {
    @Test
    @Tag("gate")
    void aStandbyTakesOverFromADyingPrimary(AeternaStack stack, Runner runner) {
        var dying = KillPod.of(stack.postgres().primary()).abruptly();
        assertHeld(runner.run(theStackLosesItsPrimaryBriefly("writes resume after the primary crashes", stack, dying)));
    }

    @Test
    void aStandbyTakesOverFromADeletedPrimary(AeternaStack stack, Runner runner) {
        var deleted = KillPod.of(stack.postgres().primary()).gracefully();
        assertHeld(runner.run(
                theStackLosesItsPrimaryBriefly("writes resume after the primary's pod is deleted", stack, deleted)));
    }

    private static Experiment theStackLosesItsPrimaryBriefly(
            String hypothesis, AeternaStack stack, OneShotFault fault) {
        return Experiment.that(hypothesis)
                .steadyWhen(stack.everythingReady(), stack.postgres().standbysStreaming(2))
                .under(
                        AckedWrites.to(stack.api()).every(ofMillis(200)).withReads(),
                        AckedWrites.through(stack.pooler(), ofMillis(100)))
                .inject(fault)
                .promise(
                        servedAgainWithin(ofSeconds(30)),
                        redundantAgainWithin(ofMinutes(3)),
                        noAcknowledgedWriteLost(),
                        neverTwoPrimaries(),
                        aStandbyIsPromoted());
    }
}
