package aeterna.chaos.model;

import java.time.Duration;
import java.util.Collections;
import java.util.Map;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * One rollback step, stored as data, so that the runner, the watcher and {@code ./chaos heal} can all apply it. Each step is idempotent,
 * and safe after an injection that never happened or was incomplete.
 */
public sealed interface Undo {

    /** Resume frozen nodes. */
    record Thaw(SortedSet<String> nodes) implements Undo {
        public Thaw {
            nodes = new TreeSet<>(nodes);
        }
    }

    /** Power nodes on. */
    record PowerOn(SortedSet<String> nodes) implements Undo {
        public PowerOn {
            nodes = new TreeSet<>(nodes);
        }
    }

    /** Reconnect nodes to the network. */
    record Reconnect(SortedSet<String> nodes) implements Undo {
        public Reconnect {
            nodes = new TreeSet<>(nodes);
        }
    }

    /** Resume the processes of frozen pods. */
    record ThawPods(SortedSet<Place> pods) implements Undo {
        public ThawPods {
            pods = new TreeSet<>(pods);
        }
    }

    /** Uncordon nodes. */
    record Uncordon(SortedSet<String> nodes) implements Undo {
        public Uncordon {
            nodes = new TreeSet<>(nodes);
        }
    }

    /** Remove the harness's taint from nodes. */
    record Untaint(SortedSet<String> nodes) implements Undo {
        public Untaint {
            nodes = new TreeSet<>(nodes);
        }
    }

    /** Remove the traffic rules and helper processes with that tag from all nodes and pods. */
    record ClearTraffic(String tag) implements Undo {}

    /** Stop the stress processes with that tag, and lift the nodes' limits. */
    record EndStrain(String tag, SortedSet<String> nodes) implements Undo {
        public EndStrain {
            nodes = new TreeSet<>(nodes);
        }
    }

    /** Delete the filler from the volume at that mount path. */
    record EmptyVolume(Place pod, String path) implements Undo {}

    /** Read and remove the canaries that a power cut left on the volumes of nodes. */
    record CollectCanaries(SortedSet<String> nodes) implements Undo {
        public CollectCanaries {
            nodes = new TreeSet<>(nodes);
        }
    }

    /** Resume the kubelets of nodes. */
    record ResumeKubelet(SortedSet<String> nodes) implements Undo {
        public ResumeKubelet {
            nodes = new TreeSet<>(nodes);
        }
    }

    /** Restore the objects of the backup with that tag. It is in the cluster, so that no Secret's data reaches a file. */
    record RestoreObjects(String tag) implements Undo {}

    /** Run the user's command that reverses a change, if the cluster still has that UID. */
    record UndoCommand(String cluster, String command, String directory, String namespace, Duration timeout)
            implements Undo {}

    /** Return a Helm release to that revision, if the cluster still has that UID. */
    record RollBackRelease(
            String cluster, String release, String namespace, int revision, Duration timeout, boolean waits)
            implements Undo {}

    /** Remove the stack in that namespace with its data, if it still has the patches of {@code --try-fix}. */
    record RemovePatchedStack(String namespace) implements Undo {}

    /** Restore the images of the pods that were failed with that tag. */
    record RestorePods(String tag) implements Undo {}

    /** Remove the clock offset of a pod's processes. */
    record RestoreClock(Place pod) implements Undo {}

    /** Resume I/O on a stalled or throttled volume. */
    record ResumeDisk(Disk disk) implements Undo {}

    /**
     * Call the rollback of a custom fault.
     *
     * @param origin its class and jar, for messages
     * @param cluster the UID of the cluster in which it was injected
     */
    record CustomRollback(String fault, String origin, String cluster, Map<String, String> plan) implements Undo {
        public CustomRollback {
            plan = Collections.unmodifiableMap(new TreeMap<>(plan));
        }

        @Override
        public String toString() {
            return fault + " " + plan;
        }
    }
}
