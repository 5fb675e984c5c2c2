package aeterna.chaos.model;

import java.util.List;

/** Evidence for the {@link Explanation} of a result. Verdicts never depend on it. */
public sealed interface Diagnostic extends Entry {
    /**
     * A pod's state changed, or was first seen.
     *
     * @param pod {@code namespace/name}
     * @param revision the hash of its pod template; empty if its controller sets none
     */
    record PodStateSeen(long at, String pod, String uid, String revision, PodState state) implements Diagnostic {}

    /**
     * A Kubernetes event.
     *
     * @param at when it happened last, with a precision of one second
     * @param reason such as {@code FailedCreate}
     * @param subject the involved object, as {@code kind/name}
     */
    record EventSeen(long at, String reason, String subject, String message, int count) implements Diagnostic {}

    /**
     * The lines of a pod's log that its workload did not write before the fault.
     *
     * @param pod {@code namespace/name}
     */
    record NewLogLines(long at, String pod, List<LogLine> lines) implements Diagnostic {
        public NewLogLines {
            lines = List.copyOf(lines);
        }
    }

    /**
     * A log line, and those that differ from it only in numbers and ids.
     *
     * @param first when it was first written
     * @param last when such a line was last written
     */
    record LogLine(long first, long last, int count, String text) {}

    /**
     * The connections that a pod still had, after the experiment, to a pod that had lost them with its node.
     *
     * @param pod {@code namespace/name}, as is {@code peer}
     * @param address the peer's address and port before the fault
     * @param intact the pod's other connections to that port
     */
    record HalfOpenConnections(long at, String pod, String peer, String address, int count, int intact)
            implements Diagnostic {}
}
