package aeterna.chaos.run;

import aeterna.chaos.model.Entry;
import aeterna.chaos.model.SteadyCheck;
import aeterna.chaos.time.Timekeeper;
import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;

/**
 * Looks at checks: once, or again and again beside the run, so that the moment at which something changes is known to one
 * look's spacing, whatever the run is waiting for meanwhile. Thread-safe.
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

    /**
     * @param interval the pause between two looks
     * @param seen gets what each look saw
     */
    CheckWatch(List<SteadyCheck> checks, Timekeeper time, Duration interval, Consumer<Entry.Looked> seen) {
        this.checks = checks;
        this.time = time;
        this.interval = interval;
        this.seen = seen;
    }

    /** Looks again and again from now on. */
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

    /** Leaves out the looks beside the run that would come sooner than that after the one before; zero for none. */
    void rest(Duration atLeast) {
        rest = atLeast;
    }

    /** No look is begun any more; one may still be under way. */
    void end() {
        looking.close();
    }

    /** True when the last look beside the run began at that moment or later, and every check held. */
    boolean steadySince(long nanos) {
        var looked = last;
        return looked != null && looked.steady() && looked.began() >= nanos;
    }

    /** When a look beside the run last found a check that did not hold. */
    long unsteadyAt() {
        return unsteadyAt;
    }

    /** Looks once, now: at one check after the other, up to the first that does not hold. */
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
            return time.within(RunNotes.LOOK, check::look);
        } catch (InterruptedException stopped) {
            throw stopped;
        } catch (Exception unseen) {
            return new SteadyCheck.Look(false, "the check could not run: " + RunNotes.said(unseen));
        }
    }
}
