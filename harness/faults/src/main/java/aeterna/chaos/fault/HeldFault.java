package aeterna.chaos.fault;

import static org.apiguardian.api.API.Status.INTERNAL;
import static org.apiguardian.api.API.Status.STABLE;

import aeterna.chaos.model.Hold;
import java.time.Duration;
import org.apiguardian.api.API;

/** A fault that stays in place until the runner removes it, such as a frozen node. An experiment also needs its duration. */
@API(status = STABLE)
public interface HeldFault extends Fault {
    /** Keeps the fault in place for a fixed, positive duration. */
    default Held holdFor(Duration time) {
        return new Held(this, Hold.holdFor(time));
    }

    /** Keeps the fault in place until the clients have recovered, and for at least 10 seconds. */
    default Held untilServed() {
        return new Held(this, Hold.untilServed());
    }

    /** Keeps the fault in place until the clients have recovered, and for at least {@code minimum}. */
    default Held untilServed(Duration minimum) {
        return new Held(this, Hold.untilServed(minimum));
    }

    /**
     * A fault with its duration.
     *
     * @param fault the fault to inject
     * @param hold when the runner removes it
     */
    record Held(HeldFault fault, @API(status = INTERNAL) Hold hold) {}
}
