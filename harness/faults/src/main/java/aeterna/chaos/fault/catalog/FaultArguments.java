package aeterna.chaos.fault.catalog;

import static org.apiguardian.api.API.Status.STABLE;

import aeterna.chaos.extension.Arguments;
import aeterna.chaos.extension.Key;
import aeterna.chaos.fault.Fault;
import aeterna.chaos.fault.spec.FaultSpec;
import aeterna.chaos.fault.spec.TargetSpec.TargetRole;
import aeterna.chaos.model.Target;
import java.util.List;
import java.util.Optional;
import org.apiguardian.api.API;

/** The targets and parameter values from which a {@link FaultDescriptor} creates a fault. */
@API(status = STABLE)
public final class FaultArguments {
    final FaultSpec spec;
    final FaultBuilder builder;
    final Arguments values;

    FaultArguments(FaultSpec spec, FaultBuilder builder, Arguments values) {
        this.spec = spec;
        this.builder = builder;
        this.values = values;
    }

    /** The only target, or the side {@code from}. */
    public Target target() {
        return builder.targets().apply(spec.targets().get(0));
    }

    /** The side {@code to}. */
    public Target to() {
        return builder.targets().apply(spec.targets().get(1));
    }

    /** The faults of a combination or repetition. */
    public List<Fault> parts() {
        return spec.parts().stream().map(builder::build).toList();
    }

    /** The value or default of a parameter. */
    public <T> T get(Key<T> parameter) {
        return values.get(parameter);
    }

    /** The value or default of a parameter, if it has either. */
    public <T> Optional<T> find(Key<T> parameter) {
        return values.find(parameter);
    }

    /** The pods with that role in the target's group; empty if the target does not name a group with a leader. */
    Optional<Target> inGroup(TargetRole role) {
        return Optional.of(spec.targets().get(0))
                .filter(target -> target.role().ofGroup())
                .map(target -> builder.targets().apply(target.as(role)));
    }
}
