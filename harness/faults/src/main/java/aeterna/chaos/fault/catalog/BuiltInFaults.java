package aeterna.chaos.fault.catalog;

import static aeterna.chaos.fault.catalog.BuiltInFault.fault;

import aeterna.chaos.extension.Key;
import aeterna.chaos.extension.ValueType;
import aeterna.chaos.fault.ControlPlaneOutage;
import aeterna.chaos.fault.DegradeNetwork;
import aeterna.chaos.fault.DegradePod;
import aeterna.chaos.fault.DependencyFault;
import aeterna.chaos.fault.DnsLoss;
import aeterna.chaos.fault.DrainNode;
import aeterna.chaos.fault.EvictNode;
import aeterna.chaos.fault.FailPod;
import aeterna.chaos.fault.Fault;
import aeterna.chaos.fault.FillVolume;
import aeterna.chaos.fault.FreezeNode;
import aeterna.chaos.fault.FreezePod;
import aeterna.chaos.fault.FreezeProcess;
import aeterna.chaos.fault.HeldFault;
import aeterna.chaos.fault.IsolateNode;
import aeterna.chaos.fault.IsolatePod;
import aeterna.chaos.fault.JointRollOut;
import aeterna.chaos.fault.KillContainer;
import aeterna.chaos.fault.KillPod;
import aeterna.chaos.fault.LoseVolume;
import aeterna.chaos.fault.OneShotFault;
import aeterna.chaos.fault.Partition;
import aeterna.chaos.fault.PauseNode;
import aeterna.chaos.fault.PodPartition;
import aeterna.chaos.fault.PowerCut;
import aeterna.chaos.fault.PowerOffNode;
import aeterna.chaos.fault.Repeatedly;
import aeterna.chaos.fault.RollOut;
import aeterna.chaos.fault.SkewPodClock;
import aeterna.chaos.fault.SlowDisk;
import aeterna.chaos.fault.StallDisk;
import aeterna.chaos.fault.StopKubelet;
import aeterna.chaos.fault.StressContainerCpu;
import aeterna.chaos.fault.StressContainerMemory;
import aeterna.chaos.fault.StressCpu;
import aeterna.chaos.fault.StressMemory;
import aeterna.chaos.fault.Together;
import aeterna.chaos.fault.UpgradeNodes;
import aeterna.chaos.fault.catalog.FaultDescriptor.Effect;
import aeterna.chaos.fault.parts.PodTraffic.Peers;
import aeterna.chaos.fault.spec.FaultForm;
import aeterna.chaos.fault.spec.StepSpec;
import aeterna.chaos.fault.spec.TargetSpec.TargetLevel;
import aeterna.chaos.fault.spec.TargetSpec.TargetRole;
import aeterna.chaos.model.Degradation;
import aeterna.chaos.model.Problem;
import aeterna.chaos.time.DurationText;
import java.math.BigDecimal;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The descriptors of the built-in faults. A new fault needs its class and one entry here. */
final class BuiltInFaults {
    private static final String POD_GONE = "the pod's UID is gone, and its node runs none of its processes";
    private static final String STOPPED = "the host kernel reports every targeted process as stopped";
    private static final String POWER_LOST = "the host kernel lists no process of the targeted nodes;"
            + " after the boot, each volume has its synced canary and not its unsynced one";
    private static final String DRAINED = "the nodes are cordoned and run no process of an evictable pod";
    private static final String ROUTES = "connection tests fail only where intended";
    private static final String PAUSED = STOPPED + "; " + ROUTES;
    private static final String COUNTERS = "the packet counters of the nodes' kernels";
    private static final String PARTS = "the witness of each fault";

    private static final Pattern QUANTITY = Pattern.compile("([0-9]{1,7}(?:\\.[0-9]{1,3})?) ?([A-Za-z%/]*)");
    private static final ValueType<String> NAME = ValueType.text().where(text -> !text.isBlank(), "Specify a name.");
    private static final ValueType<String> MOUNT =
            ValueType.text().where(text -> text.startsWith("/"), "Specify the volume's mount path, such as /data.");

