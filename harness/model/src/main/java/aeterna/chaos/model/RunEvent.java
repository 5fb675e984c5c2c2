package aeterna.chaos.model;

import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/** What the runner and its observers record about an attempt: its fault, its host, and the watches and connections of its stack. */
public sealed interface RunEvent extends Entry {
    /**
     * A further fault of a sequence or a repetition was injected. Recovery is measured from each injection.
     *
     * @param planned what this injection does; empty before format 9
     */
    record ActedAgain(long at, Optional<Injected> planned) implements RunEvent {
        public ActedAgain(long at) {
            this(at, Optional.empty());
        }
    }

    /** The cluster accepted the fault's request and never completed it, such as a roll-out whose new pods are never Ready. */
    record FaultStuck(long at, String what) implements RunEvent {}

    /** The clients have been failing for longer than a promised recovery time. It is on disk even if the harness is then killed. */
    record RecoveryOverdue(long at) implements RunEvent {}

    /**
     * A watch stopped receiving updates.
     *
     * @param watch {@link #PODS}, {@link #ALERTS} or {@link #roles}
     */
    record WatchLost(long at, String watch, String why) implements RunEvent {
        public static final String PODS = "pod watch";
        public static final String ALERTS = "alerts";

        /** The name of the watch on a component's roles. */
        public static String roles(String component) {
            return "roles of " + component;
        }
    }

    /** A watch that was lost knows the current state again. */
    record WatchResumed(long at, String watch) implements RunEvent {}

    /**
     * How long tasks were runnable and not running from {@code began} until {@code at}, as wall-clock time of at most that interval.
     * Time under a CPU limit and negligible waits are left out.
     *
     * @param pods by the pod's uid
     * @param daemons the tasks of a node outside its pods, by the node's name
     * @param host present if the waits include only the part that the host caused; empty before format 6
     */
    record CpuWaited(
            long began, long at, Map<String, Duration> pods, Map<String, Duration> daemons, Optional<HostLoad> host)
            implements RunEvent {
        public CpuWaited {
            pods = Collections.unmodifiableMap(new TreeMap<>(pods));
            daemons = Collections.unmodifiableMap(new TreeMap<>(daemons));
        }
    }

    /**
     * The load on the testbed's host.
     *
     * @param demand how many CPUs would have been busy if no node had waited for the host
     * @param idle how many CPUs were idle; empty before format 8
     * @param own how many CPUs the nodes and the harness used; empty before format 9
     * @param users what used the busy ones; empty before format 9
     */
    record HostLoad(int cpus, double demand, Optional<Double> idle, Optional<Double> own, Optional<CpuUsers> users) {
        public HostLoad(int cpus, double demand, Optional<Double> idle, Optional<Double> own) {
            this(cpus, demand, idle, own, Optional.empty());
        }

        public HostLoad(int cpus, double demand, Optional<Double> idle) {
            this(cpus, demand, idle, Optional.empty());
        }

        public HostLoad(int cpus, double demand) {
            this(cpus, demand, Optional.empty());
        }
    }

    /**
     * What used a host's CPUs.
     *
     * @param daemons the nodes without their pods
     */
    record CpuUsers(double pods, double daemons, double harness, double others) {

        /** Whether other programs used more than the testbed and the harness together. */
        public boolean mostlyOthers() {
            return others > pods + daemons + harness;
        }

        /** For messages. */
        public String statement() {
            return String.format(
                    Locale.ROOT,
                    "the pods used %.1f CPUs, the nodes' daemons %.1f, the harness %.1f, and other programs %.1f",
                    pods,
                    daemons,
                    harness,
                    others);
        }
    }

    /**
     * The warm-up left too little CPU for a failover.
     *
     * @param idle the median of the idle CPUs
     * @param needed how many CPUs the load and a failover need together
     * @param users empty before format 9
     */
    record CpuShortage(long at, int cpus, double idle, int needed, ShortageResponse response, Optional<CpuUsers> users)
            implements RunEvent {
        public CpuShortage(long at, int cpus, double idle, int needed, ShortageResponse response) {
            this(at, cpus, idle, needed, response, Optional.empty());
        }
        /** The idle and the needed CPUs, for messages. */
        public String statement() {
            return String.format(
                            Locale.ROOT,
                            "%.1f of the host's %d CPUs were idle before the fault; with the fault and a failover, the host needs"
                                    + " about %d CPUs",
                            idle,
                            cpus,
                            needed)
                    + users.map(all -> "; " + all.statement()).orElse("");
        }
    }

