package aeterna.chaos.cluster;

import aeterna.chaos.model.Diagnostic;
import aeterna.chaos.model.RunEvent;
import java.time.Duration;

/** Receives what the machine that runs the nodes measured, one interval after another. */
public interface CpuWaitListener {
    /**
     * An interval has ended.
     *
     * @param stolen the machine's steal time in it, averaged over all CPUs; zero if it is negligible
     * @param saturated whether the machine had no idle CPU time in it
     */
    void measured(RunEvent.CpuWaited waited, Duration stolen, boolean saturated);

    /** Some pods reached their CPU limits in an interval. */
    default void throttled(Diagnostic.CpuThrottled pods) {}

    /** The measurement ended unexpectedly. */
    void lost(String why);
}
