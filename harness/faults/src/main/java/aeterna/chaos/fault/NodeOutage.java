package aeterna.chaos.fault;

import aeterna.chaos.cluster.EffectiveNodeTimers;
import aeterna.chaos.cluster.Testbed;
import aeterna.chaos.floor.LostZone;
import aeterna.chaos.model.FailureMode;
import aeterna.chaos.model.Floor;
import aeterna.chaos.model.Target;
import aeterna.chaos.model.testbed.Capability;
import java.util.Optional;

/** A fault after which the target's nodes stop responding, so that recovery waits for Kubernetes to notice. */
abstract class NodeOutage extends TargetedFault implements HeldFault {
    NodeOutage(Target target, FailureMode mode, Capability... requires) {
        super(target, mode, requires);
    }

    @Override
    public Optional<Floor> nodeDetection(Testbed testbed) {
        var timers = new EffectiveNodeTimers(testbed.cluster()).read();
        return Optional.of(LostZone.after(FailureMode.SILENT, timers).least());
    }
}
