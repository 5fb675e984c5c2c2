package aeterna.chaos.cluster;

import aeterna.chaos.model.Place;

/**
 * The file systems of pods' volumes. Thread-safe.
 *
 * <p>All methods throw {@link aeterna.chaos.model.Problem} when the pod has no volume there.
 */
public interface Volumes {
    /** The size and free space of the volume at that path. */
    Room look(Place pod, String path);

    /** Fills the volume completely. Refuses a file system that is shared with the node or larger than {@code atMostBytes}. */
    void fill(Place pod, String path, long atMostBytes);

    /** Reverts {@link #fill}. Idempotent, even if the pod is gone. */
    void empty(Place pod, String path);

    /**
     * The capacity of a volume's file system.
     *
     * @param own false if it is shared with the node, so that filling it would fill the host's disk
     */
    record Room(long totalBytes, long freeBytes, boolean own) {}
}
