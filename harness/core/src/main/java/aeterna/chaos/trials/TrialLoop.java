package aeterna.chaos.trials;

import aeterna.chaos.model.History;
import aeterna.chaos.model.RunEvent;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Installs, runs and records every trial of a run. */
public record TrialLoop(TrialStage stage, TrialLog log) {
    /** Returns when the source has no further trial. */
    public List<TrialOutcome> run(TrialSource source) {
        var outcomes = new ArrayList<TrialOutcome>();
        for (var next = source.next(log); next.isPresent(); next = source.next(log)) {
            var recalled = recall(next.get());
            if (recalled.isPresent() || log.isInstalled(next.get().stack())) {
                var outcome = recalled.isPresent() ? recalled.get() : attempts(next.get());
                outcomes.add(outcome);
                source.ended(outcome, log);
            } else {
                try {
                    install(next.get().stack());
                } catch (RuntimeException failed) {
                    source.notInstalled(failed);
                }
            }
        }
        return outcomes;
    }

    /** Does nothing if that stack is installed. */
    public void install(WantedStack stack) {
        if (!log.isInstalled(stack)) {
            log.install(stack, () -> stage.install(stack, log));
        }
    }

    /** It counts with the time that it once took, so that the cache does not change how many trials a budget allows. */
    private Optional<TrialOutcome> recall(PlannedTrial trial) {
        return stage.recall(trial, log).map(attempt -> {
            log.add(trial.measured(), attempt);
            var took =
                    Duration.ofNanos(attempt.lastTimestamp() - attempt.began().at());
            return new TrialOutcome(trial, List.of(attempt), took, Optional.empty());
        });
    }

    private TrialOutcome attempts(PlannedTrial first) {
        var began = log.elapsed();
        var made = new ArrayList<History>();
        for (var trial = first; ; trial = first.after(made)) {
            install(trial.stack());
            var attemptBegan = log.elapsed();
            var before = made.size();
            var failure = attempt(trial, made);
            if (made.size() == before
                    || stage.stopped()
                    || !first.attempts().repeats(made)
                    || (trial.stack().isNew()
                            && !log.fits(trial.stack(), log.elapsed().minus(attemptBegan)))) {
                return new TrialOutcome(first, made, log.elapsed().minus(began), failure);
            }
        }
    }

    /** Returns what the scenario threw. */
    private Optional<Throwable> attempt(PlannedTrial trial, List<History> made) {
        stage.begin(trial);
        return log.during(() -> stage.run(trial, log, attempt -> {
            made.add(attempt);
            if (trial.stack().isNew() && attempt.metShortageWith(RunEvent.ShortageResponse.LOWER)) {
                log.stillNew();
            }
            if (trial.fix().isEmpty()) {
                log.add(trial.measured(), attempt);
            }
        }));
    }
}
