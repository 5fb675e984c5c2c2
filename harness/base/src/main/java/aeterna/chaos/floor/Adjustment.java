package aeterna.chaos.floor;

import java.util.List;
import java.util.function.Function;

/**
 * A tunable setting that affects the recovery time.
 *
 * @param options the sensible alternatives, smallest change first; empty if the value is already optimal
 */
record Adjustment(Function<Configuration, List<Option>> options) {
    /**
     * One alternative value.
     *
     * @param change what to write, and where, such as {@code Cluster/pg: spec: {failoverDelay: 0}}
     * @param changed the configuration with it
     */
    record Option(String change, Configuration changed) {}

    /** The configuration with the largest change; unchanged if there is none. */
    Configuration strongest(Configuration now) {
        var all = options.apply(now);
        return all.isEmpty() ? now : all.getLast().changed();
    }
}
