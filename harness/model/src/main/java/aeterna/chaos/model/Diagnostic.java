package aeterna.chaos.model;

import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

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
    record LogLine(long first, long last, int count, String text) {
        /** A line tells more the more often it is repeated, ten times as much if it reads like an error, and most as an exception. */
        public static final Comparator<LogLine> MOST_TELLING_FIRST = Comparator.comparingLong(
                line -> line.count * (isException(line.text) ? -30L : alarms(line.text) ? -10L : -1L));

        /** A word with a digit: a time, an address, an id or a count. An HTTP status is kept, because it tells an error from a success. */
        private static final Pattern VARIABLE = Pattern.compile("(?<![\\w.:-])(?![45]\\d\\d )[\\w.:-]*\\d[\\w.:-]*");

        private static final Pattern ALARMING =
                Pattern.compile("(?i)error|fatal|panic|exception|fail|refused|timed? ?out|warn|unable|cannot|can't"
                        + "|denied|reset|lost|exhaust|exceed|too many");

        /** The class of an exception before its message, as Python, Java and Node.js print it, or Go's panic. */
        private static final Pattern EXCEPTION = Pattern.compile("(?:Caused by: |Exception in thread \"[^\"]*\" )?"
                + "(?:[a-z][\\w$.]*\\.[A-Z][\\w$]*|\\w*(?:Error|Exception)(?: \\[\\w+])?|panic|fatal error): ");

        private static final Pattern DATA_CHANGE = Pattern.compile(
                "(?i)drop|delet|remov|truncat|discard|wip(e|ing)|purg|creat|empty|schema"
                        + "|migrat|applying|initdb|seed|copy|restor|recover|replay|snapshot|corrupt|evict|rewind|roll(ed|ing)? ?back");
        /** The errors of any outage, and an access log's requests. */
        private static final Pattern UNAVAILABLE = Pattern.compile(
                "(?i)refused|timed? ?out|deadline exceeded|unreachable|unavailable"
                        + "|no route|no such host|reset by peer|broken pipe|\\bEOF\\b|(not|to|can't) (re)?connect|ECONN"
                        + "|is (starting up|shutting down)"
                        + "|connection (\\w+ )?(closed|lost|failed)|(closed|terminating|lost) (the )?connection|\\b50[234]\\b|HTTP/[12]");

        /** The line without the class of its exception. A library often repeats the message of the exception that it wraps. */
        public static String message(String text) {
            var exception = EXCEPTION.matcher(text);
            return exception.lookingAt() ? text.substring(exception.end()) : text;
        }

        public static boolean isException(String text) {
            return EXCEPTION.matcher(text).lookingAt();
        }

        /** Whether it only says that something could not be reached. */
        public static boolean reportsOutage(String text) {
            return UNAVAILABLE.matcher(text).find();
        }

        /** Whether it tells of something that was done to stored data, such as a migration or an empty start. */
        public static boolean changesData(String text) {
            return DATA_CHANGE.matcher(text).find() && !reportsOutage(text);
        }

        /** What similar lines have in common. */
        public static String shape(String text) {
            return VARIABLE.matcher(text).replaceAll("#");
        }

        public static boolean alarms(String text) {
            return ALARMING.matcher(text).find() || isException(text);
        }
    }

    /**
     * A pod's network, while a promise was overdue or after the experiment.
     *
     * @param uid the pod's
     * @param listening the ports on which it accepted TCP connections from other pods
     * @param callers the uids of the pods with an open or recently closed connection to it
     */
    record PortsSeen(long at, String uid, List<Integer> listening, List<String> callers) implements Diagnostic {}

    /**
     * The connections over which a client sent its latest requests.
     *
     * @param ports the local port by the request's scheduled time
     */
    record PortsUsed(long at, String client, Map<Long, Integer> ports) implements Diagnostic {}

    /**
     * The pods to which node ports have routed the latest new connections.
     *
     * @param ports the connections' source ports by the pod's uid
     */
    record PortsRouted(long at, Map<String, List<Integer>> ports) implements Diagnostic {}

    /**
     * The pods to which no client or other workload had recently connected, although other pods of their workloads were used.
     *
     * @param pods as {@code namespace/name}
     */
    record PodsUnused(long at, List<String> pods) implements Diagnostic {}

    /**
     * A running container, after the experiment.
     *
     * @param uid its pod's
     * @param program the name of the process that gets the stop signal
     * @param ignoresStop whether that signal has no effect
     * @param lockedFiles the files on which it holds an exclusive lock
     * @param keyDirectories where it has stored the clients' latest keys; searched only after a loss of data
     */
    record ContainerSeen(
            long at,
            String uid,
            String container,
            String program,
            boolean ignoresStop,
            List<String> lockedFiles,
            List<String> keyDirectories)
            implements Diagnostic {}

    /** An observation in another namespace of the stack than its main one. Promises are about the main namespace only. */
    record InNamespace(long at, String namespace, Entry seen) implements Diagnostic {}

    /**
     * How long their CPU limits held pods back in about the last second.
     *
     * @param pods by the pod's uid
     */
    record CpuThrottled(long at, Map<String, Duration> pods) implements Diagnostic {}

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
