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
 * Hypothesis: a two-zone cluster survives the outage of either zone (HA requirements, "Zone Distribution", 1.4).
 *
 * <p>This scenario needs a different topology, so it runs only when selected by name. Its name does not end with {@code
 * Scenario}, because {@code mvn verify -Pchaos} runs all such classes.
 */
@ChaosScenario(topology = "two-zones", usually = "5m")
@FromPage("1.4")
class TwoZoneOutage {
    @EachOf({"zone-a", "zone-b"})
    void losesItsPower(String zone, AeternaStack stack, Targets targets, Runner runner) {
        var fault = PowerOffNode.of(ZoneOutageScenario.lost(zone, stack, targets));
        assertHeld(runner.run(ZoneOutageScenario.theOtherZonesServeOn(
                        "the other zone serves clients while " + zone + " is powered off", stack, fault)
                .healAfter(ofSeconds(90))));
    }
}
