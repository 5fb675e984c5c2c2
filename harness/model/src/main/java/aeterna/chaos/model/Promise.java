package aeterna.chaos.model;

import static org.apiguardian.api.API.Status.INTERNAL;
import static org.apiguardian.api.API.Status.STABLE;

import java.time.Duration;
import java.util.Optional;
import java.util.OptionalLong;
import org.apiguardian.api.API;

/** An assertion about a run, created by {@code check.Promises}. Histories store its {@code toString}; reports show its label. */
@API(status = STABLE)
public interface Promise {
    /** Its name in expectations, baselines and {@code summary.json}. It does not change with the wording or the limit. */
    String id();

    /** Its name in progress lines and reports, such as {@code recovery time at most 30 s}. It may change between releases. */
    default String label() {
        return toString();
    }

    /** Whether a violation is a fact, such as a lost write: it is BROKEN even if the rest of the experiment proves nothing. */
    default boolean safety() {
        return false;
    }

    /** Whether it limits the clients' outages. Its measured time then only grows, so a miss is certain before the run ends. */
    @API(status = INTERNAL)
    default boolean limitsOutages() {
        return false;
    }

    /** Whether it limits the time from the fault's removal until the health checks pass. */
    @API(status = INTERNAL)
    default boolean limitsHealthChecks() {
        return false;
    }

    /** False if it watches pods or alerts, and so proves something even if no request reaches the fault's target. */
    @API(status = INTERNAL)
    default boolean needsRequests() {
        return true;
    }

    /** Whether it is judged by the workloads' desired replicas too. Other experiments spare the host that watch. */
    @API(status = INTERNAL)
    default boolean needsReplicas() {
        return false;
    }

    /** The workload whose autoscaler it is judged by; empty for most promises. */
    @API(status = INTERNAL)
    default Optional<String> autoscaled() {
        return Optional.empty();
    }

    /** When its measured time began, if that is one recovery which CPU starvation can delay. Empty if each outage counts by itself. */
    @API(status = INTERNAL)
    default OptionalLong recoveryBegan(History history) {
        return OptionalLong.empty();
    }

    /** Why that client cannot show whether the promise is kept within the timeout, and the fix; empty if it can. */
    @API(status = INTERNAL)
    default Optional<String> unjudgeable(Client client, JudgeSettings settings, Duration timeout) {
        return Optional.empty();
    }

    /** The longest request interval to which the harness may slow a client without blurring this promise; empty for any. */
    @API(status = INTERNAL)
    default Optional<Duration> longestInterval() {
        return limit().map(limit -> limit.dividedBy(10));
    }

    /** How long that client must be observed after the fault, and again after its removal, to judge the promise. */
    @API(status = INTERNAL)
    default Duration observation(Client client, JudgeSettings settings) {
        return Duration.ZERO;
    }

    /**
     * How long a fault that is held until clients are served must stay for the promise to be judged, given the history so far. It is zero
     * once the history has the event that the promise waits for.
     */
    @API(status = INTERNAL)
    default Duration hold(History soFar) {
        return Duration.ZERO;
    }

    /** The promised time limit, such as 30 s; empty if there is none. It is independent of the experiment's timeout. */
    default Optional<Duration> limit() {
        return Optional.empty();
    }

    /** The promised recovery time; empty for other promises. It cannot be kept if it is below the minimum recovery time. */
    default Optional<Duration> servedWithin() {
        return Optional.empty();
    }

    /** Judges a finished run. The result must depend only on the history: no I/O and no clock. */
    @API(status = INTERNAL)
    Finding judge(History history);
}
