package aeterna.chaos.journal;

import aeterna.chaos.jsonl.JsonLines;
import aeterna.chaos.jsonl.LineWriter;
import aeterna.chaos.model.Problem;
import aeterna.chaos.model.Undo;
import aeterna.chaos.time.Clock;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Supplier;

/**
 * The rollback journal. Each fault is recorded and synced before its injection, and signed off after its rollback. The watcher, the next
 * run or {@code ./chaos heal} rolls back the faults that are not signed off.
 */
public final class Journal {
    private final Path file;
    private final Clock clock;
    private final Watcher watcher;
    private final Supplier<List<JournalLine>> reader;
    private final Supplier<LineWriter<JournalLine>> writer;

    /**
     * For those who only heal.
     *
     * @param file made by the first announcement
     */
    public Journal(Path file, Clock clock) {
        this(file, clock, Watcher.none());
    }

    /**
     * @param file made by the first announcement
     * @param watcher must watch before anything is announced
     */
    public Journal(Path file, Clock clock, Watcher watcher) {
        this(
                file,
                clock,
                watcher,
                () -> Files.notExists(file) ? List.of() : JsonLines.read(file, JournalLine.class),
                () -> JsonLines.append(file, JournalLine.class));
    }

    private Journal(
            Path file,
            Clock clock,
            Watcher watcher,
            Supplier<List<JournalLine>> reader,
            Supplier<LineWriter<JournalLine>> writer) {
        this.file = file;
        this.clock = clock;
        this.watcher = watcher;
        this.reader = reader;
        this.writer = writer;
    }

    /** A journal without a file, only for simulated faults, which end with the process. */
    public static Journal inMemory(Clock clock) {
        var lines = new CopyOnWriteArrayList<JournalLine>();
        return new Journal(Path.of(""), clock, Watcher.none(), () -> lines, () -> lines::add);
    }

    /** Where it is. */
    public Path file() {
        return file;
    }

    /** A line of the file. */
    public sealed interface JournalLine {
        /**
         * An act is about to happen.
         *
         * @param id names this announcement
         * @param wallTime when it was announced
         * @param testbed on which testbed
         * @param fault the report's line
         * @param undo the steps back, taken from last to first
         */
        record Announced(String id, Instant wallTime, String testbed, String fault, List<Undo> undo)
                implements JournalLine {
            public Announced {
                undo = List.copyOf(undo);
            }
        }

        /** The act of that announcement is undone completely. */
        record SignedOff(String id, Instant wallTime) implements JournalLine {}
    }

    /** Announces an act: when this returns, the way back from it outlives the process and the machine, and the watcher watches. */
    public JournalLine.Announced announce(String testbed, String fault, List<Undo> undo) {
        watcher.demandWatching();
        var announced = new JournalLine.Announced(UUID.randomUUID().toString(), clock.wallTime(), testbed, fault, undo);
        write(announced);
        return announced;
    }

    /** What may still be broken on a testbed, oldest first. */
    public List<JournalLine.Announced> open(String testbed) {
        return open().stream()
                .filter(announced -> announced.testbed().equals(testbed))
                .toList();
    }

    /** The same on every testbed that it knows. */
    public List<JournalLine.Announced> open() {
        var open = new LinkedHashMap<String, JournalLine.Announced>();
        for (var journalLine : reader.get()) {
            if (journalLine instanceof JournalLine.Announced announced) {
                open.put(announced.id(), announced);
            } else if (journalLine instanceof JournalLine.SignedOff signedOff) {
                open.remove(signedOff.id());
            }
        }
        return List.copyOf(open.values());
    }

    /**
     * Undoes what may still be broken on a testbed: machines first, what needs the Kubernetes API last, and of each the newest
     * first. A step that fails stops no other step; its announcement stays open.
     *
     * @return what was healed, oldest last; empty when nothing was open
     * @throws Problem naming every step that failed
     */
    public List<JournalLine.Announced> heal(String testbed, Healer healer) {
        return heal(open(testbed), healer);
    }

    /** Undoes one announced act and signs it off. The others stay in place. */
    public void heal(JournalLine.Announced announced, Healer healer) {
        heal(List.of(announced), healer);
    }

    private List<JournalLine.Announced> heal(List<JournalLine.Announced> open, Healer healer) {
        var healed = new ArrayList<JournalLine.Announced>();
        var failures = new ArrayList<RuntimeException>();
        for (var announced : undo(open, healer, failures)) {
            try {
                write(new JournalLine.SignedOff(announced.id(), clock.wallTime()));
                healed.add(announced);
            } catch (Problem diskFull) {
                // It stays open and is undone once more by the next run, which does no harm.
                failures.add(diskFull);
            }
        }
        demandNone(failures);
        return healed;
    }

    /** Undoes as {@link #heal} does and signs nothing off: for those who will do it once more. */
    public void undo(String testbed, Healer healer) {
        var failures = new ArrayList<RuntimeException>();
        undo(open(testbed), healer, failures);
        demandNone(failures);
    }

    private record OpenAct(JournalLine.Announced announced, Undo undo) {}

    /** Takes every step back; returns those announcements, oldest last, of which none failed. */
    private static List<JournalLine.Announced> undo(
            List<JournalLine.Announced> open, Healer healer, List<RuntimeException> failures) {
        var undone = newestFirst(open);
        var openActs = undone.stream()
                .flatMap(announced -> newestFirst(announced.undo()).stream().map(undo -> new OpenAct(announced, undo)))
                .sorted(Comparator.comparing(openAct -> Healer.needs(openAct.undo())))
                .toList();
        for (var openAct : openActs) {
            try {
                healer.heal(openAct.undo());
            } catch (RuntimeException failed) {
                failures.add(new IllegalStateException(openAct.undo() + ": " + failed.getMessage(), failed));
                undone.remove(openAct.announced());
            }
        }
        return undone;
    }

    private static void demandNone(List<RuntimeException> failures) {
        if (!failures.isEmpty()) {
            var problem = new Problem(
                    "the rollback is incomplete: "
                            + String.join(
                                    "; ",
                                    failures.stream().map(Throwable::getMessage).toList()),
                    "Fix the cause and run ./chaos heal, or delete the testbed with ./chaos down.");
            failures.forEach(problem::addSuppressed);
            throw problem;
        }
    }

    private void write(JournalLine journalLine) {
        try (var journalLines = writer.get()) {
            journalLines.write(journalLine);
            journalLines.sync();
        } catch (IOException unwritable) {
            throw new Problem(
                    "cannot write the journal " + file + ": " + unwritable.getMessage(),
                    "Free some disk space. A fault is never injected before it is in the journal.",
                    unwritable);
        }
    }

    private static <T> List<T> newestFirst(List<T> list) {
        var reversed = new ArrayList<>(list);
        Collections.reverse(reversed);
        return reversed;
    }
}
