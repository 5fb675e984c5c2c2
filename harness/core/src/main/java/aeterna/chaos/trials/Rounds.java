package aeterna.chaos.trials;

import aeterna.chaos.model.Trial;
import aeterna.chaos.time.DurationText;
import aeterna.chaos.verdict.trial.Repetition;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/** The trials of a gate. Round n has trial n of each experiment that needs it, the shortest first, on one version after the other. */
public final class Rounds implements TrialSource {
    private final RoundRules rules;
    private final Function<String, Scenario> scenarios;
    private final RoundListener listener;
    private final List<ExperimentTrials> experiments = new ArrayList<>();
    private final Set<ExperimentTrials> outOfTime = new HashSet<>();
    private final Deque<Turn> turns = new ArrayDeque<>();
    private int round;

    /** The time for the other halves of the pairs that this round has begun. */
    private Duration reserved = Duration.ZERO;

    /** Hears why a gate needs further trials. */
    public interface RoundListener {
        /** An experiment is about to get another round. */
        void inDoubt(String experiment, String doubt);

        /**
         * Whether an experiment still needs trials.
         *
         * @param attempts how many the release has had
         * @param why what the gate reports if the run ends now; empty if the experiment is finished
         * @param regressed whether it fails the gate although its verdicts are the expected ones
         */
        void pending(String experiment, int attempts, Optional<String> why, boolean regressed);
    }

    /** @param needsOtherHalf whether the trial is of use only with the other version's, which follows */
    private record Turn(ExperimentTrials experiment, StackVersion version, boolean needsOtherHalf) {}

    /** Tells the listener at once what is pending. The map has the usual duration of each experiment. */
    public Rounds(
            RoundRules rules,
            Map<String, Duration> usually,
            Function<String, Scenario> scenarios,
            RoundListener listener,
            TrialLog soFar) {
        this.rules = rules;
        this.scenarios = scenarios;
        this.listener = listener;
        usually.forEach((name, time) -> experiments.add(new ExperimentTrials(name, time, rules, soFar)));
        experiments.forEach(experiment -> report(experiment, soFar));
    }

    @Override
    public Optional<PlannedTrial> next(TrialLog soFar) {
        while (!turns.isEmpty() || beginRound()) {
            var turn = turns.element();
            var experiment = turn.experiment();
            var due = outOfTime.contains(experiment)
                    ? Optional.<Repetition>empty()
                    : experiment.due(round, turn.version(), failed());
            if (due.isPresent()) {
                var stack = WantedStack.of(turn.version(), WantedStack.Wear.REPAIRED);
                var later = turn.needsOtherHalf()
                        ? experiment.cost().plus(reserved).plus(soFar.installation())
                        : Duration.ZERO;
                if (soFar.fits(stack, experiment.cost().plus(later))) {
                    var name = experiment.name();
                    var label = "round " + round + ", " + turn.version().label();
                    return Optional.of(
                            new PlannedTrial(name, scenarios.apply(name), due.get(), stack, turn.version(), label));
                }
                outOfTime.add(experiment);
                report(experiment, soFar);
            }
            turns.remove();
        }
        experiments.forEach(experiment -> report(experiment, soFar));
        return Optional.empty();
    }

    @Override
    public void ended(TrialOutcome outcome, TrialLog soFar) {
        var turn = turns.remove();
        reserved = reserved.plus(turn.experiment().cost());
        turn.experiment().record(round, turn.version(), outcome.attempts(), outcome.took());
        report(turn.experiment(), soFar);
    }

    /** Returns false if no experiment needs another round. */
    private boolean beginRound() {
        experiments.sort(Comparator.comparing(ExperimentTrials::cost));
        var remaining =
                experiments.stream().filter(one -> !outOfTime.contains(one)).toList();
        if (round == Trial.MOST || remaining.stream().noneMatch(one -> one.open(failed()))) {
            return false;
        }
        round++;
        reserved = Duration.ZERO;
        remaining.forEach(one -> one.doubts(round, failed()).forEach(doubt -> listener.inDoubt(one.name(), doubt)));
        var versions = rules.versions(round);
        for (var version : versions) {
            // The release's first trial gives a verdict by itself.
            var needsOtherHalf = round > 1 && version != versions.getLast();
            remaining.forEach(one -> turns.add(new Turn(one, version, needsOtherHalf)));
        }
        // The trials that waited for the reference to choose their load.
        remaining.forEach(one -> turns.add(new Turn(one, StackVersion.RELEASE, false)));
        return true;
    }

    private boolean failed() {
        return experiments.stream().anyMatch(ExperimentTrials::failed);
    }

    /** Ignores the failures of other experiments, because a later gate may have a wider margin. */
    private void report(ExperimentTrials experiment, TrialLog soFar) {
        var attempts = experiment.ofRelease().size();
        var cause = outOfTime.contains(experiment)
                ? "the budget of " + DurationText.of(soFar.budget().orElseThrow()) + " left no time for "
                : failed() ? "the gate failed before " : "the run ended before ";
        listener.pending(
                experiment.name(),
                attempts,
                attempts == 0 || experiment.open(experiment.failed())
                        ? Optional.of(cause + (attempts == 0 ? "its first trial" : "its remaining trials"))
                        : Optional.empty(),
                experiment.regressed());
    }
}
