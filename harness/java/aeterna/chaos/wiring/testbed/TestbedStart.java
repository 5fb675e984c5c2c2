package aeterna.chaos.wiring.testbed;

import aeterna.chaos.cluster.Testbed;
import aeterna.chaos.time.OtherThreads;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/** Starts a new testbed in the background. If it is closed before {@link #take}, the testbed is removed. */
public final class TestbedStart implements AutoCloseable {
    private final Supplier<Testbed> up;
    private final Runnable down;
    private final ExecutorService thread = Executors.newSingleThreadExecutor();
    private CompletableFuture<Testbed> starting;
    private boolean taken;

    /** @param down removes what {@code up} has made, or a part of it */
    public TestbedStart(Supplier<Testbed> up, Runnable down) {
        this.up = up;
        this.down = down;
    }

    /** Begins, unless it has begun. */
    public void begin() {
        if (starting == null) {
            starting = CompletableFuture.supplyAsync(up, thread);
        }
    }

    /** The testbed, once it is there; throws what its start has thrown. */
    public Testbed take() {
        begin();
        var testbed = OtherThreads.result(starting::get, "the start of the testbed was interrupted");
        taken = true;
        return testbed;
    }

    @Override
    public void close() {
        // A start that fails has removed what it made.
        var over = starting == null || taken || starting.isCompletedExceptionally();
        thread.shutdownNow();
        if (over) {
            return;
        }
        try {
            if (thread.awaitTermination(1, TimeUnit.MINUTES)) {
                down.run();
            }
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
        }
    }
}
