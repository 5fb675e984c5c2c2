package aeterna.chaos.cluster.existing;

import aeterna.chaos.time.SimulatedTime;
import java.time.Duration;

/** Simulated time whose pauses grow, so that a wait reaches its timeout after about twenty HTTP polls instead of hundreds. */
final class BackoffTime extends SimulatedTime {
    @Override
    public void pause(Duration time) throws InterruptedException {
        super.pause(time.plusNanos(nanos() / 6));
    }
}
