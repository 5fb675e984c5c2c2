package aeterna.chaos.report;

import aeterna.chaos.gate.ReferenceTrials;
import aeterna.chaos.history.HistoryFile;
import aeterna.chaos.model.History;
import java.nio.file.Files;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * The contents of {@code rounds.json}: what the gate needs to know about a run beyond its history.
 *
 * @param reference the version that the run was measured against; empty for none
 * @param pending the experiments that needed more trials, by name
 * @param upgrade empty if the run has no reference, another shard has the upgrade, or the file has format 1
 */
public record RoundsFile(
        int format,
        Optional<MeasuredReference> reference,
        Map<String, PendingTrials> pending,
        Optional<UpgradeState> upgrade) {
    private static final String NAME = "rounds.json";
    private static final int FORMAT = 3;

    public RoundsFile {
        pending = Collections.unmodifiableMap(new TreeMap<>(pending));
    }

    public RoundsFile(Optional<MeasuredReference> reference, Map<String, PendingTrials> pending) {
        this(FORMAT, reference, pending, Optional.empty());
    }

    /**
     * What a run does about the step from its reference.
     *
     * @param experiment the name of the upgrade; empty if it does not run
     * @param notTested one line for each part of the test that is left out by the user's choice
     * @param unproven one line for each part that is left out for another reason
     * @param othersPending whether the run has not got beyond the upgrade, so that its other experiments are not known
     * @param withoutTestbed whether the run ended before it had a testbed, because nothing differs or no result could pass
     */
    public record UpgradeState(
            Optional<String> experiment,
            List<String> notTested,
            List<String> unproven,
            boolean othersPending,
            boolean withoutTestbed) {
        public UpgradeState {
            notTested = List.copyOf(notTested);
            unproven = List.copyOf(unproven);
        }

        public UpgradeState withUnproven(String part) {
            var all =
                    Stream.concat(unproven.stream(), Stream.of(part)).distinct().toList();
            return new UpgradeState(experiment, notTested, all, othersPending, withoutTestbed);
        }

        public UpgradeState withOthersKnown() {
            return new UpgradeState(experiment, notTested, unproven, false, withoutTestbed);
        }
    }

    public RoundsFile with(Optional<UpgradeState> state) {
        return new RoundsFile(FORMAT, reference, pending, state);
    }

    /** The name of the experiment that deploys the release over the reference. */
    public Optional<String> upgradeExperiment() {
        return upgrade.flatMap(UpgradeState::experiment);
    }

    /**
     * What {@code --against} named.
     *
     * @param id the commit, or the path of the stack file
     * @param unpaired the release's experiments that it lacks, or has in another form
     * @param samePromises whether both versions have a stack file, and promise the same in it
     */
    public record MeasuredReference(String name, String id, Set<String> unpaired, boolean samePromises) {
        public MeasuredReference {
            unpaired = Collections.unmodifiableSet(new TreeSet<>(unpaired));
        }

        public MeasuredReference(String name, String id) {
            this(name, id, Set.of(), false);
        }

        /** Its trials, with the name of the experiment that deploys the release over it. */
        public ReferenceTrials with(List<History> trials, Optional<String> upgrade) {
            return new ReferenceTrials(name, trials, upgrade, unpaired, samePromises);
        }
    }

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
        return new RoundsFile(reference, changed).with(upgrade);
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