    private static final Key<String> CONTAINER = Key.required("container", NAME, "The container's name.");
    private static final Key<String> PROCESS = Key.required("process", NAME, "The process name, as `ps` shows it.");
    private static final Key<String> PATH = Key.required("path", MOUNT, "The volume's mount path.");
    private static final Key<String> OPTIONAL_PATH =
            Key.optional("path", MOUNT, "The volume's mount path, if the pod has several.");
    private static final Key<Duration> TIMEOUT = duration("timeout", "2m", "How long evictions may take.");
    private static final Key<Duration> DELAY = duration("delay", "50ms", "The delay each way, at most 10 s.");
    private static final Key<Duration> REPLY_DELAY = duration("delay", "50ms", "The delay, from 20 ms to 3 s.");
    private static final Key<Duration> PAUSE = duration("pause", "5s", "The time between injections.");
    private static final Key<Duration> CORDONED = duration("pause", "5s", "How long each drained node stays cordoned.");
    private static final Key<Duration> JITTER =
            Key.optional("jitter", StepSpec.DURATION_OR_ZERO, "The variation of the delay; a tenth of it by default.");
    private static final Key<Integer> THREADS = Key.optional(
                    "threads", ValueType.integer(1, 64), "The busy threads, from 1 to 64.")
            .withDefault("2");
    private static final Key<Integer> COUNT = Key.optional(
                    "count", ValueType.integer(2, 100), "The injections, from 2 to 100.")
            .withDefault("3");
    private static final Key<Double> LOSS = loss("10%");
    private static final Key<Double> POD_LOSS = loss("30%");
    private static final Key<Duration> POD_DELAY = duration("delay", "100ms", "The delay, at most 10 s.");
    private static final Key<Duration> POD_JITTER = Key.optional(
                    "jitter", StepSpec.DURATION_OR_ZERO, "The variation of the delay.")
            .withDefault("0ms");
    private static final Key<Peers> PEERS = Key.optional(
                    "peers",
                    ValueType.oneOf("all", "api-server").map(word -> word.equals("all") ? Peers.ALL : Peers.API_SERVER),
                    "`all` or `api-server`.")
            .withDefault("all");
    private static final Key<String> STRESSED =
            Key.optional("container", NAME, "The container's name; all containers by default.");
    private static final Key<Integer> LOAD = Key.optional(
                    "load",
                    quantity("load", "80%", Map.of("%", 1))
                            .where(load -> load % 1 == 0 && load <= 100, "Write a whole percentage from 1% to 100%.")
                            .map(Double::intValue),
                    "How much of its time each thread is busy.")
            .withDefault("100%");
    private static final Key<Duration> WRITE_DELAY =
            duration("delay", "200ms", "The longest wait of a write, from 50 ms to 2 s.");
    private static final Key<Duration> OFFSET = Key.optional(
                    "offset",
                    ValueType.quantity()
                            .map(text -> text.startsWith("-")
                                    ? DurationText.parse(text.substring(1)).negated()
                                    : DurationText.parse(text.replaceFirst("^\\+", ""))),
                    "How far the clock is ahead, or behind with a minus sign.")
            .withDefault("10m");
    private static final Key<Integer> CPU =
            whole("cpu", "200m", Map.of("m", 1, "", 1000), "The node's CPU limit, from 50m to 64.");
    private static final Key<Integer> MEMORY = memory("64Mi");
    private static final Key<Integer> CONTAINER_MEMORY = memory("8Mi");
    private static final Key<Integer> RATE = whole(
            "rate",
            "512kbit",
            Map.of("kbit", 1, "kbit/s", 1, "Mbit", 1000, "Mbit/s", 1000),
            "The bandwidth of each node, in kbit or Mbit; at least 8kbit.");
    private static final Key<Boolean> SAFETY_ONLY = Key.optional(
                    "safetyOnly", ValueType.flag(), "Judge only the safety promises, and no time limit.")
            .withDefault("false");
    private static final Key<Boolean> IN_FLIGHT = Key.optional(
                    "inFlight", ValueType.flag(), "The pods first receive requests without answering them.")
            .withDefault("false");
    private static final Key<String> LEADER_SIDE = leaderKey("minority", "majority");
    private static final Key<String> LEADER_PLACE = leaderKey("side", "bridge");

