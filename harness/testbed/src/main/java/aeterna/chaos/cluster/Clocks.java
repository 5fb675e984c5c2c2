package aeterna.chaos.cluster;

import aeterna.chaos.model.Place;
import java.time.Duration;
import java.util.Collection;
import java.util.Map;

/** The wall clocks of the processes in pods. The clocks of the host and the nodes are never changed. Thread-safe. */
public interface Clocks {
    /** Shifts the wall clock of the processes that the pod has now. A pod that is gone is fine. */
    void skew(Place pod, Duration offset);

    /** Reverts {@link #skew}. Idempotent, even if the pod is gone. */
    void restore(Place pod);

    /** How far the clock of each process is ahead, by pid, for these nodes and their pods. */
    Map<Place, Map<Integer, Duration>> look(Collection<String> nodes);
}
