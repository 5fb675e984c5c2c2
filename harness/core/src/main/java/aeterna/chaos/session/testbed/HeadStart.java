package aeterna.chaos.session.testbed;

import aeterna.chaos.cluster.Testbed;
import aeterna.chaos.time.AsyncResults;
import aeterna.chaos.time.Timekeeper;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;

/** Creates a testbed in the background, while the images of a gate are built. Thread-safe. */
public final class HeadStart {
    /** Cached builds end sooner, and may show that the change needs no testbed. */
    private static final Duration DELAY = Duration.ofSeconds(5);

    private final CompletableFuture<Optional<Testbed>> created = new CompletableFuture<>();
    private final AtomicBoolean decided = new AtomicBoolean();

    public HeadStart(Timekeeper time, Supplier<Testbed> create) {
        time.at(time.nanos() + DELAY.toNanos(), () -> {
            if (!decided.getAndSet(true)) {
                var _ = created.completeAsync(() -> Optional.of(create.get()), Runnable::run);
            }
        });
    }

    /** Waits for the testbed, and throws what its creation threw. Empty if that has not begun, and then it never will. */
    public Optional<Testbed> await() {
        return AsyncResults.result(ending()::get, "interrupted while the testbed was starting");
    }

    /**
     * The same for a testbed that is no longer needed, so that its failure does not matter.
     *
     * @param beforeWaiting runs if the testbed is still starting
     */
    public Optional<Testbed> abandon(Runnable beforeWaiting) {
        if (!ending().isDone()) {
            beforeWaiting.run();
        }
        return created.exceptionally(_ -> Optional.empty()).join();
    }

    private CompletableFuture<Optional<Testbed>> ending() {
        if (!decided.getAndSet(true)) {
            created.complete(Optional.empty());
        }
        return created;
    }
}
