package aeterna.chaos.explore;

import aeterna.chaos.fault.catalog.FaultDescriptor.Effect;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.stream.Stream;

/**
 * Generates schedules within a tolerance. A run takes a minute or more, so each schedule is the best of several random drafts: the one
 * whose faults and overlaps were tried least. The sequence depends only on the moves, the tolerance and the seed.
 */
public final class ScheduleGenerator {
    static final int MOST_STEPS = 6;

    private static final int DRAFTS = 16;
    private static final int MOST_CHANCES = 3 * 3 * 2;
    private static final int LONGEST_GAP = 6;
    private static final int SHORTEST_FAULT = 5;
    private static final int SPREAD = 20;
    /** An outage that ends with its fault proves no recovery, so in every third schedule the faults outlast a usual failover. */
    private static final int SHORTEST_LONG_FAULT = 35;

    private static final Set<String> DURING_STALL =
            Set.of("partition", "dns-loss", "isolate-node", "isolate-zone", "control-plane-outage");

    private final List<Move> moves;
    private final Tolerance tolerance;
    private final SplittableRandom random;
    private final Map<List<Move>, Integer> tried = new HashMap<>();
    private int generated;

    /** @param moves at least one; each is within the tolerance on its own */
    public ScheduleGenerator(List<Move> moves, Tolerance tolerance, long seed) {
        this.moves = List.copyOf(moves);
        this.tolerance = tolerance;
        random = new SplittableRandom(seed);
    }

    /** The next schedule. */
    public MoveSchedule next() {
        generated++;
        var shortest = generated % 3 == 0 ? SHORTEST_LONG_FAULT : SHORTEST_FAULT;
        var best = Stream.generate(() -> draft(shortest))
                .limit(DRAFTS)
                .max(Comparator.comparingDouble(this::novelty))
                .orElseThrow();
        best.combinations().forEach(combination -> tried.merge(combination, 1, Integer::sum));
        return best;
    }

    private double novelty(MoveSchedule draft) {
        return draft.combinations().stream()
                .mapToDouble(combination -> weight(combination) / Math.pow(4, tried.getOrDefault(combination, 0)))
                .sum();
    }

    /** Faults interact most within one group, and only a stateful group can lose data. */
    private static double weight(List<Move> combination) {
        var stateful = combination.stream()
                .filter(move -> move.group().filter(Moves::stateful).isPresent())
                .count();
        var oneGroup = combination.stream().map(Move::group).distinct().count() == 1;
        return stateful == 2 && oneGroup ? 12 : 1 + stateful;
    }

    private MoveSchedule draft(int shortest) {
        var steps = new ArrayList<TimedMove>();
        for (var at = 0; steps.size() < MOST_STEPS; at += random.nextInt(1, LONGEST_GAP + 1)) {
            var options = options(steps, at, shortest + random.nextInt(SPREAD + 1));
            if (!addOne(options, steps)) {
                break;
            }
        }
        return new MoveSchedule(steps);
    }

    /** Draws options until one stays within the tolerance. */
    private boolean addOne(List<TimedMove> options, List<TimedMove> steps) {
        while (!options.isEmpty()) {
            var index = random.nextInt(options.size());
            if (random.nextInt(MOST_CHANCES) < chances(options.get(index))) {
                steps.add(options.remove(index));
                if (tolerance.allows(steps)) {
                    return true;
                }
                steps.removeLast();
            }
        }
        return false;
    }

    /** Without these weights, the many faults of unrelated workloads would crowd out a second fault on the same pod. */
    private int chances(TimedMove option) {
        var stateful = option.move().group().filter(Moves::stateful).isPresent();
        return (stateful ? 3 : 1)
                * (option.sameTarget() ? 3 : 1)
                * (option.move().effect() == Effect.IMPAIRS ? 2 : 1);
    }

    private List<TimedMove> options(List<TimedMove> steps, int at, int seconds) {
        var options = new ArrayList<TimedMove>();
        for (var move : moves) {
            if (steps.stream().anyMatch(step -> obstructs(step.move(), move) || blocks(step, move, at))) {
                continue;
            }
            var length = move.lasting(seconds);
            options.add(new TimedMove(move, at, length, false));
            if (stillRuns(move.role(), steps)) {
                options.add(new TimedMove(move, at, length, true));
            }
        }
        return options;
    }

    /** Whether the harness could not inject or witness a fault after an earlier one. */
    private static boolean obstructs(Move earlier, Move later) {
        // Targets are resolved through the API server.
        return earlier.fault().is("control-plane-outage")
                // Traffic rules need running nodes, and two degradations cannot be told apart.
                || (later.degrades() && (earlier.degrades() || earlier.nodes() > 0))
                // They might pick the same target, and would then share one rollback.
                || (earlier.fault().is(later.fault().type())
                        && later.effect() != Effect.KILLS
                        && (earlier.group().equals(later.group()) || later.nodes() > 0));
    }

    /** A process that waits for a stalled disk cannot be killed or frozen, and a power cut could not write its canary. */
    private static boolean blocks(TimedMove earlier, Move later, int at) {
        return earlier.move().fault().is("stall-disk")
                && earlier.lastsUntil(at)
                && (later.nodes() > 0 || later.group().equals(earlier.move().group()))
                && !DURING_STALL.contains(later.fault().type());
    }

    /** Whether the role's latest target can take another fault. */
    private static boolean stillRuns(Optional<String> role, List<TimedMove> steps) {
        return role.isPresent()
                && steps.stream()
                        .map(TimedMove::move)
                        .filter(move -> move.role().equals(role))
                        .reduce((earlier, later) -> later)
                        .filter(move -> move.effect() == Effect.IMPAIRS)
                        .isPresent();
    }
}
