package aeterna.chaos.simulation.truth;

import aeterna.chaos.simulation.truth.Trait.Disruption;
import aeterna.chaos.simulation.truth.Trait.ErrorRateLimit;
import aeterna.chaos.simulation.truth.Trait.QueueStall;
import aeterna.chaos.simulation.truth.Trait.RecoveryLimit;
import aeterna.chaos.simulation.truth.Trait.WitnessFailure;
import java.util.stream.Stream;

/** Applies one rule to a world's queue: no acknowledged message waits for longer than the promised recovery time. */
record QueueTruth(World world) {
    /** The consumer's own delay, and the deadline of its requests. */
    private static final double UNNOTICED = 11;

    /** The consumer polls, and catches up in batches. */
    private static final double CATCHING_UP = 2;

    Stream<GroundTruth> rules() {
        return world.all(Trait.Broker.class).stream()
                .flatMap(broker -> world.all(QueueStall.class).stream())
                .map(this::judge);
    }

    private GroundTruth judge(QueueStall stall) {
        var because = "a message waits for too long";
        var limit = world.first(RecoveryLimit.class);
        if (limit.isEmpty() || world.first(WitnessFailure.class).isPresent()) {
            return GroundTruth.borderline(true, because);
        }
        var afterHealing = limit.get().afterHealing();
        var excess = stall.until()
                - (afterHealing ? world.fault().lastEvent() : stall.from())
                - limit.get().seconds();
        return GroundTruth.broken(
                excess > UNNOTICED,
                excess > -CATCHING_UP
                        || world.first(ErrorRateLimit.class).isPresent()
                        || (!afterHealing && !alone(stall)),
                because);
    }

    /** Whether its recovery is confirmed before the next event, and no other outage extends it. */
    private boolean alone(QueueStall stall) {
        return world.all(Disruption.class).isEmpty()
                && world.fault()
                        .events()
                        .noneMatch(event -> event > 0 && event < stall.until() + CATCHING_UP + AvailabilityTruth.QUIET);
    }
}
