package aeterna.chaos.workload;

import static org.apiguardian.api.API.Status.STABLE;

import aeterna.chaos.client.Endpoint;
import aeterna.chaos.client.RestoredCopy;
import aeterna.chaos.model.Entry;
import aeterna.chaos.model.Recorder;
import aeterna.chaos.time.Timekeeper;
import aeterna.chaos.workload.Reader.Found;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;
import java.util.function.Supplier;
import org.apiguardian.api.API;

/** Clients whose writes are read back from a point-in-time restore. */
@API(status = STABLE)
public final class RestoredWrites {
    /** Slightly below the timeout of one read-back attempt. Later attempts continue to wait for the restore. */
    private static final Duration ATTEMPT = Duration.ofSeconds(20);
    /** The polling interval. */
    private static final Duration LOOK = Duration.ofMillis(200);

    private RestoredWrites() {}

    /**
     * Sends 30 writes per second over new and reused connections.
     *
     * @param pointAfter the restore point, counted from the start of the clients; must be positive and before the fault
     * @param restore restores the database to the given time. An exception counts as the loss of all writes, unless its cause is a
     *     {@link TimeoutException}: the content of an unfinished restore is unknown
     */
    public static Workload through(Endpoint endpoint, Duration pointAfter, Function<Instant, RestoredCopy> restore) {
        return new Workload() {
            @Override
            public Running start(Timekeeper time, Recorder recorder) {
                var wallTime = time.wallTime().plus(pointAfter);
                var point = new Entry.RestorePoint(time.nanos() + pointAfter.toNanos(), endpoint.toString(), wallTime);
                recorder.record(point);
                var restoring = new Restoring(() -> restore.apply(wallTime), time, recorder);
                var clients = AckedWrites.to(endpoint).readBackBy(new Reader() {
                    @Override
                    public List<Found> read(String prefix) throws Exception {
                        return List.of(new Found(point.copy(), false, restoring.kept(prefix)));
                    }

                    // The fault is meant to destroy the original, and the copy is removed afterwards.
                    @Override
                    public boolean keepsKeys() {
                        return false;
                    }
                });
                return new RunningTogether(List.of(clients.start(time, recorder))) {
                    @Override
                    public void close() {
                        super.close();
                        restoring.close();
                    }
                };
            }

            @Override
            public String toString() {
                return endpoint + " writes, restored";
            }
        };
    }

    /** A restore; it begins when its content is first asked for. */
    private static final class Restoring {
        private final Supplier<RestoredCopy> restore;
        private final Timekeeper time;
        private final Recorder recorder;
        private CompletableFuture<RestoredCopy> copy;

        Restoring(Supplier<RestoredCopy> restore, Timekeeper time, Recorder recorder) {
            this.restore = restore;
            this.time = time;
            this.recorder = recorder;
        }

        /** A failed restore has no keys. The checker judges that. */
        Map<String, Integer> kept(String prefix) throws Exception {
            var begun = begin();
            if (!time.until(ATTEMPT, LOOK, begun::isDone)) {
                throw new TimeoutException("the restore is still in progress");
            }
            var failure = begun.handle((restored, thrown) -> thrown).join();
            if (failure instanceof RuntimeException unfinished && unfinished.getCause() instanceof TimeoutException) {
                throw unfinished;
            }
            return failure == null ? begun.join().kept(prefix) : Map.of();
        }

        private synchronized CompletableFuture<RestoredCopy> begin() {
            if (copy == null) {
                var begun = new CompletableFuture<RestoredCopy>();
                copy = begun;
                time.at(time.nanos(), () -> {
                    try {
                        begun.complete(restore.get());
                    } catch (RuntimeException failed) {
                        recorder.record(
                                new Entry.Trouble(time.nanos(), "restore", String.valueOf(failed.getMessage())));
                        begun.completeExceptionally(failed);
                    }
                });
            }
            return copy;
        }

        synchronized void close() {
            if (copy != null && copy.isDone() && !copy.isCompletedExceptionally()) {
                copy.join().close();
            }
        }
    }
}
