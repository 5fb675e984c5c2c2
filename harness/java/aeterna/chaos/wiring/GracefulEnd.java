package aeterna.chaos.wiring;

import aeterna.chaos.model.Problem;
import aeterna.chaos.run.Runner;
import aeterna.chaos.time.DurationText;
import java.io.PrintStream;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

/**
 * The end of a run by Ctrl-C or SIGTERM: the scenario under way heals what it broke, no other begins, and the report is
 * written. Closed when the run is over.
 */
final class GracefulEnd implements AutoCloseable {
    /** Healing takes seconds, the ledger and the evidence at most half a minute each when all goes wrong. */
    private static final Duration HEALED = Duration.ofSeconds(90);

    private static final Duration REPORTED = Duration.ofSeconds(20);

    private final PrintStream err;
    private final Thread hook = new Thread(this::end, "end-run");
    private final CountDownLatch over = new CountDownLatch(1);
    private Runner running;
    private boolean ending;

    private GracefulEnd(PrintStream err) {
        this.err = err;
    }

    /** From now on a signal ends the run so. */
    static GracefulEnd onSignal(PrintStream err) {
        var end = new GracefulEnd(err);
        Runtime.getRuntime().addShutdownHook(end.hook);
        return end;
    }

    /** The runner of the scenario that begins now. */
    synchronized Runner running(Runner next) {
        refuseWhenEnding();
        running = next;
        return next;
    }

    /** @throws Problem when the process was told to end */
    synchronized void refuseWhenEnding() {
        if (ending) {
            throw new Problem(
                    "interrupted: scenarios that had not begun were not run", "Run again; the testbed stays as it is.");
        }
    }

    /** Whether the process was told to end. */
    synchronized boolean ending() {
        return ending;
    }

    /** What the signal sets off. */
    void end() {
        Runner last;
        synchronized (this) {
            ending = true;
            last = running;
        }
        err.println("chaos: interrupted: undoing what is broken and saving what was seen, within "
                + DurationText.of(HEALED) + " at most");
        try {
            if (last != null && !last.end(HEALED)) {
                err.println("chaos: it was not over in that time; ./chaos heal undoes what is left");
                return;
            }
            if (!over.await(REPORTED.toMillis(), TimeUnit.MILLISECONDS)) {
                err.println("chaos: nothing is broken; the report was not written, ./chaos report does so");
            }
        } catch (InterruptedException impossible) {
            Thread.currentThread().interrupt();
        }
    }

    @Override
    public void close() {
        over.countDown();
        try {
            Runtime.getRuntime().removeShutdownHook(hook);
        } catch (IllegalStateException ended) {
            // The process is ending already, and the hook runs.
        }
    }
}
