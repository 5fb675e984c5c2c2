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
import aeterna.chaos.fault.DegradeNetwork;
import aeterna.chaos.fault.Targets;
import aeterna.chaos.junit.ChaosScenario;
import aeterna.chaos.junit.EachOf;
import aeterna.chaos.junit.FromPage;
import aeterna.chaos.model.BlastRadiusLimit;
import aeterna.chaos.model.Degradation;
import aeterna.chaos.run.Experiment;
import aeterna.chaos.run.Runner;
import aeterna.chaos.workload.AckedWrites;

/**
 * Hypothesis: latency or packet loss between the primary's zone and the standbys' zones only slows requests down. It causes no
 * failover, no restart and no data loss (HA requirements, "Kubernetes Cluster Requirements", 1.2, which assumes less than 10 ms
 * between zones).
 */
@ChaosScenario(topology = "three-zones", usually = "95s")
@FromPage("1.2")
class DegradedNetworkScenario {
    /** The fault affects the links between all zones, but takes no zone down. */
    private static final BlastRadiusLimit EVERYBODY = new BlastRadiusLimit(0, 6, 3);

    @EachOf({"10", "50", "200"})
    void slowZonesPromoteNobody(int millis, AeternaStack stack, Targets targets, Runner runner) {
        var slow = Degradation.latency(ofMillis(millis));
        assertHeld(runner.run(nobodyIsPromoted(
                "the stack tolerates " + millis + " ms of latency between zones", stack, targets, slow)));
    }

    @EachOf({"2", "10"})
    void lossyZonesPromoteNobody(int percent, AeternaStack stack, Targets targets, Runner runner) {
        var lossy = Degradation.loss(percent);
        assertHeld(runner.run(nobodyIsPromoted(
                "the stack tolerates " + percent + " % packet loss between zones", stack, targets, lossy)));
    }

    private static Experiment nobodyIsPromoted(
            String hypothesis, AeternaStack stack, Targets targets, Degradation how) {
        var postgres = stack.postgres();
        var fault =
                DegradeNetwork.between(targets.zoneOf(postgres.primary()), targets.zoneOf(postgres.standbys()), how);
        return Experiment.that(hypothesis)
                .steadyWhen(stack.everythingReady(), postgres.standbysStreaming(2), stack.steady(stack.qdrant()))
                .under(
                        AckedWrites.through(stack.api(), ofMillis(200)),
                        AckedWrites.through(stack.memoriesOrPoints(), ofMillis(200)),
                        // Only this client sees timelines on a release, and the promise about promotions needs them.
                        AckedWrites.through(stack.pooler(), ofMillis(200)))
                .inject(fault.holdFor(ofSeconds(45)))
                .bound(EVERYBODY)
                .promise(
                        servedAgainWithin(ofSeconds(30)),
                        promotionsAtMost(0),
                        noCollateralRestarts(),
                        redundantAgainWithin(ofMinutes(3)),
                        noAcknowledgedWriteLost());
    }
}
