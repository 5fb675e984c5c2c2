package aeterna.chaos.model;

import static org.apiguardian.api.API.Status.STABLE;

import java.util.ArrayList;
import java.util.Optional;
import org.apiguardian.api.API;

/**
 * The largest blast radius that an experiment allows. The runner checks it before the injection.
 *
 * @param pods the number of targeted pods, zero or more; pods on a targeted node do not count
 * @param nodes the number of nodes, zero or more
 * @param zones the number of entire zones, zero or more
 */
@API(status = STABLE)
public record BlastRadiusLimit(int pods, int nodes, int zones) {
    /** The default: 8 pods, 4 nodes and 2 zones. That is enough to break any quorum in three zones, and leaves one zone running. */
    public static final BlastRadiusLimit USUAL = new BlastRadiusLimit(8, 4, 2);

    /**
     * @throws IllegalArgumentException when a number is negative
     */
    public BlastRadiusLimit {
        if (pods < 0 || nodes < 0 || zones < 0) {
            throw new IllegalArgumentException("a blast radius limit must not be negative");
        }
    }

    /** Describes the limits that a blast radius exceeds; empty if it exceeds none. */
    public Optional<String> exceededBy(BlastRadius blastRadius) {
        var exceeded = new ArrayList<String>();
        note(exceeded, blastRadius.pods().size(), pods, "pods");
        note(exceeded, blastRadius.nodes().size(), nodes, "nodes");
        note(exceeded, blastRadius.zones().size(), zones, "zones");
        return exceeded.isEmpty() ? Optional.empty() : Optional.of(String.join(" and ", exceeded));
    }

    private static void note(ArrayList<String> exceeded, int hit, int bound, String what) {
        if (hit > bound) {
            exceeded.add(hit + " " + what + " (limit " + bound + ")");
        }
    }
}
