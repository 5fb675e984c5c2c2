package aeterna.chaos.fault;

import static aeterna.chaos.fault.FaultKind.Aim.CONTAINER;
import static aeterna.chaos.fault.FaultKind.Aim.DATA_POD;
import static aeterna.chaos.fault.FaultKind.Aim.NODE;
import static aeterna.chaos.fault.FaultKind.Aim.POD;
import static aeterna.chaos.fault.FaultKind.Aim.PROCESS;
import static aeterna.chaos.fault.FaultKind.Aim.SECOND_ZONE;
import static aeterna.chaos.fault.FaultKind.Aim.STATEFUL_POD;
import static aeterna.chaos.fault.FaultKind.Aim.VOLUME_PATH;
import static aeterna.chaos.fault.FaultKind.Aim.ZONE;

import aeterna.chaos.model.Degradation;
import aeterna.chaos.model.Nearest;
import aeterna.chaos.model.Problem;
import aeterna.chaos.model.Target;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.function.Function;

/** The catalogue of faults. Each entry has a description, a witness, and a default configuration that any stack can aim. */
public enum FaultKind {
    KILL_POD_GRACEFULLY(
            "Deletes a pod with its grace period.",
            "pods",
            SeenBy.POD_GONE,
            List.of(POD),
            aims -> KillPod.of(aims.pod()).gracefully()),
    KILL_POD_ABRUPTLY(
            "Kills a pod's processes without a grace period, and deletes the pod.",
            "pods",
            SeenBy.POD_GONE,
            List.of(POD),
            aims -> KillPod.of(aims.pod()).abruptly()),
    KILL_CONTAINER(
            "Kills one container of a pod. The kubelet restarts it.",
            "pods, container",
            "no process of the old container remains; restart counts of the other containers",
            List.of(POD, CONTAINER),
            aims -> KillContainer.of(aims.pod(), aims.container())),
    FREEZE_POD(
            "Stops all processes of a pod. Its connections stay open.",
            "pods",
            SeenBy.STOPPED,
            List.of(POD),
            aims -> FreezePod.of(aims.pod())),
    FREEZE_PROCESS(
            "Stops one program in a pod. The pod's other processes keep running.",
            "pods, process name",
            SeenBy.STOPPED,
            List.of(DATA_POD, PROCESS),
            aims -> FreezeProcess.of(aims.keeper(), aims.program())),
    DRAIN_NODE(
            "Cordons a node and evicts its pods, respecting PodDisruptionBudgets.",
            "nodes, timeout",
            SeenBy.DRAINED,
            List.of(NODE),
            aims -> DrainNode.of(aims.node(), SeenBy.DEADLINE)),
    DRAIN_ZONE(
            "Drains every node of a zone.",
            "zone, timeout",
            SeenBy.DRAINED,
            List.of(ZONE),
            aims -> DrainNode.of(aims.zone(), SeenBy.DEADLINE)),
    POWER_OFF_NODE(
            "Powers off a node without a shutdown.",
            "nodes",
            SeenBy.NO_PROCESS,
            List.of(NODE),
            aims -> PowerOffNode.of(aims.node())),
    POWER_OFF_ZONE(
            "Powers off every node of a zone.",
            "zone",
            SeenBy.NO_PROCESS,
            List.of(ZONE),
            aims -> PowerOffNode.of(aims.zone())),
    POWER_CUT(
            "Powers off a pod's node, whose volumes lose all unsynced writes.",
            "pods, nodes or zones",
            SeenBy.CANARIES,
            List.of(STATEFUL_POD),
            aims -> PowerCut.of(aims.keeper())),
    FREEZE_NODE(
            "Stops all processes of a node. Its kernel still answers on the network.",
            "nodes",
            SeenBy.STOPPED,
            List.of(NODE),
            aims -> FreezeNode.of(aims.node())),
    FREEZE_ZONE(
            "Freezes every node of a zone.", "zone", SeenBy.STOPPED, List.of(ZONE), aims -> FreezeNode.of(aims.zone())),
    PAUSE_NODE(
            "Stops all processes of a node and drops its traffic, like a suspended virtual machine.",
            "nodes",
            SeenBy.PAUSED,
            List.of(NODE),
            aims -> PauseNode.of(aims.node())),
    PAUSE_ZONE("Pauses every node of a zone.", "zone", SeenBy.PAUSED, List.of(ZONE), aims -> PauseNode.of(aims.zone())),
    ISOLATE_NODE(
            "Disconnects a node from the network. Its processes keep running.",
            "nodes",
            SeenBy.MATRIX,
            List.of(NODE),
            aims -> IsolateNode.of(aims.node())),
    ISOLATE_ZONE(
            "Disconnects the nodes of a zone from the rest of the cluster.",
            "zone",
            SeenBy.MATRIX,
            List.of(ZONE),
            aims -> IsolateNode.of(aims.zone())),
    PARTITION(
            "Drops all packets between two zones.",
            "two sides",
            SeenBy.MATRIX,
            List.of(ZONE, SECOND_ZONE),
            aims -> Partition.between(aims.zone(), aims.otherZone())),
    PARTITION_ONE_WAY(
            "Drops the packets from one zone to another, in that direction only.",
            "sender, receiver",
            SeenBy.MATRIX + "; which kernels drop packets",
            List.of(ZONE, SECOND_ZONE),
            aims -> Partition.from(aims.zone(), aims.otherZone())),
    LATENCY(
            "Delays the packets between two zones by 50 ms.",
            "two sides, latency, jitter",
            "connection times, measured from inside the nodes",
            List.of(ZONE, SECOND_ZONE),
            aims -> DegradeNetwork.between(aims.zone(), aims.otherZone(), Degradation.latency(Duration.ofMillis(50)))),
    /** Named {@code packet-loss} on the command line. */
    LOSS(
            "Drops 10% of the packets between two zones.",
            "two sides, percent",
            SeenBy.COUNTERS,
            List.of(ZONE, SECOND_ZONE),
            aims -> DegradeNetwork.between(aims.zone(), aims.otherZone(), Degradation.loss(10))),
    BANDWIDTH(
            "Limits the bandwidth between two zones to 512 kbit/s.",
            "two sides, kbit/s",
            SeenBy.COUNTERS,
            List.of(ZONE, SECOND_ZONE),
            aims -> DegradeNetwork.between(aims.zone(), aims.otherZone(), Degradation.bandwidth(512))),
    DNS_LOSS(
            "Drops the DNS queries of a pod.",
            "pods",
            "DNS queries sent from inside the pods",
            List.of(POD),
            aims -> DnsLoss.of(aims.pod())),
    FILL_VOLUME(
            "Fills a pod's volume until no space is left.",
            "pods, mount path",
            "the free space that the file system reports",
            List.of(DATA_POD, VOLUME_PATH),
            aims -> FillVolume.of(aims.keeper(), aims.volume())),
    STALL_DISK(
            "Blocks all writes to a pod's volume.",
            "pods, mount path",
            SeenBy.BLOCKED,
            List.of(STATEFUL_POD),
            aims -> StallDisk.of(aims.keeper())),
    STRESS_CPU(
            "Limits a node to 200 millicores and runs two busy threads on it.",
            "nodes, threads, millicores",
            "the time that threads waited for a CPU, as the kernel reports it",
            List.of(NODE),
            aims -> StressCpu.of(aims.node(), 2, 200)),
    STRESS_MEMORY(
            "Allocates 256 MiB of memory on a node.",
            "nodes, MiB",
            "the node's memory usage, as the kernel reports it",
            List.of(NODE),
            aims -> StressMemory.of(aims.node(), 256)),
    CONTROL_PLANE_OUTAGE(
            "Makes the Kubernetes API server unreachable from the worker nodes.",
            "",
            "connection tests from the nodes to the API server and to other ports of its host",
            List.of(),
            aims -> ControlPlaneOutage.ofTheApi()),
    LOSE_VOLUME(
            "Deletes a pod together with its PersistentVolumeClaim.",
            "pods",
            "the claim's UID is gone; " + SeenBy.POD_GONE,
            List.of(DATA_POD),
            aims -> LoseVolume.of(aims.keeper())),
    TOGETHER(
            "Injects several faults at once: freezes a pod and isolates a zone.",
            "faults",
            "the witness of each fault",
            List.of(POD, ZONE),
            aims -> Together.of(FreezePod.of(aims.pod()), IsolateNode.of(aims.zone()))),
    IN_SEQUENCE(
            "Injects several faults in order: kills a pod, and freezes a zone 1 s later.",
            "pause, faults",
            "the witness of each fault",
            List.of(POD, ZONE),
            aims -> Together.inSequence(
                    Duration.ofSeconds(1), KillPod.of(aims.pod()).abruptly(), FreezeNode.of(aims.zone()))),
    REPEATEDLY(
            "Repeats a fault: kills a pod three times, with pauses of 5 s.",
            "fault, count, pause",
            "the witness of the fault, for each repetition",
            List.of(POD),
            aims -> Repeatedly.of(KillPod.of(aims.pod()).abruptly(), 3, Duration.ofSeconds(5)));

