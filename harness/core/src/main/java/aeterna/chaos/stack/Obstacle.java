package aeterna.chaos.stack;

import aeterna.chaos.cluster.state.PodStartup;

/**
 * Why a pod does not start.
 *
 * @param cause in one line, without the pod's name
 * @param log the last lines of a crashed container; otherwise empty
 * @param since on the monotonic clock: when the crashed run began, or when any other obstacle was first seen
 * @param retrying whether the crashed container is running again
 */
record Obstacle(PodStartup pod, Nature nature, String cause, String log, String remedy, long since, boolean retrying) {

    /** What could still remove an obstacle. */
    enum Nature {
        /** A crash that another pod may end by becoming ready. */
        CRASH,
        /** A repeated crash that no other pod causes, such as an OOM kill. */
        OWN_CRASH,
        /** Something is missing that another pod may provide, such as a Secret, a volume or room on a node. */
        BLOCKED,
        /** No node suits the pod, or its image does not exist. Only a change of the pods on the nodes can end that. */
        REJECTED
    }

    /** The pod, the cause and the last log line. */
    String line() {
        return heading()
                + log.lines()
                        .reduce((earlier, later) -> later)
                        .map(last -> ", last log line: " + last.strip())
                        .orElse("");
    }

    /** The pod, the cause and the log. */
    String details() {
        return heading() + (log.isEmpty() ? "" : ", its last log lines:\n  " + log.replace("\n", "\n  "));
    }

    private String heading() {
        return pod.status().name() + ": " + cause;
    }
}