    /** What {@code --faults} runs, in this order. Baselines depend on this list. */
    static final List<FaultDescriptor> STANDARD = List.of(
            fault(
                            "kill-pod-gracefully",
                            FaultForm.PODS,
                            "Deletes a pod with its grace period.",
                            POD_GONE,
                            args -> KillPod.of(args.target()).gracefully())
                    .explored(Effect.KILLS),
            fault(
                            "kill-pod-abruptly",
                            FaultForm.PODS,
                            "Kills a pod's processes without a grace period, and deletes the pod.",
                            POD_GONE,
                            args -> KillPod.of(args.target()).abruptly())
                    .explored(Effect.KILLS),
            fault(
                    "kill-container",
                    FaultForm.PODS,
                    "Kills one container of a pod. The kubelet restarts it.",
                    "no process of the old container remains; restart counts of the other containers",
                    args -> KillContainer.of(args.target(), args.get(CONTAINER)),
                    CONTAINER),
            fault(
                            "freeze-pod",
                            FaultForm.PODS,
                            "Stops all processes of a pod. Its connections stay open.",
                            STOPPED,
                            args -> FreezePod.of(args.target()))
                    .explored(Effect.STOPS),
            fault(
                    "freeze-process",
                    FaultForm.PODS,
                    "Stops one program in a pod. The pod's other processes keep running.",
                    STOPPED,
                    args -> FreezeProcess.of(args.target(), args.get(PROCESS)),
                    PROCESS),
            fault(
                    "drain-node",
                    FaultForm.NODES,
                    "Cordons a node and evicts its pods, respecting PodDisruptionBudgets.",
                    DRAINED,
                    args -> DrainNode.of(args.target(), args.get(TIMEOUT)),
                    TIMEOUT),
            fault(
                    "drain-zone",
                    FaultForm.ZONES,
                    "Drains every node of a zone.",
                    DRAINED,
                    args -> DrainNode.of(args.target(), args.get(TIMEOUT)),
                    TIMEOUT),
            fault(
                            "power-off-node",
                            FaultForm.NODES,
                            "Powers off a node without a shutdown. Its volumes lose all unsynced writes.",
                            POWER_LOST,
                            BuiltInFaults::powerOff,
                            IN_FLIGHT)
                    .explored(Effect.STOPS),
            fault(
                            "power-off-zone",
                            FaultForm.ZONES,
                            "Powers off every node of a zone. Their volumes lose all unsynced writes.",
                            POWER_LOST,
                            BuiltInFaults::powerOff,
                            IN_FLIGHT)
                    .explored(Effect.STOPS),
            fault(
                            "power-cut",
                            FaultForm.ANY_TARGET,
                            "As power-off-node, but not applicable to a target without a volume.",
                            POWER_LOST,
                            args -> PowerCut.of(args.target()))
                    .onVolume()
                    .explored(Effect.STOPS),
            fault(
                            "freeze-node",
                            FaultForm.NODES,
                            "Stops all processes of a node. Its kernel still answers on the network.",
                            STOPPED,
                            args -> FreezeNode.of(args.target()))
                    .explored(Effect.STOPS),
            fault(
                            "freeze-zone",
                            FaultForm.ZONES,
                            "Freezes every node of a zone.",
                            STOPPED,
                            args -> FreezeNode.of(args.target()))
                    .explored(Effect.STOPS),
            fault(
                    "pause-node",
                    FaultForm.NODES,
                    "Stops all processes of a node and drops its traffic, like a suspended virtual machine.",
                    PAUSED,
                    args -> PauseNode.of(args.target())),
            fault(
                    "pause-zone",
                    FaultForm.ZONES,
                    "Pauses every node of a zone.",
                    PAUSED,
                    args -> PauseNode.of(args.target())),
            fault(
                            "isolate-node",
                            FaultForm.NODES,
                            "Disconnects a node from the network. Its processes keep running.",
                            ROUTES,
                            args -> IsolateNode.of(args.target()))
                    .explored(Effect.STOPS),
            fault(
                            "isolate-zone",
                            FaultForm.ZONES,
                            "Disconnects the nodes of a zone from the rest of the cluster.",
                            ROUTES,
                            args -> IsolateNode.of(args.target()))
                    .explored(Effect.STOPS),
            fault(
                            "partition",
                            FaultForm.SIDES,
                            "Drops all packets between two sides.",
                            ROUTES,
                            BuiltInFaults::partition)
                    .explored(Effect.IMPAIRS),
            fault(
                    "partition-one-way",
                    FaultForm.SIDES,
                    "Drops the packets from one side to another, in that direction only.",
                    ROUTES + "; which kernels drop packets",
                    args -> betweenPods(args)
                            ? PodPartition.from(args.target(), args.to())
                            : Partition.from(args.target(), args.to())),
            fault(
                            "latency",
                            FaultForm.SIDES,
                            "Delays the packets between nodes, zones or pods.",
                            "connection times, measured from inside the nodes or pods",
                            BuiltInFaults::latency,
                            DELAY,
                            JITTER)
                    .explored(Effect.IMPAIRS),
            fault(
                            "packet-loss",
                            FaultForm.SIDES,
                            "Drops some of the packets between nodes, zones or pods.",
                            COUNTERS,
                            args -> degrade(args, Degradation.loss(args.get(LOSS))),
                            LOSS)
                    .alias("loss")
                    .explored(Effect.IMPAIRS),
            fault(
                    "bandwidth",
                    FaultForm.NODE_SIDES,
                    "Limits the bandwidth between nodes or zones.",
                    COUNTERS,
                    args -> degrade(args, Degradation.bandwidth(args.get(RATE))),
                    RATE),
            fault(
                            "dns-loss",
                            FaultForm.PODS,
                            "Drops the DNS queries of a pod.",
                            "DNS queries sent from inside the pods",
                            args -> DnsLoss.of(args.target()))
                    .explored(Effect.IMPAIRS),
            fault(
                            "fill-volume",
                            FaultForm.PODS,
                            "Fills a pod's volume until no space is left.",
                            "the free space that the file system reports",
                            args -> FillVolume.of(args.target(), args.get(PATH)),
                            PATH)
                    .onVolume()
                    .explored(Effect.IMPAIRS),
            fault(
                            "stall-disk",
                            FaultForm.PODS,
                            "Blocks all writes to a pod's volume.",
                            "a write blocks on the volume, and on no other",
                            args -> args.find(OPTIONAL_PATH)
                                    .map(path -> StallDisk.of(args.target(), path))
                                    .orElseGet(() -> StallDisk.of(args.target())),
                            OPTIONAL_PATH)
                    .onVolume()
                    .explored(Effect.IMPAIRS),
            fault(
                    "stress-cpu",
                    FaultForm.NODES,
                    "Limits a node's CPU and runs busy threads on it.",
                    "the time that threads waited for a CPU, as the kernel reports it",
                    args -> StressCpu.of(args.target(), args.get(THREADS), args.get(CPU)),
                    THREADS,
                    CPU),
            fault(
                    "stress-memory",
                    FaultForm.NODES,
                    "Allocates memory on a node, outside every container's limit.",
                    "the node's memory usage, as the kernel reports it",
                    args -> StressMemory.of(args.target(), args.get(MEMORY)),
                    MEMORY),
            fault(
                            "control-plane-outage",
                            FaultForm.NONE,
                            "Makes the Kubernetes API server unreachable from the worker nodes.",
                            "connection tests from the nodes to the API server and to other ports of its host",
                            args -> ControlPlaneOutage.ofTheApi())
                    .explored(Effect.STOPS),
            fault(
                            "lose-volume",
                            FaultForm.PODS,
                            "Deletes a pod together with its PersistentVolumeClaim.",
                            "the claim's UID is gone; " + POD_GONE,
                            args -> LoseVolume.of(args.target()))
                    .onVolume()
                    .explored(Effect.KILLS),
            fault("together", FaultForm.COMBINATION, "Injects several faults at once.", PARTS, BuiltInFaults::together),
            fault(
                    "in-sequence",
                    FaultForm.COMBINATION,
                    "Injects several faults in order.",
                    PARTS,
                    BuiltInFaults::inSequence,
                    PAUSE),
            fault(
                    "repeatedly",
                    FaultForm.REPETITION,
                    "Repeats a fault that has no duration.",
                    PARTS,
                    BuiltInFaults::repeatedly,
                    COUNT,
                    PAUSE));

