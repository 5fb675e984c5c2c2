package aeterna.chaos.history;

import aeterna.chaos.format.JsonLines;
import aeterna.chaos.format.migration.FirstFormat;
import aeterna.chaos.model.Entry;
import aeterna.chaos.model.Finding;
import aeterna.chaos.model.History;
import aeterna.chaos.model.Problem;
import aeterna.chaos.model.StoredEntries;
import aeterna.chaos.model.StoredEntries.HistoryCache;
import aeterna.chaos.model.Verdict;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Where one history is stored. Histories are only appended to a file, so the location stays valid.
 *
 * @param from the position of its first line
 * @param lines the number of its readable lines
 * @param began the moment of its first entry
 * @param damage what is wrong with the line after those
 */
record HistoryLocation(Path file, long from, int lines, long began, Optional<Problem> damage)
        implements Supplier<List<Entry>> {
    /** The history of these entries, which are stored from that position. It does not keep them in memory. */
    static History history(Path file, long from, List<Entry> entries, Optional<Problem> damage, HistoryCache cache) {
        var location =
                new HistoryLocation(file, from, entries.size(), entries.get(0).at(), damage);
        return StoredEntries.history(new History(location.interpreted(entries)), location, cache);
    }

    @Override
    public List<Entry> get() {
        var entries = new ArrayList<Entry>(lines);
        JsonLines.eachLine(file, Entry.class, from, lines, line -> line.value().ifPresent(entries::add));
        if (entries.size() != lines || entries.get(0).at() != began) {
            throw new Problem(file + " was changed while it was being read", "Run the command again.");
        }
        return interpreted(entries);
    }

    private List<Entry> interpreted(List<Entry> read) {
        var entries = new ArrayList<>(read);
        // The entries behind the damage are missing, and could change the verdict: it is VOID.
        damage.ifPresent(problem -> {
            entries.removeIf(Finding.class::isInstance);
            var at = entries.stream().mapToLong(Entry::at).max().orElseThrow();
            entries.removeIf(Entry.Judged.class::isInstance);
            entries.add(new Entry.Judged(at, Verdict.VOID, "its history is damaged: " + problem.getMessage()));
        });
        return ((Entry.Began) entries.get(0)).format() == 1 ? FirstFormat.translated(entries) : entries;
    }
}
