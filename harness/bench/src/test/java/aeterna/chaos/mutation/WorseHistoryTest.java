package aeterna.chaos.mutation;

import static aeterna.chaos.check.Promises.errorRateAtMost;
import static aeterna.chaos.check.Promises.latencyAtMost;
import static aeterna.chaos.check.Promises.lossWindowWithin;
import static aeterna.chaos.check.Promises.noAcknowledgedWriteLost;
import static aeterna.chaos.check.Promises.servedAfterHealingWithin;
import static aeterna.chaos.check.Promises.servedAgainWithin;
import static aeterna.chaos.check.Promises.totalDowntimeAtMost;
import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import aeterna.chaos.model.Entry;
import aeterna.chaos.model.History;
import aeterna.chaos.model.Hold;
import aeterna.chaos.model.Op;
import aeterna.chaos.model.Phase;
import aeterna.chaos.model.Promise;
import aeterna.chaos.model.Verdict;
import aeterna.chaos.run.Experiment;
import aeterna.chaos.run.Runner;
import java.nio.file.Path;
import java.util.EnumSet;
import java.util.List;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A property of the judge: more failures, later answers or a lost write never improve a verdict. */
class WorseHistoryTest {
    private static final List<Verdict> WORSENING = List.of(Verdict.HELD, Verdict.VOID, Verdict.BROKEN);

    private static final List<Promise> PROMISES = List.of(
            servedAgainWithin(ofSeconds(10)),
            servedAfterHealingWithin(ofSeconds(10)),
            totalDowntimeAtMost(ofSeconds(6)),
            errorRateAtMost(0.2),
            latencyAtMost(90, ofMillis(300)),
            noAcknowledgedWriteLost(),
            lossWindowWithin(ofSeconds(2)));

    @Tag("large")
    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3, 4, 5, 6})
    void neverImprovesTheVerdict(long seed, @TempDir Path directory) {
        var random = new SplittableRandom(seed);
        var start = new SimulatedRuns(directory)
                .trials(
                        1,
                        simulation -> simulation
                                .hold(seed % 2 == 0 ? Hold.holdFor(ofSeconds(25)) : Hold.oneShot())
                                .promise(servedAgainWithin(ofSeconds(25)))
                                .proberStalls(random.nextDouble(20), ofMillis(200 * seed))
                                .busy(0, 5 * (int) seed, 0.3))
                .get(0);
        var seen = EnumSet.noneOf(Verdict.class);
        for (var walk = 0; walk < 7; walk++) {
            var experiment = Experiment.that("it is kept").promise(PROMISES.get(walk));
            var history = start;
            var before = Runner.judge(experiment, history);
            for (var step = 0; step < 12; step++) {
                history = worse(history, random);
                var now = Runner.judge(experiment, history);
                assertThat(WORSENING.indexOf(now))
                        .as("%s, step %d: %s became %s", PROMISES.get(walk), step, before, now)
                        .isGreaterThanOrEqualTo(WORSENING.indexOf(before));
                seen.addAll(List.of(before, now));
                before = now;
            }
        }
        assertThat(seen).contains(Verdict.HELD, Verdict.BROKEN);
    }

    private static History worse(History history, RandomGenerator random) {
        var fault = history.injectedAt().orElseThrow();
        var from = random.nextLong(fault, history.began(Phase.READ_BACK).orElseThrow());
        var until = from
                + (long) (Math.pow(random.nextDouble(), 3) * ofSeconds(8).toNanos())
                + ofMillis(100).toNanos();
        var hit = history.all(Op.class)
                .filter(op -> op.ok() && op.scheduled() >= from && op.scheduled() < until)
                .collect(Collectors.toSet());
        var kind = random.nextInt(12);
        var delay = ofMillis(random.nextInt(1, 1500)).toNanos();
        var lost = hit.stream().filter(Op::acknowledged).map(Op::key).sorted().findFirst();
        return new History(history.entries().stream()
                .map(entry -> {
                    if (kind == 0 && entry instanceof Entry.ReadBack read && lost.isPresent()) {
                        var copies = new TreeMap<>(read.copies());
                        copies.remove(lost.get());
                        return Entry.ReadBack.of(
                                read.at(), read.client(), read.instance(), read.authoritative(), copies);
                    }
                    if (kind > 0 && entry instanceof Op op && hit.contains(op)) {
                        // A write that is missing stays acknowledged: otherwise the change would take the loss back.
                        return kind % 2 == 0 || missing(history, op)
                                ? ended(
                                        op,
                                        Math.min(
                                                op.ended() + delay,
                                                op.scheduled() + ofSeconds(2).toNanos()),
                                        Op.Outcome.OK)
                                : ended(op, op.ended(), Op.Outcome.UNKNOWN);
                    }
                    return entry;
                })
                .toList());
    }

    private static boolean missing(History history, Op op) {
        return op.acknowledged()
                && history.all(Entry.ReadBack.class)
                        .noneMatch(read -> read.copies().containsKey(op.key()));
    }

    private static Op ended(Op op, long at, Op.Outcome outcome) {
        return new Op(
                op.client(),
                op.kind(),
                op.connection(),
                op.scheduled(),
                op.sent(),
                at,
                outcome,
                op.key(),
                op.error(),
                op.instance(),
                op.timeline());
    }
}
