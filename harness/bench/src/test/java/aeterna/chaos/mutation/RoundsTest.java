package aeterna.chaos.mutation;

import static org.assertj.core.api.Assertions.assertThat;

import aeterna.chaos.fakes.JudgedTrials;
import aeterna.chaos.gate.Baseline;
import aeterna.chaos.gate.GatePolicy;
import aeterna.chaos.model.History;
import aeterna.chaos.model.RunEvent;
import aeterna.chaos.model.Trial;
import aeterna.chaos.model.Verdict;
import aeterna.chaos.model.results.GateResult;
import aeterna.chaos.trials.RoundRules;
import aeterna.chaos.trials.StackVersion;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Which trials a gate runs, and in which order. Trials of the reference are written in upper case. */
class RoundsTest {
    private static final long STARVED = -1;
    private static final long NEVER = -2;
    private static final long TOO_HEAVY = -3;
    private static final Map<String, Duration> BOTH =
            Map.of("long", Duration.ofMinutes(3), "short", Duration.ofMinutes(1));
    private static final Map<String, Duration> SHORT = Map.of("short", Duration.ofMinutes(1));

    private final Map<String, Long> seconds = new HashMap<>();
    private final List<String> order = new ArrayList<>();
    private final SimulatedStage stage =
            new SimulatedStage(BOTH, (name, version, attempt, elapsed) -> trial(name, version, attempt));
    private final GatePolicy baseline = new GatePolicy(Baseline.of(BOTH.keySet().stream()
            .flatMap(name -> new JudgedTrials("before", name)
                    .recovered(10_000, 10_100, 9_900, 10_000, 10_000, 10_000).histories().stream())
            .toList()));
    private final GatePolicy paired = baseline.against("main", List.of());

    private History trial(String name, StackVersion version, Trial attempt) {
        var label = version == StackVersion.RELEASE ? name : name.toUpperCase(Locale.ROOT);
        order.add(label);
        var ofTrial = label + attempt.number();
        long time = seconds.getOrDefault(
                ofTrial + "." + attempt.attempt(), seconds.getOrDefault(ofTrial, seconds.getOrDefault(label, 10L)));
        var trials = new JudgedTrials("now", name).as(attempt);
        if (time == STARVED) {
            trials.starved();
        } else if (time == TOO_HEAVY) {
            trials.shortOfCpu(RunEvent.ShortageResponse.AWAIT_REFERENCE);
        } else if (time == NEVER) {
            trials.trial(trials.recovery(Verdict.BROKEN, Optional.empty()));
        } else {
            trials.recovered(time * 1_000);
        }
        return trials.histories().get(0);
    }

    private GateResult run(GatePolicy policy, Map<String, Duration> experiments, int minutes) {
        stage.run(
                new RoundRules(policy, 1, Optional.of(Duration.ofDays(1)), true),
                experiments,
                Optional.of(Duration.ofMinutes(minutes)));
        return stage.result(policy);
    }

    private String order() {
        return String.join(" ", order);
    }

    @Test
    void everyExperimentRunsOnceBeforeADoubtGetsMoreTrials() {
        seconds.put("short1", 13L);
        assertThat(run(baseline, BOTH, 99).exitCode()).isZero();
        assertThat(order()).isEqualTo("short long short");
    }

    @Test
    void aFailedGateFinishesOnlyTheFirstRound() {
        seconds.putAll(Map.of("short", 40L, "long", 18L));
        assertThat(run(baseline, BOTH, 99).exitCode()).isOne();
        assertThat(order()).isEqualTo("short long");
    }

    @Test
    void aRegressionEndsTheOtherDoubts() {
        seconds.putAll(Map.of("short", 18L, "long", 18L));
        assertThat(run(baseline, BOTH, 99).exitCode()).isOne();
        assertThat(order()).isEqualTo("short long short long short");
    }

    @Test
    void aTrialThatStaysStarvedGetsNoMoreTrials() {
        seconds.put("short1", STARVED);
        assertThat(run(baseline, BOTH, 99).exitCode()).isEqualTo(3);
        assertThat(order()).isEqualTo("short ".repeat(5) + "long");
    }

    @Test
    void twoGoodAttemptsOutweighAStarvedOne() {
        seconds.put("short1.1", STARVED);
        assertThat(run(baseline, BOTH, 99).exitCode()).isZero();
        assertThat(order()).isEqualTo("short short short long");
    }

    @Test
    void furtherAttemptsHideNoSlowdown() {
        seconds.putAll(Map.of("short1.1", STARVED, "short", 18L));
        assertThat(run(paired, SHORT, 99).exitCode()).isOne();
    }

