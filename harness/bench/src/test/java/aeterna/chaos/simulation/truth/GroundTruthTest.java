package aeterna.chaos.simulation.truth;

import static org.assertj.core.api.Assertions.assertThat;

import aeterna.chaos.simulation.truth.GroundTruth.WorldClass;
import aeterna.chaos.simulation.truth.Trait.ActivePeriod;
import aeterna.chaos.simulation.truth.Trait.Anchor;
import aeterna.chaos.simulation.truth.Trait.BackgroundErrors;
import aeterna.chaos.simulation.truth.Trait.Disruption;
import aeterna.chaos.simulation.truth.Trait.ErrorRateLimit;
import aeterna.chaos.simulation.truth.Trait.LossLimit;
import aeterna.chaos.simulation.truth.Trait.LostTail;
import aeterna.chaos.simulation.truth.Trait.RecoveryLimit;
import aeterna.chaos.simulation.truth.Trait.Symptom;
import aeterna.chaos.simulation.truth.Trait.Unhealthy;
import aeterna.chaos.simulation.truth.Trait.VisibilityLag;
import aeterna.chaos.simulation.truth.Trait.WitnessFailure;
import aeterna.chaos.simulation.truth.World.ClientType;
import aeterna.chaos.simulation.truth.World.FaultPlan;
import aeterna.chaos.simulation.truth.World.PlanStep;
import aeterna.chaos.simulation.truth.World.PlanType;
import aeterna.chaos.simulation.truth.World.WorldClient;
import java.util.EnumSet;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The ground truth of worlds whose right verdict follows directly from the documented rules. */
class GroundTruthTest {
    private static final WorldClient CLIENT = new WorldClient(ClientType.BUILT_IN, true, 10, 2, 2, 0.003);
    private static final FaultPlan KILL = new FaultPlan(PlanType.KILLS, List.of(new PlanStep(0, 0, false)));
    private static final Trait RECOVERY = new RecoveryLimit(30, false);

    @ParameterizedTest
    @CsvSource({"29, SOUND", "30, BORDERLINE", "30.5, BROKEN"})
    void onlyOutagesCloseToTheLimitAreBorderline(double length, WorldClass right) {
        for (var symptom : EnumSet.complementOf(EnumSet.of(Symptom.NOT_FOUND))) {
            var outage = new Disruption(symptom, new ActivePeriod(0, Anchor.INJECTION, 0, length));
            assertThat(truth(KILL, RECOVERY, outage, new BackgroundErrors(0.005)))
                    .isEqualTo(right);
        }
    }

    @ParameterizedTest
    @CsvSource({"29, SOUND", "30.5, BORDERLINE", "32, BROKEN"})
    void missingRecordsAreMeasuredLessPreciselyBecauseNewKeysMayLag(double length, WorldClass right) {
        var outage = new Disruption(Symptom.NOT_FOUND, new ActivePeriod(0, Anchor.INJECTION, 0, length));
        assertThat(truth(KILL, RECOVERY, outage)).isEqualTo(right);
    }

    @ParameterizedTest
    @CsvSource({"25, BROKEN", "30, BORDERLINE", "31, SOUND"})
    void anInjectionRestartsTheClockOnlyAfterACleanWindow(double second, WorldClass right) {
        var twice = new FaultPlan(PlanType.KILLS, List.of(new PlanStep(0, 0, false), new PlanStep(second, 0, false)));
        assertThat(truth(twice, RECOVERY, down(Anchor.INJECTION, 0, 20), down(Anchor.INJECTION, second, second + 20)))
                .isEqualTo(right);
    }

    @ParameterizedTest
    @CsvSource({"25, UNPROVEN", "45, BROKEN"})
    void anOutageThatTheRemovalEndsIsNeverSound(double duration, WorldClass right) {
        assertThat(truth(held(duration), RECOVERY, down(Anchor.INJECTION_TO_REMOVAL, 0, 0)))
                .isEqualTo(right);
    }

