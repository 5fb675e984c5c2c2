package aeterna.chaos.scenarios;

import static aeterna.chaos.check.Promises.noAcknowledgedWriteLost;
import static aeterna.chaos.check.Promises.noCollateralRestarts;
import static aeterna.chaos.check.Promises.promotionsAtMost;
import static aeterna.chaos.check.Promises.redundantAgainWithin;
import static aeterna.chaos.check.Promises.servedAgainWithin;
import static aeterna.chaos.junit.Verdicts.assertHeld;
import static java.time.Duration.ofMillis;
import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;

import aeterna.chaos.aeterna.AeternaStack;
import aeterna.chaos.fault.DnsLoss;
import aeterna.chaos.junit.ChaosScenario;
import aeterna.chaos.junit.FromPage;
import aeterna.chaos.run.Experiment;
import aeterna.chaos.run.Runner;
import aeterna.chaos.workload.AckedWrites;
import org.junit.jupiter.api.Test;

/**
 * Hypothesis: when DNS lookups from the API pods fail, established connections keep working. There is no failover, no restart
 * and no data loss, and clients recover within 30 s. The HA requirements cover this only through their load tests (10.10).
 */
@ChaosScenario(topology = "three-zones", usually = "95s")
@FromPage("10.10")
class DnsLossScenario {
    @Test
    void theApiServesOnWithoutNames(AeternaStack stack, Runner runner) {
        assertHeld(runner.run(Experiment.that("the API keeps serving while its DNS lookups fail")
                .steadyWhen(stack.everythingReady(), stack.postgres().standbysStreaming(2))
                .under(
                        AckedWrites.to(stack.api()).every(ofMillis(200)).withReads(),
                        AckedWrites.through(stack.memoriesOrPoints(), ofMillis(200)),
                        // Only this client sees timelines on a release, and the promise about promotions needs them.
                        AckedWrites.through(stack.pooler(), ofMillis(200)))
                .inject(DnsLoss.of(stack.api().everyPod()).holdFor(ofSeconds(45)))
                .promise(
                        servedAgainWithin(ofSeconds(30)),
                        promotionsAtMost(0),
                        noCollateralRestarts(),
                        redundantAgainWithin(ofMinutes(3)),
                        noAcknowledgedWriteLost())));
    }
}