    @Test
    void aResumedGateContinuesTheAttempts() {
        seconds.put("short1.1", STARVED);
        stage.run(new RoundRules(baseline, 1, Optional.empty(), false), BOTH, Optional.empty());
        assertThat(stage.result(baseline).exitCode()).isEqualTo(3);
        assertThat(run(baseline, BOTH, 99).exitCode()).isZero();
        assertThat(order()).isEqualTo("short long short short");
    }

    @Test
    void aReleaseThatDoesNotFitTheHostWaitsForTheReference() {
        seconds.put("short1.1", TOO_HEAVY);
        assertThat(run(paired, SHORT, 99).exitCode()).isZero();
        assertThat(order()).isEqualTo("short SHORT short SHORT short");
    }

    @Test
    void aFixedNumberRunsInFullAndStarvedMissesNeverFailTheGate() {
        seconds.put("short", STARVED);
        stage.run(new RoundRules(baseline, 8, Optional.empty(), true), BOTH, Optional.empty());
        assertThat(order()).isEqualTo(("short ".repeat(5) + "long ").repeat(8).strip());
        assertThat(stage.result(baseline).exitCode()).isEqualTo(3);
    }

    @Test
    void theBudgetLeavesAnExperimentUnprovenUntilTheRunIsResumed() {
        assertThat(run(baseline, BOTH, 3).unproven())
                .contains("long: the budget of 3 min left no time for its first trial");
        assertThat(run(baseline, BOTH, 3).exitCode()).isZero();
        assertThat(order()).isEqualTo("short long");
    }

    @Test
    void aDoubtThatTheBudgetCutsShortDoesNotPass() {
        seconds.put("short", 12L);
        assertThat(run(baseline, BOTH, 4).unproven())
                .containsExactly("short: the budget of 4 min left no time for its remaining trials");
    }

    @Test
    void anUnchangedStackPassesAfterOnePairInEachOrder() {
        assertThat(run(paired, BOTH, 99).exitCode()).isZero();
        assertThat(order()).isEqualTo("short long SHORT LONG SHORT LONG short long");
    }

    @Test
    void aSlowerReleaseFailsAfterFourPairs() {
        seconds.put("short", 18L);
        assertThat(run(paired, SHORT, 99).exitCode()).isOne();
        assertThat(order()).isEqualTo("short SHORT SHORT short short SHORT SHORT short");
    }

    @Test
    void aPairThatDoesNotFitIsNotBegun() {
        assertThat(run(paired, SHORT, 3).exitCode()).isEqualTo(3);
        assertThat(order()).isEqualTo("short SHORT");
    }

    @Test
    void aBrokenTrialEndsAGateWithAReference() {
        seconds.put("short", 40L);
        assertThat(run(paired, BOTH, 99).worse()).singleElement().asString().startsWith("short: ");
        assertThat(order()).isEqualTo("short");
    }

    @Test
    void aBrokenReferenceDoesNotStopTheRelease() {
        seconds.putAll(Map.of("SHORT", 40L, "LONG", NEVER));
        var result = run(paired, BOTH, 99);
        assertThat(result.exitCode()).isZero();
        assertThat(result.notCompared()).containsExactly("long: the reference has no time for recoveryTime");
    }

    @Test
    void aReferenceWithoutEvidenceLeavesTheGateUndecided() {
        seconds.put("SHORT", STARVED);
        assertThat(run(paired, SHORT, 99).unproven()).singleElement().asString().contains("the reference was VOID");
        assertThat(order).hasSize(18);
    }

    @Test
    void aStarvedTrialOfTheReferenceHidesNoSlowdown() {
        seconds.putAll(Map.of("SHORT1", STARVED, "short", 18L));
        assertThat(run(paired, SHORT, 99).exitCode()).isOne();
        assertThat(order).hasSize(14);
    }

    @Test
    void aFurtherRoundNamesTheTimeThatIsInDoubt() {
        seconds.put("short1", 13L);

        run(baseline, BOTH, 99);

        assertThat(stage.doubts()).containsExactly("short: recoveryTime: 10 s became 13 s, and the margin is 3 s");
    }

    @Test
    void theSecondRoundOfAnUnchangedReleaseIsExplained() {
        run(paired, SHORT, 99);

        assertThat(stage.doubts()).containsExactly("short: a pass needs 2 rounds that can be compared");
    }

    @Test
    void aFailedGateAnnouncesNoDoubts() {
        seconds.putAll(Map.of("short", 40L, "long", 13L));

        run(baseline, BOTH, 99);

        assertThat(stage.doubts()).isEmpty();
    }
}
