package aeterna.chaos.session.parts;

import aeterna.chaos.model.Problem;
import aeterna.chaos.time.DurationText;
import java.io.PrintStream;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Supplier;

/**
 * Handles Ctrl-C and SIGTERM during a run: the current experiment rolls its fault back, no other starts, and the report is written.
 */
public final class GracefulEnd implements AutoCloseable {
    /** Allows for the rollback, and for up to 30 s each to read the ledger and collect the evidence. */
    private static final Duration HEALED = Duration.ofSeconds(90);

    private static final Duration REPORTED = Duration.ofSeconds(20);

    private final PrintStream err;
    private final Thread hook = new Thread(this::end, "end-run");
    private final CountDownLatch over = new CountDownLatch(1);
    private final Lock work = new ReentrantLock();
    private Thread working;
    private boolean ending;
    private volatile Duration cleanUp = Duration.ZERO;

    public GracefulEnd(PrintStream err) {
        this.err = err;
    }

    /** Installs the shutdown hook. Until then, a signal ends the process at once. */
    public void handleSignals() {
        Runtime.getRuntime().addShutdownHook(hook);
    }

    /** Does an attempt, or long work between two. A signal interrupts it, so that there is time left for the report. */
    public <T> T interruptibly(Supplier<T> step) {
        work.lock();
        try {
            workedOnBy(Thread.currentThread());
            return step.get();
        } finally {
            synchronized (this) {
                working = null;
            }
            work.unlock();
        }
    }

    public void runInterruptibly(Runnable step) {
        interruptibly(() -> {
            step.run();
            return null;
        });
    }

    private synchronized void workedOnBy(Thread thread) {
        refuseWhenEnding();
        working = thread;
    }

    /** Lets the process live that much longer after a signal, for work that must follow the report. */
    public void allowCleanUp(Duration limit) {
        cleanUp = limit;
    }

    /** Throws a {@link Problem} if the process is shutting down. */
    public synchronized void refuseWhenEnding() {
        if (ending) {
            throw new Problem(
                    "interrupted: the remaining scenarios were not run",
                    "Run the command again. The testbed was kept.");
        }
    }

    /** Whether the process is shutting down. */
    public synchronized boolean ending() {
        return ending;
    }

    /** The body of the shutdown hook. */
    void end() {

        synchronized (this) {
            ending = true;
            if (working != null) {
                working.interrupt();
            }
        }
        err.println("chaos: interrupted: rolling back the fault and saving the history, which takes at most "
                + DurationText.of(HEALED));
        try {
            if (!work.tryLock(HEALED.toMillis(), TimeUnit.MILLISECONDS)) {
                err.println("chaos: the rollback timed out. Run `./chaos heal` to finish it.");
                return;
            }
            work.unlock();
            if (!over.await(REPORTED.plus(cleanUp).toMillis(), TimeUnit.MILLISECONDS)) {
                err.println(
                        !cleanUp.isZero()
                                ? "chaos: the stack was not restored in time. Run `./chaos up` to deploy it."
                                : "chaos: the fault was rolled back, but the report was not written. Run `./chaos report` to"
                                        + " write it.");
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
