package aeterna.chaos.workload;

import static org.apiguardian.api.API.Status.INTERNAL;
import static org.apiguardian.api.API.Status.STABLE;

import aeterna.chaos.model.Entry;
import aeterna.chaos.model.History;
import aeterna.chaos.model.OperationResult;
import aeterna.chaos.model.OperationSample;
import aeterna.chaos.model.Recorder;
import aeterna.chaos.time.Timekeeper;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import org.apiguardian.api.API;

/** Clients that send requests during an experiment. Reports show its {@code toString}. */
@API(status = STABLE)
public interface Workload {
    /** Starts the clients. Each records {@link Entry.ClientBegan}, and then an {@link aeterna.chaos.model.Op} for each request. */
    @API(status = INTERNAL)
    Running start(Timekeeper time, Recorder recorder);

    /** These clients at a percentage of their request rates. Only readers and writers are scaled, and no checks or background tasks. */
    @API(status = INTERNAL)
    default Workload atRate(int percent) {
        return this;
    }

    /** These clients with the rates that the harness chose lowered. The result equals this workload if no rate changes. */
    @API(status = INTERNAL)
    default Workload lowered(RateCut cut) {
        return this;
    }

    /** Combines several workloads. */
    static Workload together(Workload... workloads) {
        return new CombinedWorkload(List.of(workloads));
    }

    /** The running clients. */
    interface Running extends AutoCloseable {
        /** Stops scheduling requests and returns at once. Idempotent. */
        void stop();

        /** True once stopped and every request has its outcome. */
        boolean idle();

        /** Reads the writes back from every instance that must or may have them; empty for reading clients. */
        @API(status = INTERNAL)
        List<Entry.ReadBack> readBack() throws Exception;

        /** The parts that {@link LedgerReader} reads back independently. A wrapper must return those of what it wraps. */
        default List<Running> parts() {
            return List.of(this);
        }

        /** Whether another {@link #readBack()} of this part may find more than the last one did. */
        default boolean mayFindMore() {
            return false;
        }

        /** Grows while a read-back of any size gets closer to its end. Each increase renews its timeout. */
        @API(status = INTERNAL)
        default long progress() {
            return 0;
        }

        /** What this part wrote, for a {@link RunLedger}; empty if its keys cannot be read again later. */
        @API(status = INTERNAL)
        default Optional<WrittenData> written() {
            return Optional.empty();
        }

        /** Gives the readers of this part's keys some keys that it wrote in earlier experiments. */
        @API(status = INTERNAL)
        default void shareOldKeys(List<String> keys) {}

        /** Lets a surge adapt to the history. It is called after the baseline, which a further client would restart. */
        @API(status = INTERNAL)
        default void follow(Supplier<History> soFar) {}

        /** Tells this part that the fault is about to be injected. */
        @API(status = INTERNAL)
        default void endBaseline() {}

        /** The verdict no longer depends on the read-back, so it reads single replicas only if it has missed a key. */
        @API(status = INTERNAL)
        default void shortenReadBack() {}

        /** Sends some requests, which are not recorded, and returns one that fails as only a defect makes it. */
        @API(status = INTERNAL)
        default Optional<OperationResult> failingOperation(OperationSample sample) throws InterruptedException {
            return Optional.empty();
        }

        /** Lets a check judge the release, which is about to be rolled back. Returns when it has its result. */
        @API(status = INTERNAL)
        default void checkRelease() throws InterruptedException {}

        /** Lets this part examine a stack that serves again, while its fault or its release is still in place. */
        @API(status = INTERNAL)
        default void beforeRemoval() throws InterruptedException {}

        /** Stops and closes all connections. Requests in flight are abandoned. */
        @Override
        void close();
    }
}
