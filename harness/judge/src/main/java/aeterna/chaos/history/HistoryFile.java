package aeterna.chaos.history;

import aeterna.chaos.format.JsonLines;
import aeterna.chaos.format.LineWriter;
import aeterna.chaos.format.SecretMask;
import aeterna.chaos.model.Entry;
import aeterna.chaos.model.History;
import aeterna.chaos.model.Problem;
import aeterna.chaos.model.StoredEntries.HistoryCache;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;

/** The file that holds the histories of a whole run, one scenario's after the other. */
public final class HistoryFile implements AutoCloseable {
    private final LineWriter<Entry> lines;

    private final Supplier<List<Entry>> preceding;

    /** Gives each new recording the function that makes its finished history. */
    private final Supplier<Function<List<Entry>, History>> finishing;

    private final SecretMask mask;

    private HistoryFile(
            LineWriter<Entry> lines,
            Supplier<List<Entry>> preceding,
            SecretMask mask,
            Supplier<Function<List<Entry>, History>> finishing) {
        this.mask = mask;
        this.finishing = finishing;
        this.lines = lines;
        this.preceding = preceding;
    }

    /** Opens a file, new or to be continued. Its finished histories stay in memory for as long as they are in use. */
    public static HistoryFile open(Path file) {
        return new HistoryFile(JsonLines.append(file, Entry.class), List::of, new SecretMask(), () -> History::new);
    }

    /**
     * Opens a run's file, new or to be continued. Its finished histories are read from the file again when they are needed.
     *
     * @param preceding what happened since the last history; it is recorded at the start of the next one
     */
    public static HistoryFile open(Path file, Supplier<List<Entry>> preceding) {
        var cache = new HistoryCache();
        return new HistoryFile(JsonLines.append(file, Entry.class), preceding, new SecretMask(), () -> {
            var from = file.toFile().length();
            return entries -> HistoryLocation.history(file, from, entries, Optional.empty(), cache);
        });
    }

    /** Stores nothing, for simulations. Each run still returns its history. */
    public static HistoryFile discarding() {
        return new HistoryFile(entry -> {}, List::of, new SecretMask(), () -> History::new);
    }

    /** The same open file, with the values to keep out of it. */
    public HistoryFile masking(SecretMask secrets) {
        return new HistoryFile(lines, preceding, secrets, finishing);
    }

    public SecretMask mask() {
        return mask;
    }

    /** Adds a finished history as it is. */
    public void append(History history) throws IOException {
        for (var entry : history.entries()) {
            lines.write(entry);
        }
        lines.sync();
    }

    /** Begins the next scenario's history; the one before is closed by then. */
    public Recording begin(Entry.Began began) {
        var recording = new Recording(lines, finishing.get(), mask);
        recording.record(began);
        preceding.get().forEach(recording::record);
        return recording;
    }

    /**
     * Every history in a file; one whose writer was killed ends with its last whole line.
     *
     * @throws Problem when the file is damaged or not a history
     */
    public static List<History> read(Path file) {
        var salvaged = salvage(file);
        if (!salvaged.damage().isEmpty()) {
            throw salvaged.damage().get(0);
        }
        return salvaged.histories();
    }

    /**
     * The readable part of a possibly damaged file.
     *
     * @param histories all whose first entry is intact; a damaged one is truncated and VOID
     * @param damage the errors and their locations
     */
    public record Salvaged(List<History> histories, List<Problem> damage) {
        public Salvaged {
            histories = List.copyOf(histories);
            damage = List.copyOf(damage);
        }
    }

    /**
     * Every history in a file as far as it can be read; damage in one of them leaves the others whole. Only one of them is in
     * memory at a time, so the file must stay while they are in use.
     *
     * @throws Problem when there is no such file
     */
    public static Salvaged salvage(Path file) {
        return salvage(file, new HistoryCache());
    }

    /** The same for one of several files that share a cache. */
    public static Salvaged salvage(Path file, HistoryCache cache) {
        return HistoryScan.of(file, cache);
    }

    @Override
    public void close() {
        lines.close();
    }
}
