package aeterna.chaos.fault.catalog;

import aeterna.chaos.cluster.Testbed;
import aeterna.chaos.extension.Arguments;
import aeterna.chaos.extension.Registry;
import aeterna.chaos.fault.HeldFault;
import aeterna.chaos.fault.parts.BlastRadiusCheck;
import aeterna.chaos.fault.parts.PodsGoneWitness;
import aeterna.chaos.fault.parts.PreparedAct;
import aeterna.chaos.fault.parts.PreparedFault;
import aeterna.chaos.fault.parts.TargetResolver;
import aeterna.chaos.model.BlastRadius;
import aeterna.chaos.model.Injected;
import aeterna.chaos.model.Problem;
import aeterna.chaos.model.Target;
import aeterna.chaos.model.Undo;
import aeterna.chaos.model.testbed.Capability;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Runs a {@link CustomFault} with the blast radius check, journal and witness of every other fault. */
record ExtensionFault(CustomFault custom, List<Target> targets, Arguments parameters) implements HeldFault {
    ExtensionFault {
        if (targets.size() != (custom.targets().twoSided() ? 2 : 1)) {
            throw new IllegalArgumentException(custom.name() + " cannot take " + targets.size() + " targets");
        }
    }

    @Override
    public Set<Capability> requires() {
        return Set.of();
    }

    @Override
    public PreparedFault prepare(Testbed testbed, RandomGenerator random) {
        var reader = new TestbedAccess(testbed, false);
        // A separate instance cannot mistake the call of inject for its effect.
        var witness = registered(FaultCatalog.load(), custom.name())
                .filter(found -> found.getClass() == custom.getClass())
                .orElseThrow(() -> new Problem(
                        Registry.origin(custom) + " is not registered, so it could not be rolled back after a crash",
                        "List it in META-INF/services/" + FaultDescriptor.class.getName() + "."));
        var sides =
                targets.stream().map(target -> resolve(testbed, target, random)).toList();
        var hit = sides.stream().reduce(BlastRadius.none(), BlastRadius::and);
        var intended = Stream.concat(hit.pods().stream(), hit.nodes().stream()).toList();
        var undo = new Undo.CustomRollback(
                custom.name(),
                Registry.origin(custom),
                testbed.cluster().uid(),
                call(custom, () -> custom.prepare(reader, sides, parameters)));
        return new PreparedAct(
                new Injected(hit, List.of(undo)),
                () -> {
                    var seen = call(custom, () -> witness.affected(reader, undo.plan()));
                    return BlastRadiusCheck.compare(
                            intended, seen, custom.witness() + ": " + BlastRadiusCheck.some(seen));
                },
                () -> call(custom, () -> {
                    custom.inject(new TestbedAccess(testbed, true), undo.plan());
                    return null;
                }));
    }

    private BlastRadius resolve(Testbed testbed, Target target, RandomGenerator random) {
        var found = target.resolve(random);
        var onNodes = switch (custom.targets()) {
            case NODES, ZONES, NODE_SIDES -> true;
            case ANY_TARGET, SIDES -> found.pods().isEmpty();
            default -> false;
        };
        if (onNodes) {
            return TargetResolver.hit(testbed, TargetResolver.nodes(testbed, target, found));
        }
        var pods = PodsGoneWitness.victims(found.pods(), testbed.cluster().pods(), target);
        return BlastRadius.of(TargetResolver.ids(pods), List.of(), List.of());
    }

    static Optional<CustomFault> registered(FaultCatalog catalog, String name) {
        return catalog.find(name).filter(CustomFault.class::isInstance).map(CustomFault.class::cast);
    }

    /** An Error would skip the other rollback steps, and JUnit would report an AssertionError as BROKEN. */
    static <T> T call(CustomFault custom, Supplier<T> method) {
        try {
            return method.get();
        } catch (LinkageError | AssertionError failed) {
            throw new Problem(
                    Registry.origin(custom) + " failed: " + failed, "Fix the extension, or add its libraries.", failed);
        }
    }

    @Override
    public String toString() {
        return custom.name() + (parameters.written().isEmpty() ? "" : " " + parameters) + " on "
                + targets.stream().map(Target::toString).collect(Collectors.joining(" and "));
    }
}
