package aeterna.chaos.model;

import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * A configuration issue of a deployed stack.
 *
 * @param object the name of the affected object, such as a workload, a PDB or an alert
 * @param what a one-line description
 */
public record Issue(Kind kind, String object, String what) implements Comparable<Issue> {
    /**
     * A type of issue: one of the constants, which are also detected on running stacks, or an audit rule.
     *
     * @param id the name in files, in kebab case, such as {@code budget-blocks}
     */
    public record Kind(String id) implements Comparable<Kind> {
        /** A pod cannot be scheduled. */
        public static final Kind PENDING = new Kind("pending");
        /** A PDB allows no eviction even when all schedulable pods are running. */
        public static final Kind BUDGET_BLOCKS = new Kind("budget-blocks");
        /** Two PDBs select the same pods. The API server refuses to evict them even if both allow it. */
        public static final Kind BUDGETS_OVERLAP = new Kind("budgets-overlap");
        /** A replicated workload has no PDB. */
        public static final Kind NO_BUDGET = new Kind("no-budget");
        /** A selector that matches no pod of the stack. */
        public static final Kind SELECTS_NOTHING = new Kind("selects-nothing");
        /** An unknown field, which Helm and kubectl drop unless they validate. */
        public static final Kind DROPPED = new Kind("dropped");
        /** A policy opens a port on which no process listens. */
        public static final Kind CLOSED_PORT = new Kind("closed-port");
        /** A Deployment's rolling update needs a surge pod that cannot be scheduled. */
        public static final Kind NO_ROOM = new Kind("no-room");
        /** An autoscaler's maximum exceeds the number of schedulable pods. */
        public static final Kind CANNOT_SCALE = new Kind("cannot-scale");
        /** One zone outage breaks a quorum. */
        public static final Kind ZONE_LOSS = new Kind("zone-loss");
        /** Commits wait for all standbys. */
        public static final Kind WRITES_STOP = new Kind("writes-stop");
        /** Only one pod has the data. */
        public static final Kind ONE_COPY = new Kind("one-copy");
        /** An alert over metrics that are not exported. */
        public static final Kind ALERT_NEVER_FIRES = new Kind("alert-never-fires");
        /** An alert that fires although nothing is broken. */
        public static final Kind ALERT_FIRES = new Kind("alert-fires");
        /** A workload's metrics are not scraped. */
        public static final Kind NOT_WATCHED = new Kind("not-watched");
        /** A health check fails. */
        public static final Kind UNSTEADY = new Kind("unsteady");

        /** The phrase that follows the object's name in messages. The map's order is the sort order. */
        private static final Map<Kind, String> VERBS = verbs();

        /**
         * @throws IllegalArgumentException unless the id is words in lower case with dashes
         */
        public Kind {
            if (!id.matches("[a-z][a-z0-9]*(-[a-z0-9]+)*")) {
                throw new IllegalArgumentException("'" + id + "' must be lowercase words joined by dashes");
            }
        }

        private static Map<Kind, String> verbs() {
            var verbs = new LinkedHashMap<Kind, String>();
            verbs.put(PENDING, "stays Pending");
            verbs.put(BUDGET_BLOCKS, "blocks every eviction");
            verbs.put(BUDGETS_OVERLAP, "can never be evicted");
            verbs.put(NO_BUDGET, "has no PodDisruptionBudget");
            verbs.put(SELECTS_NOTHING, "selects nothing");
            verbs.put(DROPPED, "is dropped");
            verbs.put(CLOSED_PORT, "opens a port on which no process listens");
            verbs.put(NO_ROOM, "cannot be updated");
            verbs.put(CANNOT_SCALE, "cannot scale to its maximum");
            verbs.put(ZONE_LOSS, "does not survive a zone failure");
            verbs.put(WRITES_STOP, "stops writing");
            verbs.put(ONE_COPY, "keeps one copy");
            verbs.put(ALERT_NEVER_FIRES, "can never fire");
            verbs.put(ALERT_FIRES, "fires on a healthy stack");
            verbs.put(NOT_WATCHED, "is not monitored");
            verbs.put(UNSTEADY, "fails");
            return Collections.unmodifiableMap(verbs);
        }

        /** The kinds that are detected on running stacks, in sort order. */
        public static Set<Kind> detectedOnStacks() {
            return VERBS.keySet();
        }

        private int rank() {
            var rank = List.copyOf(VERBS.keySet()).indexOf(this);
            return rank < 0 ? VERBS.size() : rank;
        }

        @Override
        public int compareTo(Kind other) {
            return Comparator.comparingInt(Kind::rank).thenComparing(Kind::id).compare(this, other);
        }

        @Override
        public String toString() {
            return id;
        }
    }

    /** True for the same kind and object; the text may differ. */
    public boolean sameAs(Kind otherKind, String otherObject) {
        return kind.equals(otherKind) && object.equals(otherObject);
    }

    @Override
    public int compareTo(Issue other) {
        return Comparator.comparing(Issue::kind).thenComparing(Issue::object).compare(this, other);
    }

    @Override
    public String toString() {
        var verb = Kind.VERBS.get(kind);
        return object + (verb == null ? "" : " " + verb) + ": " + what;
    }
}
