package aeterna.chaos.model;

import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * One thing seen in a run: a line of the history. Moments are nanoseconds on the run's monotonic clock. The names of the
 * records and of their components are the format of the file that histories are kept in.
 */
public sealed interface Entry permits Op, KeyOp, Finding, RunEvent, StepEvent, LedgerEvent, Entry.Timed {
    /** The version of that format; {@code docs/formats.md} says what each of them is. */
    int FORMAT = 5;

    /** When it was seen; the end of all time for what was found out afterwards. */
    default long at() {
        return Long.MAX_VALUE;
    }

    /** Everything but operations, findings and {@link RunEvent}s. */
    sealed interface Timed extends Entry {}

    /** What the timeline shows as it stands, in words. They are for people: verdicts rest on an entry's other components. */
    sealed interface Fact extends Timed {
        /** Where it comes from, such as {@code alert}. */
        String source();

        /** What it is about, such as a pod. */
        String subject();

        /** One line. */
        String what();
    }

    /**
     * A run began; the first entry of its history.
     *
     * @param wallTime now, to line up with cluster events
     * @param setting what it runs in
     * @param experiment the hypothesis
     * @param fault the report's line
     * @param hold how long the fault stays
     * @param promises what is asserted, one line each
     * @param format the version of the history's format; the first did not say so
     * @param judging the numbers by which it is observed and judged
     */
    record Began(
            long at,
            Instant wallTime,
            Setting setting,
            String experiment,
            String fault,
            Hold hold,
            List<String> promises,
            Integer format,
            JudgeSettings judging)
            implements Timed {
        public Began {
            promises = List.copyOf(promises);
            format = format == null ? 1 : format;
            judging = judging == null ? JudgeSettings.DEFAULT : judging;
        }

        /** One with the default settings. */
        public Began(
                long at,
                Instant wallTime,
                Setting setting,
                String experiment,
                String fault,
                Hold hold,
                List<String> promises,
                Integer format) {
            this(at, wallTime, setting, experiment, fault, hold, promises, format, JudgeSettings.DEFAULT);
        }

        /** One of today's format. */
        public Began(
                long at,
                Instant wallTime,
                Setting setting,
                String experiment,
                String fault,
                Hold hold,
                List<String> promises) {
            this(at, wallTime, setting, experiment, fault, hold, promises, FORMAT);
        }
    }

    /** A step of the run began. */
    record PhaseBegan(long at, Phase phase) implements Timed {}

    /** A steady check was looked at; {@code began} is when the look began, {@code at} when it had its answer. */
    record Looked(long began, long at, String check, boolean steady, String seen) implements Timed {}

    /** The floor was computed; {@code outOfReach} lists the promises whose limit is below it. */
    record FloorComputed(long at, Floor floor, List<String> outOfReach) implements Timed {
        public FloorComputed {
            outOfReach = outOfReach == null ? List.of() : List.copyOf(outOfReach);
        }

        /** One below which no promise is. */
        public FloorComputed(long at, Floor floor) {
            this(at, floor, List.of());
        }
    }

    /** A client began its schedule. */
    record ClientBegan(long at, Client client) implements Timed {}

    /** A client was told to leave before the others; what it had sent by then still ends. */
    record ClientEnded(long at, String client) implements Timed {}

    /** The act begins now: who will be hit and how to undo it is known. */
    record Injecting(long at, Injected planned) implements Timed {}

    /** The act is done. */
    record InjectionDone(long at) implements Timed {}

    /** The witness looked; {@code began} is when the look began, {@code at} when it had its answer. */
    record Sighted(long began, long at, Observation sighting) implements Timed {}

    /** The clients were seen to be served again; when exactly is for the checkers to say. */
    record Served(long at) implements Timed {}

    /** The undo of a held fault was carried out. */
    record Healed(long at) implements Timed {}

    /** Every steady check held again at the same time; when exactly is for the checkers to say. */
    record Redundant(long at) implements Timed {}

    /**
     * A pod as the API server told of it.
     *
     * @param pod {@code namespace/name}
     * @param uid changes when the pod was made anew
     * @param restarts of all its containers together
     * @param owner what replaces it when it is gone, as {@code kind/name}; empty for a bare pod
     * @param node where it runs; empty while pending
     * @param ready its Ready condition
     * @param gone true once it is terminating or deleted
     */
    record PodSeen(
            long at, String pod, String uid, int restarts, String owner, String node, boolean ready, boolean gone)
            implements Timed {}

