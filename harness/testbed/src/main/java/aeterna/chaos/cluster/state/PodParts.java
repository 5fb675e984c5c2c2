package aeterna.chaos.cluster.state;

import java.util.Map;

/**
 * The containers and claims of a pod.
 *
 * @param containers the runtime id of each started container, by name
 * @param claims the name of each PersistentVolumeClaim, by mount path
 * @param sidecars as {@code containers}, for the init containers that keep running
 */
public record PodParts(
        String uid, Map<String, String> containers, Map<String, String> claims, Map<String, String> sidecars) {
    public PodParts {
        containers = Map.copyOf(containers);
        claims = Map.copyOf(claims);
        sidecars = Map.copyOf(sidecars);
    }
}
