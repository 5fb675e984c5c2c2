package aeterna.chaos.mutation;

import aeterna.chaos.fault.HeldFault;
import aeterna.chaos.fault.OneShotFault;
import aeterna.chaos.model.Undo;
import aeterna.chaos.model.testbed.Capability;
import aeterna.chaos.time.Timekeeper;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.IntConsumer;
import java.util.stream.IntStream;

/** A simulated fault, which knows when each of its steps was injected and removed. Each step is rolled back by thawing its own node. */
public abstract class FaultTimeline implements OneShotFault, HeldFault {
    private static final long NOT_YET = Long.MIN_VALUE;

    protected final Timekeeper time;
    private final long[] injected;
    private final long[] removed;
    private final List<IntConsumer> listeners = new ArrayList<>();

    protected FaultTimeline(int steps, Timekeeper time) {
        this.time = time;
        injected = new long[steps];
        Arrays.fill(injected, NOT_YET);
        removed = injected.clone();
    }

    static String node(int step) {
        return "node-" + (step + 1);
    }

    final List<String> nodes() {
        return IntStream.range(0, injected.length).mapToObj(FaultTimeline::node).toList();
    }

    final void thaw(String node) {
        removed[nodes().indexOf(node)] = time.nanos();
    }

    /** The listener gets the index of each step that hits the service. */
    public final void onInjection(IntConsumer listener) {
        listeners.add(listener);
    }

    /** Seconds since the injection of a step; negative infinity before it. */
    protected final double sinceInjection(int step) {
        return since(injected[step]);
    }

    /** Seconds since the removal of a step; negative infinity before it. */
    protected final double sinceRemoval(int step) {
        return since(removed[step]);
    }

    private double since(long nanos) {
        return nanos == NOT_YET ? Double.NEGATIVE_INFINITY : (time.nanos() - nanos) / 1e9;
    }

    protected final void injectStep(int step, boolean hitsService) {
        injected[step] = time.nanos();
        if (hitsService) {
            listeners.forEach(listener -> listener.accept(step));
        }
    }

    /** Whether a step is injected and not yet removed. */
    protected final boolean active(int step) {
        return injected[step] != NOT_YET && removed[step] == NOT_YET;
    }

    /** Only a step that is held has a rollback. */
    protected static List<Undo> rollback(int step, boolean held) {
        return held ? List.of(new Undo.Thaw(new TreeSet<>(Set.of(node(step))))) : List.of();
    }

    @Override
    public final Set<Capability> requires() {
        return Set.of();
    }

    @Override
    public final String toString() {
        return "a simulated fault";
    }
}
