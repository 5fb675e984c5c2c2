package aeterna.chaos.fault;

import aeterna.chaos.model.Target;
import java.time.Duration;

/** @deprecated use the class of each fault */
@Deprecated
public final class FaultKind {
    private FaultKind() {}

    /** See {@link RollOut#of}. */
    public static OneShotFault rollOut(Target target) {
        return RollOut.of(target);
    }

    /** See {@link EvictNode#of}. */
    public static OneShotFault evictNode(Target target) {
        return EvictNode.of(target, Duration.ofMinutes(2));
    }

    /** See {@link IsolatePod#of}. */
    public static HeldFault isolatePod(Target target) {
        return IsolatePod.of(target);
    }

    /** See {@link DegradePod#latency}. */
    public static HeldFault latePod(Target target) {
        return DegradePod.latency(target);
    }

    /** See {@link DegradePod#packetLoss}. */
    public static HeldFault lossyPod(Target target) {
        return DegradePod.packetLoss(target);
    }
}
