package aeterna.chaos.scenarios;

import static aeterna.chaos.check.Promises.noAcknowledgedWriteLost;
import static aeterna.chaos.check.Promises.policyEnforced;
import static aeterna.chaos.check.Promises.redundantAgainWithin;
import static aeterna.chaos.check.Promises.servedAgainWithin;
import static aeterna.chaos.junit.Verdicts.assertHeld;
import static java.time.Duration.ofMillis;
import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;

import aeterna.chaos.aeterna.AeternaStack;
import aeterna.chaos.fault.PowerOffNode;
import aeterna.chaos.fault.Targets;
import aeterna.chaos.junit.ChaosScenario;
import aeterna.chaos.junit.EachOf;
import aeterna.chaos.junit.FromPage;
import aeterna.chaos.run.Experiment;
import aeterna.chaos.run.Runner;
import aeterna.chaos.time.Timekeeper;
import aeterna.chaos.workload.AckedWrites;
import aeterna.chaos.workload.Reads;
import org.junit.jupiter.api.Tag;

/**
 * Hypothesis: only the gateway can reach the API before, during and after a zone outage (HA requirements, "Network Policies",
 * 7.3). If the cluster does not enforce NetworkPolicies, the steady-state check fails and the run reports that.
 *
 * <p>A full run leaves this scenario out, because {@link ZoneOutageScenario#losesItsPower} checks the policy under the same fault.
 */
@ChaosScenario(topology = "three-zones")
@FromPage("7.3")
@Tag("duplicates")
class NetworkPolicyHoldsScenario {
    @EachOf({"zone-a", "zone-c"})
    void whileAZoneIsAway(String zone, AeternaStack stack, Targets targets, Timekeeper time, Runner runner) {
        assertHeld(runner.run(Experiment.that("only the gateway can reach the API while " + zone + " is down")
                .steadyWhen(stack.everythingReady(), stack.steady(stack.api()))
                .under(Reads.through(stack.api()), AckedWrites.through(stack.api(), ofMillis(200)))
                .watchedBy(stack.api().networkPolicyProbe(time))
                .inject(PowerOffNode.of(targets.zone(
                                zone,
                                stack.postgres().primary(),
                                stack.postgres().standbys()))
                        .untilServed(ofSeconds(45)))
                .promise(
                        policyEnforced(),
                        servedAgainWithin(ofSeconds(30)),
                        redundantAgainWithin(ofMinutes(4)),
                        noAcknowledgedWriteLost())));
    }
}