    /** A fault of the first release that never had an effect. Lists of faults may still name it. */
    public static final String REMOVED = "skew-clock";

    private static final String PACKET_LOSS = "packet-loss";

    private final String description;
    private final String parameters;
    private final String witness;

    // Both are immutable, but their types do not say so.
    @SuppressWarnings("ImmutableEnumChecker")
    private final List<Aim> aims;

    @SuppressWarnings("ImmutableEnumChecker")
    private final Function<Aims, Fault> example;

    FaultKind(String description, String parameters, String witness, List<Aim> aims, Function<Aims, Fault> example) {
        this.description = description;
        this.parameters = parameters;
        this.witness = witness;
        this.aims = aims;
        this.example = example;
    }

    /** A type of target that a stack must supply for a fault. */
    public enum Aim {
        POD("a pod"),
        DATA_POD("a pod with a PersistentVolumeClaim"),
        STATEFUL_POD("a pod of a StatefulSet or an operator"),
        NODE("a node"),
        ZONE("a zone"),
        SECOND_ZONE("a second zone"),
        CONTAINER("a container name"),
        VOLUME_PATH("the mount path of a volume"),
        PROCESS("a process name");

        private final String label;

        Aim(String label) {
            this.label = label;
        }

        @Override
        public String toString() {
            return label;
        }
    }