    private static final List<FaultDescriptor> OTHERS = List.of(
            fault(
                    "roll-out",
                    FaultForm.WORKLOAD,
                    "Restarts a Deployment, StatefulSet or DaemonSet, like `kubectl rollout restart`.",
                    "no process of the old revision remains",
                    args -> RollOut.of(args.target())),
            fault(
                    "evict-node",
                    FaultForm.NODES,
                    "Evicts the pods of a node without cordoning it.",
                    "the pods' UIDs are gone",
                    args -> EvictNode.of(args.target(), args.get(TIMEOUT)),
                    TIMEOUT),
            fault(
                            "isolate-pod",
                            FaultForm.PODS,
                            "Drops all packets between a pod and its peers.",
                            ROUTES,
                            args -> IsolatePod.of(args.target(), args.get(PEERS)),
                            PEERS)
                    .explored(Effect.STOPS),
            fault(
                            "pod-latency",
                            FaultForm.PODS,
                            "Delays the packets that a pod sends to its peers.",
                            "connection times; on a testbed also " + COUNTERS,
                            args -> DegradePod.of(
                                    args.target(),
                                    new Degradation(args.get(POD_DELAY), args.get(POD_JITTER), 0, 0),
                                    args.get(PEERS)),
                            POD_DELAY,
                            POD_JITTER,
                            PEERS)
                    .explored(Effect.IMPAIRS),
            fault(
                            "pod-packet-loss",
                            FaultForm.PODS,
                            "Drops some of the packets that a pod sends to its peers.",
                            COUNTERS + "; in an existing cluster, failed connections from the client pods",
                            args -> DegradePod.of(args.target(), Degradation.loss(args.get(POD_LOSS)), args.get(PEERS)),
                            POD_LOSS,
                            PEERS)
                    .explored(Effect.IMPAIRS),
            fault(
                            "fail-pod",
                            FaultForm.PODS,
                            "Kills a pod's containers and keeps them down. Connections to it are refused.",
                            "the host kernel lists no process in the pod's containers",
                            args -> new FailPod(args.target()))
                    .explored(Effect.STOPS),
            fault(
                            "stress-container-cpu",
                            FaultForm.PODS,
                            "Runs busy threads inside a container, within its CPU limit.",
                            "the CPU time of the threads in the container's cgroup",
                            args -> new StressContainerCpu(
                                    args.target(), args.find(STRESSED), args.get(THREADS), args.get(LOAD)),
                            STRESSED,
                            THREADS,
                            LOAD)
                    .explored(Effect.IMPAIRS),
            fault(
                            "stress-container-memory",
                            FaultForm.PODS,
                            "Allocates memory inside a container. Above its limit, the container is OOM-killed.",
                            "the memory in the container's cgroup, or the container's end after an OOM kill",
                            args -> new StressContainerMemory(
                                    args.target(), args.find(STRESSED), args.get(CONTAINER_MEMORY)),
                            STRESSED,
                            CONTAINER_MEMORY)
                    .explored(Effect.IMPAIRS),
            fault(
                            "slow-disk",
                            FaultForm.PODS,
                            "Delays the writes to a pod's volume.",
                            "writes are slow on the volume, and on no other",
                            args -> new SlowDisk(args.target(), args.find(OPTIONAL_PATH), args.get(WRITE_DELAY)),
                            OPTIONAL_PATH,
                            WRITE_DELAY)
                    .onVolume()
                    .explored(Effect.IMPAIRS),
            fault(
                            "skew-pod-clock",
                            FaultForm.PODS,
                            "Shifts the wall clock of a pod's processes.",
                            "the time that the clock code of each process returns",
                            args -> new SkewPodClock(args.target(), args.get(OFFSET)),
                            OFFSET)
                    .explored(Effect.IMPAIRS),
            fault(
                    "partition-leader",
                    FaultForm.LEADER,
                    "Cuts a leader off from all its followers.",
                    ROUTES,
                    args -> PodPartition.between(
                            args.target(), args.inGroup(TargetRole.FOLLOWERS).orElseThrow())),
            fault(
                            "partition-minority",
                            FaultForm.GROUP,
                            "Cuts the largest minority of a group off from the rest.",
                            ROUTES,
                            args -> PodPartition.minority(
                                    args.target(),
                                    args.inGroup(TargetRole.LEADER),
                                    leaderIn(args, LEADER_SIDE, "majority")),
                            LEADER_SIDE)
                    .explored(Effect.IMPAIRS),
            fault(
                            "partition-bridge",
                            FaultForm.GROUP,
                            "Cuts a group in half. One pod, the bridge, still reaches both halves.",
                            ROUTES,
                            args -> PodPartition.bridge(
                                    args.target(),
                                    args.inGroup(TargetRole.LEADER),
                                    leaderIn(args, LEADER_PLACE, "bridge")),
                            LEADER_PLACE)
                    .explored(Effect.IMPAIRS),
            fault(
                    "cut-dependency",
                    FaultForm.DEPENDENCY,
                    "Drops all packets between a caller and its dependency.",
                    ROUTES,
                    args -> DependencyFault.cut(args.target(), args.to())),
            fault(
                    "delay-dependency",
                    FaultForm.DEPENDENCY,
                    "Delays the packets from a dependency to one caller.",
                    "connection times, measured from inside the pods",
                    args -> DependencyFault.delay(args.target(), args.to(), args.get(REPLY_DELAY)),
                    REPLY_DELAY),
            fault(
                    "upgrade-nodes",
                    FaultForm.NONE,
                    "Drains and uncordons every worker node in turn, as the upgrade of a managed cluster does.",
                    "each node in turn is cordoned, runs no process of an evictable pod, and is schedulable again",
                    args -> new UpgradeNodes(args.get(TIMEOUT), args.get(CORDONED)),
                    TIMEOUT,
                    CORDONED),
            fault(
                    "stop-kubelet",
                    FaultForm.NODES,
                    "Stops only the kubelet of a node. Its pods keep running.",
                    "the host kernel reports a stopped process outside the node's pods",
                    args -> new StopKubelet(args.target())),
            ChangeFaults.APPLY,
            ChangeFaults.UPGRADE_CHART,
            ChangeFaults.UPGRADE_IMAGE,
            ChangeFaults.RUN,
            fault(
                    "schedule",
                    FaultForm.STEPS,
                    "Starts and removes faults at their own times.",
                    PARTS,
                    args -> new Schedule(args.spec.steps(), args.builder, args.get(SAFETY_ONLY)),
                    SAFETY_ONLY));

