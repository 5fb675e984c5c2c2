package aeterna.chaos.report;

import aeterna.chaos.format.JsonText;
import aeterna.chaos.model.Problem;
import aeterna.chaos.model.Words;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/** A small JSON file beside a history that holds one record. */
public final class RecordFile {
    private RecordFile() {}

    /** The key that every format has. A file without it has format 1. */
    record FormatKey(Optional<Integer> format) {}

    /** Reads a file of at most that format. Empty if there is no such file. */
    static <T extends Record> Optional<T> read(Path file, Class<T> type, int newest) {
        int format = read(file, FormatKey.class).flatMap(FormatKey::format).orElse(1);
        if (format > newest) {
            throw new Problem(
                    file + " has format " + format + ", but this version reads formats up to " + newest,
                    "Use the version of aeterna-chaos that wrote it.");
        }
        return read(file, type);
    }

    /** Empty if there is no such file. */
    public static <T extends Record> Optional<T> read(Path file, Class<T> type) {
        if (!Files.exists(file)) {
            return Optional.empty();
        }
        try {
            return Optional.of(Optional.ofNullable(
                            JsonText.read(Files.readString(file), type, tree -> RunFileMigrations.apply(file, tree)))
                    .orElseThrow(() -> new IOException("the file contains only null")));
        } catch (IOException | Problem unreadable) {
            throw new Problem(
                    "cannot read " + file + ": " + Words.of(unreadable),
                    "Download the run again, or use the version of aeterna-chaos that wrote it.",
                    unreadable);
        }
    }

    public static void write(Path file, Record value) {
        try {
            Files.createDirectories(file.toAbsolutePath().getParent());
            Report.replace(file, JsonText.write(value) + "\n");
        } catch (IOException unwritable) {
            throw new Problem(
                    "cannot write " + file + ": " + unwritable,
                    "Free disk space, or make the directory writable.",
                    unwritable);
        }
    }
}
