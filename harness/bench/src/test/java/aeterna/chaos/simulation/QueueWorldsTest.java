package aeterna.chaos.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import aeterna.chaos.simulation.truth.Trait;
import aeterna.chaos.simulation.truth.World;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A queue of three partitions that acknowledges every message, under a limit of 30 s and a fault of 10 s or a kill. */
class QueueWorldsTest {
    @ParameterizedTest
    @CsvSource({
        "true, SILENT, 1, 20, false, HELD",
        "false, SILENT, 3, 20, false, HELD",
        "true, SILENT, 1, 40, false, BROKEN (recoveryTime: errors)",
        "true, SILENT, 1, 120, false, BROKEN (recoveryTime: errors)",
        "false, SILENT, 3, 50, false, BROKEN (recoveryTime: late)",
        "true, TRICKLE, 3, 120, false, BROKEN (recoveryTime: never-recovered)",
        "true, ONE_MESSAGE, 1, 20, false, HELD",
        "true, ONE_MESSAGE, 1, 45, false, BROKEN (recoveryTime: late)",
        "false, ONE_MESSAGE, 1, 10000, false, VOID (unreadable)",
        "true, SILENT, 3, 35, true, HELD",
        "true, SILENT, 3, 45, true, BROKEN (recoveryAfterHealing: late)",
        "true, ONE_MESSAGE, 1, 45, true, BROKEN (recoveryAfterHealing: late)"
    })
    void isJudgedByTheAgeOfItsMessages(
            boolean log, Trait.StallType type, int partitions, double until, boolean afterHealing, String ruling) {
        var world = new World(
                1L,
                1,
                new World.WorldClient(World.ClientType.BUILT_IN, false, 10, 2, 2, 0.003),
                new World.FaultPlan(
                        afterHealing ? World.PlanType.FIXED : World.PlanType.KILLS,
                        List.of(new World.PlanStep(0, afterHealing ? 10 : 0, false))),
                List.of(
                        new Trait.RecoveryLimit(30, afterHealing),
                        new Trait.Broker(log, 3),
                        new Trait.QueueStall(type, 0, until, partitions)));
        var judged = JudgedWorld.of(world);
        assertThat(judged.ruling().mainCause()).as("%s", judged.reasons()).hasToString(ruling);
    }
}
