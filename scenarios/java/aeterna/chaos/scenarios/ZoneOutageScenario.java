package aeterna.chaos.scenarios;

import static aeterna.chaos.check.Promises.aStandbyIsPromoted;
import static aeterna.chaos.check.Promises.neverTwoPrimaries;
import static aeterna.chaos.check.Promises.noAcknowledgedWriteLost;
import static aeterna.chaos.check.Promises.policyEnforced;
import static aeterna.chaos.check.Promises.redundantAgainWithin;
import static aeterna.chaos.check.Promises.servedAgainWithin;
import static aeterna.chaos.junit.Verdicts.assertHeld;
import static java.time.Duration.ofMillis;
import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;

import aeterna.chaos.aeterna.AeternaStack;
import aeterna.chaos.fault.FreezeNode;
import aeterna.chaos.fault.HeldFault;
import aeterna.chaos.fault.IsolateNode;
import aeterna.chaos.fault.PowerOffNode;
import aeterna.chaos.fault.Targets;
import aeterna.chaos.junit.ChaosScenario;
import aeterna.chaos.junit.EachOf;
import aeterna.chaos.junit.FromPage;
import aeterna.chaos.model.Target;
import aeterna.chaos.run.Experiment;
import aeterna.chaos.run.Runner;
import aeterna.chaos.time.Timekeeper;
import aeterna.chaos.workload.AckedWrites;
import aeterna.chaos.workload.Reads;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Hypothesis: when any one zone fails, the other zones serve every endpoint within 30 s. No acknowledged write is lost, and
 * there are never two primaries (HA requirements, "Zone Distribution", 1.4, "Simulate Component Failure", 9.3, and "Qdrant
 * Vector Database", 4.1).
 */
@ChaosScenario(topology = "three-zones", usually = "115s")
@FromPage({"1.4", "9.3", "4.1", "7.3"})
class ZoneOutageScenario {
    @Test
    @Tag("gate")
    void thePrimarysZoneLosesPower(AeternaStack stack, Targets targets, Runner runner) {
        var fault = PowerOffNode.of(targets.zoneOf(stack.postgres().primary()));

        assertHeld(runner.run(theOtherZonesServeOn(
                        "the other zones serve clients while the primary's zone is powered off", stack, fault)
                .alsoPromise(aStandbyIsPromoted())));
    }

    /** Also checks that only the gateway can reach the API before, during and after the outage ("Network Policies", 7.3). */
    @EachOf({"zone-a", "zone-b", "zone-c"})
    void losesItsPower(String zone, AeternaStack stack, Targets targets, Timekeeper time, Runner runner) {
        var fault = PowerOffNode.of(lost(zone, stack, targets));

        assertHeld(runner.run(
                theOtherZonesServeOn("the other zones serve clients while " + zone + " is powered off", stack, fault)
                        .beginWhen(stack.steady(stack.api()))
                        .watchedBy(stack.api().networkPolicyProbe(time))
                        .alsoPromise(policyEnforced())));
    }

    @EachOf({"zone-a", "zone-b", "zone-c"})
    void freezes(String zone, AeternaStack stack, Targets targets, Runner runner) {
        var fault = FreezeNode.of(lost(zone, stack, targets));
        assertHeld(runner.run(
                theOtherZonesServeOn("the other zones serve clients while " + zone + " is frozen", stack, fault)));
    }

    @EachOf({"zone-a", "zone-b", "zone-c"})
    void isCutOff(String zone, AeternaStack stack, Targets targets, Runner runner) {
        var fault = IsolateNode.of(lost(zone, stack, targets));
        assertHeld(runner.run(
                theOtherZonesServeOn("the other zones serve clients while " + zone + " is isolated", stack, fault)));
    }

    static Target lost(String zone, AeternaStack stack, Targets targets) {
        return targets.zone(zone, stack.postgres().primary(), stack.postgres().standbys());
    }

    /** The cache and the OPAL servers only get reads. Separate scenarios test their asynchronous replication. */
    static Experiment theOtherZonesServeOn(String hypothesis, AeternaStack stack, HeldFault fault) {
        return Experiment.that(hypothesis)
                .steadyWhen(
                        stack.everythingReady(),
                        stack.postgres().standbysStreaming(2),
                        stack.steady(stack.qdrant()),
                        stack.steady(stack.cache()))
                .injectWhen(stack.postgres().operatorAtRest())
                .under(
                        AckedWrites.to(stack.api()).every(ofMillis(200)).withReads(),
                        AckedWrites.through(stack.memoriesOrPoints(), ofMillis(200)),
                        AckedWrites.through(stack.pooler(), ofMillis(100)),
                        Reads.through(stack.qdrant().anyPeer(), ofMillis(200)),
                        Reads.through(stack.cache().direct(), ofMillis(200)),
                        Reads.through(stack.opal().toCapacity(), ofMillis(250)))
                .inject(fault.untilServed(ofSeconds(45)))
                .promise(
                        servedAgainWithin(ofSeconds(30)),
                        redundantAgainWithin(ofMinutes(4)),
                        noAcknowledgedWriteLost(),
                        neverTwoPrimaries());
    }
}
