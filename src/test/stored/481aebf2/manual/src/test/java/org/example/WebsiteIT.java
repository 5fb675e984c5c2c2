package org.example;

import static aeterna.chaos.check.Promises.neverFewerReady;
import static aeterna.chaos.check.Promises.redundantAgainWithin;
import static aeterna.chaos.check.Promises.servedAgainWithin;
import static aeterna.chaos.junit.Verdicts.assertHeld;
import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;

import aeterna.chaos.fault.KillPod;
import aeterna.chaos.junit.ChaosScenario;
import aeterna.chaos.own.OwnStack;
import aeterna.chaos.run.Experiment;
import aeterna.chaos.run.Runner;
import org.junit.jupiter.api.Test;

/** Tests the custom stack in stack.yaml. */
@ChaosScenario
class WebsiteIT {
    @Test
    void survivesAKilledPod(OwnStack stack, Runner runner) {
        assertHeld(runner.run(Experiment.that("visitors are served when a web pod is killed")
                .steadyWhen(stack.everythingReady())
                .under(stack.clients())
                .abortUnless(stack.clientHealthChecks())
                .inject(KillPod.of(stack.podOf("web")).abruptly())
                .promise(
                        servedAgainWithin(ofSeconds(20)),
                        neverFewerReady("web", 2),
                        redundantAgainWithin(ofMinutes(2)))));
    }
}
