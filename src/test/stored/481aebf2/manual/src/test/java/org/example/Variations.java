package org.example;

import static aeterna.chaos.check.Promises.redundantAgainWithin;
import static java.time.Duration.ofMillis;
import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;

import aeterna.chaos.client.Endpoint;
import aeterna.chaos.fault.IsolateNode;
import aeterna.chaos.fault.PowerCut;
import aeterna.chaos.fault.PowerOffNode;
import aeterna.chaos.fault.Targets;
import aeterna.chaos.model.SteadyCheck;
import aeterna.chaos.own.OwnStack;
import aeterna.chaos.run.Experiment;
import aeterna.chaos.wiring.RunRequest;
import aeterna.chaos.wiring.Session;
import aeterna.chaos.workload.AckedWrites;
import aeterna.chaos.workload.Reads;
import java.util.Optional;

/** The fragments of the guides, and the parameters that a scenario can take. */
class Variations {
    Experiment all(Experiment experiment, OwnStack stack, Targets targets, Session session, RunRequest request) {
        var notes = Endpoint.of("notes", key -> stack.url("author") + key, Optional::of);
        return experiment
                .under(AckedWrites.to(notes).withReads())
                .inject(PowerCut.of(stack.podOf("db")).holdFor(ofSeconds(5)))
                .inject(PowerOffNode.of(targets.nodeOf(stack.podOf("web"))).untilServed())
                .inject(IsolateNode.of(targets.zone("zone-a")).holdFor(ofSeconds(30)))
                .under(Reads.from(stack.endpoint("visitor")).every(ofMillis(20)))
                .under(AckedWrites.to(stack.endpoint("db"))
                        .deadline(ofSeconds(5))
                        .latencyLimit(ofSeconds(4))
                        .withReads())
                .steadyWhen(
                        stack.everythingReady(),
                        SteadyCheck.named(
                                "served",
                                () -> new SteadyCheck.Look(
                                        stack.endpoint("visitor").ping().error().isEmpty(), "")))
                .alsoPromise(redundantAgainWithin(ofMinutes(2)))
                .injectWhen(stack.everythingReady())
                .timeout(ofMinutes(10));
    }
}
