package aeterna.chaos.scenarios;

import static aeterna.chaos.check.Promises.aStandbyIsPromoted;
import static aeterna.chaos.check.Promises.neverTwoPrimaries;
import static aeterna.chaos.check.Promises.noAcknowledgedWriteLost;
import static aeterna.chaos.check.Promises.redundantAgainWithin;
import static aeterna.chaos.check.Promises.servedAfterHealingWithin;
import static aeterna.chaos.check.Promises.servedAgainWithin;
import static aeterna.chaos.junit.Verdicts.assertHeld;
import static java.time.Duration.ofMillis;
import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;

import aeterna.chaos.aeterna.AeternaStack;
import aeterna.chaos.fault.PowerCut;
import aeterna.chaos.fault.Targets;
import aeterna.chaos.junit.ChaosScenario;
import aeterna.chaos.junit.FromPage;
import aeterna.chaos.run.Experiment;
import aeterna.chaos.run.Runner;
import aeterna.chaos.workload.AckedWrites;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Hypothesis: a power cut, which drops every unsynced write, loses no acknowledged write, and every PostgreSQL instance recovers from its
 * own volume (HA requirements, "Zone Distribution", 1.4, and "PostgreSQL High Availability", 3.1 and 3.2). The profile {@code fsync-off}
 * plants the defect that these experiments look for.
 */
@ChaosScenario(topology = "three-zones", usually = "150s")
@FromPage({"1.4", "3.1", "3.2"})
class PowerCutScenario {
    /** A standby in another zone has every commit, with or without fsync. Only the old primary's return depends on its own disk. */
    @Test
    void theOldPrimaryRejoinsAfterItsZoneLosesPower(AeternaStack stack, Targets targets, Runner runner) {
        assertHeld(runner.run(writing(
                        "a standby takes over in a power cut of the primary's zone, and the old primary rejoins", stack)
                .inject(PowerCut.of(targets.zoneOf(stack.postgres().primary())).untilServed(ofSeconds(45)))
                .promise(
                        servedAgainWithin(ofSeconds(30)),
                        redundantAgainWithin(ofMinutes(4)),
                        noAcknowledgedWriteLost(),
                        neverTwoPrimaries(),
                        aStandbyIsPromoted())));
    }

    /** No replica keeps its memory, so a commit survives only if it was synced before it was acknowledged. */
    @Test
    @Tag("gate")
    void everyCommitSurvivesWhenAllInstancesLosePower(AeternaStack stack, Runner runner) {
        assertHeld(runner.run(writing("no acknowledged write is lost in a power cut of all PostgreSQL instances", stack)
                .inject(PowerCut.of(stack.postgres().instances()).holdFor(ofSeconds(5)))
                .promise(
                        servedAfterHealingWithin(ofMinutes(2)),
                        redundantAgainWithin(ofMinutes(4)),
                        noAcknowledgedWriteLost(),
                        neverTwoPrimaries())));
    }

    private static Experiment writing(String hypothesis, AeternaStack stack) {
        return Experiment.that(hypothesis)
                .steadyWhen(stack.everythingReady(), stack.postgres().standbysStreaming(2))
                .injectWhen(stack.postgres().operatorAtRest())
                .under(
                        AckedWrites.to(stack.api()).every(ofMillis(200)).withReads(),
                        AckedWrites.through(stack.pooler(), ofMillis(100)));
    }
}
