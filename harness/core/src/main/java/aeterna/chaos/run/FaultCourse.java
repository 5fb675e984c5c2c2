package aeterna.chaos.run;

import aeterna.chaos.model.Finding;
import java.time.Duration;
import java.util.List;

/** The parts of an attempt that depend on what its fault does to the stack. By default a fault does damage, and the stack recovers. */
interface FaultCourse {
    FaultCourse DAMAGE = new FaultCourse() {};

    /** How long an attempt is watched before it is abandoned, so that its cause can be seen. */
    Duration TIME_FOR_CAUSE = Duration.ofSeconds(6);

    /** Whether the stack is meant to be healthy while the fault is in place. */
    default boolean staysHealthy() {
        return false;
    }

    /** The witness has verified the fault. */
    default void landed() throws InterruptedException {}

    /** Whether the stack has shown all that the fault does to it, so that the hold may end. */
    default boolean settled() {
        return true;
    }

    /** The hold has timed out. */
    default void timedOut() throws InterruptedException {}

    /** The state that the fault brought about is about to end, or the clients are about to stop. */
    default void beforeEnd() throws InterruptedException {}

    /** The clients have examined the stack with the fault in place. */
    default void examined() {}

    /** Takes the steps of the removal that are under test themselves, and so are not in the journal. */
    default void remove() throws Exception {}

    /** Whether the result is certain and the stack will be discarded, so that no recovery is awaited. */
    default boolean abandoned(Duration sinceLastEvent) {
        return false;
    }

    /** Whether a result whose promises were kept needs a cause all the same. */
    default boolean needsCause(List<Finding> kept) {
        return false;
    }
}
