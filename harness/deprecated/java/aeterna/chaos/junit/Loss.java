package aeterna.chaos.junit;

import aeterna.chaos.fault.Fault;
import aeterna.chaos.fault.FaultKind;
import aeterna.chaos.fault.Targets;
import aeterna.chaos.model.Nearest;
import aeterna.chaos.model.Problem;
import aeterna.chaos.model.Target;
import aeterna.chaos.own.OwnManifests;
import aeterna.chaos.own.OwnStack;
import aeterna.chaos.own.StackFile;
import aeterna.chaos.own.StackWorkloads;
import aeterna.chaos.own.plan.OwnFaults;
import aeterna.chaos.plan.AimedFault;
import aeterna.chaos.wiring.OwnRequest;
import java.util.List;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * A fault of a custom stack, with its target.
 *
 * @param name as in reports
 * @param fault creates the fault for a target
 * @param whom finds the target
 * @deprecated use {@link AimedFault}, from {@link OwnFaults}
 */
@Deprecated
public record Loss(String name, Function<Target, Fault> fault, BiFunction<OwnStack, Targets, Target> whom) {
    private static Loss of(AimedFault aimed) {
        return new Loss(
                aimed.storedName(),
                target -> aimed.fault().apply(FaultKind.Aims.around(target, target, target)),
                (stack, targets) -> {
                    var aims = aimed.aims().apply(stack);
                    return aimed.kind().endsWith("-node")
                            ? aims.node()
                            : aimed.name().contains("[") ? aims.pod() : aims.zone();
                });
    }

    /** The default faults on a testbed. */
    public static List<Loss> of(List<String> controllers, List<String> deployments, StackFile file) {
        return new OwnFaults(file, new OwnManifests(List.of()), false)
                .standard(controllers, deployments, true).stream().map(Loss::of).toList();
    }

    /** The faults in an existing cluster. */
    public static List<Loss> there(List<String> controllers, List<String> deployments, StackFile file) {
        return Stream.concat(
                        of(controllers, deployments, file).stream(),
                        OwnFaults.podNetwork(controllers).stream().map(Loss::of))
                .toList();
    }

    /** The faults with those names or of those kinds; all of them if there are no names. */
    public static List<Loss> named(List<String> names, List<Loss> all) {
        return names.isEmpty()
                ? all
                : names.stream()
                        .flatMap(name -> named(name, all).stream())
                        .distinct()
                        .toList();
    }

    private static List<Loss> named(String name, List<Loss> all) {
        var found = all.stream()
                .filter(loss -> loss.name.equals(name) || loss.name.startsWith(name + "["))
                .toList();
        if (found.isEmpty()) {
            throw new Problem(
                    "unknown fault '" + name + "' for this stack",
                    Nearest.remedy(name, all.stream().map(Loss::name).toList()));
        }
        return found;
    }

    /** Refuses names, in the request or in its stack file, that are not default faults of the stack. */
    public static void demandKnown(OwnRequest request, OwnManifests manifests) {
        var file = request.file();
        new OwnFaults(file, manifests, false).checkExpectations(StackWorkloads.of(manifests, file.namespace()));
        named(request.losses(), of(manifests.controllers(), manifests.deployments(), file));
    }
}
