package aeterna.chaos.scenarios;

import static aeterna.chaos.check.Promises.alertFiresWithin;
import static aeterna.chaos.check.Promises.neverTwoPrimaries;
import static aeterna.chaos.check.Promises.noAcknowledgedWriteLost;
import static aeterna.chaos.check.Promises.redundantAgainWithin;
import static aeterna.chaos.check.Promises.servedAfterHealingWithin;
import static aeterna.chaos.check.Promises.writesMeetTheFault;
import static aeterna.chaos.junit.Verdicts.assertHeld;
import static java.time.Duration.ofMillis;
import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;

import aeterna.chaos.aeterna.AeternaStack;
import aeterna.chaos.fault.FillVolume;
import aeterna.chaos.junit.ChaosScenario;
import aeterna.chaos.junit.FromPage;
import aeterna.chaos.run.Experiment;
import aeterna.chaos.run.Runner;
import aeterna.chaos.workload.AckedWrites;
import org.junit.jupiter.api.Test;

/**
 * Hypothesis: when the primary's volume is full, an alert fires and no acknowledged write is lost. Clients recover within 30 s
 * after space is freed (HA requirements, "Critical Alerts", 8.4 and 8.5).
 */
@ChaosScenario(topology = "three-zones", usually = "150s")
@FromPage({"8.4", "8.5"})
class DiskFullScenario {
    @Test
    void nothingIsLostWhenThePrimarysVolumeIsFull(AeternaStack stack, Runner runner) {
        assertHeld(runner.run(Experiment.that("no acknowledged write is lost when the primary's volume is full")
                .steadyWhen(
                        stack.everythingReady(),
                        stack.postgres().standbysStreaming(2),
                        stack.steady(stack.monitoring()))
                .under(
                        AckedWrites.to(stack.api()).every(ofMillis(200)).withReads(),
                        AckedWrites.through(stack.pooler(), ofMillis(100)))
                .inject(FillVolume.of(stack.postgres().primary(), "/var/lib/postgresql/data")
                        .holdFor(ofSeconds(100)))
                .promise(
                        servedAfterHealingWithin(ofSeconds(30)),
                        redundantAgainWithin(ofMinutes(3)),
                        noAcknowledgedWriteLost(),
                        neverTwoPrimaries(),
                        writesMeetTheFault(),
                        alertFiresWithin("StorageAlmostFull", ofSeconds(90)))));
    }
}
