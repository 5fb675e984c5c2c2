package aeterna.chaos.explore;

import aeterna.chaos.fault.catalog.FaultDescriptor.Effect;
import aeterna.chaos.fault.spec.EventWait;
import aeterna.chaos.plan.PodGroup;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.function.ToDoubleFunction;
import java.util.stream.Stream;

/**
 * Generates the stretches of a safety search. A stretch has bursts of brief faults, and two {@linkplain Tactic tactics}. Two of three
 * stretches end with a failure of all replicas, so that the long recovery from it coincides with the check.
 */
public final class StretchGenerator {
    private static final int TACTICS = 2;

    /** The brief faults before each tactic. The first stretch has few, because a plain defect needs none. */
    private static final int FIRST_BURSTS = 4;

    private static final int BURSTS = 24;
    private static final int BRIEF = 2;
    private static final int RESTART = 6;
    private static final int OTHER_GROUPS = 2;

    /** A tactic whose failover did not come counts as used this many more times. */
    private static final int FUTILE = 2;

    private final Map<Optional<PodGroup>, List<Move>> moves = new LinkedHashMap<>();
    private final List<Move> outages = new ArrayList<>();
    private final Set<String> unchecked;
    private final SplittableRandom random;
    private final Novelty novelty = new Novelty();
    private final Map<AimedTactic, Integer> used = new HashMap<>();

    /** How many waits for a failover have expired in a row, by group. */
    private final Map<Optional<PodGroup>, Integer> expired = new HashMap<>();

    /** The latest stretch, and its tactics by episode. */
    private final List<TimedMove> steps = new ArrayList<>();

    private final Map<Integer, AimedTactic> tactics = new HashMap<>();
    private int generated;

    /** The failure of all replicas that the latest stretch ended too early for. */
    private Optional<Move> postponed = Optional.empty();

    private record AimedTactic(Tactic tactic, Optional<PodGroup> group) {}

    /**
     * @param all at least one; each is within the tolerance, or a {@linkplain Moves#totalOutage total outage}
     * @param unchecked the groups whose data no promise checks
     */
    public StretchGenerator(List<Move> all, Set<String> unchecked, long seed) {
        this.unchecked = Set.copyOf(unchecked);
        for (var move : all) {
            (Moves.totalOutage(move) ? outages : moves.computeIfAbsent(move.group(), group -> new ArrayList<>()))
                    .add(move);
        }
        random = new SplittableRandom(seed);
    }

    /** The next stretch. */
    public MoveSchedule next() {
        steps.clear();
        tactics.clear();
        var outage = postponed;
        postponed = Optional.empty();
        if (outage.isEmpty()) {
            generated++;
            for (var i = 0; i < TACTICS && !moves.isEmpty(); i++) {
                addBursts(generated == 1 ? FIRST_BURSTS : BURSTS);
                addTactic();
            }
            outage = generated % 3 == 0 && !steps.isEmpty() ? Optional.empty() : outage();
        }
        outage.ifPresent(move -> add(List.of(step(move, 0, BRIEF, false, episode(), true))));
        return new MoveSchedule(steps);
    }

    /** Takes what became of the latest stretch. What did not happen stays new, but a step that cannot be injected must not for ever. */
    void learn(StretchRecord record) {
        var happened = new ArrayList<TimedMove>();
        novelty.count(List.of(), steps, -1);
        var undecided = new HashMap<>(tactics);
        for (var number = 1; number <= steps.size(); number++) {
            var step = steps.get(number - 1);
            var tactic = Optional.ofNullable(undecided.remove(step.episode()));
            if (record.witnessed().contains(number)) {
                happened.add(step);
                if (awaitsFailover(step)) {
                    var late = record.expired().contains(number);
                    expired.compute(
                            step.move().group(), (group, count) -> late ? Objects.requireNonNullElse(count, 0) + 1 : 0);
                    tactic.filter(any -> late).ifPresent(aimed -> used.merge(aimed, FUTILE, Integer::sum));
                }
            } else if (record.skipped().contains(number) && !record.expired().contains(number)) {
                novelty.count(happened, List.of(step), 1);
            } else {
                tactic.ifPresent(aimed -> used.merge(aimed, -1, Integer::sum));
                postponed = Optional.of(step.move()).filter(move -> Moves.totalOutage(move) && steps.size() > 1);
            }
        }
        novelty.count(List.of(), happened, 1);
    }

    private static boolean awaitsFailover(TimedMove step) {
        return !step.part().orElseThrow().until().events().isEmpty();
    }

    /** A power cut comes first: it also loses whatever a restart would. */
    private Optional<Move> outage() {
        return best(
                outages,
                move -> ((move.nodes() > 0) == (generated % 3 == 1) ? 100 : 1)
                        * weight(move.group())
                        * novelty.of(List.of(), List.of(step(move, 0, BRIEF, false, 0, true))));
    }

