package program;

import static aeterna.chaos.check.Promises.nobodyElseRestarts;
import static aeterna.chaos.junit.Verdicts.assertHeld;

import aeterna.chaos.client.Prometheus;
import aeterna.chaos.client.Session;
import aeterna.chaos.client.SqlEntrance;
import aeterna.chaos.client.SqlEntrance.Login;
import aeterna.chaos.fault.KillPod;
import aeterna.chaos.fault.NoFault;
import aeterna.chaos.fault.PowerOffWithStandbysBehind;
import aeterna.chaos.junit.ChaosScenario;
import aeterna.chaos.model.Hit;
import aeterna.chaos.model.Op;
import aeterna.chaos.model.SteadyCheck;
import aeterna.chaos.model.Target;
import aeterna.chaos.run.Experiment;
import aeterna.chaos.run.Result;
import aeterna.chaos.run.Runner;
import aeterna.chaos.stack.Component;
import aeterna.chaos.stack.RestoredDatabase;
import aeterna.chaos.stack.Stack;
import aeterna.chaos.time.Clock;
import aeterna.chaos.time.Timekeeper;
import aeterna.chaos.time.Waiting;
import aeterna.chaos.workload.AckedWrites;
import aeterna.chaos.workload.Reads;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Written against the first release, with names that the second release did not have. */
@ChaosScenario(topology = "three-zones")
class RestoredNamesScenario {
    @Test
    void nothingIsDone(Stack stack, Runner runner) {
        Component database = stack.postgres();
        if (!Waiting.atMost(Duration.ofSeconds(30)).untilTrue(() -> database.roles().containsValue("primary"))) {
            throw new AssertionError("no primary");
        }
        Result result = runner.run(experiment(stack).inject(NoFault.on(stack.postgres().primary())));
        if (!Runner.previewed(result.because())) {
            assertHeld(result);
        }
    }

    @Test
    void standbysAreBehind(Stack stack, Timekeeper time, Runner runner) {
        var fault = new PowerOffWithStandbysBehind(
                stack.postgres().primary(), stack.postgres().anyStandby(), Duration.ofSeconds(2), time);
        assertHeld(runner.run(experiment(stack).inject(fault.untilServed())));
    }

    @Test
    void aPodIsKilledByName(Stack stack, Runner runner) {
        Target named = chance -> Hit.of(List.of("aeterna/aeterna-postgres-2"), List.of(), List.of());
        assertHeld(runner.run(experiment(stack).inject(KillPod.of(named).abruptly())));
    }

    private static Experiment experiment(Stack stack) {
        Prometheus prometheus = stack.monitoring().prometheus();
        Target operator = stack.cache().anyOperator();
        Instant began = Clock.system().wallTime();
        return Experiment.that("nothing else restarts, including " + operator)
                .steadyWhen(
                        SteadyCheck.named("no alerts", () -> new SteadyCheck.Look(prometheus.firing().isEmpty(), "")),
                        SteadyCheck.named("restorable", () -> restorable(stack, began)),
                        SteadyCheck.named("readable", () -> readable(stack)))
                .under(
                        AckedWrites.through(stack.pooler()),
                        Reads.through(SqlEntrance.toStandbys("standbys", 1, new Login("own", "secret", "own"))))
                .promise(nobodyElseRestarts());
    }

    private static SteadyCheck.Look restorable(Stack stack, Instant time) {
        try (RestoredDatabase copy = stack.backup().asOf(time)) {
            return new SteadyCheck.Look(copy.ask("select 1").strip().equals("1"), copy.toString());
        }
    }

    private static SteadyCheck.Look readable(Stack stack) {
        try (Session session = stack.postgres().direct().open(Op.Connection.NEW)) {
            return new SteadyCheck.Look(session.read(Duration.ofSeconds(1)).outcome() == Op.Outcome.OK, "");
        } catch (Exception failed) {
            return new SteadyCheck.Look(false, failed.toString());
        }
    }
}
