package aeterna.chaos.model;

/** How a pod or node fails. It determines which timers the recovery has to wait for. */
public enum FailureMode {
    /** The main process is suspended, and its supervisor in the same pod keeps running. */
    DRAINED("node drained"),
    /** It shuts down in order and hands over. */
    ANNOUNCED("pod deleted"),
    /** It is gone at once with its pod, and connections to it are refused or reset. */
    ABRUPT("pod killed"),
    /** Its processes are gone at once, and start again in the same pod. */
    RESTARTED("container killed"),
    /** Its machine stops answering, and the kernel with it: only timeouts notice. */
    SILENT("node powered off or isolated"),
    /** All processes of its machine stand still, the kubelet's too, above a kernel that goes on accepting connections. */
    FROZEN("node frozen, kernel running"),
    /** All processes of its pod stand still, on a machine that lives. */
    HUNG("pod hangs"),
    /** Its own processes stand still, and what supervises them in the same pod lives on. */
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
