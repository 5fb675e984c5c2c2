package aeterna.chaos.fault.catalog;

import aeterna.chaos.extension.Key;
import aeterna.chaos.fault.Fault;
import aeterna.chaos.fault.spec.FaultForm;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/** An entry of {@link BuiltInFaults}. */
record BuiltInFault(
        String name,
        FaultForm targets,
        String description,
        String witness,
        Function<FaultArguments, Fault> factory,
        List<Key<?>> parameters,
        List<String> aliases,
        boolean needsVolume,
        Optional<Effect> effect)
        implements FaultDescriptor {
    static BuiltInFault fault(
            String name,
            FaultForm targets,
            String description,
            String witness,
            Function<FaultArguments, Fault> factory,
            Key<?>... parameters) {
        return new BuiltInFault(
                name, targets, description, witness, factory, List.of(parameters), List.of(), false, Optional.empty());
    }

    BuiltInFault alias(String alias) {
        return new BuiltInFault(
                name, targets, description, witness, factory, parameters, List.of(alias), needsVolume, effect);
    }

    BuiltInFault onVolume() {
        return new BuiltInFault(name, targets, description, witness, factory, parameters, aliases, true, effect);
    }

    BuiltInFault explored(Effect how) {
        return new BuiltInFault(
                name, targets, description, witness, factory, parameters, aliases, needsVolume, Optional.of(how));
    }

    @Override
    public Fault create(FaultArguments arguments) {
        return factory.apply(arguments);
    }

    @Override
    public String toString() {
        return name;
    }
}
