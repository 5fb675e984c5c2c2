package aeterna.chaos.explore;

import aeterna.chaos.format.Nearest;
import aeterna.chaos.model.Problem;
import aeterna.chaos.plan.PodGroup;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * How much one schedule may take down. A pod counts as down from its first fault to the end of the schedule, because nothing says when
 * it will have caught up. A safety search waits for pods to rejoin, so there the limits apply to each moment.
 *
 * @param pods the limits that replace a group's minority, by group
 * @param nodes the limit of nodes and zones; the control plane counts as one
 */
public record Tolerance(Map<String, Integer> pods, int nodes) {
    /** A minority of each group, or one node or zone. */
    public static final Tolerance USUAL = new Tolerance(Map.of(), 1);

    public Tolerance {
        pods = Map.copyOf(pods);
    }

    /**
     * Parses the options {@code --max-pods} and {@code --max-nodes}.
     *
     * @throws Problem if a limit is invalid
     */
    public static Tolerance parse(Map<String, String> pods, int nodes) {
        if (nodes < 0) {
            throw new Problem("invalid --max-nodes " + nodes, "Specify 0 or more.");
        }
        var limits = new HashMap<String, Integer>();
        pods.forEach((group, limit) -> {
            if (!limit.matches("all|[0-9]{1,3}")) {
                throw new Problem(
                        "invalid --max-pods " + group + "=" + limit, "Specify a number from 0 to 999, or all.");
            }
            limits.put(group, limit.equals("all") ? Integer.MAX_VALUE : Integer.parseInt(limit));
        });
        return new Tolerance(limits, nodes);
    }

    /** Throws a {@link Problem} if a limit names none of these groups. */
    public void requireAmong(List<PodGroup> groups) {
        var names = groups.stream().map(PodGroup::name).toList();
        for (var name : new TreeMap<>(pods).keySet()) {
            if (!names.contains(name)) {
                throw new Problem("--max-pods names the unknown group '" + name + "'", Nearest.remedy(name, names));
            }
        }
    }

    /** How many pods of the group may be down. */
    public int of(PodGroup group) {
        return Math.min(group.size(), pods.getOrDefault(group.name(), group.tolerated()));
    }

    /** Whether the steps stay within the limits, wherever the pods run and however the roles move. */
    boolean allows(List<TimedMove> steps) {
        var victims = new ArrayList<List<Move>>();
        var latest = new HashMap<Optional<String>, List<Move>>();
        for (var step : steps) {
            var role = step.move().role();
            if (!step.sameTarget() || !latest.containsKey(role)) {
                victims.add(new ArrayList<>());
                latest.put(role, victims.getLast());
            }
            latest.get(role).add(step.move());
        }
        var nodesDown = 0;
        var podsDown = new HashMap<PodGroup, Integer>();
        for (var moves : victims) {
            var first = moves.get(0);
            var itsNodes = moves.stream().mapToInt(Move::nodes).sum();
            nodesDown += itsNodes;
            if (first.group().filter(group -> first.pods() > of(group)).isPresent()) {
                return false;
            }
            if (itsNodes == 0) {
                first.group().ifPresent(group -> podsDown.merge(group, first.pods(), Integer::sum));
            }
        }
        for (var down : podsDown.entrySet()) {
            // Any group may have its whole minority on the node that is down.
            if (down.getValue() + (nodesDown > 0 ? down.getKey().tolerated() : 0) > of(down.getKey())) {
                return false;
            }
        }
        return nodesDown <= nodes;
    }
}
