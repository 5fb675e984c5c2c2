package aeterna.chaos.explore;

import static aeterna.chaos.fault.spec.FaultType.CONTROL_PLANE_OUTAGE;
import static aeterna.chaos.fault.spec.FaultType.DNS_LOSS;
import static aeterna.chaos.fault.spec.FaultType.FILL_VOLUME;
import static aeterna.chaos.fault.spec.FaultType.FREEZE_NODE;
import static aeterna.chaos.fault.spec.FaultType.FREEZE_POD;
import static aeterna.chaos.fault.spec.FaultType.FREEZE_ZONE;
import static aeterna.chaos.fault.spec.FaultType.ISOLATE_NODE;
import static aeterna.chaos.fault.spec.FaultType.ISOLATE_ZONE;
import static aeterna.chaos.fault.spec.FaultType.KILL_POD_ABRUPTLY;
import static aeterna.chaos.fault.spec.FaultType.KILL_POD_GRACEFULLY;
import static aeterna.chaos.fault.spec.FaultType.LATENCY;
import static aeterna.chaos.fault.spec.FaultType.LOSE_VOLUME;
import static aeterna.chaos.fault.spec.FaultType.PACKET_LOSS;
import static aeterna.chaos.fault.spec.FaultType.PARTITION;
import static aeterna.chaos.fault.spec.FaultType.PARTITION_BRIDGE;
import static aeterna.chaos.fault.spec.FaultType.PARTITION_MINORITY;
import static aeterna.chaos.fault.spec.FaultType.POWER_CUT;
import static aeterna.chaos.fault.spec.FaultType.POWER_OFF_NODE;
import static aeterna.chaos.fault.spec.FaultType.POWER_OFF_ZONE;
import static aeterna.chaos.fault.spec.FaultType.STALL_DISK;

import aeterna.chaos.explore.Move.Effect;
import aeterna.chaos.fault.spec.FaultParameter;
import aeterna.chaos.fault.spec.FaultSpec;
import aeterna.chaos.fault.spec.FaultType;
import aeterna.chaos.fault.spec.TargetPick;
import aeterna.chaos.fault.spec.TargetSpec;
import aeterna.chaos.fault.spec.TargetSpec.TargetLevel;
import aeterna.chaos.fault.spec.TargetSpec.TargetRole;
import aeterna.chaos.model.Nearest;
import aeterna.chaos.model.Problem;
import aeterna.chaos.model.Topology;
import aeterna.chaos.model.Zone;
import aeterna.chaos.plan.PodGroup;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Aims the faults that the search knows at the roles of a stack. */
public final class Moves {
    /** No stack claims by default to survive these, so they run only if they are named. */
    static final Set<FaultType> ON_REQUEST = Set.of(FILL_VOLUME, LOSE_VOLUME);

    static final List<FaultType> TYPES = List.of(
            KILL_POD_ABRUPTLY,
            KILL_POD_GRACEFULLY,
            FREEZE_POD,
            DNS_LOSS,
            PARTITION,
            PARTITION_MINORITY,
            PARTITION_BRIDGE,
            FILL_VOLUME,
            LOSE_VOLUME,
            STALL_DISK,
            POWER_CUT,
            POWER_OFF_NODE,
            FREEZE_NODE,
            ISOLATE_NODE,
            POWER_OFF_ZONE,
            FREEZE_ZONE,
            ISOLATE_ZONE,
            LATENCY,
            PACKET_LOSS,
            CONTROL_PLANE_OUTAGE);
    private static final Set<FaultType> ON_SEVERAL_PODS =
            Set.of(KILL_POD_ABRUPTLY, FREEZE_POD, POWER_OFF_NODE, POWER_CUT);

    private final Topology topology;
    private final Tolerance tolerance;

    Moves(Topology topology, Tolerance tolerance) {
        this.topology = topology;
        this.tolerance = tolerance;
    }

    /**
     * The fault type with that name.
     *
     * @throws Problem if the search does not inject it
     */
    public static FaultType type(String name) {
        var names = TYPES.stream().map(FaultType::toString).toList();
        return FaultType.named(name)
                .filter(TYPES::contains)
                .orElseThrow(() -> new Problem(
                        "explore has no fault '" + name + "'",
                        FaultType.named(name).isPresent()
                                ? "Use one of: " + String.join(", ", names) + "."
                                : Nearest.remedy(name, names)));
    }

