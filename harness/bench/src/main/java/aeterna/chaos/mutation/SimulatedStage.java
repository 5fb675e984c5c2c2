package aeterna.chaos.mutation;

import aeterna.chaos.gate.GatePolicy;
import aeterna.chaos.gate.GateScope;
import aeterna.chaos.model.History;
import aeterna.chaos.model.Trial;
import aeterna.chaos.model.results.GateResult;
import aeterna.chaos.trials.PlannedTrial;
import aeterna.chaos.trials.RoundRules;
import aeterna.chaos.trials.Rounds;
import aeterna.chaos.trials.StackVersion;
import aeterna.chaos.trials.TrialLog;
import aeterna.chaos.trials.TrialLoop;
import aeterna.chaos.trials.TrialStage;
import aeterna.chaos.trials.WantedStack;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;

/** Runs a gate's rounds on made-up trials. A deployment takes no time. */
final class SimulatedStage implements TrialStage, Rounds.RoundListener {
    private final Map<String, Duration> durations;
    private final TrialScript source;
    private final Map<StackVersion, List<History>> histories =
            Map.of(StackVersion.RELEASE, new ArrayList<>(), StackVersion.REFERENCE, new ArrayList<>());
    private final Map<String, String> pending = new TreeMap<>();
    private final List<String> doubts = new ArrayList<>();

    private Duration elapsed = Duration.ZERO;

    /** Makes up the result of one attempt. */
    interface TrialScript {
        History trial(String experiment, StackVersion version, Trial trial, Duration elapsed);
    }

    SimulatedStage(Map<String, Duration> durations, TrialScript source) {
        this.durations = durations;
        this.source = source;
    }

    GateResult result(GatePolicy policy) {
        return policy.reference()
                .map(reference -> policy.against(reference.name(), histories.get(StackVersion.REFERENCE)))
                .orElse(policy)
                .compare(histories.get(StackVersion.RELEASE), GateScope.ALL)
                .and(List.of(), List.copyOf(pending.values()));
    }

    /** Runs the rounds of those experiments. A later call resumes the run. */
    void run(RoundRules rules, Map<String, Duration> usually, Optional<Duration> budget) {
        var log = new TrialLog(this::elapsed, budget, histories::get);
        new TrialLoop(this, log).run(new Rounds(rules, usually, name -> runner -> {}, this, log));
    }

    Duration elapsed() {
        return elapsed;
    }

    @Override
    public void inDoubt(String experiment, String doubt) {
        doubts.add(experiment + ": " + doubt);
    }

    /** The reasons for further rounds, in order. */
    List<String> doubts() {
        return doubts;
    }

    @Override
    public void install(WantedStack stack, TrialLog soFar) {}

    @Override
    public void run(PlannedTrial trial, TrialLog soFar, Consumer<History> stored) {
        var history = source.trial(trial.experiment(), trial.measured(), trial.attempt(), elapsed);
        histories.get(trial.measured()).add(history);
        elapsed = elapsed.plus(durations.get(trial.experiment()));
        stored.accept(history);
    }

    @Override
    public void pending(String experiment, int attempts, Optional<String> why, boolean regressed) {
        pending.compute(
                experiment,
                (name, before) -> why.map(text -> name + ": " + text).orElse(null));
    }
}
