package aeterna.chaos.stack;

import aeterna.chaos.model.Wait;
import java.util.function.Consumer;

/** A component that can report what blocks it during an outage. */
public interface HasWaits {
    /** Reports each wait as soon as it is known. Reports after a few seconds are dropped, so query pods that may hang last. */
    void reportWaits(Consumer<Wait> listener);
}
