package aeterna.chaos.journal;

import aeterna.chaos.format.JsonLines;
import aeterna.chaos.format.LineWriter;
import aeterna.chaos.model.Problem;
import aeterna.chaos.model.Undo;
import aeterna.chaos.time.Clock;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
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
    private final Set<String> lasting = ConcurrentHashMap.newKeySet();

    /** A journal without a watcher, for rollbacks only. */
    public Journal(Path file, Clock clock) {
        this(file, clock, Watcher.none());
    }

    /** The first entry creates the file. No entry is written before the watcher runs. */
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

    public Path file() {
        return file;
    }

    /** A line of the file. */
    public sealed interface JournalLine {
        /** A fault is about to be injected. Its rollback steps are applied from last to first. */
        record Announced(String id, Instant wallTime, String testbed, String fault, List<Undo> undo)
                implements JournalLine {
            public Announced {
                undo = List.copyOf(undo);
            }

            /** The fault and its start, for messages. */
            public String description() {
                return fault + " (started " + wallTime.truncatedTo(ChronoUnit.SECONDS) + ")";
            }
        }

        /** The fault with that ID is completely rolled back. */
        record SignedOff(String id, Instant wallTime) implements JournalLine {}
    }

    /** Records a fault. On return, its rollback steps are synced to disk and the watcher runs. */
    public JournalLine.Announced announce(String testbed, String fault, List<Undo> undo) {
        watcher.requireWatching();
        var announced = new JournalLine.Announced(UUID.randomUUID().toString(), clock.wallTime(), testbed, fault, undo);
        write(announced);
        return announced;
    }

    /** Records a change that outlasts experiments. This process rolls it back only by name; any other treats it as a fault. */
    public JournalLine.Announced announceLasting(String testbed, String change, List<Undo> undo) {
        var announced = announce(testbed, change, undo);
        lasting.add(announced.id());
        return announced;
    }

    /** The faults of a testbed that are not signed off, oldest first. */
    public List<JournalLine.Announced> open(String testbed) {
        return open().stream()
                .filter(announced -> announced.testbed().equals(testbed) && !lasting.contains(announced.id()))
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
     * Rolls back a testbed's open faults in the order of {@link Healer.Needs}, newest first, and returns them. If a step fails, its
     * fault stays open, the other steps still run, and a {@link Problem} is thrown.
     */
    public List<JournalLine.Announced> heal(String testbed, Healer healer) {
        return heal(open(testbed), healer);
    }

    /** Rolls back one fault and signs it off. */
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
        requireNone(failures);
        return healed;
    }

    /** As {@link #heal}, but signs nothing off, so that the rollback can be repeated. */
    public void undo(String testbed, Healer healer) {
        var failures = new ArrayList<RuntimeException>();
        undo(open(testbed), healer, failures);
        requireNone(failures);
    }

    private record OpenAct(JournalLine.Announced announced, Undo undo) {}

    /** Applies all steps, and returns the faults whose steps all succeeded, newest first. */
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

    private static void requireNone(List<RuntimeException> failures) {
        if (!failures.isEmpty()) {
            var problem = new Problem(
                    "the rollback is incomplete: "
                            + String.join(
                                    "; ",
                                    failures.stream().map(Throwable::getMessage).toList()),
                    remedy(failures));
            failures.forEach(problem::addSuppressed);
            throw problem;
        }
    }

    /** The failed steps' own fixes, if each has one. */
    private static String remedy(List<RuntimeException> failures) {
        var known = failures.stream()
                .map(Throwable::getCause)
                .filter(Problem.class::isInstance)
                .map(cause -> ((Problem) cause).remedy())
                .toList();
        return known.size() == failures.size()
                ? String.join(" ", known.stream().distinct().toList()) + " Then run ./chaos heal."
                : "Fix the cause and run ./chaos heal, or delete the testbed with ./chaos down.";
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
