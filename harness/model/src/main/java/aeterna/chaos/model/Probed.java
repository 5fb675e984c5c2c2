package aeterna.chaos.model;

import java.util.List;

/**
 * The result of a pod's attempts to open connections that a NetworkPolicy forbids.
 *
 * @param who the source pod
 * @param doors the number of destination pods
 * @param admittedBy the destination pods that accepted the connection
 */
public record Probed(String who, int doors, List<String> admittedBy) {
    public Probed {
        admittedBy = List.copyOf(admittedBy);
    }

    @Override
    public String toString() {
        return admittedBy.isEmpty()
                ? "refused by " + doors + " replicas"
                : "admitted by " + String.join(", ", admittedBy);
    }
}