    static final List<FaultDescriptor> ALL =
            Stream.concat(STANDARD.stream(), OTHERS.stream()).toList();

    private BuiltInFaults() {}

    private static Key<Duration> duration(String name, String usual, String description) {
        return Key.optional(name, ValueType.duration(), description).withDefault(usual);
    }

    private static Key<Integer> memory(String least) {
        return whole(
                "memory",
                "256Mi",
                Map.of("Mi", 1, "MiB", 1, "Gi", 1024, "GiB", 1024),
                "The memory to allocate, from " + least + " to 64Gi.");
    }

    private static Key<Double> loss(String usual) {
        return Key.optional("loss", quantity("loss", "10%", Map.of("%", 1)), "The share of packets to drop.")
                .withDefault(usual);
    }

    private static Key<Integer> whole(String name, String usual, Map<String, Integer> units, String description) {
        var type = quantity(name, usual, units)
                .where(amount -> amount % 1 == 0, "Write a whole amount such as " + usual + ".");
        return Key.optional(name, type.map(Double::intValue), description).withDefault(usual);
    }

    /** @param units the factor of each suffix */
    private static ValueType<Double> quantity(String name, String example, Map<String, Integer> units) {
        return ValueType.quantity().map(text -> {
            var parts = QUANTITY.matcher(text);
            if (!parts.matches() || !units.containsKey(parts.group(2)) || Double.parseDouble(parts.group(1)) == 0) {
                throw new Problem(
                        "invalid " + name + " '" + text + "'", "Write a positive value such as " + example + ".");
            }
            return new BigDecimal(parts.group(1))
                    .multiply(BigDecimal.valueOf(units.get(parts.group(2))))
                    .doubleValue();
        });
    }

