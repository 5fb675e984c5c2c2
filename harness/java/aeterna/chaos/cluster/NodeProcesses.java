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
    /** Nothing at all. */
    public static final NodeProcesses NONE = new NodeProcesses(ProcessCounts.NONE, Map.of(), Map.of(), Map.of());

    public NodeProcesses {
        pods = Map.copyOf(pods);
        containers = Map.copyOf(containers);
        programs = Map.copyOf(programs);
    }

    /**
     * How many processes there are.
     *
     * @param processes all of them
     * @param held those that stand still because a freezer or a signal holds them
     */
    public record ProcessCounts(int processes, int held) {
        /** None. */
        public static final ProcessCounts NONE = new ProcessCounts(0, 0);

        /** True when there are some and all of them stand still. */
        public boolean frozen() {
            return processes > 0 && held == processes;
        }

        @Override
        public String toString() {
            return processes + " processes" + (held == 0 ? "" : ", " + held + " frozen");
        }
    }

    /** That pod's processes. */
    public ProcessCounts pod(String uid) {
        return pods.getOrDefault(uid, ProcessCounts.NONE);
    }

    /** That container's processes. */
    public ProcessCounts container(String id) {
        return containers.getOrDefault(id, ProcessCounts.NONE);
    }

    /** That container's processes of that program. */
    public ProcessCounts program(String id, String name) {
        return programs.getOrDefault(id, Map.of()).getOrDefault(name, ProcessCounts.NONE);
    }
}
