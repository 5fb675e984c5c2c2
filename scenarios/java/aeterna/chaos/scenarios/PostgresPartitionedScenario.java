package aeterna.chaos.scenarios;

import static aeterna.chaos.check.Promises.neverTwoPrimaries;
import static aeterna.chaos.check.Promises.noAcknowledgedWriteLost;
import static aeterna.chaos.check.Promises.nothingAcknowledgedDuringFault;
import static aeterna.chaos.check.Promises.promotionsAtMost;
import static aeterna.chaos.check.Promises.redundantAgainWithin;
import static aeterna.chaos.check.Promises.servedAfterHealingWithin;
import static aeterna.chaos.junit.Verdicts.assertHeld;
import static java.time.Duration.ofMillis;
import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;

import aeterna.chaos.aeterna.AeternaStack;
import aeterna.chaos.aeterna.Api;
import aeterna.chaos.aeterna.Pooler;
import aeterna.chaos.aeterna.Postgres;
import aeterna.chaos.fault.Partition;
import aeterna.chaos.junit.ChaosScenario;
import aeterna.chaos.junit.FromPage;
import aeterna.chaos.junit.Uses;
import aeterna.chaos.run.Experiment;
import aeterna.chaos.run.Runner;
import aeterna.chaos.workload.AckedWrites;
import org.junit.jupiter.api.Test;

/**
 * Hypothesis: a primary that is partitioned from its standbys acknowledges no unreplicated write. A partition between the
 * primary and its clients causes no failover. In both cases, clients recover within 30 s after the partition ends (HA
 * requirements, "PostgreSQL High Availability", 3.2, and "Failover Behavior", 3.5).
 */
@ChaosScenario(topology = "three-zones", usually = "90s")
@FromPage({"3.2", "3.5"})
@Uses({Postgres.ID, Pooler.ID, Api.ID})
class PostgresPartitionedScenario {
    @Test
    void nothingIsAcknowledgedThatNoStandbyHas(AeternaStack stack, Runner runner) {
        var postgres = stack.postgres();
        assertHeld(runner.run(
                servedAfterwards("a primary that is partitioned from its standbys acknowledges no writes", stack)
                        .inject(Partition.between(postgres.primary(), postgres.standbys())
                                .holdFor(ofSeconds(30)))
                        .promise(
                                servedAfterHealingWithin(ofSeconds(30)),
                                redundantAgainWithin(ofMinutes(3)),
                                noAcknowledgedWriteLost(),
                                neverTwoPrimaries(),
                                nothingAcknowledgedDuringFault())));
    }

    @Test
    void nobodyIsPromotedForClientsThatAreCutOff(AeternaStack stack, Runner runner) {
        var fault = Partition.between(stack.postgres().primary(), stack.pooler().everyPod());
        assertHeld(
                runner.run(servedAfterwards("a partition between the poolers and the primary causes no failover", stack)
                        .inject(fault.holdFor(ofSeconds(30)))
                        .promise(
                                servedAfterHealingWithin(ofSeconds(30)),
                                redundantAgainWithin(ofMinutes(3)),
                                noAcknowledgedWriteLost(),
                                promotionsAtMost(0))));
    }

    private static Experiment servedAfterwards(String hypothesis, AeternaStack stack) {
        return Experiment.that(hypothesis)
                .steadyWhen(stack.everythingReady(), stack.postgres().standbysStreaming(2))
                .under(
                        AckedWrites.to(stack.api()).every(ofMillis(200)).withReads(),
                        AckedWrites.through(stack.pooler(), ofMillis(100)));
    }
}
