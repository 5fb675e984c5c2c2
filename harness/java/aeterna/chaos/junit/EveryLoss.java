package aeterna.chaos.junit;

import aeterna.chaos.fault.Targets;
import aeterna.chaos.own.OwnStack;
import aeterna.chaos.wiring.OwnRequest;
import aeterna.chaos.wiring.RunRequest;
import aeterna.chaos.wiring.Session;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;

/** Hypothesis: whatever is lost, a stack of one's own keeps what its file promises. One experiment for each loss. */
@ChaosScenario(usually = "")
public final class EveryLoss {
    @TestFactory
    Stream<DynamicTest> thePromisesAreKept(OwnStack stack, Session session, RunRequest request) {
        var chosen = request.stack().own().map(OwnRequest::losses).orElse(List.of());
        stack.file()
                .demandExpectedAmong(Loss.names(Loss.there(stack.controllers(), stack.deployments(), stack.file())));
        var all = session.testbed().disposable()
                ? Loss.of(stack.controllers(), stack.deployments(), stack.file())
                : Loss.there(stack.controllers(), stack.deployments(), stack.file());
        var possible = PossibleLosses.on(session.testbed());
        possible.demandWithin(chosen, all);
        var selected = possible.of(Loss.named(chosen, all), !chosen.isEmpty());
        var own = session.share(selected.stream()
                .collect(Collectors.toMap(loss -> name(stack, loss), loss -> Loss.USUALLY, (one, same) -> one)));
        var losses =
                selected.stream().filter(loss -> own.test(name(stack, loss))).toList();
        if (!request.trials().dryRun()) {
            session.tryOut(losses.stream().map(Loss::name).toList());
        }
        return losses.stream().map(loss -> DynamicTest.dynamicTest(loss.name(), () -> run(session, loss)));
    }

    private static String name(OwnStack stack, Loss loss) {
        return stack.file().name() + "." + loss.name();
    }

    private static void run(Session session, Loss loss) {
        var scenario = name(session.ownStack(), loss);
        session.ready(scenario, Loss.USUALLY);
        // Asked for again: a testbed that was lost has been replaced since.
        var stack = session.ownStack();
        Verdicts.assertHeld(session.runner(scenario).run(loss.from(stack, Targets.on(session.testbed()))));
    }
}
