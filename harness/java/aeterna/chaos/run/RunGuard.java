package aeterna.chaos.run;

import aeterna.chaos.cluster.Testbed;
import aeterna.chaos.model.Reason;
import aeterna.chaos.time.Timekeeper;
import java.time.Duration;

/** Waits for a run, and ends it when waiting has become pointless: out of budget, the testbed lost, the disk full. */
final class RunGuard {
    /** Between two looks at the same thing. */
    static final Duration INTERVAL = Duration.ofMillis(250);

    /** Between two looks at whether the testbed is still there. */
    private static final Duration THERE = Duration.ofSeconds(5);

    /** The engine is busy now and then, and answers late or not at all: so often in a row it is gone. */
    private static final int ENGINE_SILENT = 3;

    private final Testbed testbed;
    private final Timekeeper time;
    private final RunNotes notes;
    private final RunSteps steps;
    private boolean watchingTestbed;
    private long lookedForTestbed;
    private int testbedMissed;

    RunGuard(Testbed testbed, Timekeeper time, RunNotes notes, RunSteps steps) {
        this.testbed = testbed;
        this.time = time;
        this.notes = notes;
        this.steps = steps;
        lookedForTestbed = time.nanos();
    }

    /** Looks until it is so, for no longer than the patience; false when it was not. */
    boolean until(Duration patience, Timekeeper.WaitedFor<Boolean, InconclusiveException> look)
            throws InconclusiveException, InterruptedException {
        return time.until(patience, INTERVAL, () -> {
            notes.demandWritten();
            notes.demandWorkloads();
            steps.demandInBudget();
            if (watchingTestbed && time.since(lookedForTestbed).compareTo(THERE) >= 0) {
                demandTestbed();
            }
            return look.look();
        });
    }

    /** From now on a testbed that is gone ends the run: it breaks no promise of the stack. */
    void watchTestbed() {
        watchingTestbed = true;
    }

    /** Looks again while it was missed at the last look: the verdict must not rest on what is gone. */
    void demandTestbedSeen() throws InconclusiveException, InterruptedException {
        while (testbedMissed > 0) {
            time.pause(THERE);
            demandTestbed();
        }
    }

    private void demandTestbed() throws InconclusiveException, InterruptedException {
        lookedForTestbed = time.nanos();
        try {
            // Its Kubernetes API may be what the fault has taken away: machines are the better sign.
            time.within(RunNotes.LOOK, testbed.hasMachines() ? testbed.machines()::all : testbed.cluster()::nodes);
            testbedMissed = 0;
        } catch (InterruptedException stopped) {
            throw stopped;
        } catch (Exception missing) {
            if (++testbedMissed == ENGINE_SILENT) {
                throw new InconclusiveException(
                        Reason.TESTBED_LOST, "the testbed was lost: " + RunNotes.said(missing), missing);
            }
        }
    }
}
