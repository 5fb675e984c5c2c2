package aeterna.chaos.explore;

import aeterna.chaos.model.Problem;
import aeterna.chaos.model.Topology;
import aeterna.chaos.plan.PodGroup;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Which faults a search may inject.
 *
 * @param only the fault types that the user named; empty for the default ones
 * @param without the fault types that the user excluded
 */
public record SearchScope(Set<String> only, Set<String> without, Tolerance tolerance) {
    /** @throws Problem if a type is both named and excluded */
    public SearchScope {
        only = Set.copyOf(only);
        without = Set.copyOf(without);
        only.stream().filter(without::contains).sorted().findFirst().ifPresent(both -> {
            throw new Problem(both + " is under both --faults and --without", "Remove it from one of them.");
        });
    }

    /**
     * The moves of the search.
     *
     * @param obstacle why the testbed cannot inject a move
     * @param knownFailure why the stack is not expected to survive a move. It does not apply to a type that the user named
     * @param tell receives the limits, the faults, and what was left out
     * @throws Problem if there is none, or none of a type that the user named
     */
    public List<Move> moves(
            List<PodGroup> groups,
            Topology topology,
            Function<Move, Optional<String>> obstacle,
            Function<Move, Optional<String>> knownFailure,
            Consumer<String> tell) {
        return select(groups, new Moves(topology, tolerance).of(groups), obstacle, knownFailure, tell);
    }

    /**
     * The moves of a safety search. It has total outages too, and faults that the stack is expected to recover from too slowly.
     *
     * @param mostNodes how many nodes a power cut of all replicas may hit
     */
    public List<Move> safetyMoves(
            List<PodGroup> groups,
            Topology topology,
            int mostNodes,
            Function<Move, Optional<String>> obstacle,
            Consumer<String> tell) {
        var aim = new Moves(topology, tolerance);
        var aimed = Stream.concat(aim.of(groups).stream(), aim.totalOutages(groups, mostNodes).stream())
                .distinct()
                .toList();
        var moves = select(groups, aimed, obstacle, move -> Optional.empty(), tell);
        var outages = moves.stream()
                .filter(Moves::totalOutage)
                .map(move -> move.fault().type() + " of "
                        + move.group().orElseThrow().name())
                .toList();
        tell.accept("on all replicas at once: " + (outages.isEmpty() ? "none" : String.join(", ", outages)));
        return moves;
    }

    private List<Move> select(
            List<PodGroup> groups,
            List<Move> aimed,
            Function<Move, Optional<String>> obstacle,
            Function<Move, Optional<String>> knownFailure,
            Consumer<String> tell) {
        tolerance.requireAmong(groups);
        var moves = new ArrayList<Move>();
        var leftOut = new LinkedHashSet<String>();

        for (var fault : Moves.types()) {
            var type = fault.name();
            if (without.contains(type) || (only.isEmpty() ? Moves.onRequest(fault) : !only.contains(type))) {
                continue;
            }
            var reasons = new ArrayList<String>();
            var before = moves.size();
            aimed.stream()
                    .filter(move -> move.fault().is(type))
                    .forEach(move -> obstacle.apply(move)
                            .or(() -> only.isEmpty() ? knownFailure.apply(move) : Optional.empty())
                            .ifPresentOrElse(why -> reasons.add(type + " " + why), () -> moves.add(move)));
            if (moves.size() == before && reasons.isEmpty()) {
                reasons.add(type + " has no target of its own within the limits");
            }
            if (moves.size() == before && !only.isEmpty()) {
                throw new Problem(
                        reasons.get(0),
                        "Remove it from --faults. docs/reference/explore.md says what each fault needs.");
            }
            leftOut.addAll(reasons);
        }
        tell.accept("limits: "
                + groups.stream()
                        .map(group -> tolerance.of(group) + " of " + group.size() + " pods of " + group.name())
                        .collect(Collectors.joining(", "))
                + "; nodes or zones: " + tolerance.nodes());
        leftOut.forEach(reason -> tell.accept("left out: " + reason));
        if (moves.isEmpty()) {
            throw new Problem(
                    "no fault is left to explore", "Raise --max-pods or --max-nodes, or exclude fewer faults.");
        }
        tell.accept("faults: "
                + moves.stream().map(move -> move.fault().type()).distinct().collect(Collectors.joining(", ")));
        return moves;
    }
}
