package aeterna.chaos.report.page;

import aeterna.chaos.model.Entry;
import aeterna.chaos.model.History;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * The timeline lanes of the pods that changed, and of their components' leaders.
 *
 * @param lanes pods with roles first, then by first change, grouped by owner
 * @param quiet the number of unchanged pods without a lane
 * @param more the number of changed pods beyond the lane limit
 */
record PodLanes(List<LaneDraft> lanes, int quiet, int more) {
    /** More lanes than this do not fit onto a screen. */
    private static final int MOST = 32;

    /** An interval in which a pod had one state or role, in the history's timestamps. */
    record Stay(long from, long to, String state, String text) {}

    /** One pod. */
    record LaneDraft(String pod, List<Stay> states, List<Stay> roles) {}

    /**
     * @param from earlier states do not count as changes
     * @param to the end of the last interval
     */
    static PodLanes of(History history, long from, long to) {
        var act = history.injectedAt().orElse(from);
        var pods = new TreeMap<String, PodHistory>();
        history.all(Entry.PodSeen.class)
                .filter(seen -> seen.at() <= to)
                .forEach(seen ->
                        pods.computeIfAbsent(name(seen.pod()), PodHistory::new).see(seen, seen.at() <= act, from));
        history.all(Entry.RoleChanged.class)
                .filter(change -> change.at() <= to && pods.containsKey(change.pod()))
                .forEach(change -> pods.get(change.pod()).play(change, change.at() <= act, from));
        pods.values().removeIf(PodHistory::wasNeverThere);

        Map<String, Long> firstOfOwner = new HashMap<>();
        var concerned = new HashSet<String>();
        for (var pod : pods.values()) {
            var changed = pod.firstChange(from);
            if (changed < Long.MAX_VALUE) {
                firstOfOwner.merge(pod.owner, changed, Long::min);
                concerned.add(pod.component);
            }
        }
        var shown = pods.values().stream()
                .filter(pod -> pod.firstChange(from) < Long.MAX_VALUE || (pod.led && concerned.contains(pod.component)))
                .sorted(Comparator.<PodHistory, Boolean>comparing(pod -> pod.component.isEmpty())
                        .thenComparing(pod -> firstOfOwner.getOrDefault(pod.owner, Long.MAX_VALUE))
                        .thenComparing(pod -> pod.owner)
                        .thenComparing(pod -> pod.name))
                .toList();
        return new PodLanes(
                shown.stream().limit(MOST).map(pod -> pod.lane(from, to)).toList(),
                pods.size() - shown.size(),
                Math.max(0, shown.size() - MOST));
    }

    /** A pod's name without its namespace. */
    static String name(String pod) {
        return pod.substring(pod.indexOf('/') + 1);
    }

    /** One pod while its history is read. */
    private static final class PodHistory {
        private final String name;
        private final List<Turn> states = new ArrayList<>();
        private final List<Turn> roles = new ArrayList<>();
        private String owner = "";
        private String component = "";
        private boolean led;
        private String uid = "";
        /** The restart count when the current UID was first seen. */
        private int restarts;

        PodHistory(String name) {
            this.name = name;
        }

        /** A change of state or role. */
        private record Turn(long at, String state, String text) {}

        /** A first state that was seen before the injection extends back to the start of the timeline. */
        void see(Entry.PodSeen seen, boolean early, long from) {
            owner = seen.owner();
            if (!seen.uid().equals(uid)) {
                uid = seen.uid();
                restarts = seen.restarts();
            }
            var state =
                    seen.gone() ? "gone" : seen.ready() ? "ready" : seen.node().isEmpty() ? "pending" : "unready";
            var where = seen.node().isEmpty() ? "" : " on " + seen.node();
            var text = switch (state) {
                case "gone" -> "terminating or deleted";
                case "ready" -> "Ready" + where;
                case "pending" -> "Pending, not scheduled";
                default -> "not Ready" + where;
            };
            var again = seen.restarts() - restarts;
            turn(
                    states,
                    new Turn(
                            early && states.isEmpty() ? from : seen.at(),
                            state,
                            again > 0 && !seen.gone() ? text + ", restarts: " + again : text));
        }

        void play(Entry.RoleChanged change, boolean early, long from) {
            component = change.component();
            led = led || change.leads();
            turn(
                    roles,
                    new Turn(
                            early && roles.isEmpty() ? from : change.at(),
                            change.role(),
                            change.role().isEmpty() ? "no role" : change.role()));
        }

        private static void turn(List<Turn> turns, Turn next) {
            var last = turns.isEmpty() ? null : turns.getLast();
            if (last == null || !last.state.equals(next.state) || !last.text.equals(next.text)) {
                turns.add(next);
            }
        }

        /** Whether the pod was already terminating when it was first seen. */
        boolean wasNeverThere() {
            return states.stream().allMatch(turn -> turn.state.equals("gone"));
        }

        long firstChange(long from) {
            return Math.min(firstChange(states, from), firstChange(roles, from));
        }

        private static long firstChange(List<Turn> turns, long from) {
            return turns.stream()
                    .mapToLong(Turn::at)
                    .filter(at -> at > from)
                    .min()
                    .orElse(Long.MAX_VALUE);
        }

        LaneDraft lane(long from, long to) {
            return new LaneDraft(name, stays(states, from, to), stays(roles, from, to));
        }

        private static List<Stay> stays(List<Turn> turns, long from, long to) {
            var stays = new ArrayList<Stay>();
            for (var i = 0; i < turns.size(); i++) {
                var turn = turns.get(i);
                var end = i + 1 < turns.size() ? turns.get(i + 1).at : to;
                if (end > from && !turn.state.isEmpty()) {
                    stays.add(new Stay(Math.max(from, turn.at), end, turn.state, turn.text));
                }
            }
            return stays;
        }
    }
}
