package aeterna.chaos.report;

import aeterna.chaos.history.HistoryFile;
import aeterna.chaos.model.Entry;
import aeterna.chaos.model.History;
import aeterna.chaos.model.KeyOp;
import aeterna.chaos.model.Problem;
import aeterna.chaos.model.Transaction;
import aeterna.chaos.model.Verdict;
import aeterna.chaos.verdict.trial.Series;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.Optional;

/**
 * A stored run and its outputs: {@code summary.json}, {@code summary.md}, {@code report.html}, {@code junit.xml}, {@code
 * metrics.prom} and {@code allure-results/}. The same histories, evidence and context always produce the same bytes.
 *
 * @param folder the run's directory
 * @param histories at least one, in the order in which they were written
 * @param damage the parts of the history that could not be read
 * @param merge the shards that it was merged from; empty for any other run
 * @param context the requirements, known issues, baseline and gate result
 */
public record Report(
        RunDirectory folder,
        List<History> histories,
        List<Problem> damage,
        Optional<MergeFile> merge,
        ReportContext context) {
    public Report {
        histories = List.copyOf(histories);
        damage = List.copyOf(damage);
    }

    public Report(RunDirectory folder, List<History> histories, List<Problem> damage) {
        this(folder, histories, damage, Optional.empty(), ReportContext.NONE);
    }

    public Report with(ReportContext other) {
        return new Report(folder, histories, damage, merge, other);
    }

    /** Whether no shard is missing and the whole history is readable. */
    public boolean complete() {
        return damage.isEmpty() && incomplete().isEmpty();
    }

    /** The evidence that a merged run lacks, one line each; empty for any other run. */
    public List<String> incomplete() {
        return merge.map(MergeFile::incomplete).orElse(List.of());
    }

    /**
     * Reads a run.
     *
     * @throws Problem when it has no readable history
     */
    public static Report read(RunDirectory folder) {
        var salvaged = HistoryFile.salvage(folder.history());
        if (salvaged.histories().isEmpty()) {
            throw salvaged.damage().stream()
                    .findFirst()
                    .orElseGet(() -> new Problem(
                            folder.history() + " contains no experiments",
                            ShardFile.read(folder)
                                            .filter(shard ->
                                                    shard.plan().experiments().isEmpty())
                                            .isPresent()
                                    ? "This shard is empty. Use ./chaos report --merge to report it with the other shards."
                                    : "The run ended before its first experiment started. Run it again."));
        }
        return new Report(
                folder,
                salvaged.histories(),
                salvaged.damage(),
                RecordFile.read(folder.merge(), MergeFile.class),
                ReportContext.NONE);
    }

    /** Whether any experiment read writes back, or recorded operations for a consistency promise. */
    public boolean dataChecked() {
        return histories.stream()
                .anyMatch(history -> history.first(Entry.ReadBack.class).isPresent()
                        || history.first(KeyOp.class).isPresent()
                        || history.first(Transaction.class).isPresent());
    }

    /** Whether the experiment is as expected, and yet fails the gate. */
    public boolean regressed(Series series) {
        return context.regressed().contains(series.scenario());
    }

    /** The experiment's verdict, with what it means for the run if that is not evident. */
    public String outcome(Series series) {
        var verdict = series.verdict();
        if (regressed(series)) {
            return verdict + " but regressed";
        }
        if (series.asExpected() == (verdict == Verdict.HELD)) {
            return verdict.toString();
        }
        return switch (verdict) {
            case HELD -> "HELD (not as expected)";
            case BROKEN -> "BROKEN (accepted)";
            case VOID -> "VOID (not applicable)";
        };
    }

    /** Every scenario with all its trials. */
    public List<Series> series() {
        return Series.of(histories);
    }

    /** The files that were kept of a scenario, in order. */
    public List<Path> evidence(History history) throws IOException {
        var below = folder.evidence(history.began().setting());
        if (Files.notExists(below)) {
            return List.of();
        }
        try (var files = Files.walk(below)) {
            return files.filter(Files::isRegularFile).sorted().toList();
        }
    }

    public static void replace(Path file, String text) throws IOException {
        var next = file.resolveSibling("." + file.getFileName() + ".next");
        Files.writeString(next, text, StandardCharsets.UTF_8);
        Files.move(next, file, StandardCopyOption.ATOMIC_MOVE, StandardCopyOption.REPLACE_EXISTING);
    }
}
