package aeterna.chaos.fault;

import aeterna.chaos.fault.spec.FaultParameter;
import aeterna.chaos.fault.spec.FaultSpec;
import aeterna.chaos.fault.spec.TargetSpec;
import aeterna.chaos.fault.spec.TargetSpec.TargetLevel;
import aeterna.chaos.fault.spec.TargetSpec.TargetRole;
import aeterna.chaos.model.Degradation;
import aeterna.chaos.model.Target;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/**
 * Creates the faults that a stack file describes.
 *
 * @param targets finds a target in the deployed stack
 */
public record FaultBuilder(Function<TargetSpec, Target> targets) {
    /** A builder whose faults can report what they require, but cannot be injected. */
    public static FaultBuilder unaimed() {
        return new FaultBuilder(spec -> FaultKind.Aims.none().pod());
    }

    /**
     * The fault: a {@link HeldFault} or a {@link OneShotFault}.
     *
     * @throws IllegalArgumentException if a parameter is out of range, or the parts cannot be combined
     */
    public Fault build(FaultSpec spec) {
        return switch (spec.type()) {
            case KILL_POD_GRACEFULLY -> KillPod.of(first(spec)).gracefully();
            case KILL_POD_ABRUPTLY -> KillPod.of(first(spec)).abruptly();
            case KILL_CONTAINER -> KillContainer.of(first(spec), text(spec, FaultParameter.CONTAINER));
            case FREEZE_POD -> FreezePod.of(first(spec));
            case FREEZE_PROCESS -> FreezeProcess.of(first(spec), text(spec, FaultParameter.PROCESS));
            case DNS_LOSS -> DnsLoss.of(first(spec));
            case FILL_VOLUME -> FillVolume.of(first(spec), text(spec, FaultParameter.PATH));
            case STALL_DISK ->
                spec.text(FaultParameter.PATH)
                        .map(path -> StallDisk.of(first(spec), path))
                        .orElseGet(() -> StallDisk.of(first(spec)));
            case POWER_CUT -> PowerCut.of(first(spec));
            case LOSE_VOLUME -> LoseVolume.of(first(spec));
            case ISOLATE_POD -> FaultKind.isolatePod(first(spec));
            case POD_LATENCY -> FaultKind.latePod(first(spec));
            case POD_PACKET_LOSS -> FaultKind.lossyPod(first(spec));
            case ROLL_OUT -> RollOut.of(first(spec));
            case DRAIN_NODE, DRAIN_ZONE -> DrainNode.of(first(spec), spec.duration(FaultParameter.TIMEOUT));
            case EVICT_NODE -> new EvictNode(first(spec), spec.duration(FaultParameter.TIMEOUT));
            case POWER_OFF_NODE, POWER_OFF_ZONE -> PowerOffNode.of(first(spec));
            case FREEZE_NODE, FREEZE_ZONE -> FreezeNode.of(first(spec));
            case PAUSE_NODE, PAUSE_ZONE -> PauseNode.of(first(spec));
            case ISOLATE_NODE, ISOLATE_ZONE -> IsolateNode.of(first(spec));
            case STRESS_CPU ->
                StressCpu.of(first(spec), whole(spec, FaultParameter.THREADS), whole(spec, FaultParameter.CPU));
            case STRESS_MEMORY -> StressMemory.of(first(spec), whole(spec, FaultParameter.MEMORY));
            case CONTROL_PLANE_OUTAGE -> ControlPlaneOutage.ofTheApi();
            case PARTITION ->
                spec.targets().get(0).level() == TargetLevel.POD
                        ? PodPartition.between(first(spec), second(spec))
                        : Partition.between(first(spec), second(spec));
            case PARTITION_ONE_WAY -> Partition.from(first(spec), second(spec));
            case LATENCY -> degrade(spec, latency(spec));
            case PACKET_LOSS -> degrade(spec, Degradation.loss(spec.amount(FaultParameter.LOSS)));
            case BANDWIDTH -> degrade(spec, Degradation.bandwidth(whole(spec, FaultParameter.RATE)));
            case PARTITION_LEADER ->
                PodPartition.between(
                        first(spec), targets.apply(spec.targets().get(0).as(TargetRole.FOLLOWERS)));
            case PARTITION_MINORITY -> PodPartition.minority(first(spec), leader(spec), leaderIn(spec, "majority"));
            case PARTITION_BRIDGE -> PodPartition.bridge(first(spec), leader(spec), leaderIn(spec, "bridge"));
            case CUT_DEPENDENCY -> DependencyFault.cut(first(spec), second(spec));
            case DELAY_DEPENDENCY ->
                DependencyFault.delay(first(spec), second(spec), spec.duration(FaultParameter.DELAY));
            case TOGETHER -> together(spec);
            case IN_SEQUENCE -> inSequence(spec);
            case REPEATEDLY -> repeatedly(spec);
            case SCHEDULE -> new Schedule(spec.steps(), this);
        };
    }

