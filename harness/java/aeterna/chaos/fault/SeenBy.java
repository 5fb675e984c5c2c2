package aeterna.chaos.fault;

import java.time.Duration;

/** Values that several entries of {@link FaultKind} share. */
final class SeenBy {
    static final Duration DEADLINE = Duration.ofMinutes(2);
    static final String POD_GONE = "the pod's UID is gone, and its node runs none of its processes";
    static final String STOPPED = "the host kernel reports every targeted process as stopped";
    static final String NO_PROCESS = "the host kernel lists no process of the targeted nodes";
    static final String CANARIES =
            NO_PROCESS + "; after the boot, each volume has its synced canary and not its unsynced one";
    static final String BLOCKED = "a write blocks on the volume, and on no other";
    static final String DRAINED = "the nodes are cordoned and run no process of an evictable pod";
    static final String MATRIX = "connection tests between all nodes fail only where intended";
    static final String PAUSED = STOPPED + "; " + MATRIX;
    static final String COUNTERS = "the packet counters of the nodes' kernels";

    private SeenBy() {}
}
