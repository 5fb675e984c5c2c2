package aeterna.chaos.scenarios;

import static aeterna.chaos.check.Promises.errorRateAtMost;
import static aeterna.chaos.check.Promises.newPodReadyWithin;
import static aeterna.chaos.check.Promises.noAcknowledgedWriteLost;
import static aeterna.chaos.check.Promises.noCollateralRestartsExcept;
import static aeterna.chaos.check.Promises.promotionsAtMost;
import static aeterna.chaos.check.Promises.redundantAgainWithin;
import static aeterna.chaos.check.Promises.servedAgainWithin;
import static aeterna.chaos.junit.Verdicts.assertHeld;
import static java.time.Duration.ofMillis;
import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;

import aeterna.chaos.aeterna.AeternaStack;
import aeterna.chaos.aeterna.Cache;
import aeterna.chaos.fault.ControlPlaneOutage;
import aeterna.chaos.fault.KillContainer;
import aeterna.chaos.fault.Together;
import aeterna.chaos.junit.ChaosScenario;
import aeterna.chaos.junit.FromPage;
import aeterna.chaos.run.Experiment;
import aeterna.chaos.run.Runner;
import aeterna.chaos.workload.AckedWrites;
import aeterna.chaos.workload.Reads;
import org.junit.jupiter.api.Test;

/**
 * Hypothesis: a one-minute outage of the Kubernetes API server does not affect clients. No database fails over, and an API
 * replica that crashes during the outage is replaced (HA requirements, "Failover Behavior", 3.5: only an unhealthy primary is
 * replaced; checklist item 10.10).
 */
@ChaosScenario(topology = "three-zones", usually = "115s")
@FromPage({"3.5", "10.10"})
class ControlPlaneLossScenario {
    @Test
    void nobodyNoticesAMinuteWithoutTheApiServer(AeternaStack stack, Runner runner) {
        var outage = ControlPlaneOutage.ofTheApi();
        assertHeld(
                runner.run(clientsAreServed("clients are served while the Kubernetes API server is unreachable", stack)
                        .inject(outage.holdFor(ofSeconds(60)))
                        .promise(
                                servedAgainWithin(ofSeconds(5)),
                                errorRateAtMost(0.01),
                                promotionsAtMost(0),
                                noCollateralRestartsExcept(Cache.OPERATOR),
                                redundantAgainWithin(ofMinutes(3)),
                                noAcknowledgedWriteLost())));
    }

    @Test
    void aReplicaThatDiesMeanwhileIsReplaced(AeternaStack stack, Runner runner) {
        var outage = ControlPlaneOutage.ofTheApi();
        var dying = KillContainer.of(stack.api().anyPod(), "aeterna");
        assertHeld(runner.run(clientsAreServed(
                        "a replica that crashes during a Kubernetes API outage is replaced", stack)
                .inject(Together.inSequence(ofSeconds(10), outage, dying).holdFor(ofSeconds(50)))
                .promise(
                        servedAgainWithin(ofSeconds(30)),
                        newPodReadyWithin(ofSeconds(90)),
                        promotionsAtMost(0),
                        redundantAgainWithin(ofMinutes(3)),
                        noAcknowledgedWriteLost())));
    }

    private static Experiment clientsAreServed(String hypothesis, AeternaStack stack) {
        return Experiment.that(hypothesis)
                .steadyWhen(stack.everythingReady(), stack.postgres().standbysStreaming(2))
                .under(
                        AckedWrites.to(stack.api()).every(ofMillis(200)).withReads(),
                        AckedWrites.through(stack.pooler(), ofMillis(100)),
                        Reads.through(stack.cache().direct(), ofMillis(200)));
    }
}
