package aeterna.chaos.fault;

import static org.apiguardian.api.API.Status.INTERNAL;

import aeterna.chaos.model.FailureMode;
import aeterna.chaos.model.Floor;
import aeterna.chaos.model.Target;
import aeterna.chaos.model.testbed.Capability;
import java.util.Optional;
import java.util.Set;
import org.apiguardian.api.API;

/** A fault on one target, whose required capabilities are known when it is created. */
abstract class TargetedFault implements Fault {
    final Target target;
    private final Optional<FailureMode> mode;
    private final Set<Capability> requires;

    /** For a fault without a known floor. */
    TargetedFault(Target target, Capability... requires) {
        this.target = target;
        mode = Optional.empty();
        this.requires = Set.of(requires);
    }

    /** For a fault whose floor is that of its target after such a failure. */
    TargetedFault(Target target, FailureMode mode, Capability... requires) {
        this.target = target;
        this.mode = Optional.of(mode);
        this.requires = Set.of(requires);
    }

    @Override
    @API(status = INTERNAL)
    public Set<Capability> requires() {
        return requires;
    }

    @Override
    @API(status = INTERNAL)
    public Optional<Floor> floor() {
        return mode.flatMap(failure -> target.floor(failure));
    }
}
