package aeterna.chaos.simulation.truth;

import aeterna.chaos.simulation.truth.Trait.AllowedLag;
import aeterna.chaos.simulation.truth.Trait.Corruption;
import aeterna.chaos.simulation.truth.Trait.EarlierWrites;
import aeterna.chaos.simulation.truth.Trait.EmptyReplica;
import aeterna.chaos.simulation.truth.Trait.Invariant;
import aeterna.chaos.simulation.truth.Trait.KeyStore;
import aeterna.chaos.simulation.truth.Trait.LossLimit;
import aeterna.chaos.simulation.truth.Trait.LostTail;
import aeterna.chaos.simulation.truth.Trait.RecoveryLimit;
import aeterna.chaos.simulation.truth.Trait.UnreadableStore;
import aeterna.chaos.simulation.truth.Trait.VisibilityLag;
import aeterna.chaos.simulation.truth.Trait.WitnessFailure;
import aeterna.chaos.simulation.truth.Trait.WriteDamage;
import aeterna.chaos.simulation.truth.Trait.WrongRecords;
import aeterna.chaos.simulation.truth.World.ClientType;
import aeterna.chaos.simulation.truth.World.PlanType;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/** Applies the safety rules to a world. A violation counts even in an attempt whose witness fails. */
record DataTruth(World world) {
    private static final double DEFAULT_LAG = 5;

    Stream<GroundTruth> rules() {
        var rules = new ArrayList<GroundTruth>();
        if (world.client().writes()) {
            world.all(WrongRecords.class).forEach(wrong -> rules.add(wrongRecords(wrong)));
            world.all(VisibilityLag.class).forEach(lag -> rules.add(lag(lag.seconds())));
            if (world.first(UnreadableStore.class).isPresent()) {
                rules.add(GroundTruth.unproven(
                        !repeatedClean() && world.first(LossLimit.class).isPresent(),
                        true,
                        "the writes cannot be read back"));
            } else {
                world.all(LostTail.class).forEach(tail -> rules.add(lostTail(tail.seconds())));
                world.all(EarlierWrites.class)
                        .forEach(earlier ->
                                rules.add(GroundTruth.broken(earlier.lost() > 0, false, "old data is lost")));
                world.all(Corruption.class).forEach(corruption -> rules.add(corruption(corruption)));
                world.all(EmptyReplica.class)
                        .forEach(replica -> rules.add(GroundTruth.broken(
                                replica.ready() && replica.refill() >= World.FOREVER,
                                false,
                                "a Ready replica stays empty")));
            }
        }
        world.all(Invariant.class)
                .forEach(invariant ->
                        rules.add(GroundTruth.broken(invariant.violated(), false, "an invariant is violated")));
        world.all(KeyStore.class).forEach(store -> rules.add(keys(store)));
        return rules.stream();
    }

    private boolean repeatedClean() {
        return world.first(WitnessFailure.class).filter(WitnessFailure::once).isPresent();
    }

    private double lossLimit() {
        return world.first(LossLimit.class).map(LossLimit::seconds).orElse(0.0);
    }

    /** The longest time between two acknowledged writes of a healthy service. */
    private double gap() {
        return world.client().spacing() * (world.noise() > 0 ? 3 : 1)
                + world.client().latency();
    }

    private GroundTruth wrongRecords(WrongRecords wrong) {
        var watched = world.first(WitnessFailure.class).map(WitnessFailure::at).orElse(AvailabilityTruth.QUIET);
        return GroundTruth.broken(
                world.client().type() == ClientType.BUILT_IN
                        && wrong.from() + 2 * world.client().spacing() < Math.min(wrong.until(), watched),
                true,
                "a read returns another key's record");
    }

    /** Reads only sample the ages of keys, so a small excess may go unnoticed. */
    private GroundTruth lag(double seconds) {
        var allowed = world.first(AllowedLag.class).map(AllowedLag::seconds).orElse(DEFAULT_LAG);
        return GroundTruth.broken(
                seconds > 3 * allowed
                        && world.client().rate() >= 5
                        && world.first(WitnessFailure.class).isEmpty(),
                seconds > allowed,
                "new keys stay invisible for too long");
    }

    private GroundTruth lostTail(double seconds) {
        return GroundTruth.broken(
                seconds - gap() > lossLimit(), seconds + gap() > lossLimit(), "a failover loses too many writes");
    }

    /** It is certain if the store processes a write after its start, and before the clients may stop. */
    private GroundTruth corruption(Corruption corruption) {
        var watched = TrueOutage.byStream(world, true).stream()
                .flatMap(List::stream)
                .filter(outage -> outage.from() == 0 && outage.evident())
                .mapToDouble(TrueOutage::earliestEnd)
                .max()
                .orElse(0);
        var served = TrueOutage.byStream(world, false).stream()
                .flatMap(List::stream)
                .mapToDouble(TrueOutage::latestEnd)
                .reduce(corruption.from(), Math::max);
        var removed = world.fault().type() == PlanType.UNTIL_SERVED
                ? 0
                : world.fault().length();
        var limit = world.first(RecoveryLimit.class).map(RecoveryLimit::seconds).orElse(0.0);
        var happens = world.first(WitnessFailure.class)
                .map(failure -> served + gap() < failure.at())
                .orElse(corruption.from() + gap()
                        < Math.max(Math.max(watched, removed) + AvailabilityTruth.QUIET, removed + limit));
        return GroundTruth.broken(
                happens && (corruption.damage() != WriteDamage.LOST || lossLimit() == 0),
                true,
                "a write is "
                        + corruption.damage().name().toLowerCase(Locale.ROOT).replace('_', ' '));
    }

    private GroundTruth keys(KeyStore store) {
        return switch (store.behaviour()) {
            case CORRECT, LAGS_20_SECONDS, EMPTY_WHILE_NOT_READY -> GroundTruth.SOUND;
            case LOSES_KEYS -> GroundTruth.broken(true, true, "keys are lost");
            case FINAL_READS_FAIL -> GroundTruth.unproven(!repeatedClean(), false, "the final reads fail");
            case EMPTY_WHILE_READY ->
                GroundTruth.broken(
                        world.all(WitnessFailure.class).stream().allMatch(failure -> failure.at() > 0),
                        true,
                        "reads go backwards");
        };
    }
}