    /** Every move that the stack has a target for, and that is within the tolerance on its own. */
    List<Move> of(List<PodGroup> groups) {
        var moves = new ArrayList<Move>();
        for (var type : TYPES) {
            switch (type.form()) {
                case NONE -> moves.add(Move.of(fault(type), Effect.STOPS, Optional.empty(), 0, 1, topology));
                case NODE_SIDES -> betweenZones(type).ifPresent(moves::add);
                case GROUP -> groups.forEach(group -> shape(type, group).ifPresent(moves::add));
                default ->
                    groups.stream()
                            .filter(group -> applies(type, group))
                            .flatMap(group -> atPods(type, group))
                            .forEach(moves::add);
            }
        }
        return moves.stream()
                .filter(move -> tolerance.allows(List.of(new TimedMove(move, 0, 0, false))))
                .toList();
    }

    /** Whether the pods are likely to replicate data among themselves. */
    static boolean stateful(PodGroup group) {
        return group.hasLeader() || group.volume().isPresent();
    }

    private boolean applies(FaultType type, PodGroup group) {
        return switch (type) {
            case PARTITION -> stateful(group) && group.size() > 1;
            case FILL_VOLUME, LOSE_VOLUME, STALL_DISK, POWER_CUT ->
                group.volume().isPresent();
            // Where each zone is one node, these would repeat the node faults.
            case POWER_OFF_ZONE, FREEZE_ZONE, ISOLATE_ZONE ->
                topology.zones().size() > 1
                        && topology.workers().size() > topology.zones().size();
            case POWER_OFF_NODE, FREEZE_NODE, ISOLATE_NODE -> topology.workers().size() > 1;
            default -> true;
        };
    }

    private Stream<Move> atPods(FaultType type, PodGroup group) {
        var level = level(type);
        var moves = new ArrayList<Move>();
        if (group.hasLeader()) {
            moves.add(at(type, group, target(TargetRole.LEADER, group, level, TargetPick.ALL), 1));
        }
        if (group.size() > 1 || !group.hasLeader()) {
            var role =
                    group.hasLeader() ? TargetRole.FOLLOWERS : group.members().role();
            moves.add(at(type, group, target(role, group, level, TargetPick.ONE), 1));
        }
        var several = tolerance.of(group);
        if (several > 1 && ON_SEVERAL_PODS.contains(type)) {
            var pick = several == group.size() ? TargetPick.ALL : new TargetPick(TargetPick.Kind.COUNT, several);
            moves.add(at(type, group, target(group.members().role(), group, level, pick), several));
        }
        return moves.stream();
    }

    private Move at(FaultType type, PodGroup group, TargetSpec target, int pods) {
        var targets = type == PARTITION ? List.of(target, group.members()) : List.of(target);
        var parameters = type.parameters().contains(FaultParameter.PATH)
                ? Map.of(FaultParameter.PATH, group.volume().orElseThrow())
                : Map.<FaultParameter, String>of();
        return Move.of(
                new FaultSpec(type, targets, parameters, List.of()),
                effect(type),
                Optional.of(group),
                pods,
                target.level() == TargetLevel.POD && type != POWER_CUT ? 0 : pods,
                topology);
    }

    /** Below five pods, the largest minority is one pod, which {@code partition} cuts off already. */
    private Optional<Move> shape(FaultType type, PodGroup group) {
        return stateful(group) && group.size() >= (type == PARTITION_BRIDGE ? 3 : 5)
                ? Optional.of(Move.of(
                        fault(type, group.members()),
                        Effect.IMPAIRS,
                        Optional.of(group),
                        (group.size() - 1) / 2,
                        0,
                        topology))
                : Optional.empty();
    }

    private Optional<Move> betweenZones(FaultType type) {
        var zones = topology.zones();
        return zones.size() < 2
                ? Optional.empty()
                : Optional.of(Move.of(
                        fault(type, zone(zones.first()), zone(zones.last())),
                        Effect.IMPAIRS,
                        Optional.empty(),
                        0,
                        0,
                        topology));
    }

    private static Effect effect(FaultType type) {
        return switch (type) {
            case KILL_POD_ABRUPTLY, KILL_POD_GRACEFULLY, LOSE_VOLUME -> Effect.KILLS;
            case DNS_LOSS, PARTITION, FILL_VOLUME, STALL_DISK -> Effect.IMPAIRS;
            default -> Effect.STOPS;
        };
    }

    private static TargetLevel level(FaultType type) {
        return switch (type.form()) {
            case NODES -> TargetLevel.NODE;
            case ZONES -> TargetLevel.ZONE;
            default -> TargetLevel.POD;
        };
    }

    private static TargetSpec target(TargetRole role, PodGroup group, TargetLevel level, TargetPick pick) {
        return new TargetSpec(role, group.members().name(), group.members().namespace(), level, pick);
    }

    private static TargetSpec zone(Zone zone) {
        return new TargetSpec(TargetRole.ZONE, zone.name(), Optional.empty(), TargetLevel.ZONE, TargetPick.ALL);
    }

    private static FaultSpec fault(FaultType type, TargetSpec... targets) {
        return new FaultSpec(type, List.of(targets), Map.of(), List.of());
    }
}
