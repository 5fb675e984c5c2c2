package aeterna.chaos.attribution;

import aeterna.chaos.model.Entry;
import aeterna.chaos.model.History;
import java.time.Duration;

/** When the testbed's host had no idle CPU. */
public record SaturatedTime(IntervalIndex<Entry.Saturated> samples) {
    public static SaturatedTime of(History history) {
        return new SaturatedTime(new IntervalIndex<>(
                history.all(Entry.Saturated.class).toList(), Entry.Saturated::began, Entry.Saturated::at));
    }

    public Duration between(long from, long to) {
        return Duration.ofNanos(samples.touching(from, to)
                .mapToLong(sample -> Math.min(sample.at(), to) - Math.max(sample.began(), from))
                .sum());
    }
}
