package aeterna.chaos.model;

import java.util.List;

/**
 * What came of a pod's attempts to connect where a network policy forbids it.
 *
 * @param who the pod that tried
 * @param doors how many pods it tried to reach
 * @param admittedBy those of them that let it in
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
