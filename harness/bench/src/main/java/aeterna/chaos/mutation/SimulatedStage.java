package aeterna.chaos.mutation;

import aeterna.chaos.gate.GatePolicy;
import aeterna.chaos.gate.GateScope;
import aeterna.chaos.model.History;
import aeterna.chaos.model.Trial;
import aeterna.chaos.model.results.GateResult;
import aeterna.chaos.rounds.RoundStage;
import aeterna.chaos.rounds.StackVersion;
import aeterna.chaos.verdict.trial.Repetition;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** Runs a gate's rounds on made-up trials. A deployment takes no time. */
final class SimulatedStage implements RoundStage {
    private final Map<String, Duration> durations;
    private final TrialSource source;
    private final Map<StackVersion, List<History>> histories =
            Map.of(StackVersion.RELEASE, new ArrayList<>(), StackVersion.REFERENCE, new ArrayList<>());
    private final Map<String, String> pending = new TreeMap<>();
    private final List<String> doubts = new ArrayList<>();
    private StackVersion deployed = StackVersion.RELEASE;
    private Duration elapsed = Duration.ZERO;

    /** Makes up the result of one attempt. */
    interface TrialSource {
        History trial(String experiment, StackVersion version, Trial trial, Duration elapsed);
    }

    SimulatedStage(Map<String, Duration> durations, TrialSource source) {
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

    @Override
    public Duration elapsed() {
        return elapsed;
    }

    @Override
    public List<History> earlier(String experiment, StackVersion version) {
        return histories.get(version).stream()
                .filter(history -> history.began().setting().scenario().equals(experiment))
                .toList();
    }

    @Override
    public StackVersion deployed() {
        return deployed;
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
    public void deploy(StackVersion version) {
        deployed = version;
    }

    @Override
    public List<History> run(String experiment, Repetition trial) {
        return SimulatedRuns.attempts(trial, attempt -> {
            var history = source.trial(experiment, deployed, attempt, elapsed);
            histories.get(deployed).add(history);
            elapsed = elapsed.plus(durations.get(experiment));
            return history;
        });
    }

    @Override
    public void pending(String experiment, int attempts, Optional<String> why) {
        pending.compute(
                experiment,
                (name, before) -> why.map(text -> name + ": " + text).orElse(null));
    }
}
