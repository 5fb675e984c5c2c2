package aeterna.chaos.explore;

import aeterna.chaos.fault.spec.TargetPick;
import aeterna.chaos.fault.spec.TargetSpec;
import aeterna.chaos.fault.spec.TargetSpec.TargetLevel;
import aeterna.chaos.fault.spec.TargetSpec.TargetRole;
import aeterna.chaos.model.Topology;
import aeterna.chaos.plan.PodGroup;
import aeterna.chaos.topology.TopologyFile;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** The groups of a stack on three nodes. */
final class SampleStack {
    static final PodGroup DB = group("db", true, 3, Optional.of("/data"));
    static final PodGroup QUEUE = group("queue", true, 5, Optional.empty());
    static final PodGroup WEB = group("web", false, 3, Optional.empty());
    static final List<PodGroup> GROUPS = List.of(DB, QUEUE, WEB);
    static final Topology TOPOLOGY = new TopologyFile(Path.of("kind-config")).read("three-zones");

    private SampleStack() {}

    private static PodGroup group(String name, boolean hasLeader, int size, Optional<String> volume) {
        var members = new TargetSpec(
                hasLeader ? TargetRole.MEMBERS : TargetRole.WORKLOAD,
                name,
                Optional.empty(),
                TargetLevel.POD,
                TargetPick.ALL);
        return new PodGroup(name, hasLeader, members, size, (size - 1) / 2, volume, List.of(name + "-pods"));
    }

    static List<Move> moves(List<PodGroup> groups, Tolerance tolerance) {
        return new SearchScope(Set.of(), Set.of(), tolerance)
                .moves(groups, TOPOLOGY, move -> Optional.empty(), move -> Optional.empty(), line -> {});
    }

    static ScheduleGenerator generator(List<PodGroup> groups, Tolerance tolerance, long seed) {
        return new ScheduleGenerator(moves(groups, tolerance), tolerance, seed);
    }

    /** The move of that type at a role such as {@code LEADER db}. */
    static Move move(String type, String role) {
        return new Moves(TOPOLOGY, Tolerance.USUAL)
                .of(GROUPS).stream()
                        .filter(move ->
                                move.fault().is(type) && move.role().orElse("").equals(role))
                        .findFirst()
                        .orElseThrow();
    }

    static List<Move> safetyMoves(List<PodGroup> groups, Tolerance tolerance, int mostNodes) {
        return new SearchScope(Set.of(), Set.of(), tolerance)
                .safetyMoves(groups, TOPOLOGY, mostNodes, move -> Optional.empty(), line -> {});
    }

    static StretchGenerator stretches(List<PodGroup> groups, long seed, String... unchecked) {
        return new StretchGenerator(safetyMoves(groups, Tolerance.USUAL, Integer.MAX_VALUE), Set.of(unchecked), seed);
    }
}
