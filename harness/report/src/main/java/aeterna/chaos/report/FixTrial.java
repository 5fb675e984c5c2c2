package aeterna.chaos.report;

import aeterna.chaos.history.HistoryFile;
import aeterna.chaos.model.Explanation;
import aeterna.chaos.model.History;
import aeterna.chaos.model.Problem;
import aeterna.chaos.model.Trial;
import aeterna.chaos.model.Verdict;
import aeterna.chaos.verdict.trial.Series;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * What {@code --try-fix} did about one BROKEN experiment. It is stored outside the run's history, so that no verdict depends on it.
 *
 * @param folder has {@code fix.json}, and the repeat's history and evidence
 * @param broken the attempt whose fix and seed the repeat has
 * @param because why there is no repeat; empty otherwise
 * @param repeat the counted attempt with the fix
 * @param further the causes that earlier repeats found, whose patches the last repeat has too
 * @param refusals why the running stack cannot be updated with the patches
 */
public record FixTrial(
        RunDirectory folder,
        History broken,
        FixStage stage,
        String because,
        Optional<History> repeat,
        List<Explanation> further,
        List<String> refusals) {
    private static final int MOST_FIXES = 3;
    private static final String FILE = "fix.json";
    private static final int FORMAT = 1;

    /** How far the trial came. */
    public enum FixStage {
        /** The result has no fix that is a setting in the manifests. */
        NO_PATCH,
        /** A patch did not fit, the cluster refused it, or the stack did not become steady with it. */
        NOT_APPLIED,
        /** The experiment did not start, such as after Ctrl-C. */
        NOT_REPEATED,
        /** The experiment has a verdict with the fix. */
        REPEATED
    }

    /** The contents of {@code fix.json}. */
    record FixFile(
            Integer format,
            Trial trial,
            FixStage stage,
            String because,
            List<Explanation> further,
            List<String> refusals) {}

    /** A trial that has not begun; empty if no attempt of that series of the report was BROKEN. */
    public static Optional<FixTrial> planned(Report report, Series series) {
        return Stream.concat(Stream.of(series.representative()), series.counted().stream())
                .filter(history -> history.judged().verdict() == Verdict.BROKEN)
                .findFirst()
                .map(broken -> new FixTrial(
                        folder(report, series), broken, FixStage.NO_PATCH, "", Optional.empty(), List.of(), List.of()))
                .map(trial ->
                        trial.patches().isEmpty() ? trial : trial.ended(FixStage.NOT_REPEATED, "the run ended first"));
    }

    /** The stored trial of a series. Damage is reported in it, and does not fail the report. */
    public static Optional<FixTrial> read(Report report, Series series) {
        if (Files.notExists(report.folder().fixTrials())) {
            return Optional.empty();
        }
        return planned(report, series).flatMap(planned -> {
            try {
                return RecordFile.read(planned.file(), FixFile.class, FORMAT).map(file -> planned.as(file, series));
            } catch (Problem damaged) {
                return Optional.of(planned.ended(FixStage.NOT_REPEATED, damaged.getMessage()));
            }
        });
    }

    private FixTrial as(FixFile file, Series series) {
        var attempt = series.histories().stream()
                .filter(history -> history.began().setting().trial().equals(file.trial()))
                .findFirst();
        if (attempt.isEmpty() || file.stage() == null || file.because() == null) {
            throw new Problem(file() + " does not belong to this run", "Delete it.");
        }
        var stored = new FixTrial(
                folder, attempt.get(), file.stage(), file.because(), Optional.empty(), file.further(), file.refusals());
        return file.stage() == FixStage.REPEATED ? stored.repeated("its history is missing") : stored;
    }

    /** A Java scenario may run several experiments under one name. */
    private static RunDirectory folder(Report report, Series series) {
        var name = RunDirectory.fileName(series.scenario());
        var earlier = report.series().stream()
                .filter(other -> RunDirectory.fileName(other.scenario()).equals(name))
                .takeWhile(other -> !other.equals(series))
                .count();
        return new RunDirectory(report.folder().fixTrials().resolve(earlier == 0 ? name : name + "." + (earlier + 1)));
    }

    private Path file() {
        return folder.path().resolve(FILE);
    }

    /** Whether {@code --try-fix} would repeat that attempt. */
    public static boolean isPossible(History history) {
        var conditions = history.began().setting().conditions();
        return !patches(history).isEmpty()
                && !conditions.stackFile().isEmpty()
                && conditions.context().isEmpty();
    }

    private static List<Explanation.ObjectPatch> patches(History history) {
        return history.last(Explanation.class)
                .flatMap(Explanation::fix)
                .map(Explanation.Fix::patches)
                .orElse(List.of());
    }

    /** The patches of the fix; none if there is no fix, or only advice. */
    public List<Explanation.ObjectPatch> patches() {
        return Stream.concat(
                        patches(broken).stream(),
                        further.stream().flatMap(found -> found.fix().orElseThrow().patches().stream()))
                .toList();
    }

    /** The trial that adds the fix for the repeat's own cause; empty if that has no new patch, or there are enough fixes. */
    public Optional<FixTrial> next() {
        return repeat.filter(history -> history.judged().verdict() == Verdict.BROKEN
                        && further.size() + 1 < MOST_FIXES
                        && !patches().containsAll(patches(history)))
                .map(history -> Stream.concat(further.stream(), history.last(Explanation.class).stream())
                        .toList())
                .map(found -> new FixTrial(
                        folder,
                        broken,
                        FixStage.NOT_REPEATED,
                        "the run ended first",
                        Optional.empty(),
                        found,
                        refusals));
    }

    public FixTrial refusedInPlace(List<String> more) {
        return new FixTrial(
                folder,
                broken,
                stage,
                because,
                repeat,
                further,
                Stream.concat(refusals.stream(), more.stream()).distinct().toList());
    }

    /** A copy without a repeat. */
    public FixTrial ended(FixStage at, String why) {
        return new FixTrial(folder, broken, at, why, Optional.empty(), further, refusals);
    }

    /**
     * A copy with the repeat that its directory has.
     *
     * @param ifMissing the reason if there is none
     */
    public FixTrial repeated(String ifMissing) {
        var histories = Files.exists(folder.history())
                ? HistoryFile.salvage(folder.history()).histories()
                : List.<History>of();
        var all = Series.of(histories);
        return all.stream()
                .filter(series -> series.histories()
                        .get(0)
                        .began()
                        .experiment()
                        .equals(broken.began().experiment()))
                .findFirst()
                .map(series -> new FixTrial(
                        folder, broken, FixStage.REPEATED, "", Optional.of(series.representative()), further, refusals))
                .orElseGet(() -> ended(FixStage.NOT_REPEATED, ifMissing));
    }

    /** Whether the repeat was HELD or BROKEN. A resumed run does not try such a fix again. */
    public boolean decided() {
        return repeat.filter(history -> history.judged().verdict() != Verdict.VOID)
                .isPresent();
    }

    public void write() {
        RecordFile.write(
                file(), new FixFile(FORMAT, broken.began().setting().trial(), stage, because, further, refusals));
    }
}
