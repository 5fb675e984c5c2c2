package aeterna.chaos.gate;

import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/**
 * The experiments that need evidence.
 *
 * @param selected the experiments that were asked for
 * @param narrowed whether they were selected by name or group. Otherwise, those of the run and of the baseline are required too
 * @param shard whether the run is one shard, which answers only for its own experiments
 */
public record GateScope(Collection<String> selected, boolean narrowed, boolean shard) {
    /** Every experiment of the run and of the baseline. */
    public static final GateScope ALL = new GateScope(List.of(), false, false);

    public GateScope {
        selected = List.copyOf(selected);
    }

    /** Exactly those experiments. */
    public static GateScope only(Collection<String> selected) {
        return new GateScope(selected, true, false);
    }

    Set<String> required(Collection<String> ofRun, Collection<String> ofBaseline) {
        var required = new TreeSet<>(selected);
        if (!narrowed && !shard) {
            required.addAll(ofRun);
            required.addAll(ofBaseline);
        }
        return required;
    }
}
