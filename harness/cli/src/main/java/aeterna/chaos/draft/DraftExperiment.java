package aeterna.chaos.draft;

import aeterna.chaos.custom.plan.ExperimentTime;
import aeterna.chaos.model.Hold;
import aeterna.chaos.model.JudgeSettings;
import aeterna.chaos.time.DurationText;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * A proposed entry of {@code experiments}.
 *
 * @param keys the fault's target and parameters, as the inside of a flow mapping
 * @param notes the comments above it
 */
record DraftExperiment(
        DraftEvent event, DraftTarget target, String keys, Hold hold, DraftLimit limit, List<String> notes) {

    /**
     * What an experiment promises about its outage.
     *
     * @param promise the key of the time
     * @param strict whether almost no request may fail
     */
    record DraftLimit(String promise, Duration time, boolean strict) {

        /** Replicated pods can be replaced without an outage. One percent allows for the odd request that races with a shutdown. */
        static final DraftLimit PLANNED = new DraftLimit("recoveryTime", Duration.ofSeconds(5), true);

        static DraftLimit recovery(Duration time) {
            return new DraftLimit("recoveryTime", time, false);
        }

        static DraftLimit afterHealing(Duration time) {
            return new DraftLimit("recoveryAfterHealing", time, false);
        }

        String mapping() {
            return "{" + promise + ": " + DurationText.written(time) + (strict ? ", errorRate: 1%}" : "}");
        }
    }

    DraftExperiment(DraftEvent event, DraftTarget target, Hold hold, DraftLimit limit) {
        this(event, target, target.keys(), hold, limit, List.of());
    }

    DraftExperiment noting(List<String> more) {
        var all = Stream.concat(notes.stream(), more.stream()).distinct().toList();
        return new DraftExperiment(event, target, keys, hold, limit, all);
    }

    DraftExperiment aimedAt(String otherKeys) {
        return new DraftExperiment(event, target, otherKeys, hold, limit, notes);
    }

    /** How long it takes if it is HELD. */
    Duration time() {
        return ExperimentTime.of(hold, limit.time(), limit.strict(), JudgeSettings.DEFAULT);
    }

    /** @param inherited the file's limit, which needs no line */
    List<String> lines(String name, DraftLimit inherited) {
        var lines = new ArrayList<String>();
        notes.forEach(note -> lines.add("  # " + note));
        lines.add("  " + name + ":");
        lines.add("    fault: " + fault());
        if (!limit.equals(inherited)) {
            lines.add("    promises: " + limit.mapping());
        }
        return lines;
    }

    String oneLine(String name) {
        return name + ": {fault: " + fault() + ", promises: " + limit.mapping() + "}";
    }

    private String fault() {
        return "{" + event.fault() + ": {" + keys + "}"
                + (hold.kind() == Hold.Kind.FIXED ? ", duration: " + DurationText.written(hold.minimum()) : "") + "}";
    }
}
