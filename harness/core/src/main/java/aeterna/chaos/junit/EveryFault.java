package aeterna.chaos.junit;

import aeterna.chaos.model.Problem;
import aeterna.chaos.plan.AimedFault;
import aeterna.chaos.plan.FaultSelection;
import aeterna.chaos.plan.StackFaults;
import aeterna.chaos.plan.UpgradePlan;
import aeterna.chaos.rounds.StackVersion;
import aeterna.chaos.run.Runner;
import aeterna.chaos.stack.ComponentStack;
import aeterna.chaos.wiring.RunRequest;
import aeterna.chaos.wiring.Session;
import java.time.Duration;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.extension.ExtendWith;

/** Runs one experiment for each selected fault, on any stack. The stack's plan supplies the targets and the promises. */
@ChaosScenario(usually = "")
@ExtendWith(FaultCheck.class)
public final class EveryFault {
    @TestFactory
    Stream<DynamicTest> isSeenAndUndone(Session session, RunRequest request) {

        var upgrade = session.testUpgrade().stream()
                .map(series -> DynamicTest.dynamicTest(
                        UpgradePlan.NAME, () -> Verdicts.assertHeld(Runner.resultOf(series.decisive()))));
        return session.stoppedByUpgrade()
                ? upgrade
                : Stream.concat(
                        upgrade,
                        faults(
                                session,
                                request.faultSelection(),
                                request.trials().dryRun()));
    }

    private static Stream<DynamicTest> faults(Session session, FaultSelection selection, boolean dryRun) {
        // The rounds of earlier scenarios may have ended on the reference.
        session.deploy(StackVersion.RELEASE);
        var faults = session.plan().faults();
        if (!faults.procedure().repairsBetween() && !session.usesRounds()) {
            session.ready("EveryFault.isSeenAndUndone", StackFaults.USUALLY);
        }
        var selected =
                faults.resolve(selection.on(faults, session.testbed()), () -> session.stack(ComponentStack.class));
        var inShard = session.share(faults.durations(selected));
        var chosen = selected.stream()
                .filter(fault -> inShard.test(faults.experimentName(fault)))
                .toList();
        if (!dryRun) {
            session.selfTestFaults(chosen.stream().map(AimedFault::mechanism).toList());
        }
        // The patched manifests might lead to other faults or promises, so the repeat keeps these.
        chosen.forEach(
                fault -> session.repeatWith(faults.experimentName(fault), () -> runOnce(session, faults, fault)));
        if (session.usesRounds()) {
            return inRounds(session, selection, chosen);
        }
        return chosen.stream()
                .map(fault -> DynamicTest.dynamicTest(fault.storedName(), () -> run(session, faults, fault)));
    }

    private static Stream<DynamicTest> inRounds(Session session, FaultSelection selection, List<AimedFault> chosen) {
        var faults = session.plan().faults();
        var estimates = new LinkedHashMap<String, Duration>();
        chosen.forEach(fault -> estimates.put(faults.experimentName(fault), faults.estimate(fault)));
        // Each version aims the faults at its own workloads, under the release's names.
        var aimed = new HashMap<>(Map.of(session.plan(), chosen));
        var outcomes = RoundOutcomes.of(session, estimates, name -> {
            session.ready(name, estimates.get(name));
            var deployed = session.plan().faults();
            var stack = session.stack(ComponentStack.class);
            var fault = aimed
                    .computeIfAbsent(
                            session.plan(),
                            any -> deployed.resolve(
                                    selection
                                            .knownAmong(deployed.on(session.testbed()))
                                            .on(deployed, session.testbed()),
                                    () -> stack))
                    .stream()
                    .filter(one -> faults.experimentName(one).equals(name))
                    .findFirst()
                    .orElseThrow(() -> new Problem(
                            "it has no target for this experiment", "Run the experiment without --against."));
            Verdicts.assertHeld(session.runner(name).run(deployed.experiment(fault, stack)));
        });
        return chosen.stream()
                .map(fault -> DynamicTest.dynamicTest(
                        fault.storedName(), () -> outcomes.report(faults.experimentName(fault))));
    }

    private static void run(Session session, StackFaults faults, AimedFault fault) {
        var name = faults.experimentName(fault);
        if (faults.procedure().repairsBetween()) {
            session.ready(name, StackFaults.USUALLY);
        }
        runOnce(session, faults, fault);
    }

    private static void runOnce(Session session, StackFaults faults, AimedFault fault) {
        var name = faults.experimentName(fault);
        // The stack is requested after the repair, which may have replaced the testbed.
        var experiment = faults.experiment(fault, session.stack(ComponentStack.class));
        Verdicts.assertHeld(session.runner(name).run(experiment));
    }
}
