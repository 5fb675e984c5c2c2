package aeterna.chaos.consistency;

import aeterna.chaos.model.KeyOp;
import java.time.Duration;

/**
 * A read that returned an older value than it should have.
 *
 * @param newer an operation that had written or read a newer value, and ended before the read was sent
 */
public record Anomaly(KeyOp newer, KeyOp read) {
    /** For how long the newer value had been known when the read was sent. */
    public Duration age() {
        return Duration.ofNanos(read.sent() - newer.ended());
    }
}
