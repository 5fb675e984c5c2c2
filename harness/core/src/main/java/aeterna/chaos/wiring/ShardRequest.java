package aeterna.chaos.wiring;

import aeterna.chaos.model.results.Shard;
import aeterna.chaos.model.results.ShardPlan;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Which part of its selection a run carries out.
 *
 * @param narrowed whether the selection was given by names or groups
 * @param experiments how long each experiment of the whole selection usually takes, by name; empty if they are only known once the stack
 *     is deployed
 * @param search whether it is a shard of a search, which generates its own experiments
 */
public record ShardRequest(Shard shard, boolean narrowed, Map<String, Duration> experiments, boolean search) {
    public ShardRequest {
        experiments = Map.copyOf(experiments);
    }

    public ShardRequest(Shard shard, boolean narrowed, Map<String, Duration> experiments) {
        this(shard, narrowed, experiments, false);
    }

    /** The split; empty while the experiments are unknown. */
    public Optional<ShardPlan> plan() {
        return experiments.isEmpty() ? Optional.empty() : Optional.of(shard.split(experiments));
    }

    /** Whether an experiment is known to belong to another shard. */
    public boolean excludes(String experiment) {
        return experiments.containsKey(experiment)
                && !shard.split(experiments).experiments().contains(experiment);
    }

    /** Whether the shard is known to have no experiment, so that it needs no testbed. */
    public boolean idle() {
        return plan().filter(plan -> plan.experiments().isEmpty()).isPresent();
    }

    /** How long each of this shard's experiments usually takes. */
    public List<Duration> planned() {
        return plan().stream()
                .flatMap(plan -> plan.experiments().stream())
                .map(experiments::get)
                .toList();
    }
}
