package aeterna.chaos.scenarios;

import static aeterna.chaos.check.Promises.noAcknowledgedWriteLost;
import static aeterna.chaos.check.Promises.redundantAgainWithin;
import static aeterna.chaos.check.Promises.scaledOutWithin;
import static aeterna.chaos.check.Promises.servedAgainWithin;
import static aeterna.chaos.junit.Verdicts.assertHeld;
import static java.time.Duration.ofMillis;
import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;

import aeterna.chaos.aeterna.AeternaStack;
import aeterna.chaos.aeterna.Api;
import aeterna.chaos.fault.KillPod;
import aeterna.chaos.fault.PowerOffNode;
import aeterna.chaos.fault.Targets;
import aeterna.chaos.fault.Together;
import aeterna.chaos.junit.ChaosScenario;
import aeterna.chaos.junit.FromPage;
import aeterna.chaos.run.Experiment;
import aeterna.chaos.run.Runner;
import aeterna.chaos.workload.AckedWrites;
import aeterna.chaos.workload.Reads;
import java.time.Duration;
import org.junit.jupiter.api.Test;

/**
 * Hypothesis: under high load, the HorizontalPodAutoscaler adds API replicas within 3 min. The API keeps serving when one
 * replica crashes and another replica's node is powered off. It scales in when the load ends (HA requirements, "Horizontal Pod
 * Autoscaling", 2.5, and checklist item 10.7).
 */
@ChaosScenario(topology = "three-zones", usually = "5m")
@FromPage({"2.5", "10.7"})
class HpaUnderLoadScenario {
    /** The surge starts at 125 reads per second, which a slow host with two CPUs can carry during a failover. */
    private static final Duration CLOSE = ofMillis(10);

    /** The surge gets time to cause the scale-out, and to ease on a small host. Fewer pods would need a higher rate. */
    private static final Duration BETWEEN_FAULTS = ofMinutes(2);

    @Test
    void moreReplicasComeAndTheirLossIsSurvived(AeternaStack stack, Targets targets, Runner runner) {
        var dying = KillPod.of(stack.api().anyPod()).abruptly();
        var lost = PowerOffNode.of(targets.nodeOf(stack.api().anyPod()));
        assertHeld(runner.run(
                Experiment.that("the API scales out under load and survives a pod failure and a node failure")
                        .steadyWhen(stack.everythingReady(), stack.api().atItsFewest(stack.profile()))
                        .under(AckedWrites.through(stack.api(), ofMillis(200)))
                        .surge(Reads.untilScaledOut(Api.CONTROLLER, stack.api(), CLOSE))
                        .inject(Together.inSequence(BETWEEN_FAULTS, dying, lost).untilServed(ofSeconds(60)))
                        .promise(
                                scaledOutWithin(Api.CONTROLLER, ofMinutes(3)),
                                servedAgainWithin(ofSeconds(30)),
                                redundantAgainWithin(ofMinutes(5)),
                                noAcknowledgedWriteLost())));
    }
}
