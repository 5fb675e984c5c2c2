package aeterna.chaos.scenarios;

import static aeterna.chaos.check.Promises.aStandbyIsPromoted;
import static aeterna.chaos.check.Promises.neverTwoPrimaries;
import static aeterna.chaos.check.Promises.noAcknowledgedWriteLost;
import static aeterna.chaos.check.Promises.promotionsAtMost;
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
import aeterna.chaos.fault.FreezePod;
import aeterna.chaos.fault.FreezeProcess;
import aeterna.chaos.fault.HeldFault;
import aeterna.chaos.junit.ChaosScenario;
import aeterna.chaos.junit.FromPage;
import aeterna.chaos.junit.Uses;
import aeterna.chaos.run.Experiment;
import aeterna.chaos.run.Runner;
import aeterna.chaos.workload.AckedWrites;
import org.junit.jupiter.api.Test;

/**
 * Hypothesis: when the primary's pod or only its PostgreSQL process hangs, a standby takes over within 30 s. There are never
 * two primaries (HA requirements, "Failover Behavior", 3.5).
 */
@ChaosScenario(topology = "three-zones", usually = "95s")
@FromPage("3.5")
@Uses({Postgres.ID, Pooler.ID, Api.ID})
class PostgresPrimaryHungScenario {
    @Test
    void aStandbyTakesOverFromAHangingPrimary(AeternaStack stack, Runner runner) {
        var fault = FreezePod.of(stack.postgres().primary());
        assertHeld(runner.run(aStandbyTakesOver("writes resume when the primary hangs", stack, fault)));
    }

    /** The instance manager in the same pod keeps running, and may keep reporting the instance as healthy. */
    @Test
    void aStandbyTakesOverWhenPostgresAloneHangs(AeternaStack stack, Runner runner) {
        var fault = FreezeProcess.of(stack.postgres().primary(), "postgres");
        assertHeld(runner.run(aStandbyTakesOver(
                "writes resume when PostgreSQL hangs but its instance manager keeps running", stack, fault)));
    }

    private static Experiment aStandbyTakesOver(String hypothesis, AeternaStack stack, HeldFault fault) {
        return Experiment.that(hypothesis)
                .steadyWhen(stack.everythingReady(), stack.postgres().standbysStreaming(2))
                .injectWhen(stack.postgres().operatorAtRest())
                .under(
                        AckedWrites.to(stack.api()).every(ofMillis(200)).withReads(),
                        AckedWrites.through(stack.pooler(), ofMillis(100)))
                .inject(fault.untilServed())
                .promise(
                        servedAgainWithin(ofSeconds(30)),
                        redundantAgainWithin(ofMinutes(3)),
                        noAcknowledgedWriteLost(),
                        neverTwoPrimaries(),
                        promotionsAtMost(1),
                        aStandbyIsPromoted());
    }
}
