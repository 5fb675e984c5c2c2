package aeterna.chaos.cluster;

import aeterna.chaos.model.Degradation;
import java.util.Collection;
import java.util.List;

/**
 * Injects network faults into nodes and pods. Each injection has a tag that identifies it for removal. Thread-safe.
 *
 * <p>All methods throw {@link aeterna.chaos.model.Problem} if the node or pod does not exist, or the kernel rejects the change.
 */
public interface Traffic {
    /** Silently drops every packet of those flows. */
    void block(String tag, Collection<Flow> flows);

    /** Adds latency, packet loss or a bandwidth limit. The flows of a bandwidth limit must be outgoing. */
    void degrade(String tag, Collection<Flow> flows, Degradation how);

    /** The mechanism that would apply the degradation, such as {@code htb}, for reports. */
    String means(Degradation how);

    /** Removes everything with that tag from all nodes and pods. Idempotent. */
    void clear(String tag);

    /** The active injections and their packet counters. */
    List<TrafficCount> look();
}
