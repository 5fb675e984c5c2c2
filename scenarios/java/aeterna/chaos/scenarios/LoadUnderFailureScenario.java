package aeterna.chaos.scenarios;

import static aeterna.chaos.check.Promises.aStandbyIsPromoted;
import static aeterna.chaos.check.Promises.neverTwoPrimaries;
import static aeterna.chaos.check.Promises.noAcknowledgedWriteLost;
import static aeterna.chaos.check.Promises.redundantAgainWithin;
import static aeterna.chaos.check.Promises.servedAgainWithin;
import static aeterna.chaos.junit.Verdicts.assertHeld;
import static java.time.Duration.ofMillis;
import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;

import aeterna.chaos.aeterna.AeternaStack;
import aeterna.chaos.aeterna.Api;
import aeterna.chaos.aeterna.Cache;
import aeterna.chaos.aeterna.Opal;
import aeterna.chaos.aeterna.Pooler;
import aeterna.chaos.aeterna.Postgres;
import aeterna.chaos.aeterna.Qdrant;
import aeterna.chaos.fault.KillPod;
import aeterna.chaos.fault.Repeatedly;
import aeterna.chaos.junit.ChaosScenario;
import aeterna.chaos.junit.FromPage;
import aeterna.chaos.junit.Uses;
import aeterna.chaos.run.Experiment;
import aeterna.chaos.run.Runner;
import aeterna.chaos.workload.AckedWrites;
import java.util.List;
import org.junit.jupiter.api.Test;

/**
 * Hypothesis: during ten minutes of load, the stack recovers from each of 15 pod failures in random order (HA requirements,
 * checklist item 10.10). Each kind of failure occurs at least twice, including that of the primary. The same {@code --seed}
 * gives the same order.
 */
@ChaosScenario(topology = "three-zones", usually = "14m")
@FromPage("10.10")
@Uses({Postgres.ID, Pooler.ID, Api.ID, Qdrant.ID, Cache.ID, Opal.ID})
class LoadUnderFailureScenario {
    @Test
    void tenMinutesOfOneLossAfterAnother(AeternaStack stack, Runner runner) {
        var losses = Repeatedly.eachOf(
                List.of(
                        KillPod.of(stack.postgres().primary()).abruptly(),
                        KillPod.of(stack.postgres().anyStandby()).abruptly(),
                        KillPod.of(stack.pooler().anyPod()).gracefully(),
                        KillPod.of(stack.api().anyPod()).abruptly(),
                        KillPod.of(stack.qdrant().leader()).abruptly(),
                        KillPod.of(stack.qdrant().anyFollower()).gracefully(),
                        KillPod.of(stack.opal().anyPod()).abruptly()),
                15,
                ofSeconds(40));
        assertHeld(runner.run(Experiment.that("the stack survives ten minutes of repeated pod failures under load")
                .steadyWhen(
                        stack.everythingReady(), stack.postgres().standbysStreaming(2), stack.steady(stack.qdrant()))
                .under(
                        AckedWrites.to(stack.api()).every(ofMillis(200)).withReads(),
                        AckedWrites.through(stack.memoriesOrPoints(), ofMillis(200)),
                        AckedWrites.through(stack.pooler(), ofMillis(100)))
                .inject(losses)
                .promise(
                        servedAgainWithin(ofSeconds(30)),
                        redundantAgainWithin(ofMinutes(4)),
                        noAcknowledgedWriteLost(),
                        neverTwoPrimaries(),
                        aStandbyIsPromoted())
                .timeout(ofMinutes(20))));
    }
}