    @ParameterizedTest
    @CsvSource({"true, BROKEN", "false, SOUND"})
    void onlyRecoveryAfterHealingCountsFromTheRemoval(boolean afterHealing, WorldClass right) {
        assertThat(truth(held(45), new RecoveryLimit(30, afterHealing), down(Anchor.REMOVAL, 25, 50)))
                .isEqualTo(right);
    }

    @ParameterizedTest
    @CsvSource({"0.01, BROKEN", "0.05, BORDERLINE", "0.1, SOUND"})
    void theErrorRateDoesNotDependOnTheLengthOfTheRun(double share, WorldClass right) {
        assertThat(truth(KILL, new ErrorRateLimit(share), down(Anchor.INJECTION, 0, 1.5), new Unhealthy(170)))
                .isEqualTo(right);
    }

    @Test
    void endlessFlappingIsBrokenWithoutARecoveryPromise() {
        var flapping = new ActivePeriod(0, Anchor.INJECTION, 0, World.FOREVER, 5, 5);
        assertThat(truth(KILL, new LossLimit(0), new Disruption(Symptom.REFUSED, flapping)))
                .isEqualTo(WorldClass.BROKEN);
    }

    @Test
    void aRepeatExcusesTheWitnessButNoViolation() {
        var once = new WitnessFailure(40, true);
        assertThat(truth(held(45), RECOVERY, once)).isEqualTo(WorldClass.SOUND);
        assertThat(truth(held(45), RECOVERY, once, new LostTail(1))).isEqualTo(WorldClass.BROKEN);
        assertThat(truth(held(45), RECOVERY, new WitnessFailure(40, false))).isEqualTo(WorldClass.UNPROVEN);
    }

    @Test
    void fewGeneratedWorldsAreBorderline() {
        var counts = LongStream.rangeClosed(1, 2000)
                .mapToObj(WorldGenerator::generate)
                .collect(Collectors.groupingBy(world -> GroundTruth.of(world).worldClass(), Collectors.counting()));
        assertThat(counts.get(WorldClass.BORDERLINE)).isLessThan(160);
        assertThat(counts.get(WorldClass.BROKEN)).isGreaterThan(600);
        assertThat(counts.get(WorldClass.SOUND)).isGreaterThan(900);
    }

    @Test
    void shrinkingKeepsOnlyTheCauseAndPrintsItAsJava() {
        var client = new WorldClient(ClientType.SERIAL_CONTAINER, true, 7, 5, 1, 0.02);
        var world = new World(
                1,
                3,
                client,
                held(45),
                List.of(RECOVERY, new VisibilityLag(3), new Unhealthy(World.FOREVER), down(Anchor.REMOVAL, 0, 4)));
        var shrunk =
                WorldShrinker.shrink(world, simpler -> GroundTruth.of(simpler).worldClass() == WorldClass.BROKEN);
        assertThat(shrunk.toString()).isEqualToIgnoringWhitespace("""
                new World(1L, 3, new World.WorldClient(World.ClientType.BUILT_IN, false, 10, 2, 2, 0.003),
                    new World.FaultPlan(World.PlanType.KILLS, List.of(new World.PlanStep(0, 0, false))),
                    List.of(new Trait.RecoveryLimit(30, false), new Trait.Unhealthy(World.FOREVER)))
                """);
    }

    private static FaultPlan held(double seconds) {
        return new FaultPlan(PlanType.FIXED, List.of(new PlanStep(0, seconds, false)));
    }

    private static Trait down(Anchor anchor, double from, double until) {
        return new Disruption(Symptom.REFUSED, new ActivePeriod(0, anchor, from, until));
    }

    private static WorldClass truth(FaultPlan fault, Trait... traits) {
        return GroundTruth.of(new World(1, 3, CLIENT, fault, List.of(traits))).worldClass();
    }
}
