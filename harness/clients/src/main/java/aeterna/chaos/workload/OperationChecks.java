package aeterna.chaos.workload;

import aeterna.chaos.client.ApiCalls.WorkingCalls;
import aeterna.chaos.client.ApiSource;
import aeterna.chaos.client.Endpoint;
import aeterna.chaos.model.Entry;
import aeterna.chaos.model.History;
import aeterna.chaos.model.LedgerEvent.OperationsCalled;
import aeterna.chaos.model.OperationResult;
import aeterna.chaos.model.OperationResult.CallPass;
import aeterna.chaos.model.OperationSample;
import aeterna.chaos.model.Problem;
import aeterna.chaos.model.Recorder;
import aeterna.chaos.model.Words;
import aeterna.chaos.time.Timekeeper;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/**
 * Calls the operations of a client's OpenAPI document before the fault, before its removal, and at the end. Continuous calls would
 * use up quotas and rate limits, and would still reach each operation of a large document only rarely.
 *
 * @param release the document of the version that the fault deploys, if it deploys one
 * @param checksData whether the client is listed under {@code noDataLoss}
 */
record OperationChecks(Endpoint endpoint, ApiSource source, Optional<ApiSource> release, boolean checksData)
        implements Workload {
    @Override
    public Running start(Timekeeper time, Recorder recorder) {
        try {
            var calls = endpoint.apiCalls().orElseThrow().learn(source, release, checksData, time);
            var running = new RunningChecks(calls, time, recorder);
            running.record(CallPass.BEFORE_FAULT, calls.before());
            return running;
        } catch (Problem unusable) {
            throw new UnusableClientException(unusable);
        } catch (InterruptedException stopped) {
            Thread.currentThread().interrupt();
            throw new Problem("interrupted while calling the operations of " + endpoint, "Run it again.", stopped);
        }
    }

    @Override
    public String toString() {
        return endpoint + " operations";
    }

    private final class RunningChecks implements Running {
        private final WorkingCalls calls;
        private final Timekeeper time;
        private final Recorder recorder;
        private final AtomicLong requests = new AtomicLong();
        private final AtomicBoolean lastBegun = new AtomicBoolean();
        private volatile BooleanSupplier examinedAlready = () -> false;
        private volatile boolean calling;
        private volatile boolean closed;

        RunningChecks(WorkingCalls calls, Timekeeper time, Recorder recorder) {
            this.calls = calls;
            this.time = time;
            this.recorder = recorder;
        }

        void record(CallPass pass, List<OperationResult> results) {
            recorder.record(
                    new OperationsCalled(time.nanos(), endpoint.clientOrigin(), pass, results, calls.dropped()));
        }

        private synchronized void call(CallPass pass) throws InterruptedException {
            record(pass, calls.again(pass, () -> {
                requests.incrementAndGet();
                return !closed;
            }));
        }

        @Override
        public synchronized Optional<OperationResult> failingOperation(OperationSample sample)
                throws InterruptedException {
            return calls.failing(sample, () -> !closed);
        }

        @Override
        public void beforeRemoval() throws InterruptedException {
            call(CallPass.BEFORE_REMOVAL);
        }

        /** A release that was examined and then not rolled back has nothing new to show. */
        @Override
        public void follow(Supplier<History> history) {
            examinedAlready = () -> history.get().runsRelease()
                    && history.get()
                            .all(OperationsCalled.class)
                            .anyMatch(called -> called.pass() == CallPass.BEFORE_REMOVAL
                                    && called.origin().equals(endpoint.clientOrigin()));
        }

        /** The last pass runs in the background, because it may take longer than one attempt to read back. */
        @Override
        public List<Entry.ReadBack> readBack() {
            if (recorder.judgesTiming() && !lastBegun.getAndSet(true) && !examinedAlready.getAsBoolean()) {
                calling = true;
                time.at(time.nanos(), this::callAtEnd);
            }
            return List.of();
        }

        private void callAtEnd() {
            try {
                call(CallPass.AT_END);
            } catch (InterruptedException stopped) {
                Thread.currentThread().interrupt();
            } catch (RuntimeException failed) {
                recorder.record(new Entry.Trouble(time.nanos(), "workload", Words.withCause(failed)));
            } finally {
                calling = false;
            }
        }

        @Override
        public boolean mayFindMore() {
            return calling;
        }

        @Override
        public long progress() {
            return requests.get();
        }

        @Override
        public void stop() {}

        @Override
        public boolean idle() {
            return true;
        }

        @Override
        public void close() {
            closed = true;
        }
    }
}
