package aeterna.chaos.simulation;

import aeterna.chaos.model.Verdict;
import aeterna.chaos.simulation.truth.GroundTruth.WorldClass;
import aeterna.chaos.simulation.truth.WorldGenerator;
import java.util.Arrays;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Counts the verdicts of generated worlds by their ground truth, and checks the targets. Thread-safe. */
public final class WorldScore {
    private static final double MOST_SOUND_BROKEN = 0.005;
    private static final double MOST_SOUND_VOID = 0.02;
    private static final int PROGRESS_EVERY = 1000;
    private static final int WORSE_CASES_SHOWN = 8;

    private final Map<Map.Entry<WorldClass, Verdict>, Integer> counts = new HashMap<>();
    private final Map<String, NavigableMap<Long, JudgedWorld>> wrong = new TreeMap<>();
    private final Map<Verdict, Integer> worsened = new EnumMap<>(Verdict.class);
    private final Map<Long, String> worseHeld = new TreeMap<>();
    private int total;

    /** Runs the worlds of consecutive seeds, on all CPUs. The result does not depend on their number. */
    public static WorldScore of(long firstSeed, int worlds, Consumer<String> progress) {
        var score = new WorldScore();
        var next = new AtomicLong();
        IntStream.range(0, Runtime.getRuntime().availableProcessors())
                .parallel()
                .forEach(worker -> {
                    for (var index = next.getAndIncrement(); index < worlds; index = next.getAndIncrement()) {
                        var judged = JudgedWorld.of(WorldGenerator.generate(firstSeed + index));
                        judged.worsened().ifPresent(worse -> score.addWorsened(judged, worse));
                        var done = score.add(judged);
                        if (done % PROGRESS_EVERY == 0) {
                            progress.accept(done + " of " + worlds + " worlds judged");
                        }
                    }
                });
        return score;
    }

    /** Returns the number of worlds so far. */
    synchronized int add(JudgedWorld judged) {
        counts.merge(Map.entry(judged.truth().worldClass(), judged.verdict()), 1, Integer::sum);
        if (judged.wrong()) {
            wrong.computeIfAbsent(judged.summary(), summary -> new TreeMap<>())
                    .put(judged.world().seed(), judged);
        }
        return ++total;
    }

    synchronized void addWorsened(JudgedWorld broken, JudgedWorld worse) {
        worsened.merge(worse.verdict(), 1, Integer::sum);
        if (worse.verdict() == Verdict.HELD) {
            worseHeld.put(broken.world().seed(), broken.asTestOf(worse) + "\n");
        }
    }

    private int count(WorldClass truth, Verdict verdict) {
        return counts.getOrDefault(Map.entry(truth, verdict), 0);
    }

    private int count(WorldClass truth) {
        return Arrays.stream(Verdict.values())
                .mapToInt(verdict -> count(truth, verdict))
                .sum();
    }

    private int falselyHeld() {
        return count(WorldClass.BROKEN, Verdict.HELD)
                + count(WorldClass.UNPROVEN, Verdict.HELD)
                + count(WorldClass.STARVED, Verdict.HELD)
                + worseHeld.size();
    }

    private double shareOfSound(Verdict verdict) {
        return count(WorldClass.SOUND, verdict) / (double) Math.max(1, count(WorldClass.SOUND));
    }

    public synchronized boolean met() {
        return falselyHeld() == 0
                && count(WorldClass.STARVED, Verdict.BROKEN) <= MOST_SOUND_BROKEN * count(WorldClass.STARVED)
                && shareOfSound(Verdict.BROKEN) <= MOST_SOUND_BROKEN
                && shareOfSound(Verdict.VOID) <= MOST_SOUND_VOID;
    }

    /** For each kind of wrong verdict, all its seeds and a shrunk test case. Then the worsened worlds that were HELD. */
    public synchronized List<String> failures() {
        var kinds = wrong.entrySet().stream()
                .map(kind -> "WRONG in " + kind.getValue().size() + " of " + total + ": " + kind.getKey()
                        + seeds(kind.getValue().keySet())
                        + kind.getValue().firstEntry().getValue().shrunk().asTest() + "\n");
        var worse = Stream.of(worseHeld)
                .filter(held -> !held.isEmpty())
                .map(held -> "WORSE BUT HELD in " + held.size() + " of " + total + seeds(held.keySet())
                        + held.values().stream().limit(WORSE_CASES_SHOWN).collect(Collectors.joining()));
        return Stream.concat(kinds, worse).toList();
    }

    private static String seeds(Set<Long> seeds) {
        return seeds.stream().map(String::valueOf).collect(Collectors.joining(", ", ". Seeds: ", "\n"));
    }

    @Override
    public synchronized String toString() {
        var table = new StringBuilder(row("ground truth", "worlds", Verdict::name));
        for (var truth : WorldClass.values()) {
            table.append(row(truth.name().toLowerCase(Locale.ROOT), count(truth), verdict -> count(truth, verdict)));
        }
        table.append(row(
                "worsened",
                worsened.values().stream().mapToInt(Integer::intValue).sum(),
                verdict -> worsened.getOrDefault(verdict, 0)));
        return table
                + String.format(
                        Locale.ROOT,
                        "Broken, unproven, starved or worsened worlds: %d HELD (target 0)."
                                + " Sound worlds: %.2f %% BROKEN (at most %.1f %%), %.2f %% VOID (at most %.0f %%).",
                        falselyHeld(),
                        100 * shareOfSound(Verdict.BROKEN),
                        100 * MOST_SOUND_BROKEN,
                        100 * shareOfSound(Verdict.VOID),
                        100 * MOST_SOUND_VOID);
    }

    private static String row(String name, Object worlds, Function<Verdict, Object> cell) {
        return String.format(
                Locale.ROOT,
                "%-12s %7s %7s %7s %7s%n",
                name,
                worlds,
                cell.apply(Verdict.HELD),
                cell.apply(Verdict.BROKEN),
                cell.apply(Verdict.VOID));
    }
}
