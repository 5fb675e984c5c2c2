package aeterna.chaos.fault.spec;

import aeterna.chaos.time.DurationText;
import java.time.Duration;
import java.util.List;
import java.util.stream.Collectors;

/**
 * The events that the injection or the removal of a step waits for.
 *
 * @param events awaited in this order
 * @param limit for an injection, how long it waits; for a removal, the time from the injection
 */
public record EventWait(List<EventSpec> events, Duration limit) {
    /** The default limit. */
    public static final Duration USUAL = Duration.ofSeconds(90);

    /** No wait. */
    public static final EventWait NONE = new EventWait(List.of(), USUAL);

    public EventWait {
        events = List.copyOf(events);
    }

    /** The longest delay that it can cause. */
    public Duration longest() {
        return events.isEmpty() ? Duration.ZERO : limit;
    }

    /** The events after a prefix; empty if there are none. */
    public String inWords(String prefix) {
        return events.isEmpty()
                ? ""
                : events.stream().map(EventSpec::inWords).collect(Collectors.joining(" and ", prefix, ""));
    }

    /** Further entries of a step's YAML mapping. */
    String entries(String key, String limitKey) {
        return events.isEmpty()
                ? ""
                : ", " + key + ": " + (events.size() == 1 ? events.get(0) : events)
                        + (limit.equals(USUAL) ? "" : ", " + limitKey + ": " + DurationText.written(limit));
    }
}
