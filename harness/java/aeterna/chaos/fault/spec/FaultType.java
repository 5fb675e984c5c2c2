package aeterna.chaos.fault.spec;

import static aeterna.chaos.fault.spec.FaultParameter.CONTAINER;
import static aeterna.chaos.fault.spec.FaultParameter.COUNT;
import static aeterna.chaos.fault.spec.FaultParameter.CPU;
import static aeterna.chaos.fault.spec.FaultParameter.DELAY;
import static aeterna.chaos.fault.spec.FaultParameter.JITTER;
import static aeterna.chaos.fault.spec.FaultParameter.LEADER_IN;
import static aeterna.chaos.fault.spec.FaultParameter.LOSS;
import static aeterna.chaos.fault.spec.FaultParameter.MEMORY;
import static aeterna.chaos.fault.spec.FaultParameter.PATH;
import static aeterna.chaos.fault.spec.FaultParameter.PAUSE;
import static aeterna.chaos.fault.spec.FaultParameter.PROCESS;
import static aeterna.chaos.fault.spec.FaultParameter.RATE;
import static aeterna.chaos.fault.spec.FaultParameter.THREADS;
import static aeterna.chaos.fault.spec.FaultParameter.TIMEOUT;

import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/** The faults that an experiment in a stack file can name. */
public enum FaultType {
    KILL_POD_GRACEFULLY(FaultForm.PODS),
    KILL_POD_ABRUPTLY(FaultForm.PODS),
    KILL_CONTAINER(FaultForm.PODS, CONTAINER),
    FREEZE_POD(FaultForm.PODS),
    FREEZE_PROCESS(FaultForm.PODS, PROCESS),
    DNS_LOSS(FaultForm.PODS),
    FILL_VOLUME(FaultForm.PODS, PATH),
    STALL_DISK(FaultForm.PODS, PATH),
    LOSE_VOLUME(FaultForm.PODS),
    ISOLATE_POD(FaultForm.PODS),
    POD_LATENCY(FaultForm.PODS),
    POD_PACKET_LOSS(FaultForm.PODS),
    ROLL_OUT(FaultForm.WORKLOAD),
    DRAIN_NODE(FaultForm.NODES, TIMEOUT),
    EVICT_NODE(FaultForm.NODES, TIMEOUT),
    POWER_OFF_NODE(FaultForm.NODES),
    FREEZE_NODE(FaultForm.NODES),
    PAUSE_NODE(FaultForm.NODES),
    ISOLATE_NODE(FaultForm.NODES),
    STRESS_CPU(FaultForm.NODES, THREADS, CPU),
    STRESS_MEMORY(FaultForm.NODES, MEMORY),
    DRAIN_ZONE(FaultForm.ZONES, TIMEOUT),
    POWER_OFF_ZONE(FaultForm.ZONES),
    FREEZE_ZONE(FaultForm.ZONES),
    PAUSE_ZONE(FaultForm.ZONES),
    ISOLATE_ZONE(FaultForm.ZONES),
    POWER_CUT(FaultForm.ANY_TARGET),
    CONTROL_PLANE_OUTAGE(FaultForm.NONE),
    PARTITION(FaultForm.SIDES),
    PARTITION_ONE_WAY(FaultForm.SIDES),
    LATENCY(FaultForm.NODE_SIDES, DELAY, JITTER),
    PACKET_LOSS(FaultForm.NODE_SIDES, LOSS),
    BANDWIDTH(FaultForm.NODE_SIDES, RATE),
    PARTITION_LEADER(FaultForm.LEADER),
    PARTITION_MINORITY(FaultForm.GROUP, LEADER_IN),
    PARTITION_BRIDGE(FaultForm.GROUP, LEADER_IN),
    CUT_DEPENDENCY(FaultForm.DEPENDENCY),
    DELAY_DEPENDENCY(FaultForm.DEPENDENCY, DELAY),
    TOGETHER(FaultForm.COMBINATION),
    IN_SEQUENCE(FaultForm.COMBINATION, PAUSE),
    REPEATEDLY(FaultForm.REPETITION, COUNT, PAUSE),
    SCHEDULE(FaultForm.STEPS);

    private final FaultForm form;

    @SuppressWarnings("ImmutableEnumChecker") // List.of is immutable.
    private final List<FaultParameter> parameters;

    FaultType(FaultForm form, FaultParameter... parameters) {
        this.form = form;
        this.parameters = List.of(parameters);
    }

    /** The type with that key in a stack file. */
    public static Optional<FaultType> named(String key) {
        return Stream.of(values()).filter(type -> type.toString().equals(key)).findFirst();
    }

    /** The targets or parts that it takes. */
    public FaultForm form() {
        return form;
    }

    /** The parameters that it takes. */
    public List<FaultParameter> parameters() {
        return parameters;
    }

    /** Whether a stack file must give that parameter a value. */
    public boolean requires(FaultParameter parameter) {
        return parameter.required() && this != STALL_DISK;
    }

    /** The key in a stack file, such as {@code freeze-zone}. */
    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
}
