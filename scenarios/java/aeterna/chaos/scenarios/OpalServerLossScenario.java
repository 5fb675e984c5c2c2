package aeterna.chaos.scenarios;

import static aeterna.chaos.check.Promises.noAcknowledgedWriteLost;
import static aeterna.chaos.check.Promises.readsServedAgainWithin;
import static aeterna.chaos.check.Promises.redundantAgainWithin;
import static aeterna.chaos.check.Promises.writesServedAgainWithin;
import static aeterna.chaos.junit.Verdicts.assertHeld;
import static java.time.Duration.ofMillis;
import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;

import aeterna.chaos.aeterna.AeternaStack;
import aeterna.chaos.aeterna.Opal;
import aeterna.chaos.aeterna.Postgres;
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
 * Hypothesis: when an OPAL server fails, the clients of both servers receive the latest update within 30 s. Every acknowledged
 * update reaches every client (HA requirements, "OPAL Authorization Server", 5.1).
 */
@ChaosScenario(topology = "three-zones", usually = "50s")
@FromPage("5.1")
@Uses({Opal.ID, Postgres.ID})
class OpalServerLossScenario {
    @Test
    void everyClientHasTheNewestUpdateWhenAServerDies(AeternaStack stack, Runner runner) {
        var dying = KillPod.of(stack.opal().anyPod()).abruptly();
        assertHeld(runner.run(
                everyClientHasTheNewestUpdate("updates reach all clients after an OPAL server crashes", stack, dying)));
    }

    @Test
    void everyClientHasTheNewestUpdateWhenAServerIsDeleted(AeternaStack stack, Runner runner) {
        var deleted = KillPod.of(stack.opal().anyPod()).gracefully();
        assertHeld(runner.run(everyClientHasTheNewestUpdate(
                "updates reach all clients after an OPAL server is deleted", stack, deleted)));
    }

    /** The OPAL servers broadcast updates to each other through PostgreSQL. */
    @Test
    void everyClientHasTheNewestUpdateWhenTheirDatabaseFailsOver(AeternaStack stack, Runner runner) {
        var dying = KillPod.of(stack.postgres().primary()).abruptly();
        assertHeld(runner.run(everyClientHasTheNewestUpdate(
                "updates reach all clients after the PostgreSQL primary crashes", stack, dying)));
    }

    /** A read publishes an update and succeeds once every client has it. A write succeeds once the server accepts it. */
    private static Experiment everyClientHasTheNewestUpdate(String hypothesis, AeternaStack stack, OneShotFault fault) {
        return Experiment.that(hypothesis)
                .steadyWhen(stack.everythingReady(), stack.steady(stack.opal()))
                .under(Reads.through(stack.opal(), ofMillis(250)), AckedWrites.through(stack.opal(), ofMillis(250)))
                .inject(fault)
                .promise(
                        readsServedAgainWithin(ofSeconds(30)),
                        writesServedAgainWithin(ofSeconds(30)),
                        redundantAgainWithin(ofMinutes(3)),
                        noAcknowledgedWriteLost());
    }
}