    /** What the runner does about a {@link CpuShortage}. */
    enum ShortageResponse {
        /** It starts another attempt at lower request rates. */
        LOWER,
        /** It ends the attempt, so that the reference of the comparison chooses the rates. */
        AWAIT_REFERENCE,
        /** Only in format 8: it ended the attempt, because the rates were the lowest useful ones. */
        REFUSE,
        /** It injects the fault. */
        PROCEED
    }

    /** The host had no idle CPU for that much of an outage. It is recorded with the findings. */
    record OutageSaturated(long at, Duration saturated, Duration outage) implements RunEvent {}

    /**
     * The fault hit a component's leader. It is recorded with the findings.
     *
     * @param replacedAfter the time from the fault until another pod led; empty if none did
     */
    record LeaderHit(long at, String component, String pod, Optional<Duration> replacedAfter) implements RunEvent {}

    /**
     * A custom check was evaluated from {@code began} until {@code at}.
     *
     * @param verdict HELD if it passed, BROKEN if it failed, VOID if it had no usable result
     * @param age how old the data was when the evaluation began; zero before format 5
     */
    record CheckEvaluated(long began, long at, String check, Verdict verdict, String seen, Duration age)
            implements RunEvent {}

    /** The run spent that time on an activity before this experiment began, and after the one before it ended. */
    record Prepared(long at, Activity activity, Duration took) implements RunEvent {}

    /**
     * The workloads that a fault, or a step of a schedule, is about to hit. A workload is {@code namespace/name}, with the name of the
     * pods' controller or of a bare pod.
     *
     * @param targets those whose pods it targets
     * @param onNodes those with a pod on a node that it targets
     * @param entryNode whether it targets the node at which clients enter the cluster
     */
    record WorkloadsHit(long at, Set<String> targets, Set<String> onNodes, boolean entryNode) implements RunEvent {
        public WorkloadsHit {
            targets = sorted(targets);
            onNodes = sorted(onNodes);
        }
    }

    /**
     * The open and recently closed connections between workloads.
     *
     * @param observed false if connections could not be observed
     * @param entered the workloads that clients connect to
     * @param calls the workloads that each one connects to
     * @param groups workloads that may depend on each other without a connection, such as those behind one Service
     */
    record ConnectionsSeen(
            long at, boolean observed, Set<String> entered, Map<String, Set<String>> calls, List<Set<String>> groups)
            implements RunEvent {
        public ConnectionsSeen {
            entered = sorted(entered);
            var byCaller = new TreeMap<String, Set<String>>();
            calls.forEach((caller, called) -> byCaller.put(caller, sorted(called)));
            calls = Collections.unmodifiableMap(byCaller);
            groups = groups.stream().map(RunEvent::sorted).toList();
        }
    }

    /**
     * From now on, these drained pods wait only because the testbed cannot move their volumes within a zone.
     *
     * @param pods their uids; empty when the wait ends, or while another pod is unschedulable for a different reason
     */
    record WaitingForVolumes(long at, Set<String> pods) implements RunEvent {
        public WaitingForVolumes {
            pods = sorted(pods);
        }
    }

    /** The desired replicas of the Deployment and the StatefulSet of that name changed, or were first seen. */
    record ReplicasSeen(long at, String workload, int desired) implements RunEvent {}

    /**
     * A workload's HorizontalPodAutoscaler was read.
     *
     * @param reading empty if none targets the workload
     */
    record AutoscalerSeen(long at, String workload, Optional<AutoscalerReading> reading) implements RunEvent {}

    /**
     * A surge stopped rising below the rate that a workload's autoscaler needs. Rates are requests per second.
     *
     * @param byHost true if the host has too few CPUs, false if the surge had reached its highest rate
     */
    record SurgeLimited(long at, String workload, int rate, int needed, boolean byHost) implements RunEvent {}

    /** What a HELD verdict does not cover, recorded with the findings. */
    record NotTested(long at, String what) implements RunEvent {}

    private static Set<String> sorted(Set<String> names) {
        return Collections.unmodifiableSet(new TreeSet<>(names));
    }

    /** The service levels, recorded with the findings. Missing if no fault was injected. */
    record ServiceMeasured(long at, ServiceLevels levels) implements RunEvent {}
}