    /**
     * The targets that a stack supplies. A fault uses only those in {@link FaultKind#aims()}.
     *
     * @param pod one or more pods
     * @param keeper a pod that stores data in a PersistentVolumeClaim
     * @param node one or more worker nodes
     * @param zone a zone
     * @param otherZone a second zone
     * @param container the name of a container in {@code pod}
     * @param volume the mount path of a volume of {@code keeper}
     * @param program the name of one of the processes of {@code keeper}
     */
    public record Aims(
            Target pod,
            Target keeper,
            Target node,
            Target zone,
            Target otherZone,
            String container,
            String volume,
            String program) {
        /** No targets. A fault aimed at them can report what it requires, but cannot be injected. */
        public static Aims none() {
            return around(missing(POD), missing(NODE), missing(ZONE));
        }

        /** Only a pod, which is also the keeper, a node and a zone. */
        public static Aims around(Target pod, Target node, Target zone) {
            return new Aims(pod, pod, node, zone, missing(SECOND_ZONE), "", "", "");
        }

        /** A copy with two zones, for faults on the network between them. */
        public Aims between(Target first, Target second) {
            return new Aims(pod, keeper, node, first, second, container, volume, program);
        }

        private static Target missing(Aim aim) {
            return chance -> {
                throw new IllegalStateException("the stack did not supply " + aim);
            };
        }
    }

    /** A rolling update of the workload that owns the pods. It is not in the catalogue, because nothing fails. */
    public static OneShotFault rollOut(Target pods) {
        return RollOut.of(pods);
    }

    /** Evicts the pods of a node without cordoning it, for existing clusters, whose nodes must not be changed. */
    public static OneShotFault evictNode(Target nodes) {
        return new EvictNode(nodes, SeenBy.DEADLINE);
    }

    /** Isolates pods from the network, for clusters whose nodes the harness cannot access. */
    public static HeldFault isolatePod(Target pods) {
        return new IsolatePod(pods);
    }

    /** {@link #LATENCY} for single pods: delays the packets that they send. */
    public static HeldFault latePod(Target pods) {
        return new DegradePod(pods, Degradation.LATE_POD);
    }

    /** {@link #LOSS} for single pods: drops some of the packets that they send. */
    public static HeldFault lossyPod(Target pods) {
        return new DegradePod(pods, Degradation.LOSSY_POD);
    }

    /**
     * The faults with these names, or all faults if the text is blank.
     *
     * @param names separated by commas
     * @throws Problem if a name is unknown
     */
    public static List<FaultKind> named(String names) {
        if (names.isBlank()) {
            return List.of(values());
        }
        var kinds = Arrays.stream(names.split(","))
                .map(String::strip)
                .filter(name -> !name.equalsIgnoreCase(REMOVED))
                .map(FaultKind::one)
                .toList();
        if (kinds.isEmpty()) {
            throw new Problem(
                    "the fault " + REMOVED + " is not available: nodes that run in containers share the host's clock",
                    "Choose another fault from `./chaos list faults`.");
        }
        return kinds;
    }

    private static FaultKind one(String name) {
        var current = currentName(name.toLowerCase(Locale.ROOT));
        return Arrays.stream(values())
                .filter(kind -> kind.toString().equals(current))
                .findFirst()
                .orElseThrow(() -> new Problem(
                        "unknown fault '" + name + "'",
                        Nearest.remedy(
                                name,
                                Arrays.stream(values()).map(FaultKind::toString).toList())));
    }

    /** The name that commands show, for either spelling: {@code packet-loss[web]} for {@code loss[web]}. */
    public static String currentName(String name) {
        return name.replaceFirst("^loss(?=\\[|$)", PACKET_LOSS);
    }

    /** The name that histories and baselines store, for either spelling: {@code loss[web]} for {@code packet-loss[web]}. */
    public static String storedName(String name) {
        return name.replaceFirst("^" + PACKET_LOSS + "(?=\\[|$)", "loss");
    }

    /** The name on the command line, such as {@code freeze-zone}. */
    @Override
    public String toString() {
        return currentName(name().toLowerCase(Locale.ROOT).replace('_', '-'));
    }

    /** What the fault does when it is run by name, in full sentences. */
    public String description() {
        return description;
    }

    /** The parameters that a scenario can set, separated by commas; empty if there are none. */
    public String parameters() {
        return parameters;
    }

    /** The evidence that the fault took effect on its targets and nowhere else. */
    public String witness() {
        return witness;
    }

    /** The targets that the fault needs. */
    public List<Aim> aims() {
        return aims;
    }

    /** The fault with its default parameters: a {@link HeldFault} or a {@link OneShotFault}. */
    public Fault on(Aims targets) {
        return example.apply(targets);
    }
}
