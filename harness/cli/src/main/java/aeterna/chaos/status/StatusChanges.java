package aeterna.chaos.status;

import aeterna.chaos.cluster.state.NodeStatus;
import aeterna.chaos.cluster.state.PodStatus;
import aeterna.chaos.model.testbed.Machine;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;

/** The changes between two snapshots. */
public final class StatusChanges {
    private static final String POD = "pod ";
    private static final SubjectState ABSENT = new SubjectState("absent", "", true);
    private static final SubjectState DELETED = new SubjectState("deleted", "", true);

    private StatusChanges() {}

    /**
     * One state change.
     *
     * @param subject such as {@code aeterna-postgres-2} or {@code node-3}
     * @param good whether it is healthy now
     */
    public record StatusChange(Instant at, String subject, String before, String now, boolean good) {
        @Override
        public String toString() {
            return at.truncatedTo(ChronoUnit.SECONDS) + " " + subject + ": " + before + " -> " + now;
        }
    }

    /** A state, its reason and whether it is healthy. A new reason alone does not count as a change. */
    private record SubjectState(String text, String why, boolean good) {
        String whole() {
            return text + (why.isEmpty() ? "" : ": " + why);
        }
    }

    /** The differences, ignoring data that either snapshot lacks. */
    public static List<StatusChange> between(StatusSnapshot before, StatusSnapshot now) {
        var earlier = states(before);
        var later = states(now);
        var podsSeen =
                before.pods().current().isPresent() && now.pods().current().isPresent();
        var changes = new ArrayList<StatusChange>();
        var subjects = new TreeSet<>(earlier.keySet());
        subjects.addAll(later.keySet());
        for (var subject : subjects) {
            // Only pods appear and disappear. Any other missing subject has not been polled yet.
            var known = (earlier.containsKey(subject) && later.containsKey(subject))
                    || (podsSeen && subject.startsWith(POD));
            var was = earlier.getOrDefault(subject, ABSENT);
            var is = later.getOrDefault(subject, DELETED);
            if (known && !was.text().equals(is.text())) {
                changes.add(new StatusChange(
                        now.at(), subject.substring(subject.indexOf(' ') + 1), was.text(), is.whole(), is.good()));
            }
        }
        return changes;
    }

    private static Map<String, SubjectState> states(StatusSnapshot snapshot) {
        var states = new TreeMap<String, SubjectState>();
        for (Machine machine : snapshot.machines().current().orElse(List.of())) {
            var text = machine.power().name().toLowerCase(Locale.ROOT)
                    + (machine.network() == Machine.Network.CUT_OFF ? ", isolated" : "");
            states.put("machine machine " + machine.node(), new SubjectState(text, "", machine.available()));
        }
        for (NodeStatus node : snapshot.nodes().current().orElse(List.of())) {
            states.put("node " + node.name(), state(node.ready(), "Ready", "NotReady", node.reason()));
        }
        if (snapshot.pods().current().isPresent()) {
            for (PodStatus pod : snapshot.stackPods()) {
                var role = snapshot.role(pod);
                var text = (role.isEmpty() ? "" : role + ", ") + phase(pod);
                states.put(POD + pod.name(), new SubjectState(text, why(pod), pod.ready() && !pod.terminating()));
            }
        }
        for (var component : snapshot.parts()) {
            component
                    .steady()
                    .current()
                    .ifPresent(look -> states.put(
                            "component component " + component.id(),
                            state(look.steady(), "steady", "unsteady", look.seen())));
        }
        return states;
    }

    private static SubjectState state(boolean good, String ifGood, String ifBad, String why) {
        return good ? new SubjectState(ifGood, "", true) : new SubjectState(ifBad, why, false);
    }

    /** A pod's state in one line. */
    static String state(PodStatus pod) {
        return phase(pod) + (why(pod).isEmpty() ? "" : ": " + why(pod));
    }

    private static String phase(PodStatus pod) {
        return pod.terminating()
                ? "terminating"
                : pod.node().isEmpty() ? "pending" : pod.ready() ? "ready" : "not ready";
    }

    private static String why(PodStatus pod) {
        return pod.ready() ? "" : pod.notReadyReason();
    }
}
