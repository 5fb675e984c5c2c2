package aeterna.chaos.custom.deploy;

import aeterna.chaos.cluster.Cluster;
import aeterna.chaos.fault.HeldRollout;
import aeterna.chaos.model.Problem;
import aeterna.chaos.model.Progress;
import aeterna.chaos.model.Words;
import aeterna.chaos.stack.StackSettings;
import aeterna.chaos.stack.StartupScope;
import aeterna.chaos.stack.StepWait;
import aeterna.chaos.yaml.Yaml;
import java.time.Duration;
import java.util.Collections;
import java.util.HashMap;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * The waits of a {@link VersionChange}. Each throws a {@link Problem} if it does not end.
 *
 * @param patience how long a rollout may make no progress
 */
record ChangeWaits(StackSettings settings, StartupScope startup, Duration patience) {
    /** The limit of a hook or a command whose entry has no {@code timeout}. */
    private static final Duration TASK_LIMIT = Duration.ofMinutes(5);

    Cluster cluster() {
        return settings.testbed().cluster();
    }

    static Duration limit(RenderedStep step) {
        return step.timeout().orElse(TASK_LIMIT);
    }

    StepWait within(Yaml place, Duration limit) {
        return new StepWait(settings, startup, place, limit, Progress.none().begin("", Duration.ZERO));
    }

    /** Advances the rollouts of a source that need an operator, and returns what is pending. */
    Optional<String> rollOut(RenderedSource source) {
        var readiness = new SourceReadiness(cluster(), source);
        var held = source.resources().stream()
                .filter(object -> source.id(object).isWorkload())
                .flatMap(object ->
                        new HeldRollout(cluster(), source.id(object), readiness.leastReady(object)).advance().stream())
                .toList();
        return held.isEmpty() ? readiness.resources() : Optional.of(String.join(", ", held));
    }

    void untilReady(RenderedSource source) {
        until(source.place(), () -> rollOut(source));
    }

    /** Waits for as long as what is pending keeps changing, because a rollout of many pods takes longer than any one of them may. */
    void until(Yaml place, Supplier<Optional<String>> pending) {
        var clock = settings.clock();
        var seen = new HashMap<String, Long>();
        within(place, TASK_LIMIT.multipliedBy(2)).until(() -> {
            var still = pending.get();
            still.ifPresent(what -> seen.putIfAbsent(what, clock.nanos()));
            if (still.isPresent() && clock.since(Collections.max(seen.values())).compareTo(patience) > 0) {
                throw new Problem(
                        "no progress for " + Words.of(patience) + ": " + still.get(),
                        "Check why its pods are not Ready.");
            }
            return still;
        });
    }
}
