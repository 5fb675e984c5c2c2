package aeterna.chaos.scenarios;

import static aeterna.chaos.check.Promises.errorRateAtMost;
import static aeterna.chaos.check.Promises.neverFewerReady;
import static aeterna.chaos.check.Promises.noAcknowledgedWriteLost;
import static aeterna.chaos.check.Promises.redundantAgainWithin;
import static aeterna.chaos.check.Promises.servedAgainWithin;
import static aeterna.chaos.junit.Verdicts.assertHeld;
import static java.time.Duration.ofMillis;
import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;

import aeterna.chaos.aeterna.AeternaStack;
import aeterna.chaos.aeterna.Api;
import aeterna.chaos.aeterna.plan.ReleaseUpgrade;
import aeterna.chaos.junit.ChaosScenario;
import aeterna.chaos.junit.FromPage;
import aeterna.chaos.junit.Uses;
import aeterna.chaos.run.Experiment;
import aeterna.chaos.run.Runner;
import aeterna.chaos.workload.AckedWrites;
import aeterna.chaos.workload.Reads;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Hypothesis: {@code helm upgrade} runs the migration hook and replaces every API pod while clients are served. It keeps the promises of a
 * {@linkplain RollingUpdateScenario rolling update}, and so does {@code helm rollback} (HA requirements, "Aeterna Deployment", 2.1, and
 * "Pod Disruption Budgets", 2.3). It needs {@code --chart}.
 */
@ChaosScenario(topology = "three-zones", usually = "150s")
@FromPage({"2.1", "2.3"})
@Uses(Api.ID)
class HelmUpgradeScenario {
    @Test
    @Tag("gate")
    void isServedThroughout(AeternaStack stack, Runner runner) {
        assertHeld(runner.run(Experiment.that("clients are served throughout a Helm upgrade and its migration hook")
                .steadyWhen(stack.everythingReady())
                .under(AckedWrites.through(stack.api(), ofMillis(200)), Reads.through(stack.api()))
                .inject(ReleaseUpgrade.of(stack).untilServed())
                .promise(
                        servedAgainWithin(ofSeconds(2)),
                        errorRateAtMost(0.01),
                        neverFewerReady(Api.CONTROLLER, 2),
                        redundantAgainWithin(ofMinutes(3)),
                        noAcknowledgedWriteLost())));
    }
}
