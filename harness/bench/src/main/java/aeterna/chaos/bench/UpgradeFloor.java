package aeterna.chaos.bench;

import aeterna.chaos.check.Promises;
import aeterna.chaos.model.Activity;
import aeterna.chaos.model.Entry;
import aeterna.chaos.model.Finding;
import aeterna.chaos.model.History;
import aeterna.chaos.model.PromiseIds;
import aeterna.chaos.model.ReleaseEvent;
import aeterna.chaos.model.RunEvent;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.BinaryOperator;

/** The least time in which a gate can pass an upgrade: one installation, the baseline, and each step with its observation. */
public final class UpgradeFloor {
    private UpgradeFloor() {}

    /** Empty if none of the attempts has completed a rollback. */
    public static Optional<Duration> of(List<History> attempts) {
        var installation = attempts.stream()
                .flatMap(attempt -> attempt.all(RunEvent.Prepared.class))
                .filter(prepared -> prepared.activity() == Activity.DEPLOY)
                .map(RunEvent.Prepared::took)
                .findFirst()
                .orElse(Duration.ZERO);
        return attempts.stream()
                .filter(attempt ->
                        attempt.first(ReleaseEvent.RollbackBegan.class).isPresent()
                                && attempt.healedAt().isPresent())
                .findFirst()
                .map(upgrade -> installation.plus(of(upgrade)));
    }

    private static Duration of(History upgrade) {
        var judging = upgrade.began().judging();
        var observation = upgrade.all(Finding.class)
                .filter(finding -> PromiseIds.covers("recoveryTime", finding.id()))
                .flatMap(finding -> finding.limit().stream())
                .reduce(forErrorRate(upgrade).orElse(judging.quiet()), BinaryOperator.maxBy(Duration::compareTo));
        var forward = upgrade.first(Entry.InjectionDone.class).orElseThrow().at()
                - upgrade.injectedAt().orElseThrow();
        var back = upgrade.healedAt().orElseThrow()
                - upgrade.first(ReleaseEvent.RollbackBegan.class).orElseThrow().at();
        return judging.baseline().plus(observation.multipliedBy(2)).plusNanos(forward + back);
    }

    private static Optional<Duration> forErrorRate(History upgrade) {
        var promise = Promises.errorRateAtMost(0);
        return upgrade.externalClients().stream()
                .filter(_ -> upgrade.all(Finding.class)
                        .anyMatch(finding -> finding.id().equals(promise.id())))
                .map(client -> promise.observation(client, upgrade.began().judging()))
                .max(Duration::compareTo);
    }
}
