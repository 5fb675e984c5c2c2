package aeterna.chaos.run;

import aeterna.chaos.model.Entry;
import aeterna.chaos.model.SteadyCheck;
import aeterna.chaos.time.Timekeeper;
import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;

/**
 * Runs health checks, once or in the background. Background polling dates each change to within one interval, whatever the attempt is
 * waiting for. Thread-safe.
 */
final class CheckWatch {
    private final List<SteadyCheck> checks;
    private final Timekeeper time;
    private final Duration interval;
    private final Consumer<Entry.Looked> seen;

    private volatile Timekeeper.Repeating looking = () -> {};
    private volatile Entry.Looked last;
    private volatile long unsteadyAt = Long.MIN_VALUE;
    private volatile Duration rest = Duration.ZERO;

    /** @param seen receives the result of each poll */
    CheckWatch(List<SteadyCheck> checks, Timekeeper time, Duration interval, Consumer<Entry.Looked> seen) {
        this.checks = checks;
        this.time = time;
        this.interval = interval;
        this.seen = seen;
    }

    /** Starts background polling. */
    void begin() {
        end();
        looking = time.every(Duration.ZERO, interval, () -> {
            try {
                if (last == null || time.since(last.at()).compareTo(rest) >= 0) {
                    var looked = look();
                    if (!looked.steady()) {
                        unsteadyAt = looked.at();
                    }
                    last = looked;
                }
            } catch (InterruptedException stopped) {
                Thread.currentThread().interrupt();
            }
        });
    }

    /** Slows background polling to at least this interval. Zero restores the normal rate. */
    void rest(Duration atLeast) {
        rest = atLeast;
    }

    /** Stops background polling. A poll in progress may still complete. */
    void end() {
        looking.close();
    }

    /** Whether the last background poll started at or after that time, and passed. */
    boolean steadySince(long nanos) {
        var looked = last;
        return looked != null && looked.steady() && looked.began() >= nanos;
    }

    /** When a background poll last failed. */
    long unsteadyAt() {
        return unsteadyAt;
    }

    /** Runs the checks in order, and stops at the first failure. */
    Entry.Looked look() throws InterruptedException {
        var looked = lookInTurn();
        seen.accept(looked);
        return looked;
    }

    private Entry.Looked lookInTurn() throws InterruptedException {
        var began = time.nanos();
        for (var check : checks) {
            var look = look(check);
            if (!look.steady()) {
                return new Entry.Looked(began, time.nanos(), check.toString(), false, look.seen());
            }
        }
        return new Entry.Looked(began, time.nanos(), "steady", true, "");
    }

    private SteadyCheck.Look look(SteadyCheck check) throws InterruptedException {
        try {
            return time.within(AttemptRecorder.LOOK, check::look);
        } catch (InterruptedException stopped) {
            throw stopped;
        } catch (Exception unseen) {
            return new SteadyCheck.Look(false, "the check could not run: " + AttemptRecorder.said(unseen));
        }
    }
}
