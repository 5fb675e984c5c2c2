package aeterna.chaos.model;

import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * One line of a history. Timestamps are nanoseconds on the run's monotonic clock. The names of these records and their components are part
 * of the stored format.
 */
public sealed interface Entry
        permits Op,
                KeyOp,
                Transaction,
                Finding,
                Explanation,
                Diagnostic,
                RunEvent,
                StepEvent,
                LedgerEvent,
                ReleaseEvent,
                MigrationEvent,
                Entry.Timed {
    /** The current history format. {@code docs/reference/formats.md} describes each version. */
    int FORMAT = 10;

    /** The timestamp, or {@link Long#MAX_VALUE} for an entry that was computed after the experiment. */
    default long at() {
        return Long.MAX_VALUE;
    }

    /** The timestamped entries that this file declares. */
    sealed interface Timed extends Entry {}

    /** An entry that the timeline displays as text. Verdicts never depend on that text. */
    sealed interface Fact extends Timed {
        /** The origin, such as {@code alert}. */
        String source();

        /** The affected object, such as a pod. */
        String subject();

        String what();
    }

    /**
     * The first entry of a history.
     *
     * @param wallTime the wall-clock time, to correlate with cluster events
     * @param experiment the hypothesis
     * @param fault the fault's description
     * @param hold the fault's duration
     * @param promises the text of each promise
     * @param format the history format; absent in format 1
     * @param judging the thresholds for observing and judging
     */
    record Began(
            long at,
            Instant wallTime,
            Setting setting,
            String experiment,
            String fault,
            Hold hold,
            List<String> promises,
            int format,
            JudgeSettings judging)
            implements Timed {
        public Began {
            promises = List.copyOf(promises);
        }

        public Began(
                long at,
                Instant wallTime,
                Setting setting,
                String experiment,
                String fault,
                Hold hold,
                List<String> promises) {
            this(at, wallTime, setting, experiment, fault, hold, promises, FORMAT, JudgeSettings.DEFAULT);
        }
    }

    /** A phase began. */
    record PhaseBegan(long at, Phase phase) implements Timed {}

    /** A health check ran from {@code began} until {@code at}. */
    record Looked(long began, long at, String check, boolean steady, String seen) implements Timed {}

    /**
     * The floor was computed.
     *
     * @param outOfReach the promises whose limit is below it
     * @param avoidable true if it is only the time that Kubernetes needs to detect a failed node, which clients may not have to wait for
     */
    record FloorComputed(long at, Floor floor, List<String> outOfReach, boolean avoidable) implements Timed {
        public FloorComputed {
            outOfReach = List.copyOf(outOfReach);
        }

        public FloorComputed(long at, Floor floor) {
            this(at, floor, List.of(), false);
        }
    }

    /** A client began its schedule. */
    record ClientBegan(long at, Client client) implements Timed {}

    /** A client was stopped before the others. Its requests in flight still complete. */
    record ClientEnded(long at, String client) implements Timed {}

    /** The injection starts. Its targets and rollback are known. */
    record Injecting(long at, Injected planned) implements Timed {}

    /** The injection is complete. */
    record InjectionDone(long at) implements Timed {}

    /** The witness was polled from {@code began} until {@code at}. */
    record Sighted(long began, long at, Observation sighting) implements Timed {}

    /** The runner saw the clients recover. The checkers compute the exact time. */
    record Served(long at) implements Timed {}

    /** The fault's rollback is complete. */
    record Healed(long at) implements Timed {}

    /** All health checks passed together again. The checkers compute the exact time. */
    record Redundant(long at) implements Timed {}

    /**
     * A pod as the API server reported it.
     *
     * @param pod {@code namespace/name}
     * @param uid changes when the pod is recreated
     * @param restarts the sum over its containers
     * @param owner its controller, as {@code kind/name}; empty for a bare pod
     * @param node where it runs; empty while pending
     * @param ready its Ready condition
     * @param gone true once it is terminating or deleted
     */
    record PodSeen(
            long at, String pod, String uid, int restarts, String owner, String node, boolean ready, boolean gone)
            implements Timed {}

    /**
     * A Service's ready endpoints changed.
     *
     * @param ready the names of the pods that receive traffic
     * @param ofClient whether a client of a stack file names the Service
     */
    record RouteSeen(long at, String service, List<String> ready, boolean ofClient) implements Timed {
        /** Starts the name of the Service through which a client enters the cluster. */
        public static final String CLIENT_SERVICE = "chaos-way-in-";

        public RouteSeen {
            ready = List.copyOf(ready);
        }

        public RouteSeen(long at, String service, List<String> ready) {
            this(at, service, ready, false);
        }

        /** The Service's name for display. A Service that the harness created is named after its client. */
        public String label() {
            return service.startsWith(CLIENT_SERVICE)
                    ? "the Service of client " + service.substring(CLIENT_SERVICE.length())
                    : service;
        }
    }

    /**
     * A leader lock changed its holder, or was renewed.
     *
     * @param holder the pod that holds it; empty if none does
     * @param ttl the remaining validity; zero if unknown
     */
    record LockSeen(long at, String lock, String holder, Duration ttl) implements Timed {}

    /**
     * CPU steal time on the testbed's host.
     *
     * @param stolen the mean over all CPUs, so at most the length of the interval
     */
    record Stolen(long began, long at, Duration stolen) implements Timed {}

    /** The testbed's host had no idle CPU from {@code began} until {@code at}. */
    record Saturated(long began, long at) implements Timed {}

    /** Alertmanager answered for the first time: from now on, every firing alert is recorded. */
    record AlertsWatched(long at) implements Fact {
        @Override
        public String source() {
            return "alerts";
        }

        @Override
        public String subject() {
            return "Alertmanager";
        }

        @Override
        public String what() {
            return "responds";
        }
    }

    /**
     * An alert was first seen firing.
     *
     * @param name the name of its rule
     * @param labels the labels that distinguish alerts of the same rule
     */
    record AlertFired(long at, String name, String labels) implements Fact {
        @Override
        public String source() {
            return "alert";
        }

        @Override
        public String subject() {
            return name;
        }

        @Override
        public String what() {
            return "fires " + labels;
        }
    }

    /** An alert stopped firing. The name and labels match its {@link AlertFired}. */
    record AlertResolved(long at, String name, String labels) implements Fact {
        @Override
        public String source() {
            return "alert";
        }

        @Override
        public String subject() {
            return name;
        }

        @Override
        public String what() {
            return "resolved " + labels;
        }
    }

    /**
     * A pod's role changed, or was first seen.
     *
     * @param component the component's id
     * @param pod its name, without the namespace
     * @param role such as {@code primary} or {@code follower}; empty for none
     * @param before the role before; empty for none
     * @param lag the maximum delay between the change and {@code at}
     */
    record RoleChanged(long at, String component, String pod, String role, String before, Duration lag)
            implements Fact {
        /** Whether the new role is primary or leader. */
        public boolean leads() {
            return leads(role);
        }

        public static boolean leads(String role) {
            return role.equals("primary") || role.equals("leader") || role.startsWith("leader of ");
        }

        @Override
        public String source() {
            return "role";
        }

        @Override
        public String subject() {
            return pod;
        }

        @Override
        public String what() {
            return component + ": " + (role.isEmpty() ? "no role" : role) + (before.isEmpty() ? "" : ", was " + before);
        }
    }

    /** A pod tried to connect where a network policy forbids it. */
    record PolicyProbed(long at, Probed probed) implements Fact {
        @Override
        public String source() {
            return "policy";
        }

        @Override
        public String subject() {
            return probed.who();
        }

        @Override
        public String what() {
            return probed.toString();
        }
    }

    /**
     * The target of a point-in-time restore into a separate copy.
     *
     * @param at the target time on the monotonic clock
     * @param wallTime the target time as given to the restore
     */
    record RestorePoint(long at, String store, Instant wallTime) implements Fact {
        /** The copy's name in {@link ReadBack#instance}. */
        public String copy() {
            return "restored as of " + wallTime;
        }

        @Override
        public String source() {
            return "restore point";
        }

        @Override
        public String subject() {
            return store;
        }

        @Override
        public String what() {
            return wallTime.toString();
        }
    }

    /** A component's own report of what blocks it during an outage. See {@link Wait}. */
    record Waiting(long at, String component, Wait.Relevance telling, String what, String confirms) implements Fact {

        @Override
        public String source() {
            return "waits";
        }

        @Override
        public String subject() {
            return component;
        }
    }

    /** A dry run resolved the fault's targets without injecting it. */
    record Previewed(long at, BlastRadius hit) implements Timed {}

    /**
     * Any other timeline entry, such as a Kubernetes event. It is for display only.
     *
     * @param source the origin, such as {@code event}
     * @param subject the affected object
     * @param what one line
     */
    record Observed(long at, String source, String subject, String what) implements Fact {}

    /**
     * A client's writes as read back from one instance after the fault was removed.
     *
     * @param instance where they were read, such as {@code through the API} or a replica's name
     * @param authoritative whether this instance must have every acknowledged write; others may lag
     * @param copies the number of occurrences of each key
     */
    record ReadBack(long at, String client, String instance, boolean authoritative, SortedMap<String, Integer> copies)
            implements Timed {
        public ReadBack {
            copies = Collections.unmodifiableSortedMap(new TreeMap<>(copies));
        }

        public static ReadBack of(
                long at, String client, String instance, boolean authoritative, Map<String, Integer> copies) {
            return new ReadBack(at, client, instance, authoritative, new TreeMap<>(copies));
        }
    }

    /** An error that does not affect the verdict, such as a log that could not be fetched. */
    record Trouble(long at, String where, String what) implements Timed {}

    /** The experiment is VOID from here on. The first such entry gives the cause. */
    record Voided(long at, String because, Reason reason) implements Timed {

        public Voided(long at, String because) {
            this(at, because, Reason.NONE);
        }
    }

    /** The whole run's verdict; the last entry of a complete history. */
    record Judged(long at, Verdict verdict, String because, Reason reason) implements Timed {

        public Judged(long at, Verdict verdict, String because) {
            this(at, verdict, because, Reason.NONE);
        }
    }
}
