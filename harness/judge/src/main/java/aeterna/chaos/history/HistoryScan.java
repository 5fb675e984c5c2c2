package aeterna.chaos.history;

import aeterna.chaos.format.JsonLines;
import aeterna.chaos.model.Entry;
import aeterna.chaos.model.History;
import aeterna.chaos.model.Problem;
import aeterna.chaos.model.StoredEntries.HistoryCache;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** One pass over a run's file, which finds its histories and its damage. */
final class HistoryScan {
    private final Path file;
    private final HistoryCache cache;
    private final List<History> histories = new ArrayList<>();
    private final List<Problem> damage = new ArrayList<>();
    private final List<Entry> entries = new ArrayList<>();
    private long start;
    private long position;
    private boolean skipping;

    private HistoryScan(Path file, HistoryCache cache) {
        this.file = file;
        this.cache = cache;
    }

    static HistoryFile.Salvaged of(Path file, HistoryCache cache) {
        var scan = new HistoryScan(file, cache);
        JsonLines.eachLine(file, Entry.class, scan::read);
        scan.end(Optional.empty());
        return new HistoryFile.Salvaged(scan.histories, scan.damage);
    }

    private void read(JsonLines.ReadLine<Entry> line) {
        if (line.value().orElse(null) instanceof Entry.Began began) {
            end(Optional.empty());
            start = position;
            skipping = false;
            if (began.format() > Entry.FORMAT) {
                skip(new Problem(
                        file + " has a history of format " + began.format() + ", and this version reads formats up to "
                                + Entry.FORMAT,
                        "Read it with the version that wrote it, or a later one."));
            }
        } else if (!skipping && line.damage().isPresent()) {
            skip(line.damage().get());
        } else if (!skipping && entries.isEmpty()) {
            skip(new Problem(
                    file + " does not start with the first entry of a run",
                    "The start of the file is missing. Copy the complete file again."));
        }
        if (!skipping) {
            line.value().ifPresent(entries::add);
        }
        position = line.end();
    }

    /** Skips to the next history. */
    private void skip(Problem problem) {
        damage.add(problem);
        end(Optional.of(problem));
        skipping = true;
    }

    private void end(Optional<Problem> problem) {
        if (!entries.isEmpty()) {
            histories.add(HistoryLocation.history(file, start, entries, problem, cache));
            entries.clear();
        }
    }
}
