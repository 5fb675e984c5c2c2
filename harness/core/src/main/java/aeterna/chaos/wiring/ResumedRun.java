package aeterna.chaos.wiring;

import aeterna.chaos.history.HistoryFile;
import aeterna.chaos.model.ExperimentConditions;
import aeterna.chaos.model.History;
import aeterna.chaos.model.Problem;
import aeterna.chaos.model.Setting;
import aeterna.chaos.model.testbed.ImageIds;
import aeterna.chaos.model.testbed.TopologyNames;
import aeterna.chaos.report.RoundsFile;
import aeterna.chaos.report.RunDirectory;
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
            throw folder.notResumable("it lowered its request rates to fit the host", "Omit --rate");
        }
        return parts;
    }

    /** @throws Problem if the history is damaged: a damaged BROKEN result reads as VOID, and would be repeated */
    static ResumedRun read(RunDirectory folder) {
        var salvaged = HistoryFile.salvage(folder.history());
        if (!salvaged.damage().isEmpty()) {
            throw folder.notResumable(
                    "its history is damaged: " + salvaged.damage().get(0).getMessage(),
                    "Copy the run's directory again");
        }
        return new ResumedRun(folder, salvaged.histories());
    }

    private static void requireSame(RunDirectory folder, String what, String there, String here, String option) {
        if (!there.equals(here)) {
            throw folder.notResumable(
                    "it used the " + what + " " + (there.isEmpty() ? "(unknown)" : there) + " instead of " + here,
                    "Use " + option + "=" + there);
        }
    }

    /** The earlier trials of the reference. Refuses another reference than the run began with. */
    ResumedRun reference(Optional<RoundsFile.MeasuredReference> now) {
        var before = RoundsFile.read(folder).reference().map(RoundsFile.MeasuredReference::id);
        if (!histories.isEmpty() && !before.equals(now.map(RoundsFile.MeasuredReference::id))) {
            throw folder.notResumable(
                    "it was measured against " + before.orElse("no reference"),
                    before.map(id -> "Use --against " + id).orElse("Omit --against"));
        }
        return Files.exists(folder.reference().history())
                ? read(folder.reference())
                : new ResumedRun(folder.reference(), List.of());
    }

    /** Refuses an earlier part that had other faults, builds, charts or values. */
    void requireSame(ExperimentConditions now) {
        for (var history : histories) {
            var before = history.began().setting();
            if (before.conditions().faultRevision() != now.faultRevision()) {
                throw folder.notResumable("its version of the harness injected different faults");
            }
            ImageIds.of(before).difference(new ImageIds(now.images())).ifPresent(what -> {
                throw folder.notResumable(
                        "it and this command differ in " + what,
                        "If CI builds the image for each attempt, tag it with the full commit");
            });
        }
        if (setting()
                .filter(before -> !before.conditions()
                        .release()
                        .checksum()
                        .equals(now.release().checksum()))
                .isPresent()) {
            throw folder.notResumable("it tested another chart or other values");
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

    public List<History> attempts(String scenario) {
        return histories.stream()
                .filter(history -> history.began().setting().scenario().equals(scenario))
                .toList();
    }
}
