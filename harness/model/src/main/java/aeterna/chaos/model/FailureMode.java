package aeterna.chaos.model;

/** How a pod or node fails. It determines which timers the recovery has to wait for. */
public enum FailureMode {
    /** The pod is evicted by a drain. */
    DRAINED("node drained"),
    /** The pod shuts down gracefully and hands over. */
    ANNOUNCED("pod deleted"),
    /** The pod is killed, and connections to it are refused or reset. */
    ABRUPT("pod killed"),
    /** The container is killed, and restarts in the same pod. */
    RESTARTED("container killed"),
    /** The node stops responding entirely, so only timeouts detect the failure. */
    SILENT("node powered off or isolated"),
    /** All processes of the node are suspended, including the kubelet. The kernel still accepts connections. */
    FROZEN("node frozen, kernel running"),
    /** All processes of the pod are suspended, on a healthy node. */
    HUNG("pod hangs"),
    /** The main process is suspended, and its supervisor in the same pod keeps running. */
    HUNG_INSIDE("process hangs, supervisor running");

    private final String words;

    FailureMode(String words) {
        this.words = words;
    }

    /** What has happened, such as {@code pod killed}. */
    public String words() {
        return words;
    }
}
