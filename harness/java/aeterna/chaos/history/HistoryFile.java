package aeterna.chaos.history;

import aeterna.chaos.jsonl.JsonLines;
import aeterna.chaos.jsonl.LineWriter;
import aeterna.chaos.model.Entry;
import aeterna.chaos.model.Finding;
import aeterna.chaos.model.History;
import aeterna.chaos.model.Problem;
import aeterna.chaos.model.Verdict;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;

/** The file that holds the histories of a whole run, one scenario's after the other. */
public final class HistoryFile implements AutoCloseable {
    private final LineWriter<Entry> lines;

    private final Supplier<List<Entry>> preceding;

    private HistoryFile(LineWriter<Entry> lines, Supplier<List<Entry>> preceding) {
        this.lines = lines;
        this.preceding = preceding;
    }

    /** Opens a run's file, new or to be continued. */
    public static HistoryFile open(Path file) {
        return open(file, List::of);
    }

    /**
     * Opens a run's file, new or to be continued.
     *
     * @param preceding what happened since the last history; it is recorded at the start of the next one
     */
    public static HistoryFile open(Path file, Supplier<List<Entry>> preceding) {
        return new HistoryFile(JsonLines.append(file, Entry.class), preceding);
    }

    /** Stores nothing, for simulations. Each run still returns its history. */
    public static HistoryFile discarding() {
        return new HistoryFile(entry -> {}, List::of);
    }

    /** Begins the next scenario's history; the one before is closed by then. */
    public Recording begin(Entry.Began began) {
        var recording = new Recording(lines);
        recording.record(began);
        preceding.get().forEach(recording::record);
        return recording;
    }

    /**
     * Every history in a file; one whose writer was killed ends with its last whole line.
     *
     * @throws Problem when it is no file of ours
     */
    public static List<History> read(Path file) {
        var histories = new ArrayList<History>();
        var entries = new ArrayList<Entry>();
        for (var entry : JsonLines.read(file, Entry.class)) {
            if (entry instanceof Entry.Began began) {
                end(entries, histories);
                tooNew(file, began).ifPresent(problem -> {
                    throw problem;
                });
            }
            if (entries.isEmpty() && !(entry instanceof Entry.Began)) {
                throw new Problem(
                        file + " does not start with the first entry of a run",
                        "The start of the file is missing. Copy the complete file again.");
            }
            entries.add(entry);
        }
        end(entries, histories);
        return histories;
    }

    /**
     * What can still be told of a file, part of which may be damaged.
     *
     * @param histories all whose beginning is there; a damaged one ends before the damage, and is VOID because of it
     * @param damage what is wrong and where
     */
    public record Salvaged(List<History> histories, List<Problem> damage) {
        public Salvaged {
            histories = List.copyOf(histories);
            damage = List.copyOf(damage);
        }
    }

    /**
     * Every history in a file as far as it can be read; damage in one of them leaves the others whole.
     *
     * @throws Problem when there is no such file
     */
    public static Salvaged salvage(Path file) {
        var histories = new ArrayList<History>();
        var damage = new ArrayList<Problem>();
        var entries = new ArrayList<Entry>();
        var lost = new AtomicBoolean();
        JsonLines.eachLine(file, Entry.class, readLine -> {
            var began = readLine.value().filter(Entry.Began.class::isInstance).map(Entry.Began.class::cast);
            if (began.isPresent()) {
                end(entries, histories);
                var tooNew = tooNew(file, began.get());
                tooNew.ifPresent(damage::add);
                lost.set(tooNew.isPresent());
            } else if (!lost.get() && readLine.damage().isPresent()) {
                damage.add(readLine.damage().get());
                breakOff(entries, readLine.damage().get());
                lost.set(true);
            } else if (!lost.get() && entries.isEmpty()) {
                damage.add(new Problem(
                        file + " does not start with the first entry of a run",
                        "The start of the file is missing. Copy the complete file again."));
                lost.set(true);
            }
            if (!lost.get()) {
                readLine.value().ifPresent(entries::add);
            }
        });
        end(entries, histories);
        return new Salvaged(histories, damage);
    }

    /** Why a history cannot be read by this version; empty when it can. */
    private static Optional<Problem> tooNew(Path file, Entry.Began began) {
        return began.format() <= Entry.FORMAT
                ? Optional.empty()
                : Optional.of(new Problem(
                        file + " has a history of format " + began.format() + ", and this version reads formats up to "
                                + Entry.FORMAT,
                        "Read it with the version that wrote it, or a later one."));
    }

    /** Ends a history; one of an earlier format is translated to today's. */
    private static void end(List<Entry> entries, List<History> histories) {
        if (!entries.isEmpty()) {
            var format = ((Entry.Began) entries.get(0)).format();
            histories.add(new History(format == 1 ? FirstFormat.translated(entries) : entries));
            entries.clear();
        }
    }

    /** The entries behind the damage are missing, and could change the verdict: it is VOID. */
    private static void breakOff(List<Entry> entries, Problem damage) {
        if (!entries.isEmpty()) {
            var at = entries.stream()
                    .filter(entry -> !(entry instanceof Finding))
                    .mapToLong(Entry::at)
                    .max()
                    .orElseThrow();
            entries.removeIf(entry -> entry instanceof Finding || entry instanceof Entry.Judged);
            entries.add(new Entry.Judged(at, Verdict.VOID, "its history is damaged: " + damage.getMessage()));
        }
    }

    @Override
    public void close() {
        lines.close();
    }
}
