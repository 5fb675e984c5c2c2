package aeterna.chaos.plan;

import aeterna.chaos.cluster.Testbed;
import aeterna.chaos.fault.spec.FaultSpec;
import aeterna.chaos.fault.spec.TargetSpec;
import aeterna.chaos.model.Hold;
import aeterna.chaos.model.Topology;
import aeterna.chaos.run.Experiment;
import aeterna.chaos.stack.ComponentStack;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/** The faults that one stack can aim, and how it is tested with them. {@link FaultSelection} chooses among them by name. */
public interface StackFaults {
    /** The usual duration of one experiment. */
    Duration USUALLY = Duration.ofSeconds(75);

    /**
     * How a run proceeds through the faults.
     *
     * @param prefix the part of each experiment's name before the dot
     * @param topology the topology that the experiments need; empty for any
     * @param repairsBetween whether the stack is repaired before each experiment, instead of only before the first
     * @param recordsUnsupported whether a fault that the testbed cannot inject is recorded as not applicable. Otherwise it is left out,
     *     or refused if it was named
     */
    record Procedure(String prefix, String topology, boolean repairsBetween, boolean recordsUnsupported) {}

    /** How a run proceeds through the faults. */
    Procedure procedure();

    /** The faults on a testbed of that topology; empty if they depend on workloads that only the cluster knows. */
    Optional<List<AimedFault>> planned(Topology topology);

    /** The faults on a running testbed or an existing cluster, including those that it lacks a capability for. */
    List<AimedFault> on(Testbed testbed);

    /** The experiments that the stack defines itself. They are known before anything is deployed, and are among its faults. */
    default List<AimedFault> declared() {
        return List.of();
    }

    /**
     * The selected faults as they run on the deployed stack, where one may stand for several.
     *
     * @throws aeterna.chaos.model.Problem if the stack lacks a target that it declares
     */
    default List<AimedFault> resolve(List<AimedFault> selected, Supplier<ComponentStack> stack) {
        return selected;
    }

    /** The experiment that injects the fault into the deployed stack. */
    Experiment experiment(AimedFault fault, ComponentStack stack);

    /** The experiment that {@code --experiments} makes of an entry that has only this fault. */
    Experiment experiment(String name, FaultSpec fault, ComponentStack stack);

    /** The groups and workloads of the deployed stack that are meant to survive faults. The stack must be steady. */
    List<PodGroup> groups(ComponentStack stack);

    /** The experiment's name in histories, baselines and {@code summary.json}. */
    default String experimentName(AimedFault fault) {
        return procedure().prefix() + "." + fault.storedName();
    }

    /** The usual duration of each fault's experiment, by the experiment's name. */
    default Map<String, Duration> durations(List<AimedFault> faults) {
        return faults.stream().collect(Collectors.toMap(this::experimentName, fault -> USUALLY, (one, same) -> one));
    }

    /** How long the fault stays in place, if its experiment says so. */
    default Optional<Hold> hold(AimedFault fault) {
        return Optional.empty();
    }

    /** A closer estimate than {@link #USUALLY}, for the order of a gate's trials. Nodes take longer to return than pods. */
    default Duration estimate(AimedFault fault) {
        var podsOnly = fault.spec().allTargets().allMatch(target -> target.level() == TargetSpec.TargetLevel.POD);
        return Duration.ofSeconds(podsOnly ? 45 : 90)
                .plus(hold(fault).map(Hold::minimum).orElse(Duration.ZERO));
    }

    /** For each client, one line on what a safety-only schedule checks of its data, and why not more. */
    List<String> dataCoverage();

    /** The groups that are known to hold no data that is checked. A safety search spends little time on them. */
    default Set<String> uncheckedGroups() {
        return Set.of();
    }
}