    private static Key<String> leaderKey(String usual, String other) {
        return Key.optional(
                        "leaderIn",
                        ValueType.oneOf(usual, other),
                        "Where the leader of `members` is: `" + usual + "` or `" + other + "`.")
                .withDefault(usual);
    }

    private static boolean leaderIn(FaultArguments args, Key<String> key, String place) {
        if (args.values.has(key) && args.inGroup(TargetRole.LEADER).isEmpty()) {
            throw new IllegalArgumentException("'leaderIn' needs the target 'members'");
        }
        return args.get(key).equals(place);
    }

    private static boolean betweenPods(FaultArguments args) {
        return args.spec.targets().get(0).level() == TargetLevel.POD;
    }

    private static Fault powerOff(FaultArguments args) {
        var fault = PowerOffNode.of(args.target());
        return args.get(IN_FLIGHT) ? fault.withRequestsInFlight() : fault;
    }

    private static Fault partition(FaultArguments args) {
        return betweenPods(args)
                ? PodPartition.between(args.target(), args.to())
                : Partition.between(args.target(), args.to());
    }

    private static Fault degrade(FaultArguments args, Degradation how) {
        return DegradeNetwork.between(args.target(), args.to(), how);
    }

    private static Fault latency(FaultArguments args) {
        var usual = Degradation.latency(args.get(DELAY));
        return degrade(args, new Degradation(usual.latency(), args.find(JITTER).orElse(usual.jitter()), 0, 0));
    }

