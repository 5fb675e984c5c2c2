package aeterna.chaos.plan;

import aeterna.chaos.extension.Key;
import aeterna.chaos.fault.Targets;
import aeterna.chaos.fault.catalog.FaultBuilder;
import aeterna.chaos.fault.catalog.FaultCatalog;
import aeterna.chaos.fault.catalog.FaultDescriptor;
import aeterna.chaos.fault.spec.FaultForm;
import aeterna.chaos.fault.spec.FaultSpec;
import aeterna.chaos.fault.spec.TargetSpec;
import aeterna.chaos.fault.spec.TargetSpec.TargetLevel;
import aeterna.chaos.fault.spec.TargetSpec.TargetRole;
import aeterna.chaos.model.Target;
import aeterna.chaos.stack.ComponentStack;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Generates the faults that run without an entry under {@code experiments}.
 *
 * @param pod the target of pod faults; its group is the target of faults on groups
 * @param values the values of required parameters, by key
 */
public record DefaultTargets(TargetSpec pod, TargetSpec node, TargetSpec zone, Map<String, String> values) {
    /** Any pod of the stack: an empty selector matches all of them. */
    public static final TargetSpec ANY_POD = TargetSpec.pod(TargetRole.LABEL, "");

    /** The sides of network faults are fixed, because two random zones could be the same. */
    public static final TargetSpec LAST_ZONE = TargetSpec.zone("(last)");

    private static final TargetSpec FIRST_ZONE = TargetSpec.zone("(first)");

    /** A pod, with its node and its zone. */
    public static DefaultTargets around(TargetSpec pod) {
        return new DefaultTargets(pod, pod.at(TargetLevel.NODE), pod.at(TargetLevel.ZONE), Map.of());
    }

    /** The keys of the fault that only an experiment can supply. */
    public List<String> missing(FaultDescriptor fault) {
        var form = fault.targets();
        var open = form == FaultForm.DEPENDENCY
                || (form.roles().isEmpty() && parts(fault.name()).isEmpty());
        return Stream.concat(
                        form.keys().stream().filter(key -> open),
                        required(fault).filter(key -> !values.containsKey(key)))
                .toList();
    }

    private static Stream<String> required(FaultDescriptor fault) {
        return fault.parameters().stream().filter(Key::isRequired).map(Key::name);
    }

    /** The default form of a fault that has no {@link #missing} keys. */
    public FaultSpec spec(String type) {
        var fault = FaultCatalog.descriptor(type);
        List<TargetSpec> targets = switch (fault.targets()) {
            case PODS, ANY_TARGET -> List.of(pod);
            case WORKLOAD -> List.of(pod.as(pod.role()));
            case NODES -> List.of(node);
            case ZONES -> List.of(zone);
            case LEADER -> List.of(pod.as(TargetRole.LEADER));
            case GROUP -> List.of(pod.as(TargetRole.MEMBERS));
            case SIDES, NODE_SIDES, DEPENDENCY -> List.of(LAST_ZONE, FIRST_ZONE);
            case NONE, COMBINATION, REPETITION, STEPS -> List.of();
        };
        var parameters = type.equals("in-sequence")
                ? Map.of("pause", "1s")
                : required(fault).collect(Collectors.toMap(key -> key, values::get));
        return new FaultSpec(type, fault.targets(), targets, parameters, parts(type));
    }

    private List<FaultSpec> parts(String type) {
        return switch (type) {
            case "together" -> List.of(spec("freeze-pod"), spec("isolate-zone"));
            case "in-sequence" -> List.of(spec("kill-pod-abruptly"), spec("freeze-zone"));
            case "repeatedly" -> List.of(spec("kill-pod-abruptly"));
            default -> List.of();
        };
    }

    /** Resolves default targets. Unlike an experiment's target, a node or zone is found by first picking a pod. */
    public static FaultBuilder builder(ComponentStack stack, Function<TargetSpec, Target> pods) {
        var places = Targets.on(stack.settings().testbed());
        var zones = places.testbed().topology().zones();
        return new FaultBuilder(target -> switch (target.level()) {
            case POD -> pods.apply(target);
            case NODE -> places.nodeOf(pods.apply(target));
            case ZONE ->
                target.role().isPlace()
                        ? places.zone((target.equals(LAST_ZONE) ? zones.last() : zones.first()).name())
                        : places.zoneOf(pods.apply(target));
        });
    }
}
