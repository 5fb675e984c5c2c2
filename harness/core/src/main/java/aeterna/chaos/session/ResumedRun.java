package aeterna.chaos.session;

import aeterna.chaos.history.HistoryFile;
import aeterna.chaos.model.ExperimentConditions;
import aeterna.chaos.model.History;
import aeterna.chaos.model.Problem;
import aeterna.chaos.model.Setting;
import aeterna.chaos.model.TestedRelease;
import aeterna.chaos.model.testbed.ImageIds;
import aeterna.chaos.model.testbed.TopologyNames;
import aeterna.chaos.report.RoundsFile;
import aeterna.chaos.report.RunDirectory;
import aeterna.chaos.verdict.trial.Repetition;
import aeterna.chaos.wiring.RunRequest;
import java.nio.file.Files;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * The earlier results of a resumed run.
 *
 * @param histories empty for a new run
 */
public record ResumedRun(RunDirectory folder, List<History> histories) {
    public ResumedRun {
        histories = List.copyOf(histories);
    }

    /**
     * The run to resume, or a new run with that name.
     *
     * @throws Problem if the earlier run tested another stack
     */
    static ResumedRun of(RunRequest request, String newRun) {
        var report = request.report();
        if (report.into().isEmpty()) {
            // Shards start at the same time, and may share a directory.
            var suffix = request.shard()
                    .map(ShardRequest::shard)
                    .map(shard -> "-shard-" + shard.index() + "-of-" + shard.count());
            return new ResumedRun(report.reports().begin(newRun + suffix.orElse("")), List.of());
        }
        var folder = report.into().get();
        var parts = read(folder);
        parts.setting().ifPresent(setting -> {
            var topology = request.testbed().topology().name();
            if (!TopologyNames.match(setting.topology(), topology)) {
                requireSame(folder, "topology", setting.topology(), topology, "--topology");
            }
            requireSame(
                    folder,
                    "profile",
                    setting.profile(),
                    request.stack().profile().name(),
                    "--profile");
            requireSame(
                    folder,
                    "rate",
                    setting.conditions().ratePercent() + "%",
                    request.trials().ratePercent() + "%",
                    "--rate");
        });
        if (request.trials().rate().isPresent()
                && parts.histories.stream()
                        .anyMatch(attempt -> attempt.fittedPercent() != ExperimentConditions.FULL_RATE)) {
            throw new Problem(
                    "the run " + folder.name()
                            + " lowered its request rates to fit the host, so it cannot be resumed with --rate",
                    "Omit --rate, or omit --resume to start a new run.");
        }
        return parts;
    }

    /** @throws Problem if the history is damaged: a damaged BROKEN result reads as VOID, and would be repeated */
    static ResumedRun read(RunDirectory folder) {
        var salvaged = HistoryFile.salvage(folder.history());
        if (!salvaged.damage().isEmpty()) {
            throw new Problem(
                    "the run " + folder.name() + " cannot be resumed, because its history is damaged: "
                            + salvaged.damage().get(0).getMessage(),
                    "Copy the run's directory again, or omit --resume to start a new run.");
        }
        return new ResumedRun(folder, salvaged.histories());
    }

    private static void requireSame(RunDirectory folder, String what, String there, String here, String option) {
        if (!there.equals(here)) {
            throw new Problem(
                    "the run " + folder.name() + " used the " + what + " " + (there.isEmpty() ? "(unknown)" : there)
                            + ", so it cannot be resumed with " + here,
                    "Use " + option + "=" + there + ", or omit --resume to start a new run.");
        }
    }

    /** The earlier trials of the reference. Refuses another reference than the run began with. */
    ResumedRun reference(Optional<RoundsFile.MeasuredReference> now) {
        var before = RoundsFile.read(folder).reference().map(RoundsFile.MeasuredReference::id);
        if (!histories.isEmpty() && !before.equals(now.map(RoundsFile.MeasuredReference::id))) {
            throw new Problem(
                    "the run " + folder.name() + " was measured against " + before.orElse("no reference")
                            + ", so it cannot be resumed "
                            + now.map(other -> "against " + other.name()).orElse("without it"),
                    before.map(id -> "Use --against " + id).orElse("Omit --against")
                            + ", or omit --resume to start a new run.");
        }
        return Files.exists(folder.reference().history())
                ? read(folder.reference())
                : new ResumedRun(folder.reference(), List.of());
    }

    /** @throws Problem if an earlier part tested another chart or other values */
    void requireSameRelease(TestedRelease now) {
        if (setting()
                .filter(before -> !before.conditions().release().checksum().equals(now.checksum()))
                .isPresent()) {
            throw new Problem(
                    "the run " + folder.name() + " cannot be resumed, because it tested another chart or other values",
                    "Omit --resume to start a new run.");
        }
    }

    /** @throws Problem if an earlier part tested another build */
    void requireSameImages(ImageIds now) {
        for (var history : histories) {
            ImageIds.of(history.began().setting()).difference(now).ifPresent(what -> {
                throw new Problem(
                        "the run " + folder.name() + " cannot be resumed, because it and this command differ in "
                                + what,
                        "Omit --resume to start a new run. If CI builds the image for each attempt, tag it with the full commit.");
            });
        }
    }

    /** @throws Problem if an earlier part had another revision of the faults */
    void requireSameFaults(int revision) {
        if (setting()
                .filter(earlier -> earlier.conditions().faultRevision() != revision)
                .isPresent()) {
            throw new Problem(
                    "the run " + folder.name()
                            + " cannot be resumed, because its version of the harness injected different faults",
                    "Omit --resume to start a new run.");
        }
    }

    private Optional<Setting> setting() {
        return histories.stream().map(history -> history.began().setting()).findFirst();
    }

    /** The seed of the run's first trial. */
    OptionalLong seed() {
        return setting()
                .map(setting -> OptionalLong.of(setting.seed() - setting.trial().number() + 1))
                .orElseGet(OptionalLong::empty);
    }

    /** The trials of a scenario that no earlier part has proven. */
    Repetition missing(String scenario, TrialRequest trials) {
        return trials.after(attempts(scenario));
    }

    public List<History> attempts(String scenario) {
        return histories.stream()
                .filter(history -> history.began().setting().scenario().equals(scenario))
                .toList();
    }
}
