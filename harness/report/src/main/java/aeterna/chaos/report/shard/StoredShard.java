package aeterna.chaos.report.shard;

import aeterna.chaos.history.HistoryFile;
import aeterna.chaos.model.Entry;
import aeterna.chaos.model.History;
import aeterna.chaos.model.Problem;
import aeterna.chaos.model.Reason;
import aeterna.chaos.model.Setting;
import aeterna.chaos.model.StoredEntries;
import aeterna.chaos.model.Trial;
import aeterna.chaos.model.Verdict;
import aeterna.chaos.model.results.Shard;
import aeterna.chaos.report.RunDirectory;
import aeterna.chaos.report.ShardFile;
import aeterna.chaos.verdict.trial.Series;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * A shard's run, read back.
 *
 * @param histories as far as they can be read; empty for a shard that ran nothing
 * @param damage what could not be read
 * @param search empty unless it is a shard of a search
 */
record StoredShard(
        RunDirectory folder,
        ShardFile file,
        List<History> histories,
        List<Problem> damage,
        Optional<SearchShard> search) {
    /** Enough for an artifact's directory with {@code reports/<run>/} in it. */
    private static final int DEPTH = 4;

    /**
     * The shard in a directory, or else those below it. Links below it are not followed, because {@code latest} is one.
     *
     * @throws Problem when the directory is a run that is not a shard
     */
    static List<StoredShard> in(Path directory, StoredEntries.HistoryCache cache) {
        var folder = new RunDirectory(directory);
        if (Files.exists(folder.shard())) {
            return List.of(read(folder, cache));
        }
        if (Files.exists(folder.history())) {
            throw new Problem(
                    directory + " is a run, but not a shard",
                    "Merge only runs created by ./chaos run --shard I/N or explore --shard I/N. A dry run is not a shard.");
        }
        if (!Files.isDirectory(directory)) {
            return List.of();
        }
        // The dot enters a directory that is itself a link.
        try (var paths = Files.walk(directory.resolve("."), DEPTH)) {
            return paths.filter(path -> Files.isDirectory(path, LinkOption.NOFOLLOW_LINKS))
                    .sorted()
                    .map(path -> new RunDirectory(
                            directory.resolve(directory.resolve(".").relativize(path))))
                    .filter(below -> Files.exists(below.shard()))
                    .map(below -> read(below, cache))
                    .toList();
        } catch (IOException | UncheckedIOException unreadable) {
            throw new Problem("cannot read " + directory + ": " + unreadable, "Check its permissions.", unreadable);
        }
    }

    private static StoredShard read(RunDirectory folder, StoredEntries.HistoryCache cache) {
        var file = ShardFile.read(folder).orElseThrow();
        if (Files.notExists(folder.history())) {
            return new StoredShard(folder, file, List.of(), List.of(), SearchShard.read(folder));
        }
        var salvaged = HistoryFile.salvage(folder.history(), cache);
        return new StoredShard(folder, file, salvaged.histories(), salvaged.damage(), SearchShard.read(folder));
    }

    Shard shard() {
        return file.plan().shard();
    }

    List<Setting> settings() {
        return histories.stream().map(history -> history.began().setting()).toList();
    }

    /** The evidence that this shard lacks, one line each. */
    List<String> incomplete() {
        var lines = new ArrayList<String>();
        var name = "shard " + shard();
        if (!file.finished()) {
            lines.add(name + " was aborted or is still running");
        } else if (histories.size() != file.attempts()) {
            lines.add(
                    name + " finished with " + file.attempts() + " attempts, but its history has " + histories.size());
        }
        if (file.finished() && file.plan().selection().isEmpty() && search.isEmpty()) {
            lines.add(name + " has no result");
        }
        search.filter(ended -> file.finished() && ended.verdict() == Verdict.VOID)
                .ifPresent(ended -> lines.add(name + " proved nothing"));
        if (!damage.isEmpty()) {
            lines.add(name + " has a damaged history: " + damage.get(0).getMessage()
                    + (damage.size() > 1 ? " (and " + (damage.size() - 1) + " more)" : ""));
        }
        var unfinished = new ArrayList<>(file.plan().experiments());
        Series.of(histories).stream()
                .filter(StoredShard::finished)
                .map(Series::scenario)
                .forEach(unfinished::remove);
        if (!unfinished.isEmpty()) {
            lines.add(name + " did not finish " + String.join(", ", unfinished));
        }
        return lines;
    }

    private static boolean finished(Series series) {
        var trials = series.counted().stream()
                .map(history -> history.began().setting().trial())
                .toList();
        var planned = trials.stream().mapToInt(Trial::of).max().orElseThrow();
        return trials.stream().map(Trial::number).distinct().count() >= planned
                && series.counted().stream()
                        .allMatch(history -> history.last(Entry.Judged.class)
                                .filter(judged -> judged.reason() != Reason.INTERRUPTED)
                                .isPresent());
    }

    @Override
    public String toString() {
        return "shard " + shard() + " in " + folder.path();
    }
}
