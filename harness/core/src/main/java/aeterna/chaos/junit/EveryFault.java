package aeterna.chaos.junit;

import aeterna.chaos.model.Problem;
import aeterna.chaos.plan.AimedFault;
import aeterna.chaos.plan.FaultSelection;
import aeterna.chaos.plan.StackFaults;
import aeterna.chaos.plan.UpgradePlan;
import aeterna.chaos.run.Runner;
import aeterna.chaos.stack.ComponentStack;
import aeterna.chaos.trials.StackVersion;
import aeterna.chaos.wiring.RunRequest;
import aeterna.chaos.wiring.Session;
import java.time.Duration;
import java.util.ArrayList;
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
    Stream<DynamicTest> isSeenAndUndone(Session session, RunRequest request) throws InterruptedException {
        session.testUpgrade();
        var upgrade = session.upgradeResult().stream()
                .map(series -> DynamicTest.dynamicTest(
                        UpgradePlan.NAME, () -> Verdicts.assertHeld(Runner.resultOf(series.decisive()))));
        if (request.faultSelection().isUpgradeAlone()) {
            session.runRounds(Map.of());
            return upgrade;
        }
        if (session.stoppedByUpgrade()) {
            return upgrade;
        }
        session.installRelease();
        return Stream.concat(upgrade, faults(session, request));
    }

    private static Stream<DynamicTest> faults(Session session, RunRequest request) throws InterruptedException {
        var selection = request.faultSelection();
        var faults = session.plan().faults();
        var repairsBetween = faults.procedure().repairsBetween();
        if (!repairsBetween && !request.trials().usesRounds()) {
            session.ready("EveryFault.isSeenAndUndone", StackFaults.USUALLY);
        }
        var selected = aimed(session, selection);
        var inShard = session.shard().share(faults.durations(selected));
        var chosen = selected.stream()
                .filter(fault -> inShard.test(faults.experimentName(fault)))
                .toList();
        if (!request.trials().dryRun()) {
            session.selfTestFaults(chosen.stream().map(AimedFault::mechanism).toList());
        }
        var estimates = new LinkedHashMap<String, Duration>();
        var ofReference = new ArrayList<AimedFault>();
        for (var fault : chosen) {
            var name = faults.experimentName(fault);
            estimates.put(name, faults.estimate(fault));
            // Patched manifests might lead to other faults or promises, so a fix keeps those of the release.
            session.register(name, runner -> {
                if (session.installed() == StackVersion.RELEASE) {
                    run(session, faults, fault, runner);
                    return;
                }
                // The reference aims the faults at its own workloads, under the release's names.
                var deployed = session.plan().faults();
                if (ofReference.isEmpty()) {
                    ofReference.addAll(aimed(session, selection.knownAmong(deployed.on(session.testbed()))));
                }
                var same = ofReference.stream()
                        .filter(one -> faults.experimentName(one).equals(name))
                        .findFirst()
                        .orElseThrow(() -> new Problem(
                                "it has no target for this experiment", "Run the experiment without --against."));
                run(session, deployed, same, runner);
            });
        }
        if (request.trials().usesRounds()) {
            var outcomes = RoundOutcomes.of(session, estimates);
            return chosen.stream()
                    .map(fault -> DynamicTest.dynamicTest(
                            fault.storedName(), () -> outcomes.report(faults.experimentName(fault))));
        }
        return chosen.stream()
                .map(fault -> DynamicTest.dynamicTest(fault.storedName(), () -> {
                    if (repairsBetween) {
                        session.ready(faults.experimentName(fault), StackFaults.USUALLY);
                    }
                    run(session, faults, fault, session.runner(faults.experimentName(fault)));
                }));
    }

    private static List<AimedFault> aimed(Session session, FaultSelection selection) {
        var faults = session.plan().faults();
        return faults.resolve(selection.on(faults, session.testbed()), () -> session.stack(ComponentStack.class));
    }

    /** The stack is requested after the repair, which may have replaced the testbed. */
    private static void run(Session session, StackFaults faults, AimedFault fault, Runner runner) {
        Verdicts.assertHeld(runner.run(faults.experiment(fault, session.stack(ComponentStack.class))));
    }
}
