package aeterna.chaos.mutation;

import static aeterna.chaos.check.Promises.noAcknowledgedWriteLost;
import static aeterna.chaos.check.Promises.redundantAgainWithin;
import static aeterna.chaos.check.Promises.servedAgainWithin;
import static aeterna.chaos.mutation.When.after;
import static aeterna.chaos.mutation.When.between;
import static java.time.Duration.ofSeconds;

import aeterna.chaos.expect.Expectations;
import aeterna.chaos.expect.Tally;
import aeterna.chaos.gate.Baseline;
import aeterna.chaos.gate.GatePolicy;
import aeterna.chaos.gate.GateScope;
import aeterna.chaos.model.History;
import aeterna.chaos.model.Observation;
import aeterna.chaos.model.Verdict;
import aeterna.chaos.verdict.trial.Series;
import aeterna.chaos.yaml.Yaml;
import java.util.List;
import java.util.function.Consumer;

/** Defects that an expectation or the release gate must not let pass. Exit code 1 counts as BROKEN, and 3 as VOID. */
final class GateMutants {
    private static final Ruling DEVIATES = new Ruling(Verdict.BROKEN, "deviates from the expectation");
    private static final Ruling UNPROVEN = new Ruling(Verdict.VOID, "unproven");
    private static final Ruling WORSE = new Ruling(Verdict.BROKEN, "worse than the baseline");
    private static final String UNDER_90S = "BROKEN (recoveryTime under 90s): known";

    private GateMutants() {}

    static List<Mutant> all() {
        return List.of(
                expecting(
                        "expected under 90 s, and takes 100 s",
                        DEVIATES,
                        UNDER_90S,
                        s -> s.store().refuses(between(0, 100))),
                expecting(
                        "expected under 90 s, and never recovers",
                        DEVIATES,
                        UNDER_90S,
                        s -> s.store().refuses(after(0))),
                expecting(
                        "expected to be late, and loses writes",
                        DEVIATES,
                        UNDER_90S,
                        s -> s.store().refuses(between(1, 50)).stores(0, between(0, 1))),
                expecting(
                        "expected to be late, and unreadable",
                        UNPROVEN,
                        "HELD or BROKEN (served again): known",
                        s -> s.store().refuses(between(0, 50)).unreadable()),
                expecting(
                        "expected to be BROKEN, and duplicates writes",
                        DEVIATES,
                        "BROKEN: known",
                        s -> s.store().refuses(between(1, 50)).stores(2, between(0, 1))),
                expecting(
                        "expected NOT APPLICABLE, and the fault misses",
                        UNPROVEN,
                        "NOT APPLICABLE: known",
                        s -> s.fault().seenAs(Observation.Extent.NOTHING, When.ALWAYS)),
                expecting(
                        "expected under 90 s, and takes 50 s",
                        Ruling.HELD,
                        UNDER_90S,
                        s -> s.store().refuses(between(0, 50))),
                expecting(
                        "expected under 90 s, and never fails over",
                        DEVIATES,
                        UNDER_90S,
                        s -> held(s, When.untilRemoval())),
                expecting(
                        "expected to be late, and never recovers",
                        DEVIATES,
                        "BROKEN (recoveryTime): known",
                        s -> s.store().refuses(after(0))),
                expecting(
                        "expected to be late, and flaps for ever",
                        DEVIATES,
                        "BROKEN (recoveryTime): known",
                        s -> s.store().refuses(When.cycling(3, 7))),
                expecting(
                        "expected to be BROKEN, and never recovers",
                        DEVIATES,
                        "BROKEN: known",
                        s -> s.store().refuses(after(0))),
                expecting(
                        "expected to be redundant late, and never is",
                        DEVIATES,
                        "BROKEN (redundancyTime): known",
                        s -> s.unhealthy(after(0))),
                expecting(
                        "expected until healed, and never recovers",
                        DEVIATES,
                        "BROKEN (recoveryTime until healed): known",
                        s -> held(s, after(0))),
                expecting(
                        "expected until healed under 40 s, and takes 45 s",
                        DEVIATES,
                        "BROKEN (recoveryTime until healed under 40s): known",
                        s -> held(s, When.untilRemoval())),
                expecting(
                        "expected until healed, and is",
                        Ruling.HELD,
                        "BROKEN (recoveryTime until healed under 90s): known",
                        s -> held(s, When.untilRemoval())),
                expecting(
                        "expected never to recover, and does not",
                        Ruling.HELD,
                        "BROKEN (recoveryTime under 40s or never): known",
                        s -> held(s, after(0))),
                losing("loses data in 3 of 5 trials, up from 1", WORSE, 1, 3),
                losing("loses data in 5 of 5 trials, up from 3", WORSE, 3, 5),
                losing("loses data in 1 of 5 trials, as before", WORSE, 1, 1),
                losing("no longer loses data", Ruling.HELD, 1, 0),
                gated(
                        "four of five trials are six times slower",
                        WORSE,
                        10,
                        5,
                        s -> s.store().refuses(between(0, s.attempt() == 1 ? 5 : 29))),
                gated(
                        "slower under a raised limit",
                        WORSE,
                        10,
                        5,
                        s -> s.promise(
                                        servedAgainWithin(ofSeconds(60)),
                                        redundantAgainWithin(ofSeconds(60)),
                                        noAcknowledgedWriteLost())
                                .store()
                                .refuses(between(0, 40))),
                gated(
                        "six times slower than a baseline of one trial",
                        UNPROVEN,
                        1,
                        1,
                        s -> s.store().refuses(between(0, 29))),
                new Mutant("a required experiment is missing", UNPROVEN, runs -> {
                    var histories = runs.trials(5, GateMutants::usual);
                    var required = List.of(Series.of(histories).get(0).scenario(), "Missing.experiment");
                    return gate(histories, histories, GateScope.only(required));
                }),
                gated("as fast as the baseline", Ruling.HELD, 10, 10, GateMutants::usual));
    }

    private static void held(Simulation simulation, When down) {
        simulation.holdFor(45).store().refuses(down);
    }

    private static Mutant losing(String name, Ruling right, int before, int now) {
        return new Mutant(
                name,
                right,
                runs -> gate(runs.trials(5, losesIn(before)), runs.trials(5, losesIn(now)), GateScope.ALL));
    }

    private static Consumer<Simulation> losesIn(int trials) {
        return s -> s.promise(noAcknowledgedWriteLost()).store().stores(s.attempt() <= trials ? 0 : 1, between(0, 1));
    }

    private static void usual(Simulation simulation) {
        simulation.store().refuses(between(0, 5 + 0.1 * (simulation.attempt() % 3)));
    }

    private static Mutant expecting(String name, Ruling right, String expected, Consumer<Simulation> script) {
        var expectation = Expectations.expectation(Yaml.parse("expected", '"' + expected + '"'));
        return new Mutant(
                name,
                right,
                runs -> ruling(Tally.of(runs.trial(script, expectation)).exitCode(), DEVIATES));
    }

    private static Mutant gated(String name, Ruling right, int before, int now, Consumer<Simulation> script) {
        return new Mutant(
                name,
                right,
                runs -> gate(runs.trials(before, GateMutants::usual), runs.trials(now, script), GateScope.ALL));
    }

    private static Ruling gate(List<History> baseline, List<History> run, GateScope scope) {
        var result = new GatePolicy(Baseline.of(baseline)).compare(run, scope);
        return ruling(result.exitCode(), WORSE);
    }

    private static Ruling ruling(int exitCode, Ruling failed) {
        return exitCode == 0 ? Ruling.HELD : exitCode == 1 ? failed : UNPROVEN;
    }
}
