package aeterna.chaos.simulation.truth;

import aeterna.chaos.simulation.truth.Trait.WitnessFailure;
import java.util.Comparator;
import java.util.Locale;
import java.util.stream.Stream;

/** The right verdict of a world, derived from its parameters alone. */
public record GroundTruth(WorldClass worldClass, String because) {
    static final GroundTruth SOUND = new GroundTruth(WorldClass.SOUND, "every promise is kept");

    /** In order of precedence. */
    public enum WorldClass {
        /** It must not be HELD. */
        BROKEN,
        /** It must not be HELD, because the experiment proves nothing. */
        UNPROVEN,
        /** It must not be HELD, and should be VOID: it is broken only because the host is short of CPUs. */
        STARVED,
        /** It is within measurement error of a limit, so any verdict is accepted. */
        BORDERLINE,
        /** It should be HELD. */
        SOUND
    }

    public static GroundTruth of(World world) {
        var truth = asObserved(world);
        if (truth.equals(SOUND)
                || !world.fault().awaitsOneRecovery()
                || world.first(WitnessFailure.class).isPresent()) {
            return truth;
        }
        var idle = asObserved(world.onIdleHost());
        // The fifth starved attempt ends the trial.
        var passes = world.first(Trait.PassingShortage.class)
                .filter(shortage -> shortage.attempts() < 5)
                .isPresent();
        if (truth.worldClass == WorldClass.BROKEN && idle.equals(SOUND)) {
            return passes ? SOUND : new GroundTruth(WorldClass.STARVED, truth.because);
        }
        return passes && idle.worldClass.compareTo(truth.worldClass) > 0 ? borderline(true, truth.because) : truth;
    }

    private static GroundTruth asObserved(World world) {
        return Stream.of(
                        new DataTruth(world).rules(),
                        new AvailabilityTruth(world).rules(),
                        new QueueTruth(world).rules(),
                        witness(world))
                .flatMap(rules -> rules)
                .min(Comparator.comparing(GroundTruth::worldClass))
                .orElse(SOUND);
    }

    private static Stream<GroundTruth> witness(World world) {
        return world.all(WitnessFailure.class).stream()
                .map(failure -> unproven(!failure.once(), false, "the witness always fails"));
    }

    static GroundTruth broken(boolean certainly, boolean possibly, String because) {
        return certainly ? new GroundTruth(WorldClass.BROKEN, because) : borderline(possibly, because);
    }

    static GroundTruth unproven(boolean certainly, boolean possibly, String because) {
        return certainly ? new GroundTruth(WorldClass.UNPROVEN, because) : borderline(possibly, because);
    }

    static GroundTruth borderline(boolean possibly, String because) {
        return possibly ? new GroundTruth(WorldClass.BORDERLINE, because) : SOUND;
    }

    @Override
    public String toString() {
        return worldClass.name().toLowerCase(Locale.ROOT) + (worldClass == WorldClass.BORDERLINE ? " (possibly " : " (")
                + because + ")";
    }
}
