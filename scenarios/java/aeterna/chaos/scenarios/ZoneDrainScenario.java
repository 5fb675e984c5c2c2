package aeterna.chaos.scenarios;

import static aeterna.chaos.check.Promises.noAcknowledgedWriteLost;
import static aeterna.chaos.check.Promises.onlyTheseStayPending;
import static aeterna.chaos.check.Promises.redundantAgainWithin;
import static aeterna.chaos.check.Promises.rescheduledWithin;
import static aeterna.chaos.check.Promises.servedAgainWithin;
import static aeterna.chaos.junit.Verdicts.assertHeld;
import static java.time.Duration.ofMillis;
import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;

import aeterna.chaos.aeterna.AeternaStack;
import aeterna.chaos.fault.DrainNode;
import aeterna.chaos.fault.Targets;
import aeterna.chaos.junit.ChaosScenario;
import aeterna.chaos.junit.FromPage;
import aeterna.chaos.run.Experiment;
import aeterna.chaos.run.Runner;
import aeterna.chaos.workload.AckedWrites;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Hypothesis: a zone can be drained node by node while clients are served. Stateless pods are rescheduled within 60 s, and only
 * pods with a volume in that zone stay Pending (HA requirements, "Simulate Component Failure", 9.3, which states that
 * <i>all</i> pods are rescheduled).
 */
@ChaosScenario(topology = "three-zones", usually = "110s")
@FromPage("9.3")
class ZoneDrainScenario {
    @Test
    void whatCanRunElsewhereDoes(AeternaStack stack, Targets targets, Runner runner) {
        assertHeld(runner.run(aZoneIsDrained("clients are served while the primary's zone is drained", stack, targets)
                .promise(
                        servedAgainWithin(ofSeconds(30)),
                        rescheduledWithin(ofSeconds(60), stack.stateless()),
                        onlyTheseStayPending(stack.nodeBound(), stack.stateless()),
                        redundantAgainWithin(ofMinutes(3)),
                        noAcknowledgedWriteLost())));
    }

    @Test
    @Tag("known-issues")
    void everyPodReschedules(AeternaStack stack, Targets targets, Runner runner) {
        assertHeld(runner.run(aZoneIsDrained("every pod in a drained zone is rescheduled", stack, targets)
                .promise(
                        rescheduledWithin(ofSeconds(60), stack.stateless()),
                        rescheduledWithin(ofSeconds(60), stack.nodeBound()))));
    }

    private static Experiment aZoneIsDrained(String hypothesis, AeternaStack stack, Targets targets) {
        var zone = targets.zoneOf(stack.postgres().primary());
        return Experiment.that(hypothesis)
                .steadyWhen(
                        stack.everythingReady(), stack.postgres().standbysStreaming(2), stack.steady(stack.qdrant()))
                .under(
                        AckedWrites.to(stack.api()).every(ofMillis(200)).withReads(),
                        AckedWrites.through(stack.memoriesOrPoints(), ofMillis(200)),
                        AckedWrites.through(stack.pooler(), ofMillis(100)))
                .inject(DrainNode.of(zone, ofMinutes(3)).untilServed());
    }
}
