package aeterna.chaos.report;

import aeterna.chaos.history.HistoryFile;
import aeterna.chaos.model.History;
import java.nio.file.Files;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * The contents of {@code rounds.json}: what the gate needs to know about a run beyond its history.
 *
 * @param reference the version that the run was measured against; empty for none
 * @param pending the experiments that needed more trials, by name
 */
public record RoundsFile(Integer format, Optional<MeasuredReference> reference, Map<String, PendingTrials> pending) {
    private static final String NAME = "rounds.json";
    private static final int FORMAT = 1;

    public RoundsFile {
        format = format == null ? 1 : format;
        pending = Collections.unmodifiableMap(new TreeMap<>(pending));
    }

    public RoundsFile(Optional<MeasuredReference> reference, Map<String, PendingTrials> pending) {
        this(FORMAT, reference, pending);
    }

    /**
     * What {@code --against} named.
     *
     * @param id the commit, or the path of the stack file
     */
    public record MeasuredReference(String name, String id) {}

    /** Why an experiment got no trial after that many attempts. */
    public record PendingTrials(int attempts, String why) {}

    /** A run without the file has no reference, and nothing pending. */
    public static RoundsFile read(RunDirectory run) {
        return RecordFile.read(run.path().resolve(NAME), RoundsFile.class, FORMAT)
                .orElseGet(() -> new RoundsFile(Optional.empty(), Map.of()));
    }

    public void write(RunDirectory run) {
        RecordFile.write(run.path().resolve(NAME), this);
    }

    /** A copy with the entry of one experiment replaced or removed. */
    public RoundsFile with(String experiment, Optional<PendingTrials> trials) {
        var changed = new TreeMap<>(pending);
        changed.compute(experiment, (name, before) -> trials.orElse(null));
        return new RoundsFile(reference, changed);
    }

    /** The reasons by experiment, without the experiments that an ungated run has continued since. */
    public Map<String, String> unfinished(List<History> histories) {
        var names = histories.stream()
                .map(history -> history.began().setting().scenario())
                .toList();
        var reasons = new TreeMap<String, String>();
        pending.forEach((name, trials) -> {
            if (Collections.frequency(names, name) <= trials.attempts()) {
                reasons.put(name, trials.why());
            }
        });
        return reasons;
    }

    /** The trials of a run's reference; none if it has not been measured. */
    public static HistoryFile.Salvaged referenceTrials(RunDirectory run) {
        var file = run.reference().history();
        return Files.exists(file) ? HistoryFile.salvage(file) : new HistoryFile.Salvaged(List.of(), List.of());
    }
}
