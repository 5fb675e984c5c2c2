package aeterna.chaos.rounds;

import aeterna.chaos.model.Trial;
import aeterna.chaos.time.DurationText;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Runs the trials of a gate. Round n has trial n of each experiment that needs it, the shortest first, on one version after the other. */
public final class Rounds {
    private final RoundRules rules;
    private final RoundStage stage;
    private final List<ExperimentTrials> experiments = new ArrayList<>();
    private final Set<ExperimentTrials> outOfTime = new HashSet<>();
    private Duration deployment = Duration.ZERO;
    private boolean started;

    /** @param usually the usual duration of each experiment, by name */
    public Rounds(RoundRules rules, RoundStage stage, Map<String, Duration> usually) {
        this.rules = rules;
        this.stage = stage;
        started = stage.started();
        usually.forEach((name, time) -> experiments.add(new ExperimentTrials(name, time, rules, stage)));
    }

    /** Returns when no trial is needed, or none fits in the budget. */
    public void run() {
        experiments.forEach(this::report);
        for (var round = 1; round <= Trial.MOST && remaining().anyMatch(one -> one.open(failed())); round++) {
            experiments.sort(Comparator.comparing(ExperimentTrials::cost));
            announceDoubts(round);
            var versions = rules.versions(round);
            for (var version : versions) {
                // The release's first trial gives a verdict by itself. A later one is of use only with the other half
                // of its pair.
                runOn(version, round, round > 1 && version != versions.get(versions.size() - 1));
            }
            // The trials that waited for the reference to choose their load.
            runOn(StackVersion.RELEASE, round, false);
        }
        experiments.forEach(this::report);
    }

    private void announceDoubts(int round) {
        remaining()
                .forEach(experiment ->
                        experiment.doubts(round, failed()).forEach(doubt -> stage.inDoubt(experiment.name(), doubt)));
    }

    private void runOn(StackVersion version, int round, boolean otherFollows) {
        var reserved = otherFollows ? deployment : Duration.ZERO;
        for (var experiment : remaining().toList()) {
            var trial = experiment.due(round, version, failed());
            if (trial.isEmpty()) {
                continue;
            }
            var otherHalf = otherFollows ? experiment.cost() : Duration.ZERO;
            if (prepare(version, experiment.cost().plus(otherHalf).plus(reserved))) {
                started = true;
                reserved = reserved.plus(otherHalf);
                var began = stage.elapsed();
                var attempts = stage.run(experiment.name(), trial.get());
                experiment.record(round, version, attempts, stage.elapsed().minus(began));
            } else {
                outOfTime.add(experiment);
            }
            report(experiment);
        }
    }

    /** Deploys a version if necessary. Returns false if the budget does not leave that much time on it. */
    private boolean prepare(StackVersion version, Duration needed) {
        if (version != stage.deployed()) {
            if (!fits(needed.plus(deployment))) {
                return false;
            }
            var began = stage.elapsed();
            stage.deploy(version);
            deployment = stage.elapsed().minus(began);
        }
        return fits(needed);
    }

    /** The first trial always runs, so that every run has a report and every resumed run advances. */
    private boolean fits(Duration needed) {
        return !started
                || rules.budget()
                        .map(budget -> stage.elapsed().plus(needed).compareTo(budget) <= 0)
                        .orElse(true);
    }

    private Stream<ExperimentTrials> remaining() {
        return experiments.stream().filter(one -> !outOfTime.contains(one));
    }

    private boolean failed() {
        return experiments.stream().anyMatch(ExperimentTrials::failed);
    }

    /** Ignores the failures of other experiments, because a later gate may have a wider margin. */
    private void report(ExperimentTrials experiment) {
        var attempts = experiment.ofRelease().size();
        var cause = outOfTime.contains(experiment)
                ? "the budget of " + DurationText.of(rules.budget().orElseThrow()) + " left no time for "
                : failed() ? "the gate failed before " : "the run ended before ";
        stage.pending(
                experiment.name(),
                attempts,
                Optional.of(cause + (attempts == 0 ? "its first trial" : "its remaining trials"))
                        .filter(any -> attempts == 0 || experiment.open(experiment.failed())));
    }
}
