package aeterna.chaos.wiring;

import aeterna.chaos.gate.Baseline;
import aeterna.chaos.gate.GatePolicy;
import aeterna.chaos.model.ExperimentConditions;
import aeterna.chaos.model.History;
import aeterna.chaos.model.RunEvent.ShortageResponse;
import aeterna.chaos.model.Setting;
import aeterna.chaos.run.Experiment;
import aeterna.chaos.trials.StackVersion;
import aeterna.chaos.verdict.LoadLevel;
import aeterna.chaos.verdict.SpareCpu;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/** Chooses the load of each attempt. It needs only the attempts so far, so a resumed run continues at the same load. */
final class LoadPlanner {
    private final TrialRequest trials;
    private final Function<StackVersion, List<History>> attempts;
    private final Optional<FittedRates> earlierGates;

    /** @param attempts all attempts of the run on a version, in order */
    LoadPlanner(
            TrialRequest trials, Function<StackVersion, List<History>> attempts, Optional<FittedRates> earlierGates) {
        this.earlierGates = earlierGates;
        this.trials = trials;
        this.attempts = attempts;
    }

    /** @param deployed the version on which the clients warm up. For an upgrade, it is not the measured one */
    LoadLevel next(Experiment experiment, Setting setting, StackVersion version, StackVersion deployed) {
        if (trials.rate().isPresent()) {
            return LoadLevel.UNCHANGED;
        }
        var scenario = setting.scenario();
        var fixed = measured(scenario).or(() -> ofBaseline(scenario));
        if (fixed.isPresent()) {
            return level(setting, fixed.get(), ShortageResponse.PROCEED);
        }
        // A release that needs more CPU than its reference must not get less load for that.
        if (trials.against().isPresent() && deployed == StackVersion.RELEASE) {
            // The reference has had its turn since, unless it lacks the experiment.
            var waited = attemptsAt(scenario, version)
                    .anyMatch(own -> own.metShortageWith(ShortageResponse.AWAIT_REFERENCE));
            return last(attemptsAt(scenario, StackVersion.REFERENCE))
                    .map(reference -> level(setting, reference.fittedPercent(), ShortageResponse.PROCEED))
                    .orElseGet(() -> level(
                            setting,
                            firstRate(scenario),
                            waited ? ShortageResponse.PROCEED : ShortageResponse.AWAIT_REFERENCE));
        }
        int percent = last(attemptsAt(scenario, version))
                .map(own -> own.fittedPercent() / (own.metShortageWith(ShortageResponse.LOWER) ? 2 : 1))
                .orElseGet(() -> firstGuess(experiment, scenario, version));
        return level(
                setting,
                percent,
                percent > ExperimentConditions.LOWEST_FITTED_RATE ? ShortageResponse.LOWER : ShortageResponse.PROCEED);
    }

    /** Tells later gates what fitted. Only the reference decides that, so a release cannot lower its own load. */
    void ended(Experiment experiment, History attempt, StackVersion deployed) {
        if (deployed == StackVersion.REFERENCE && attempt.injectedAt().isPresent()) {
            // A wrong guess would cost every second gate an attempt.
            var percent = after(attempt, SpareCpu.ensuresDoubling(attempt, experiment.faultCpus()));
            earlierGates.ifPresent(rates -> rates.keep(attempt.began().setting().scenario(), percent));
        }
    }

    /** The load that the attempt with that setting had. */
    static LoadLevel sameAs(Setting setting) {
        return level(setting, setting.conditions().fittedPercent(), ShortageResponse.PROCEED);
    }

    private static LoadLevel level(Setting setting, int percent, ShortageResponse onShortage) {
        var ofCatalogue = setting.conditions().stackFile().isEmpty()
                && setting.buildCommand().isEmpty();
        return new LoadLevel(percent, onShortage, ofCatalogue);
    }

    /** The first fault fixes the load for all further attempts, on both versions. */
    private Optional<Integer> measured(String scenario) {
        return Stream.of(StackVersion.values())
                .flatMap(version -> attemptsAt(scenario, version))
                .filter(attempt -> attempt.injectedAt().isPresent())
                .map(History::fittedPercent)
                .findFirst();
    }

    private Optional<Integer> ofBaseline(String scenario) {
        return trials.gate()
                .flatMap(GatePolicy::baseline)
                .map(baseline -> baseline.scenarios().get(scenario))
                .map(Baseline.ScenarioBaseline::fittedPercent);
    }

    private int firstGuess(Experiment experiment, String scenario, StackVersion version) {
        var most = firstRate(scenario);
        return last(attempts.apply(version).stream())
                .map(previous -> after(previous, SpareCpu.allowsDoubling(previous, experiment.faultCpus())))
                .filter(percent -> percent < most)
                .orElse(most);
    }

    private int firstRate(String scenario) {
        return earlierGates.map(rates -> rates.percent(scenario)).orElse(ExperimentConditions.FULL_RATE);
    }

    /** That attempt's rate, or twice that if it left enough CPU. A brief shortage then does not last. */
    private static int after(History previous, boolean leftEnough) {
        var percent = previous.fittedPercent() * (leftEnough ? 2 : 1);
        return Math.min(ExperimentConditions.FULL_RATE, percent);
    }

    private Stream<History> attemptsAt(String scenario, StackVersion version) {
        return attempts.apply(version).stream()
                .filter(attempt -> attempt.began().setting().scenario().equals(scenario));
    }

    private static Optional<History> last(Stream<History> attempts) {
        return attempts.reduce((earlier, later) -> later);
    }
}