    private static Fault together(FaultArguments args) {
        var parts = args.parts();
        if (parts.stream().allMatch(RollOut.class::isInstance)) {
            return new JointRollOut(parts.stream().map(RollOut.class::cast).toList());
        }
        if (parts.stream().noneMatch(HeldFault.class::isInstance)) {
            throw new IllegalArgumentException(
                    "one of the faults must have a duration; to kill several pods, use 'pick' or in-sequence"
                            + ", or a schedule with several steps at 0s");
        }
        return Together.of(parts.toArray(Fault[]::new));
    }

    private static Fault inSequence(FaultArguments args) {
        var parts = args.parts();
        return parts.stream().allMatch(OneShotFault.class::isInstance)
                ? Repeatedly.inOrder(
                        parts.stream().map(OneShotFault.class::cast).toList(), args.get(PAUSE))
                : Together.inSequence(args.get(PAUSE), parts.toArray(Fault[]::new));
    }

    private static Fault repeatedly(FaultArguments args) {
        if (!(args.parts().get(0) instanceof OneShotFault once)) {
            throw new IllegalArgumentException("only a fault without a duration can be repeated, such as a kill"
                    + (args.parts().get(0) instanceof DrainNode
                            ? "; to drain every node in turn, use upgrade-nodes"
                            : ""));
        }
        return Repeatedly.of(once, args.get(COUNT), args.get(PAUSE));
    }
}
