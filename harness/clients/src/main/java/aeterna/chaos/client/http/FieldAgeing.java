package aeterna.chaos.client.http;

import java.time.Duration;

/** Tells a field that changes when its record reaches a certain age, such as a link that expires, from one that a fault changed. */
final class FieldAgeing {
    /** Requests take time, so ages are not exact. */
    private static final long TOLERANCE = Duration.ofSeconds(1).toNanos();

    private long oldestUnchanged;
    private long youngestChanged = Long.MAX_VALUE;
    private long firstChange = Long.MAX_VALUE;
    private boolean keepsHappening;

    void unchanged(long age) {
        oldestUnchanged = Math.max(oldestUnchanged, age);
    }

    /** @param lastIntact when this record was last read without a change */
    void changed(long now, long age, long lastIntact) {
        youngestChanged = Math.min(youngestChanged, age);
        firstChange = Math.min(firstChange, now);
        keepsHappening |= lastIntact - TOLERANCE > firstChange;
    }

    /** Whether records change one after another, and all at the same age. */
    boolean explainsChanges() {
        return keepsHappening && oldestUnchanged - TOLERANCE <= youngestChanged;
    }
}
