package aeterna.chaos.time;

import aeterna.chaos.model.Problem;
import java.time.Duration;
import java.util.List;
import java.util.function.Supplier;

/** Tries a download three times, so that a transient error does not cause a fallback to a substitute. */
public record Retries(Timekeeper time) {
    private static final List<Duration> PAUSES = List.of(Duration.ofSeconds(1), Duration.ofSeconds(5));

    /**
     * The result of the first attempt that succeeds.
     *
     * @throws Problem that of the last attempt, or of one that was interrupted
     */
    public <T> T of(Supplier<T> download) {
        for (var pause : PAUSES) {
            try {
                return download.get();
            } catch (Problem failed) {
                pause(pause, failed);
            }
        }
        return download.get();
    }

    private void pause(Duration pause, Problem failed) {
        if (Thread.currentThread().isInterrupted()) {
            throw failed;
        }
        try {
            time.pause(pause);
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            throw failed;
        }
    }
}
