package aeterna.chaos.cluster;

import java.time.Duration;
import java.util.Map;

/**
 * What the kernel counts for the running containers of all pods.
 *
 * @param byId by the container runtime's id
 * @param oomKills the processes that the OOM killer has ended on the host
 * @param freeBytes the memory that the host has available
 */
public record ContainerLoads(Map<String, ContainerLoad> byId, long oomKills, long freeBytes) {
    public ContainerLoads {
        byId = Map.copyOf(byId);
    }

    /**
     * One container.
     *
     * @param millicores its CPU limit; zero for none
     * @param limitBytes its memory limit; zero for none
     * @param throttled how long its CPU limit has held it back
     * @param stressCpu the CPU time of the stress in its cgroup
     * @param stressBytes the memory of the stress in its cgroup
     */
    public record ContainerLoad(
            int millicores, long limitBytes, Duration throttled, Duration stressCpu, long stressBytes) {}
}
