package aeterna.chaos.junit;

import static aeterna.chaos.check.Promises.noAcknowledgedWriteLost;
import static aeterna.chaos.check.Promises.redundantAgainWithin;
import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;

import aeterna.chaos.fault.FaultKind;
import aeterna.chaos.fault.HeldFault;
import aeterna.chaos.fault.OneShotFault;
import aeterna.chaos.run.Experiment;
import aeterna.chaos.time.DurationText;
import aeterna.chaos.wiring.RunRequest;
import aeterna.chaos.wiring.Session;
import aeterna.chaos.wiring.StackAims;
import aeterna.chaos.workload.AckedWrites;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;

/**
 * Hypothesis: every fault is seen to act, is undone, and the stack is whole again. One experiment for
 * each kind of fault that the run is asked for.
 */
@ChaosScenario(topology = "three-zones")
public final class EveryFault {

    @TestFactory
    Stream<DynamicTest> isSeenAndUndone(Session session, RunRequest request) {
        var own = session.share(experiments(request.faults()));
        return request.faults().stream()
                .filter(kind -> own.test(name(kind)))
                .map(kind -> DynamicTest.dynamicTest(kind.toString(), () -> run(session, kind)));
    }

    /** How long the experiment of each of those kinds usually takes, by its name. */
    public static Map<String, Duration> experiments(List<FaultKind> kinds) {
        var usually = DurationText.parse(
                EveryFault.class.getAnnotation(ChaosScenario.class).usually());
        return kinds.stream().distinct().collect(Collectors.toMap(EveryFault::name, kind -> usually));
    }

    private static String name(FaultKind kind) {
        return "EveryFault." + FaultKind.storedName(kind.toString());
    }

    /** The kinds of fault of those names, with commas between them; all kinds for an empty text. */
    public static List<FaultKind> chosen(String names) {
        return FaultKind.named(names);
    }

    private static void run(Session session, FaultKind kind) {
        var stack = session.stack();
        var api = AckedWrites.through(stack.api());
        var experiment = Experiment.that("the stack is whole again after " + kind)
                .steadyWhen(stack.everythingReady())
                .under(api)
                .promise(redundantAgainWithin(ofMinutes(4)), noAcknowledgedWriteLost())
                .patience(ofMinutes(5))
                .linger(ofSeconds(1));
        var fault = kind.on(StackAims.of(session.testbed(), stack));
        var whole = fault instanceof HeldFault held
                ? experiment.inject(held.holdFor(ofSeconds(10)))
                : experiment.inject((OneShotFault) fault);
        Verdicts.assertHeld(session.runner(name(kind)).run(whole));
    }
}
