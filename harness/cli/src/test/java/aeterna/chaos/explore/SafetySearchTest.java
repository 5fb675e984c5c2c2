package aeterna.chaos.explore;

import static aeterna.chaos.explore.SampleStack.move;
import static java.time.Duration.ofMinutes;
import static org.assertj.core.api.Assertions.assertThat;

import aeterna.chaos.explore.ScheduleAttempt.Violation;
import aeterna.chaos.fakes.FakeTime;
import aeterna.chaos.fault.spec.EventSpec;
import aeterna.chaos.model.Verdict;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.IntFunction;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SafetySearchTest {
    private static final Move KILL = move("kill-pod-abruptly", "LEADER db");

    private final FakeTime time = new FakeTime();
    private final List<SafetySummary> stored = new ArrayList<>();
    private SafetySearch search;

    private static StretchRecord tested(int steps, int served, boolean checked, boolean unrecovered) {
        var all = IntStream.rangeClosed(1, steps).boxed().collect(Collectors.toSet());
        return new StretchRecord(all, Set.of(), Set.of(), 500, 100, served, checked, unrecovered, false);
    }

    /** Each run takes a minute. */
    private SearchResult search(long seed, Predicate<MoveSchedule> loses, IntFunction<StretchRecord> tested) {
        ScheduleRunner runner = (name, schedule) -> {
            time.pass(ofMinutes(1));
            var lost = loses.test(schedule)
                    ? List.of(new Violation("noDataLoss", true, "lost", Optional.empty()))
                    : List.<Violation>of();
            return new ScheduleAttempt(
                    lost.isEmpty() ? Verdict.HELD : Verdict.BROKEN,
                    "",
                    true,
                    false,
                    Set.of(),
                    lost,
                    tested.apply(schedule.steps().size()));
        };
        search = new SafetySearch(
                SampleStack.stretches(List.of(SampleStack.DB, SampleStack.WEB), seed),
                seed,
                new SearchLimits(ofMinutes(5), ofMinutes(15), 1, OptionalInt.of(1)),
                time,
                line -> {},
                stored::add);
        return search.run(runner, finding -> {});
    }

    private void assertFound(int withinStretches, int shrunkTo, Predicate<List<TimedMove>> losingEpisode) {
        for (var seed = 0; seed < 5; seed++) {
            var result = search(
                    seed,
                    schedule -> schedule.episodes().stream().anyMatch(losingEpisode),
                    steps -> tested(steps, 50, true, false));

            assertThat(result.verdict()).isEqualTo(Verdict.BROKEN);
            assertThat(result.findings().get(0).schedule().steps()).hasSize(shrunkTo);
            var summary = result.safety().orElseThrow();
            assertThat(summary.stretches()).isLessThanOrEqualTo(withinStretches);
            assertThat(summary.findings().get(0).foundAfterSeconds()).isEqualTo(60L * summary.stretches());
        }
    }

    @Test
    void theClassicLossesAreFoundInTheFirstStretchAndShrunk() {
        assertFound(1, 1, episode -> episode.get(0).move().equals(KILL));
        assertFound(1, 1, episode -> episode.get(0).move().nodes() == 3);
        assertFound(
                1,
                2,
                episode -> episode.size() > 1
                        && episode.get(0).move().equals(move("partition", "LEADER db"))
                        && episode.get(1).sameTarget()
                        && !episode.get(1).part().orElseThrow().until().events().isEmpty());
    }

    @Test
    void aRestartOfAllReplicasAndALaggingFollowerComeSoon() {
        assertFound(
                2,
                1,
                episode -> episode.get(0).move().pods() == 3
                        && episode.get(0).move().nodes() == 0);
        assertFound(
                4,
                2,
                episode -> episode.size() > 1
                        && episode.get(0).seconds() > 5
                        && episode.get(0).move().role().equals(Optional.of("FOLLOWERS db"))
                        && episode.get(1).move().role().equals(KILL.role()));
    }

    @ParameterizedTest
    @CsvSource({"50, true, false, HELD", "5, true, false, VOID", "50, false, false, VOID", "50, true, true, VOID"})
    void onlyACompleteSearchThatTestedEnoughIsHeld(
            int served, boolean checked, boolean unrecovered, Verdict verdict, @TempDir Path directory) {
        var result = search(1, schedule -> false, steps -> tested(steps, served, checked, unrecovered));

        assertThat(result.verdict()).isEqualTo(verdict);
        stored.removeLast().write(directory);
        assertThat(SafetySummary.read(directory)).isEqualTo(result.safety());
        assertThat(stored).allMatch(earlier -> earlier.verdict() == Verdict.VOID);
    }

    @Test
    void noMomentExceedsTheToleranceAndEachEpisodeWaitsForItsGroups() {
        var generator = SampleStack.stretches(SampleStack.GROUPS, 3);
        for (var number = 0; number < 20; number++) {
            var stretch = generator.next();
            var specs = stretch.fault().steps();
            for (var episode : stretch.episodes()) {
                var first = stretch.steps().indexOf(episode.get(0));
                for (var step : episode) {
                    var active = episode.stream()
                            .filter(other -> other.equals(step)
                                    || (other.at() <= step.at() && step.at() < other.at() + other.seconds()))
                            .toList();
                    assertThat(Tolerance.USUAL.allows(active)
                                    || (episode.size() == 1 && Moves.totalOutage(step.move())))
                            .as("%s", active)
                            .isTrue();
                    step.move()
                            .group()
                            .filter(group -> first > 0)
                            .ifPresent(
                                    group -> assertThat(specs.get(first).after().events())
                                            .contains(EventSpec.EventType.REJOINED.of(group.members())));
                }
            }
        }
    }

    @ParameterizedTest
    @CsvSource({
        "db, 3, 9, kill-pod-abruptly power-cut",
        "db, 3, 1, kill-pod-abruptly",
        "web, 0, 9, kill-pod-abruptly",
        "db, 1, 9, ''"
    })
    void statedLimitsApplyToTotalOutages(String group, int pods, int nodes, String faults) {
        var moves = SampleStack.safetyMoves(
                List.of(SampleStack.DB, SampleStack.WEB), new Tolerance(Map.of(group, pods), 1), nodes);

        assertThat(moves.stream()
                        .filter(Moves::totalOutage)
                        .map(move -> move.fault().type())
                        .collect(Collectors.joining(" ")))
                .isEqualTo(faults);
    }

    @Test
    void whatAStretchDidNotReachComesNext() {
        var generator = SampleStack.stretches(List.of(SampleStack.DB), 1);
        var planned = generator.next().steps().stream()
                .filter(TimedMove::central)
                .map(TimedMove::move)
                .toList();

        generator.learn(tested(1, 0, true, false));

        assertThat(generator.next().moves()).containsExactly(planned.getLast());
        assertThat(generator.next().moves()).contains(KILL);
    }

    @Test
    void theOutageOfAStretchThatNeverStartedIsTriedOnceMore() {
        var generator = SampleStack.stretches(List.of(SampleStack.DB), 1);
        generator.next();
        generator.learn(StretchRecord.NONE);
        assertThat(generator.next().moves()).singleElement().matches(Moves::totalOutage);
        generator.learn(StretchRecord.NONE);
        assertThat(generator.next().moves()).contains(KILL);
    }

    @Test
    void theFirstTacticsSpareAGroupWhoseDataIsNotChecked() {
        var generator = SampleStack.stretches(List.of(SampleStack.DB, SampleStack.QUEUE), 1, "db");
        for (var number = 0; number < 3; number++) {
            assertThat(generator.next().steps())
                    .filteredOn(step -> step.central() && !Moves.totalOutage(step.move()))
                    .map(step -> step.move().group())
                    .contains(Optional.of(SampleStack.QUEUE))
                    .doesNotContain(Optional.of(SampleStack.DB));
        }
    }

    @Test
    void aSearchWhoseTimeEndsDuringASampleGoesOnToCheckAllKeys() {
        var samples = new ArrayList<Boolean>();
        var result = search(1, schedule -> false, steps -> {
            samples.add(search.sampleSuffices());
            time.pass(ofMinutes(2));
            return tested(steps, 50, true, false);
        });
        assertThat(samples).containsExactly(true, true, false);
        assertThat(result.verdict()).isEqualTo(Verdict.HELD);
    }

    @Test
    void aSearchWhoseDataWasDeletedByARepairIsNotHeld() {
        var result = search(1, schedule -> false, steps -> {
            search.keysDiscarded();
            return tested(steps, 50, true, false);
        });
        assertThat(result.verdict()).isEqualTo(Verdict.VOID);
        assertThat(result.whyVoid()).contains("deployed again");
    }

    @Test
    void anUnseenOrderIsPreferred() {
        var kill = new TimedMove(KILL, 0, 0, false);
        var lag = new TimedMove(move("freeze-pod", "FOLLOWERS db"), 0, 5, false);
        var novelty = new Novelty();

        novelty.count(List.of(), List.of(kill, lag), 1);

        assertThat(novelty.of(List.of(lag), List.of(kill))).isGreaterThan(novelty.of(List.of(kill), List.of(lag)));
    }

    @ParameterizedTest
    @CsvSource({"2, false, HELD", "2, true, VOID", "56, false, HELD", "567, false, VOID", "5, true, VOID"})
    void aFailedReadBackOrAnUncheckedEndIsNeverHeld(String stretches, boolean unreadable, Verdict verdict) {
        var unchecked = new StretchRecord(Set.of(1), Set.of(), Set.of(), 500, 100, 50, false, false, unreadable);
        var number = new AtomicInteger();

        var result = search(
                1,
                schedule -> false,
                steps -> stretches.contains(String.valueOf(number.incrementAndGet()))
                        ? unchecked
                        : tested(steps, 50, true, false));

        assertThat(result.verdict()).isEqualTo(verdict);
    }
}
