package aeterna.chaos.model;

import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Something about a deployed stack that cannot be as it should.
 *
 * @param kind what sort of thing
 * @param object the name of what has it, such as a workload, a budget or an alert
 * @param what what was found, in one line
 */
public record Flaw(Kind kind, String object, String what) implements Comparable<Flaw> {
    /**
     * A sort of flaw: one of those below, which show on running stacks too, or the id of an audit's rule.
     *
     * @param id its name in files: words in lower case with dashes, such as {@code budget-blocks}
     */
    public record Kind(String id) implements Comparable<Kind> {
        /** A pod for which there is no node. */
        public static final Kind PENDING = new Kind("pending");
        /** A budget that allows no eviction although all pods that can be there are. */
        public static final Kind BUDGET_BLOCKS = new Kind("budget-blocks");
        /** Pods under two budgets: the API server refuses to evict them even if both allow it. */
        public static final Kind BUDGETS_OVERLAP = new Kind("budgets-overlap");
        /** Several pods and no budget. */
        public static final Kind NO_BUDGET = new Kind("no-budget");
        /** A selector that matches no pod of the stack. */
        public static final Kind SELECTS_NOTHING = new Kind("selects-nothing");
        /** A field that Kubernetes does not have: Helm and kubectl without validation drop it. */
        public static final Kind DROPPED = new Kind("dropped");
        /** A policy opens a port on which no process listens. */
        public static final Kind CLOSED_PORT = new Kind("closed-port");
        /** An update of a Deployment needs room for one more pod, and there is none. */
        public static final Kind NO_ROOM = new Kind("no-room");
        /** An autoscaler may want more pods than there are places. */
        public static final Kind CANNOT_SCALE = new Kind("cannot-scale");
        /** The loss of one zone takes the majority of those who must agree. */
        public static final Kind ZONE_LOSS = new Kind("zone-loss");
        /** Commits wait for every standby there is. */
        public static final Kind WRITES_STOP = new Kind("writes-stop");
        /** What is lost with one pod. */
        public static final Kind ONE_COPY = new Kind("one-copy");
        /** An alert over metrics that are not exported. */
        public static final Kind ALERT_NEVER_FIRES = new Kind("alert-never-fires");
        /** An alert that fires although nothing is broken. */
        public static final Kind ALERT_FIRES = new Kind("alert-fires");
        /** Its metrics are not collected. */
        public static final Kind NOT_WATCHED = new Kind("not-watched");
        /** A steady check that does not hold. */
        public static final Kind UNSTEADY = new Kind("unsteady");

        /** What those do, in the words between the object and what was found; lists name them in this order. */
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

        /** Those that show on running stacks, in the order of lists. */
        public static Set<Kind> ofStacks() {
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
    public int compareTo(Flaw other) {
        return Comparator.comparing(Flaw::kind).thenComparing(Flaw::object).compare(this, other);
    }

    @Override
    public String toString() {
        var verb = Kind.VERBS.get(kind);
        return object + (verb == null ? "" : " " + verb) + ": " + what;
    }
}
