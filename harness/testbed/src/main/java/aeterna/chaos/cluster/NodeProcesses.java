package aeterna.chaos.cluster;

import java.util.Map;

/**
 * What runs on a node at one moment.
 *
 * @param all everything on it, its pods included
 * @param pods by uid
 * @param containers inside pods, by the container runtime's id
 * @param programs inside those containers, by the same id and then by name, as {@code ps} shows it
 */
public record NodeProcesses(
        ProcessCounts all,
        Map<String, ProcessCounts> pods,
        Map<String, ProcessCounts> containers,
        Map<String, Map<String, ProcessCounts>> programs) {
    public static final NodeProcesses NONE = new NodeProcesses(ProcessCounts.NONE, Map.of(), Map.of(), Map.of());

    public NodeProcesses {
        pods = Map.copyOf(pods);
        containers = Map.copyOf(containers);
        programs = Map.copyOf(programs);
    }

    /**
     * A process count.
     *
     * @param held how many of the processes are suspended by the cgroup freezer or a signal
     */
    public record ProcessCounts(int processes, int held) {
        public static final ProcessCounts NONE = new ProcessCounts(0, 0);

        /** Whether there are processes, and all are suspended. */
        public boolean frozen() {
            return processes > 0 && held == processes;
        }

        @Override
        public String toString() {
            return processes + " processes" + (held == 0 ? "" : ", " + held + " frozen");
        }
    }

    public ProcessCounts pod(String uid) {
        return pods.getOrDefault(uid, ProcessCounts.NONE);
    }

    public ProcessCounts container(String id) {
        return containers.getOrDefault(id, ProcessCounts.NONE);
    }

    public ProcessCounts program(String id, String name) {
        return programs.getOrDefault(id, Map.of()).getOrDefault(name, ProcessCounts.NONE);
    }
}
