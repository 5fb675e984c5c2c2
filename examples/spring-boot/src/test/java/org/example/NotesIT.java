package org.example;

import static aeterna.chaos.check.Promises.noAcknowledgedWriteLost;
import static aeterna.chaos.check.Promises.servedAgainWithin;
import static aeterna.chaos.junit.Verdicts.assertHeld;
import static java.time.Duration.ofSeconds;

import aeterna.chaos.client.Endpoint;
import aeterna.chaos.fault.KillPod;
import aeterna.chaos.junit.ChaosScenario;
import aeterna.chaos.own.OwnStack;
import aeterna.chaos.run.Experiment;
import aeterna.chaos.run.Runner;
import aeterna.chaos.workload.AckedWrites;
import org.junit.jupiter.api.Test;

@ChaosScenario
class NotesIT {
    @Test
    void keepsNotesWhenAPodIsKilled(OwnStack stack, Runner runner) {
        var api = new NotesClient(stack.url("author"), "example-password");
        var notes = Endpoint.of(
                "notes", key -> api.create(key).id(), id -> api.find(id).map(Notes.Note::text));
        assertHeld(runner.run(Experiment.that("notes are kept when a pod is killed")
                .steadyWhen(stack.everythingReady())
                .under(AckedWrites.to(notes).withReads())
                .inject(KillPod.of(stack.podOf("notes")).abruptly())
                .promise(servedAgainWithin(ofSeconds(20)), noAcknowledgedWriteLost())));
    }
}
