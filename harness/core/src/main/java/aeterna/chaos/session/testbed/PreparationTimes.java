package aeterna.chaos.session.testbed;

import aeterna.chaos.model.Activity;
import aeterna.chaos.model.Entry;
import aeterna.chaos.model.RunEvent;
import aeterna.chaos.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;

/** Measures what a run does outside its experiments. Each activity lasts until the next activity or experiment begins. */
public final class PreparationTimes {
    private final Clock clock;
    private final Map<Activity, Duration> spent = new EnumMap<>(Activity.class);
    private Activity current = Activity.TESTBED;
    private long since;

    /** A run begins with its testbed. */
    public PreparationTimes(Clock clock) {
        this.clock = clock;
        since = clock.nanos();
    }

    /** Adds the time from the start of the launcher until these measurements began. Call it before the first {@link #begin}. */
    public synchronized void launchedAt(Instant launch) {
        var before = Duration.between(launch, clock.wallTime()).minus(clock.since(since));
        // The wall clock may have been set back.
        spent.put(Activity.START, before.isNegative() ? Duration.ZERO : before);
    }

    public synchronized void begin(Activity next) {
        var now = clock.nanos();
        if (current != null) {
            spent.merge(current, Duration.ofNanos(now - since), Duration::plus);
        }
        current = next;
        since = now;
    }

    /** An experiment begins: returns the time spent since the last one, and measures nothing until the next activity. */
    public synchronized List<Entry> take() {
        begin(null);
        var entries = new ArrayList<Entry>();
        spent.forEach((activity, took) -> entries.add(new RunEvent.Prepared(since, activity, took)));
        spent.clear();
        return entries;
    }
}
