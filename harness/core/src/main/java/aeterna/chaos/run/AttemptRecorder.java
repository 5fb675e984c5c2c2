package aeterna.chaos.run;

import aeterna.chaos.history.Recording;
import aeterna.chaos.model.Entry;
import aeterna.chaos.model.History;
import aeterna.chaos.model.LedgerEvent;
import aeterna.chaos.model.Phase;
import aeterna.chaos.model.Problem;
import aeterna.chaos.model.Reason;
import aeterna.chaos.model.Recorder;
import aeterna.chaos.model.Words;
import aeterna.chaos.time.Timekeeper;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicReference;

/** Records an attempt's history, and runs auxiliary tasks whose failure or timeout is recorded without ending the attempt. */
final class AttemptRecorder implements Recorder {
    /** The timeout of one poll, so that one hung call does not consume the entire wait. */
    static final Duration LOOK = Duration.ofSeconds(10);

    /** The timeout for each evidence collector and each read-back attempt, and for the entire read-back of a VOID attempt. */
    static final Duration CLEANUP_TIMEOUT = Duration.ofSeconds(30);

    private final Recording recording;

    private final Timekeeper time;
    private volatile boolean timing = true;
    private volatile boolean clientMistaken;
    private final AtomicReference<Entry.Voided> workloadFailure = new AtomicReference<>();

    AttemptRecorder(Recording recording, Timekeeper time) {
        this.recording = recording;

        this.time = time;
    }

    @Override
    public void record(Entry entry) {
        recording.record(entry);
        if (entry instanceof LedgerEvent.ClientNoticed notice && notice.kind() == LedgerEvent.Notice.MISTAKE) {
            clientMistaken = true;
            record(new Entry.Voided(
                    notice.at(),
                    "the client '" + notice.endpoint() + "' cannot test the stack: " + notice.text(),
                    Reason.CLIENT_FAILED));
        }

        if (entry instanceof Entry.Voided voided
                && (voided.reason() == Reason.CLIENT_FAILED || voided.reason() == Reason.LOAD_FAILED)) {
            workloadFailure.compareAndSet(null, voided);
        }
    }

    /** Whether a client has found that its own requests cannot work. */
    boolean clientMistaken() {
        return clientMistaken;
    }

    /** Ends the attempt once a container client or a load has failed, because waiting for a recovery is then pointless. */
    void requireWorkloads() throws InconclusiveException {
        var failure = workloadFailure.get();
        if (failure != null) {
            throw new InconclusiveException(failure.reason(), failure.because());
        }
    }

    @Override
    public boolean judgesTiming() {
        return timing;
    }

    void ignoreTiming() {
        timing = false;
    }

    History history() {
        return recording.history();
    }

    /** The history as the checkers would see it if the observation ended at that moment. */
    History endingAt(long moment) {
        var entries = new ArrayList<>(history().entries());
        // Inserted near the start, so that searches find it quickly.
        entries.add(1, new Entry.PhaseBegan(moment, Phase.READ_BACK));
        return new History(entries);
    }

    /** Whether the clients have recovered since the injection. */
    boolean servedAgain() {
        return history().first(Entry.Served.class).isPresent();
    }

    void trouble(String where, String what) {
        record(new Entry.Trouble(time.nanos(), where, what));
    }

    String lastTrouble() {
        return history()
                .last(Entry.Trouble.class)
                .map(trouble -> ": " + trouble.what())
                .orElse("");
    }

    /** Syncs the history to disk. */
    void save() throws InconclusiveException {
        recording.save();
        requireWritten();
    }

    /** Without its history an attempt proves nothing. */
    void requireWritten() throws InconclusiveException {
        var failure = recording.failure();
        if (failure.isPresent()) {
            throw new InconclusiveException(
                    Reason.HARNESS_ERROR, "the history could not be written: " + said(failure.get()), failure.get());
        }
    }

    /** Syncs and closes the history. A write failure is ignored here. */
    void close() {
        recording.save();
        recording.close();
    }

    /** Runs a task with a timeout. On failure, records the error and returns empty. */
    <T> Optional<T> attempt(String where, Duration limit, Callable<T> work) throws InterruptedException {
        try {
            return Optional.of(time.within(limit, work));
        } catch (InterruptedException stopped) {
            throw stopped;
        } catch (TimeoutException hung) {
            trouble(where, "no response within " + Words.of(limit));
        } catch (Exception failed) {
            trouble(where, said(failed));
        }
        return Optional.empty();
    }

    /** As {@link #attempt}, for a task without a result. Returns whether it completed. */
    boolean tryTo(String where, Duration limit, AttemptSteps.RunStep task) throws InterruptedException {
        Callable<Boolean> work = () -> {
            task.take();
            return true;
        };
        return attempt(where, limit, work).isPresent();
    }

    /** Retries a task until it returns true. Returns false on timeout. */
    boolean insist(String where, Duration timeout, Callable<Boolean> work) throws InterruptedException {
        var end = time.nanos() + timeout.toNanos();
        return time.until(timeout, AttemptGuard.INTERVAL, () -> {
            var left = Duration.ofNanos(end - time.nanos());
            return left.compareTo(Duration.ZERO) > 0
                    && attempt(where, left.compareTo(CLEANUP_TIMEOUT) < 0 ? left : CLEANUP_TIMEOUT, work)
                            .orElse(false);
        });
    }

    /** The error and its fix, for use inside a sentence. */
    static String said(Throwable failed) {
        if (failed instanceof TimeoutException && failed.getMessage() == null) {
            return "timed out";
        }
        // Messages from other programs may already end with a period.
        return failed instanceof Problem problem
                ? problem.getMessage().replaceFirst("\\.$", "") + ". " + problem.remedy()
                : Words.withCause(failed);
    }
}
