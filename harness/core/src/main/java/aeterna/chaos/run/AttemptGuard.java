package aeterna.chaos.run;

import aeterna.chaos.cluster.Testbed;
import aeterna.chaos.model.Reason;
import aeterna.chaos.time.Timekeeper;
import java.time.Duration;

/** Runs an attempt's waits, and ends the attempt if its time limit is exceeded, the testbed is lost or the history cannot be written. */
final class AttemptGuard {
    /** The default polling interval. */
    static final Duration INTERVAL = Duration.ofMillis(250);

    /** The interval of the testbed's liveness check. */
    private static final Duration THERE = Duration.ofSeconds(5);

    /** The consecutive failures after which the testbed counts as lost. A busy Docker daemon sometimes misses a request. */
    private static final int MAX_MISSED_CHECKS = 3;

    private final Testbed testbed;
    private final Timekeeper time;
    private final AttemptRecorder notes;
    private final AttemptSteps steps;
    private boolean watchingTestbed;
    private long lookedForTestbed;
    private int testbedMissed;

    AttemptGuard(Testbed testbed, Timekeeper time, AttemptRecorder notes, AttemptSteps steps) {
        this.testbed = testbed;
        this.time = time;
        this.notes = notes;
        this.steps = steps;
        lookedForTestbed = time.nanos();
    }

    /** Polls until the condition is true. Returns false on timeout. */
    boolean until(Duration timeout, Timekeeper.WaitedFor<Boolean, InconclusiveException> look)
            throws InconclusiveException, InterruptedException {
        return time.until(timeout, INTERVAL, () -> {
            notes.requireWritten();
            notes.requireWorkloads();
            steps.requireInBudget();
            if (watchingTestbed && time.since(lookedForTestbed).compareTo(THERE) >= 0) {
                requireTestbed();
            }
            return look.look();
        });
    }

    /** Starts the liveness check, so that a lost testbed is not blamed on the stack. */
    void watchTestbed() {
        watchingTestbed = true;
    }

    /** Repeats a failed liveness check until it passes or the testbed counts as lost, so that no verdict rests on a lost testbed. */
    void requireTestbedSeen() throws InconclusiveException, InterruptedException {
        while (testbedMissed > 0) {
            time.pause(THERE);
            requireTestbed();
        }
    }

    private void requireTestbed() throws InconclusiveException, InterruptedException {
        lookedForTestbed = time.nanos();
        try {
            // Prefer the node containers, because the fault may have taken down the Kubernetes API.
            time.within(
                    AttemptRecorder.LOOK, testbed.hasMachines() ? testbed.machines()::all : testbed.cluster()::nodes);
            testbedMissed = 0;
        } catch (InterruptedException stopped) {
            throw stopped;
        } catch (Exception missing) {
            if (++testbedMissed == MAX_MISSED_CHECKS) {
                throw new InconclusiveException(
                        Reason.TESTBED_LOST, "the testbed was lost: " + AttemptRecorder.said(missing), missing);
            }
        }
    }
}
