package aeterna.chaos.explore;

import static aeterna.chaos.explore.SampleStack.move;
import static java.time.Duration.ofHours;
import static java.time.Duration.ofMinutes;
import static org.assertj.core.api.Assertions.assertThat;

import aeterna.chaos.explore.ScheduleAttempt.Violation;
import aeterna.chaos.fakes.FakeTime;
import aeterna.chaos.fault.catalog.FaultDescriptor;
import aeterna.chaos.model.Problem;
import aeterna.chaos.model.Verdict;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ScheduleSearchTest {
    private static final Move CUT = move("partition", "LEADER db");
    private static final Move KILL = move("kill-pod-abruptly", "LEADER db");
    private static final Move FREEZE = move("freeze-pod", "WORKLOAD web");
    private static final MoveSchedule SIX = new MoveSchedule(List.of(
            new TimedMove(move("latency", ""), 0, 20, false),
            new TimedMove(CUT, 3, 20, false),
            new TimedMove(move("dns-loss", "LEADER db"), 5, 10, true),
            new TimedMove(move("kill-pod-abruptly", "LEADER queue"), 7, 0, false),
            new TimedMove(KILL, 10, 0, true),
            new TimedMove(FREEZE, 16, 10, false)));

    private static final Violation LOSS = new Violation("noDataLoss", true, "7 writes are lost", Optional.empty());
    private static final Violation LATE = new Violation("recoveryTime", false, "41 s", Optional.empty());
    private static final ScheduleAttempt HELD =
            new ScheduleAttempt(Verdict.HELD, "", true, false, Set.of(), List.of(), StretchRecord.NONE);
    private static final ScheduleAttempt VOID = new ScheduleAttempt(
            Verdict.VOID, "the prober stalled", true, false, Set.of(), List.of(), StretchRecord.NONE);

    private final FakeTime time = new FakeTime();
    private final List<String> ran = new ArrayList<>();
    private final List<MoveSchedule> saved = new ArrayList<>();

    private static ScheduleAttempt broken(Violation... violations) {
        return new ScheduleAttempt(
                Verdict.BROKEN,
                "",
                true,
                false,
                Set.of("noDataLoss", "recoveryTime"),
                List.of(violations),
                StretchRecord.NONE);
    }

    private static boolean overlap(MoveSchedule schedule) {
        return schedule.combinations().contains(List.of(CUT, KILL));
    }

    private static SearchLimits untilFound(Duration shrinking, int replays) {
        return new SearchLimits(ofHours(8), shrinking, replays, OptionalInt.of(1));
    }

    private static SearchLimits during(Duration time) {
        return new SearchLimits(time, ofMinutes(15), 3, OptionalInt.empty());
    }

    /** Each run takes a minute. */
    private SearchResult search(SearchLimits limits, Supplier<MoveSchedule> schedules, ScheduleRunner stack) {
        ScheduleRunner timed = (name, schedule) -> {
            ran.add(name);
            time.pass(ofMinutes(1));
            return stack.run(name, schedule);
        };
        return new ScheduleSearch(timed, limits, time, line -> {}, finding -> saved.add(finding.schedule()))
                .run(schedules);
    }

    private long runs(String part) {
        return ran.stream().filter(name -> name.contains(part)).count();
    }

    @Test
    void aPrimaryThatLosesDataWhenItFailsWhileCutOffIsFoundWithinTwentyRunsAndShrunkToTwoFaults() {
        for (var seed = 0; seed < 10; seed++) {
            var generator = SampleStack.generator(List.of(SampleStack.DB), Tolerance.USUAL, seed);
            var limits = new SearchLimits(ofMinutes(20), ofMinutes(15), 3, OptionalInt.of(1));

            var result = search(
                    limits,
                    generator::next,
                    (name, schedule) -> schedule.combinations().stream()
                                    .anyMatch(pair -> pair.size() == 2
                                            && pair.get(0).equals(CUT)
                                            && pair.get(1).role().equals(CUT.role())
                                            && pair.get(1).effect() != FaultDescriptor.Effect.IMPAIRS)
                            ? broken(LOSS)
                            : HELD);

            assertThat(result.findings()).as("seed " + seed).singleElement().satisfies(finding -> {
                assertThat(finding.schedule().moves()).hasSize(2).startsWith(CUT);
                assertThat(finding.shrinker().minimal()).isTrue();
            });
        }
    }

    @Test
    void aFlakyDefectAmongVoidRunsIsShrunkToItsCauseAndNeverBeyond() {
        var sizes = IntStream.range(0, 100).mapToObj(seed -> {
            var random = new Random(seed * 7919L);
            var result = search(
                    untilFound(ofHours(2), 0),
                    () -> SIX,
                    (name, schedule) -> random.nextInt(10) == 0
                            ? VOID
                            : overlap(schedule) && random.nextInt(10) < 4 ? broken(LOSS) : HELD);
            var moves = result.findings().get(0).schedule().moves();
            assertThat(moves).contains(CUT, KILL);
            return moves.size();
        });

        assertThat(sizes.filter(size -> size == 2).count()).isGreaterThanOrEqualTo(85);
    }

    @Test
    void aSafetyViolationWithAnotherCauseBecomesItsOwnFinding() {
        var corrupt = new Violation("check.balanced", true, "exit code 1", Optional.empty());
        var result = search(
                untilFound(ofHours(2), 0),
                () -> SIX,
                (name, schedule) -> schedule.moves().contains(FREEZE)
                        ? (overlap(schedule) ? broken(LOSS, corrupt) : broken(corrupt))
                        : (overlap(schedule) ? broken(LOSS) : HELD));

        assertThat(result.findings())
                .extracting(finding -> finding.schedule().moves())
                .containsExactly(List.of(CUT, KILL), List.of(FREEZE));
    }

    @Test
    void whatFollowsTheViolationIsCutFirst() {
        var early = new Violation("noDataLoss", true, "lost", Optional.of(Duration.ofSeconds(1)));

        assertThat(new Shrinker(SIX, early).next().orElseThrow().steps())
                .isEqualTo(SIX.steps().subList(0, 2));
    }

    @Test
    void anUntriedCandidateComesBeforeASecondRunOfAnother() {
        var four = new MoveSchedule(SIX.steps().subList(0, 4));
        var three = four.without(3);
        var shrinker = new Shrinker(four, LOSS);
        shrinker.record(four.without(2), HELD);
        shrinker.record(three, broken(LOSS));
        shrinker.record(three.without(0), HELD);
        shrinker.record(three.without(1), HELD);

        assertThat(shrinker.next()).contains(three.without(2));
    }

    @Test
    void theSafetyPromiseIsChosenAndAnotherBrokenPromiseDoesNotReplaceIt() {
        var result = search(
                untilFound(ofHours(1), 3),
                () -> SIX,
                (name, schedule) -> overlap(schedule) ? broken(LATE, LOSS) : broken(LATE));

        assertThat(result.findings()).singleElement().satisfies(finding -> {
            assertThat(finding.violation().promise()).isEqualTo("noDataLoss");
            assertThat(finding.schedule().moves()).containsExactly(CUT, KILL);
        });
    }

    @Test
    void voidRunsNeitherShrinkAScheduleNorProveItMinimal() {
        var result = search(
                untilFound(ofHours(8), 3),
                () -> SIX,
                (name, schedule) -> name.startsWith("schedule") ? broken(LOSS) : VOID);

        var finding = result.findings().get(0);
        assertThat(finding.schedule()).isEqualTo(SIX);
        assertThat(finding.shrinker().minimal()).isFalse();
        assertThat(finding.judgedReplays()).isZero();
        assertThat(result.took()).isLessThan(ofHours(1));
    }

    @Test
    void onlyFreshReplaysAreCounted() {
        var replays = List.of(HELD, VOID, broken(LOSS), HELD, HELD).iterator();

        var result = search(
                untilFound(ofHours(1), 4),
                () -> SIX,
                (name, schedule) -> name.contains("replay") ? replays.next() : overlap(schedule) ? broken(LOSS) : HELD);

        assertThat(result.findings().get(0).facts()).contains("broke in 1 of 4 replays (1 more VOID)");
    }

    @Test
    void anOutageThatEndsWithItsFaultWithinTheLimitDoesNotReproduceAFinding() {
        var healedEarly =
                new ScheduleAttempt(Verdict.VOID, "removed early", true, true, Set.of(), List.of(), StretchRecord.NONE);

        var result = search(
                untilFound(ofHours(1), 3),
                () -> SIX,
                (name, schedule) -> overlap(schedule) && !name.endsWith("replay-2") ? broken(LATE) : healedEarly);

        var finding = result.findings().get(0);
        assertThat(finding.schedule().moves()).containsExactly(CUT, KILL);
        assertThat(finding.shrinker().minimal()).isTrue();
        assertThat(finding.facts()).contains("broke in 2 of 3 replays");
    }

    @Test
    void shrinkingEndsWithItsBudgetEvenAfterTheEndOfTheSearch() {
        var limits = new SearchLimits(ofMinutes(1), ofMinutes(4), 2, OptionalInt.empty());

        search(limits, () -> SIX, (name, schedule) -> schedule.equals(SIX) ? broken(LOSS) : HELD);

        assertThat(List.of(runs("schedule"), runs("shrink"), runs("replay"))).containsExactly(1L, 4L, 2L);
    }

    @Test
    void theSearchGoesOnAndDoesNotShrinkAFindingTwice() {
        var result = search(during(ofHours(2)), () -> SIX, (name, schedule) -> overlap(schedule) ? broken(LOSS) : HELD);

        assertThat(result.findings()).hasSize(1);
        assertThat(result.count(Verdict.BROKEN)).isGreaterThan(90);
        assertThat(result.took()).isEqualTo(ofHours(2));
    }

    @Test
    void aKnownTimingFindingDoesNotHideALaterDataLoss() {
        var result = search(during(ofHours(2)), () -> SIX, (name, schedule) -> {
            if (overlap(schedule) && runs("schedule") > 5) {
                return broken(LATE, LOSS);
            }
            return schedule.moves().contains(FREEZE) ? broken(LATE) : HELD;
        });

        assertThat(result.findings())
                .extracting(finding -> finding.schedule().moves())
                .containsExactly(List.of(FREEZE), List.of(CUT, KILL));
    }

    @ParameterizedTest
    @CsvSource({"recoveryTime, 20, 1", "recoveryTime, 19, 2", "noDataLoss, 5, 1"})
    void aMuchShorterFaultRepeatsOnlyASafetyFinding(String promise, int seconds, int findings) {
        var violation = promise.equals(LOSS.promise()) ? LOSS : LATE;

        var result = search(
                during(ofMinutes(30)),
                () -> new MoveSchedule(List.of(new TimedMove(CUT, 0, ran.isEmpty() ? 40 : seconds, false))),
                (name, schedule) -> broken(violation));

        assertThat(result.findings()).hasSize(findings);
    }

    @Test
    void timingFindingsGetAQuarterOfTheTime() {
        var generator = SampleStack.generator(SampleStack.GROUPS, Tolerance.USUAL, 1);

        search(
                during(ofHours(1)),
                generator::next,
                (name, schedule) -> name.startsWith("schedule") ? broken(LATE) : HELD);

        assertThat(runs("shrink")).isBetween(1L, 15L);
        assertThat(runs("schedule")).isGreaterThanOrEqualTo(42);
    }

    @Test
    void aDataLossDuringTheShrinkingOfATimingFindingComesFirst() {
        var result = search(
                untilFound(ofHours(1), 3),
                () -> SIX,
                (name, schedule) -> name.startsWith("schedule") ? broken(LATE) : broken(LOSS));

        assertThat(result.findings())
                .extracting(finding -> finding.violation().promise())
                .containsExactly("recoveryTime", "noDataLoss");
        assertThat(runs("finding-1")).isEqualTo(1);
        assertThat(runs("finding-2-replay")).isEqualTo(3);
    }

    @Test
    void anInterruptedSearchHasSavedItsFinding() {
        try {
            var result = search(during(ofHours(1)), () -> SIX, (name, schedule) -> {
                Thread.currentThread().interrupt();
                return broken(LOSS);
            });

            assertThat(ran).hasSize(1);
            assertThat(saved).containsExactly(SIX);
            assertThat(result.stopped()).isPresent();
            assertThat(result.verdict()).isEqualTo(Verdict.BROKEN);
        } finally {
            assertThat(Thread.interrupted()).isTrue();
        }
    }

    @Test
    void aSearchIsHeldOnlyWithEvidence() {
        var neverStarted =
                new ScheduleAttempt(Verdict.VOID, "not steady", false, false, Set.of(), List.of(), StretchRecord.NONE);
        var limits = during(ofMinutes(12));

        assertThat(search(limits, () -> SIX, (name, schedule) -> ran.size() % 3 == 0 ? VOID : HELD)
                        .verdict())
                .isEqualTo(Verdict.HELD);
        assertThat(search(limits, () -> SIX, (name, schedule) -> ran.size() % 2 == 0 ? VOID : HELD)
                        .verdict())
                .isEqualTo(Verdict.VOID);
        assertThat(search(limits, () -> SIX, (name, schedule) -> neverStarted).count(Verdict.VOID))
                .isEqualTo(5);
        assertThat(search(limits, () -> SIX, (name, schedule) -> {
                            if (name.equals("schedule-9")) {
                                throw new Problem("the testbed is lost", "Create it again.");
                            }
                            return HELD;
                        })
                        .verdict())
                .isEqualTo(Verdict.VOID);
    }

    @Test
    void aLossOfOldDataIsShrunkAndReplayedOnAStackThatHasSome() {
        var old = new Violation("noDataLoss", true, "old keys are lost", Optional.empty(), 0, true, List.of());
        var hasData = new AtomicBoolean();
        var finding = search(untilFound(ofHours(1), 3), () -> SIX, (name, schedule) -> {
                    var loses = hasData.get() && overlap(schedule);
                    hasData.set(!loses);
                    return loses ? broken(old) : HELD;
                })
                .findings()
                .get(0);

        assertThat(finding.schedule().moves()).containsExactly(CUT, KILL);
        assertThat(finding.replays(Verdict.BROKEN)).isEqualTo(3);
        assertThat(new FindingFiles(Path.of("findings"), List.of("run")).replay(finding))
                .startsWith("run --trials=2 ");
    }
}
