package aeterna.chaos.workload.checks;

import aeterna.chaos.model.Entry;
import aeterna.chaos.model.Problem;
import aeterna.chaos.model.Recorder;
import aeterna.chaos.model.RunEvent;
import aeterna.chaos.model.Verdict;
import aeterna.chaos.model.Words;
import aeterna.chaos.time.Timekeeper;
import aeterna.chaos.workload.Workload;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Evaluates a custom check and records its results: before the fault, where it must pass, before the rollback of an upgrade, and while
 * the writes are read back.
 *
 * @param timeout the time limit of one evaluation
 * @param every the pause between further evaluations while the clients run; empty for none
 */
public record CheckSchedule(String name, CustomCheck check, Duration timeout, Optional<Duration> every)
        implements Workload {
    /** A rate needs a few scrapes before it has a value. */
    private static final Duration FIRST_PASS = Duration.ofSeconds(60);

    private static final Duration RETRY = Duration.ofSeconds(2);

    @Override
    public Running start(Timekeeper time, Recorder recorder) {
        try {
            var passed = time.until(
                    FIRST_PASS,
                    RETRY,
                    () -> evaluate(time, check),
                    evaluation -> evaluation.result().verdict() == Verdict.HELD);
            var first = passed.entry();
            recorder.record(first);
            if (first.verdict() != Verdict.HELD) {
                throw new Problem(
                        "the check '" + name + "' does not pass before the fault: " + first.seen(),
                        "A check must pass in the steady state. See docs/guides/custom-clients.md.");
            }
            return new RunningCheck(time, recorder, passed.result());
        } catch (InterruptedException stopped) {
            Thread.currentThread().interrupt();
            throw new Problem("interrupted while evaluating the check '" + name + "'", "Run it again.", stopped);
        }
    }

    private record CheckEvaluation(CustomCheck.CheckResult result, RunEvent.CheckEvaluated entry) {}

    private CheckEvaluation evaluate(Timekeeper time, CustomCheck how) throws InterruptedException {
        var began = time.nanos();
        CustomCheck.CheckResult result;
        try {
            result = time.within(timeout, how::evaluate);
        } catch (InterruptedException stopped) {
            throw stopped;
        } catch (TimeoutException late) {
            result = new CustomCheck.CheckResult(Verdict.VOID, "no result within " + Words.of(timeout));
        } catch (Exception failed) {
            result = new CustomCheck.CheckResult(Verdict.VOID, Words.of(failed));
        }
        return new CheckEvaluation(
                result,
                new RunEvent.CheckEvaluated(began, time.nanos(), name, result.verdict(), result.seen(), result.age()));
    }

    @Override
    public String toString() {
        return "check " + name;
    }

    private final class RunningCheck implements Running {
        private final Timekeeper time;
        private final Recorder recorder;
        private final CustomCheck.CheckResult before;
        private final Timekeeper.Repeating repeating;
        private final AtomicBoolean lastBegun = new AtomicBoolean();
        private final AtomicInteger inProgress = new AtomicInteger();

        RunningCheck(Timekeeper time, Recorder recorder, CustomCheck.CheckResult before) {
            this.before = before;
            this.time = time;
            this.recorder = recorder;
            repeating = every.map(pause -> time.every(pause, pause, () -> {
                        inProgress.incrementAndGet();
                        evaluateAndRecord(check);
                    }))
                    .orElse(() -> {});
        }

        private void evaluateAndRecord(CustomCheck how) {
            try {
                recorder.record(evaluate(time, how).entry());
            } catch (InterruptedException stopped) {
                Thread.currentThread().interrupt();
            } finally {
                inProgress.decrementAndGet();
            }
        }

        @Override
        public void checkRelease() throws InterruptedException {
            recorder.record(evaluate(time, check).entry());
        }

        @Override
        public void stop() {
            repeating.close();
        }

        @Override
        public boolean idle() {
            return true;
        }

        /** The last evaluation runs in the background, because it may take longer than one attempt to read back. */
        @Override
        public List<Entry.ReadBack> readBack() {
            if (!lastBegun.getAndSet(true)) {
                inProgress.incrementAndGet();
                time.at(time.nanos(), () -> evaluateAndRecord(() -> check.evaluateAtEnd(before)));
            }
            return List.of();
        }

        @Override
        public boolean mayFindMore() {
            return inProgress.get() > 0;
        }

        @Override
        public void close() {
            stop();
        }
    }
}
