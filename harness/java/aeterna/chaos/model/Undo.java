package aeterna.chaos.model;

import java.util.SortedSet;
import java.util.TreeSet;

/**
 * One rollback step, stored as data, so that the runner, the watcher and {@code ./chaos heal} can all apply it. Each step is idempotent,
 * and safe after an injection that never happened or was incomplete.
 */
public sealed interface Undo {
    /** Calls the visitor's method for this kind of step. */
    <T> T accept(Visitor<T> visitor);

    /** One method for each kind of step, so that a new kind compiles only once it is known how it is taken. */
    interface Visitor<T> {
        T thaw(Thaw step);

        T powerOn(PowerOn step);

        T reconnect(Reconnect step);

        T thawPods(ThawPods step);

        T uncordon(Uncordon step);

        T clearTraffic(ClearTraffic step);

        T endStrain(EndStrain step);

        T emptyVolume(EmptyVolume step);

        T collectCanaries(CollectCanaries step);

        T resumeDisk(ResumeDisk step);
    }

    /** Continue frozen machines. */
    record Thaw(SortedSet<String> nodes) implements Undo {
        public Thaw {
            nodes = new TreeSet<>(nodes);
        }

        @Override
        public <T> T accept(Visitor<T> visitor) {
            return visitor.thaw(this);
        }
    }

    /** Switch machines on again. */
    record PowerOn(SortedSet<String> nodes) implements Undo {
        public PowerOn {
            nodes = new TreeSet<>(nodes);
        }

        @Override
        public <T> T accept(Visitor<T> visitor) {
            return visitor.powerOn(this);
        }
    }

    /** Connect machines to the network again. */
    record Reconnect(SortedSet<String> nodes) implements Undo {
        public Reconnect {
            nodes = new TreeSet<>(nodes);
        }

        @Override
        public <T> T accept(Visitor<T> visitor) {
            return visitor.reconnect(this);
        }
    }

    /** Continue the processes of frozen pods. */
    record ThawPods(SortedSet<Place> pods) implements Undo {
        public ThawPods {
            pods = new TreeSet<>(pods);
        }

        @Override
        public <T> T accept(Visitor<T> visitor) {
            return visitor.thawPods(this);
        }
    }

    /** Let nodes take new pods again. */
    record Uncordon(SortedSet<String> nodes) implements Undo {
        public Uncordon {
            nodes = new TreeSet<>(nodes);
        }

        @Override
        public <T> T accept(Visitor<T> visitor) {
            return visitor.uncordon(this);
        }
    }

    /**
     * Take away every rule and queue of an act, in all nodes and pods, and end its helpers.
     *
     * @param tag what names the act
     */
    record ClearTraffic(String tag) implements Undo {
        @Override
        public <T> T accept(Visitor<T> visitor) {
            return visitor.clearTraffic(this);
        }
    }

    /**
     * End whatever uses up processor time or memory, and lift the limits.
     *
     * @param tag what names the act
     * @param nodes which nodes were limited for it
     */
    record EndStrain(String tag, SortedSet<String> nodes) implements Undo {
        public EndStrain {
            nodes = new TreeSet<>(nodes);
        }

        @Override
        public <T> T accept(Visitor<T> visitor) {
            return visitor.endStrain(this);
        }
    }

    /**
     * Remove what fills a volume.
     *
     * @param pod whose volume
     * @param path where it is mounted in the pod
     */
    record EmptyVolume(Place pod, String path) implements Undo {
        @Override
        public <T> T accept(Visitor<T> visitor) {
            return visitor.emptyVolume(this);
        }
    }

    /** Read and remove the canaries that a power cut left on the volumes of nodes. */
    record CollectCanaries(SortedSet<String> nodes) implements Undo {
        public CollectCanaries {
            nodes = new TreeSet<>(nodes);
        }

        @Override
        public <T> T accept(Visitor<T> visitor) {
            return visitor.collectCanaries(this);
        }
    }

    /** Let a stalled volume take writes again. */
    record ResumeDisk(Disk disk) implements Undo {
        @Override
        public <T> T accept(Visitor<T> visitor) {
            return visitor.resumeDisk(this);
        }
    }
}
