package aeterna.chaos.fault.catalog;

import aeterna.chaos.extension.Arguments;
import aeterna.chaos.fault.Fault;
import aeterna.chaos.fault.change.ChangeSource;
import aeterna.chaos.fault.spec.FaultSpec;
import aeterna.chaos.fault.spec.TargetSpec;
import aeterna.chaos.model.Problem;
import aeterna.chaos.model.Target;
import java.util.function.Function;

/**
 * Creates faults from their data.
 *
 * @param targets finds a target in the deployed stack
 * @param changes supplies the manifests and images of a change
 */
public record FaultBuilder(Function<TargetSpec, Target> targets, Function<FaultSpec, ChangeSource> changes) {
    /** A builder whose changes cannot be injected. */
    public FaultBuilder(Function<TargetSpec, Target> targets) {
        this(targets, spec -> {
            throw new Problem(spec.type() + " needs a custom stack", "Declare it under 'experiments' in a stack file.");
        });
    }

    /** A builder whose faults can report what they require, but cannot be injected. */
    public static FaultBuilder unaimed() {
        return new FaultBuilder(spec -> random -> {
            throw new IllegalArgumentException("a target cannot be resolved before the stack is deployed");
        });
    }

    /** Throws an {@link IllegalArgumentException} if a parameter is out of range, or the parts cannot be combined. */
    public Fault build(FaultSpec spec) {
        var descriptor = FaultCatalog.descriptor(spec.type());
        var values = Arguments.parse("{" + String.join(", ", spec.parameterEntries()) + "}", descriptor.parameters());
        return descriptor.create(new FaultArguments(spec, this, values));
    }
}