    private Target first(FaultSpec spec) {
        return targets.apply(spec.targets().get(0));
    }

    private Target second(FaultSpec spec) {
        return targets.apply(spec.targets().get(1));
    }

    private static String text(FaultSpec spec, FaultParameter parameter) {
        return spec.text(parameter).orElseThrow();
    }

    private static int whole(FaultSpec spec, FaultParameter parameter) {
        return (int) spec.amount(parameter);
    }

    private Fault degrade(FaultSpec spec, Degradation how) {
        return DegradeNetwork.between(first(spec), second(spec), how);
    }

    private static Degradation latency(FaultSpec spec) {
        var delay = spec.duration(FaultParameter.DELAY);
        return spec.text(FaultParameter.JITTER).isEmpty()
                ? Degradation.latency(delay)
                : new Degradation(delay, spec.duration(FaultParameter.JITTER), 0, 0);
    }

    private Optional<Target> leader(FaultSpec spec) {
        return Optional.of(spec.targets().get(0))
                .filter(group -> group.role().ofGroup())
                .map(group -> targets.apply(group.as(TargetRole.LEADER)));
    }

    /** Whether the leader gets the place in which it keeps its quorum. */
    private static boolean leaderIn(FaultSpec spec, String safePlace) {
        var place = spec.text(FaultParameter.LEADER_IN);
        var usual = safePlace.equals("bridge") ? "side" : "minority";
        if (place.isPresent() && !spec.targets().get(0).role().ofGroup()) {
            throw new IllegalArgumentException("'leaderIn' needs the target 'members'");
        }
        if (!List.of(usual, safePlace).contains(place.orElse(usual))) {
            throw new IllegalArgumentException("'leaderIn' must be " + usual + " or " + safePlace);
        }
        return place.equals(Optional.of(safePlace));
    }

    private Fault together(FaultSpec spec) {
        var parts = spec.parts().stream().map(this::build).toArray(Fault[]::new);
        if (List.of(parts).stream().noneMatch(HeldFault.class::isInstance)) {
            throw new IllegalArgumentException(
                    "one of the faults must have a duration; to kill several pods, use 'pick' or in-sequence");
        }
        return Together.of(parts);
    }

    private Fault inSequence(FaultSpec spec) {
        var parts = spec.parts().stream().map(this::build).toList();
        var pause = spec.duration(FaultParameter.PAUSE);
        return parts.stream().allMatch(OneShotFault.class::isInstance)
                ? Repeatedly.inOrder(
                        parts.stream().map(OneShotFault.class::cast).toList(), pause)
                : Together.inSequence(pause, parts.toArray(Fault[]::new));
    }

    private Fault repeatedly(FaultSpec spec) {
        if (!(build(spec.parts().get(0)) instanceof OneShotFault once)) {
            throw new IllegalArgumentException("only a fault without a duration can be repeated, such as a kill");
        }
        return Repeatedly.of(once, whole(spec, FaultParameter.COUNT), spec.duration(FaultParameter.PAUSE));
    }
}
