package aeterna.chaos.client;

import java.time.Duration;
import java.util.List;

/**
 * Consumes all partitions of a {@link MessageQueue}. Calls never overlap, but may come from different threads. Each call throws if it fails
 * or exceeds {@code within}. The next call then reconnects, and resumes as an application would.
 */
public interface QueueConsumer extends AutoCloseable {

    /** Up to {@code most} of the harness's messages, in the order of delivery. If none is ready, it waits only briefly. */
    List<QueueMessage> poll(int most, Duration within) throws Exception;

    /** Acknowledges all messages that {@link #poll} has returned. */
    void acknowledge(Duration within) throws Exception;

    /** Notes the current end of every partition, in place of an earlier mark. It throws unless each end is certain. */
    void markEnd(Duration within) throws Exception;

    /** Whether {@link #poll} has returned all that the broker will ever deliver from before the mark. An empty poll does not prove that. */
    boolean reachedEnd(Duration within) throws Exception;

    @Override
    void close();
}
