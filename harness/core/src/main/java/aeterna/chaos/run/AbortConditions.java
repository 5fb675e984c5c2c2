package aeterna.chaos.run;

import aeterna.chaos.model.Entry;
import aeterna.chaos.model.SteadyCheck;
import aeterna.chaos.time.Timekeeper;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** Interrupts the attempt as soon as an abort condition fails, in any phase, even during an injection that hangs. Thread-safe. */
final class AbortConditions {
    private final boolean none;
    private final CheckWatch watch;
    private final Thread run = Thread.currentThread();
    private boolean watching;
    private String because;

    AbortConditions(List<SteadyCheck> checks, Timekeeper time, Duration interval) {
        none = checks.isEmpty();
        watch = new CheckWatch(checks, time, interval, this::seen);
    }

    /** Starts polling. The first failure interrupts the thread that created this object. */
    synchronized void begin() {
        if (!none && !watching && because == null) {
            watching = true;
            watch.begin();
        }
    }

    /**
     * Checks now, because the last background poll may be old. Call it on the attempt's thread.
     *
     * @throws InterruptedException if a condition fails
     */
    void require() throws InterruptedException {
        if (!none) {
            watch.look();
            if (Thread.interrupted()) {
                throw new InterruptedException();
            }
        }
    }

    /** Stops polling. No interrupt follows. */
    synchronized void end() {
        watching = false;
        watch.end();
    }

    private synchronized void seen(Entry.Looked look) {
        if (watching && !look.steady()) {
            because = look.check() + ": " + look.seen();
            end();
            run.interrupt();
        }
    }

    /** The condition that aborted the attempt, if any. */
    synchronized Optional<String> because() {
        return Optional.ofNullable(because);
    }
}
