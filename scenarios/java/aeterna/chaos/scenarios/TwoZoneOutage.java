package aeterna.chaos.scenarios;

import static aeterna.chaos.junit.Verdicts.assertHeld;
import static java.time.Duration.ofSeconds;

import aeterna.chaos.aeterna.AeternaStack;
import aeterna.chaos.fault.PowerOffNode;
import aeterna.chaos.fault.Targets;
import aeterna.chaos.junit.ChaosScenario;
import aeterna.chaos.junit.EachOf;
import aeterna.chaos.junit.FromPage;
import aeterna.chaos.run.Runner;

/**
 * Hypothesis: with two zones, the loss of one is survived (HA page, "Zone Distribution", 1.4).
 *
 * <p>It needs a testbed of its own shape, so it runs only when it is named. For that reason its name does not end with
 * {@code Scenario}, which is what {@code mvn verify -Pchaos} runs.
 */
@ChaosScenario(topology = "two-zones", usually = "5m")
@FromPage("1.4")
class TwoZoneOutage {
    @EachOf({"zone-a", "zone-b"})
    void losesItsPower(String zone, AeternaStack stack, Targets targets, Runner runner) {
        var fault = PowerOffNode.of(ZoneOutageScenario.lost(zone, stack, targets));
        assertHeld(runner.run(
                ZoneOutageScenario.theOtherZonesServeOn("the other zone serves while " + zone + " is off", stack, fault)
                        .healAfter(ofSeconds(90))));
    }
}
