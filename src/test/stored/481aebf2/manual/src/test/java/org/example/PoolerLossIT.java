package org.example;

import static aeterna.chaos.check.Promises.noAcknowledgedWriteLost;
import static aeterna.chaos.check.Promises.servedAgainWithin;
import static aeterna.chaos.junit.Verdicts.assertHeld;
import static java.time.Duration.ofSeconds;

import aeterna.chaos.aeterna.AeternaStack;
import aeterna.chaos.fault.KillPod;
import aeterna.chaos.junit.ChaosScenario;
import aeterna.chaos.run.Experiment;
import aeterna.chaos.run.Runner;
import aeterna.chaos.workload.AckedWrites;
import org.junit.jupiter.api.Test;

/** Hypothesis: when a pooler dies, the other one serves its clients within 30 s, and no acknowledged write is lost. */
@ChaosScenario
class PoolerLossIT {
    @Test
    void theOtherPoolerServes(AeternaStack stack, Runner runner) {
        assertHeld(runner.run(Experiment.that("the database is reached when a pooler dies")
                .steadyWhen(stack.everythingReady())
                .under(AckedWrites.through(stack.pooler()))
                .inject(KillPod.of(stack.pooler().anyPod()).abruptly())
                .promise(servedAgainWithin(ofSeconds(30)), noAcknowledgedWriteLost())));
    }
}