    private void addTactic() {
        var episode = episode();
        var possible = moves.keySet().stream()
                .flatMap(group -> Stream.of(Tactic.values()).map(tactic -> new AimedTactic(tactic, group)))
                .filter(aimed -> !variants(aimed).isEmpty())
                .toList();
        var chosen = best(
                        possible,
                        aimed -> aimed.tactic().weight()
                                * weight(aimed.group())
                                / (1 + 3.0 * used.getOrDefault(aimed, 0))
                                / variants(aimed).stream()
                                        .mapToDouble(this::cost)
                                        .min()
                                        .orElseThrow())
                .orElseThrow();
        used.merge(chosen, 1, Integer::sum);
        tactics.put(episode, chosen);
        var central = best(variants(chosen), variant -> novelty.of(steps, variant) / cost(variant))
                .orElseThrow();
        add(central);
        var last = central.getLast();
        // Only after the last injection, so that they cannot keep the writes away that the tactic is after.
        if (central.stream()
                .allMatch(step -> step.move().nodes() == 0 && !step.move().degrades())) {
            addOnOtherGroups(last, last.at() + Math.max(RESTART, last.seconds()));
        }
    }

    private List<List<TimedMove>> variants(AimedTactic aimed) {
        return aimed.tactic().variants(moves.get(aimed.group()), episode());
    }

    /** The relative time that it takes. A node must boot, a graceful kill has its grace period, and a failover may never come. */
    private double cost(List<TimedMove> variant) {
        var slow = variant.stream()
                .anyMatch(step -> step.move().nodes() > 0 || step.move().fault().is("kill-pod-gracefully"));
        var futile = variant.stream().anyMatch(StretchGenerator::awaitsFailover)
                ? expired.getOrDefault(variant.get(0).move().group(), 0)
                : 0;
        return (slow ? 2.5 : 1) * (1 + Math.min(futile, 4) / 2.0);
    }

    private void addBursts(int faults) {
        for (var enough = steps.size() + faults; steps.size() < enough; ) {
            var options = moves.keySet().stream()
                    .flatMap(group -> bursts(group, 0, episode()).stream())
                    .toList();
            var burst = best(options, option -> weight(option.get(0).move().group()) * gain(option));
            if (burst.isEmpty()) {
                return;
            }
            add(burst.get());
            addOnOtherGroups(burst.get().get(0), BRIEF);
        }
    }

    private double gain(List<TimedMove> burst) {
        return burst.size() * novelty.of(steps, burst);
    }

    /** Fills the time from a step to that second with brief faults on other groups. */
    private void addOnOtherGroups(TimedMove main, int until) {
        var others = new ArrayList<>(moves.keySet());
        others.removeIf(group -> group.isEmpty() || group.equals(main.move().group()));
        while (others.size() > OTHER_GROUPS) {
            others.remove(random.nextInt(others.size()));
        }
        for (var at = main.at(); at + BRIEF <= until; at += BRIEF + 1) {
            for (var group : others) {
                best(bursts(group, at, main.episode()), this::gain).ifPresent(this::add);
            }
        }
    }

    /** One brief fault that restarts nothing, or two on the same pod. */
    private List<List<TimedMove>> bursts(Optional<PodGroup> group, int at, int episode) {
        var brief = moves.get(group).stream()
                .filter(move -> move.pods() > 0 && move.nodes() == 0 && move.effect() != Effect.KILLS)
                .toList();
        var bursts = new ArrayList<List<TimedMove>>();
        for (var move : brief) {
            var first = step(move, at, BRIEF, false, episode, false);
            bursts.add(List.of(first));
            brief.stream()
                    .filter(next -> canFollow(move, next))
                    .forEach(next -> bursts.add(List.of(first, step(next, at, BRIEF, true, episode, false))));
        }
        return bursts;
    }

    /** A process that waits for a stalled disk cannot be frozen, and a partition must ask a working group for its members. */
    private static boolean canFollow(Move first, Move next) {
        return first.effect() == Effect.IMPAIRS
                && !first.fault().is("stall-disk")
                && first.role().isPresent()
                && first.role().equals(next.role())
                && !first.equals(next)
                && !next.fault().form().twoSided();
    }

    private static TimedMove step(Move move, int at, int seconds, boolean sameTarget, int episode, boolean central) {
        var part = new EpisodePart(episode, central, EventWait.NONE, EventWait.NONE);
        return new TimedMove(move, at, move.lasting(seconds), sameTarget, Optional.of(part));
    }

    /** The number of the next episode. */
    private int episode() {
        return steps.isEmpty() ? 1 : steps.getLast().episode() + 1;
    }

    private void add(List<TimedMove> more) {
        novelty.count(steps, more, 1);
        steps.addAll(more);
    }

    /** The group that the user has named a leader for most likely holds the data. */
    private double weight(Optional<PodGroup> group) {
        return group.filter(pods -> !unchecked.contains(pods.name()))
                .map(pods -> (pods.hasLeader() ? 6 : 1) * (pods.volume().isPresent() ? 2 : 1))
                .orElse(1);
    }

    /** The option with the highest score. The seed decides among those that are close. */
    private <T> Optional<T> best(List<T> options, ToDoubleFunction<T> score) {
        return options.stream()
                .map(option -> Map.entry(option, score.applyAsDouble(option) * random.nextDouble(1, 1.3)))
                .max(Map.Entry.comparingByValue())
                .map(Map.Entry::getKey);
    }
}
