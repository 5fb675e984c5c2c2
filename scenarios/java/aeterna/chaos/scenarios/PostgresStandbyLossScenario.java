package aeterna.chaos.scenarios;

import static aeterna.chaos.check.Promises.noAcknowledgedWriteLost;
import static aeterna.chaos.check.Promises.promotionsAtMost;
import static aeterna.chaos.check.Promises.redundantAgainWithin;
import static aeterna.chaos.check.Promises.servedAgainWithin;
import static aeterna.chaos.check.Promises.writesServedAgainWithin;
import static aeterna.chaos.junit.Verdicts.assertHeld;
import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;

import aeterna.chaos.aeterna.AeternaStack;
import aeterna.chaos.aeterna.Api;
import aeterna.chaos.aeterna.Postgres;
import aeterna.chaos.fault.FreezeNode;
import aeterna.chaos.fault.KillPod;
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
 * Hypothesis: commits wait for one of two standbys, so a standby crash blocks writes for at most 5 s. It causes no failover and
 * no data loss (HA requirements, "PostgreSQL High Availability", 3.1 and 3.2).
 */
@ChaosScenario(topology = "three-zones", usually = "65s")
@FromPage({"3.2", "3.1"})
class PostgresStandbyLossScenario {
    @Test
    @Tag("smoke")
    @Uses({Postgres.ID, Api.ID})
    void theOtherStandbyConfirmsWhenOneDies(AeternaStack stack, Runner runner) {
        assertHeld(runner.run(theOtherStandbyConfirms("writes continue when a standby crashes", stack)
                .inject(KillPod.of(stack.postgres().anyStandby()).abruptly())
                .promise(
                        writesServedAgainWithin(ofSeconds(5)),
                        redundantAgainWithin(ofMinutes(3)),
                        noAcknowledgedWriteLost(),
                        promotionsAtMost(0))));
    }

    @Test
    void theOtherStandbyConfirmsWhenAStandbysNodeFreezes(AeternaStack stack, Targets targets, Runner runner) {
        var node = targets.nodeOf(stack.postgres().anyStandby());
        assertHeld(runner.run(theOtherStandbyConfirms("writes continue when a standby's node freezes", stack)
                .inject(FreezeNode.of(node).untilServed(ofSeconds(45)))
                .promise(
                        servedAgainWithin(ofSeconds(30)),
                        redundantAgainWithin(ofMinutes(3)),
                        noAcknowledgedWriteLost(),
                        promotionsAtMost(0))));
    }

    private static Experiment theOtherStandbyConfirms(String hypothesis, AeternaStack stack) {
        return Experiment.that(hypothesis)
                .steadyWhen(stack.everythingReady(), stack.postgres().standbysStreaming(2))
                .under(
                        AckedWrites.to(stack.api()).withReads(),
                        AckedWrites.through(stack.postgres().direct()));
    }
}