    /**
     * A service's traffic goes somewhere else than before.
     *
     * @param service its name
     * @param ready the pods that get traffic, by name
     */
    record RouteSeen(long at, String service, List<String> ready) implements Timed {
        public RouteSeen {
            ready = List.copyOf(ready);
        }
    }

    /**
     * A leader's lock changed hands, or was renewed.
     *
     * @param lock its name
     * @param holder the pod that holds it; empty while no pod does
     * @param ttl how long it is valid from now on unless renewed; zero when it does not say
     */
    record LockSeen(long at, String lock, String holder, Duration ttl) implements Timed {}

    /**
     * The machine below the testbed got less processor time than it had work for, because its own host gave it to others.
     *
     * @param stolen how much of it, averaged over all processors: at most all of it
     */
    record Stolen(long began, long at, Duration stolen) implements Timed {}

    /** From {@code began} until {@code at} the machine below the testbed had no idle processor: processes had to wait for one. */
    record Saturated(long began, long at) implements Timed {}

    /** Alertmanager answered for the first time: from now on, silence means that no alert fires. */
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
     * An alert fires.
     *
     * @param at when that was first seen
     * @param name its rule's
     * @param labels what tells it from other alerts of the same rule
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

    /** An alert that had fired does so no more; name and labels are those of {@link AlertFired}. */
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
     * A pod has another role than before, or its first.
     *
     * @param component whose pod it is, by its id
     * @param pod its name, without the namespace
     * @param role such as {@code primary} or {@code follower}; empty for none
     * @param before the role before; empty for none
     * @param lag how long before {@code at} it may have happened at most
     */
    record RoleChanged(long at, String component, String pod, String role, String before, Duration lag)
            implements Fact {
        /** True when it is now the one that decides or takes the writes. */
        public boolean leads() {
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
     * A store will be restored to a point in time, into a copy of its own.
     *
     * @param at the point, on the monotonic clock
     * @param store what is restored
     * @param wallTime the point, as the restore was asked for
     */
    record RestorePoint(long at, String store, Instant wallTime) implements Fact {
        /** What the copy is called where writes are read back from it: the {@link ReadBack#instance}. */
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

    /**
     * What a component waits for while clients are not served, in its own words.
     *
     * @param component which one, by its id
     * @param telling how much that explains
     * @param what one short line
     */
    record Waiting(long at, String component, Wait.Telling telling, String what) implements Fact {
        @Override
        public String source() {
            return "waits";
        }

        @Override
        public String subject() {
            return component;
        }
    }

    /** A dry run found out what the fault would hit; nothing was touched. */
    record Previewed(long at, BlastRadius hit) implements Timed {}

    /**
     * Anything else worth a place on the timeline, for people only: a Kubernetes event, a view from a zone.
     *
     * @param source where it comes from, such as {@code event}
     * @param subject what it is about
     * @param what one line
     */
    record Observed(long at, String source, String subject, String what) implements Fact {}

    /**
     * What a client's writes look like on one instance, read back after healing.
     *
     * @param client whose writes
     * @param instance where they were read, such as {@code through the API} or a replica's name
     * @param authoritative true for the one place where an acknowledged write must be; others may lag
     * @param copies every key found there and how often
     */
    record ReadBack(long at, String client, String instance, boolean authoritative, SortedMap<String, Integer> copies)
            implements Timed {
        public ReadBack {
            copies = Collections.unmodifiableSortedMap(new TreeMap<>(copies));
        }

        /** Keys found once each. */
        public static ReadBack of(
                long at, String client, String instance, boolean authoritative, Map<String, Integer> copies) {
            return new ReadBack(at, client, instance, authoritative, new TreeMap<>(copies));
        }
    }

    /** Something went wrong that neither proves nor voids anything, such as a log that could not be fetched. */
    record Trouble(long at, String where, String what) implements Timed {}

    /** The run proves nothing from here on; the first of them is the cause. */
    record Voided(long at, String because, Reason reason) implements Timed {
        public Voided {
            reason = reason == null ? Reason.NONE : reason;
        }

        /** One without a reason code. */
        public Voided(long at, String because) {
            this(at, because, Reason.NONE);
        }
    }

    /** The whole run's verdict; the last entry of a complete history. */
    record Judged(long at, Verdict verdict, String because, Reason reason) implements Timed {
        public Judged {
            reason = reason == null ? Reason.NONE : reason;
        }

        /** One without a reason code. */
        public Judged(long at, Verdict verdict, String because) {
            this(at, verdict, because, Reason.NONE);
        }
    }
}
