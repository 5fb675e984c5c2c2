package aeterna.chaos.journal;

import aeterna.chaos.model.Problem;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;

/** What a testbed's watchers did since the last run. {@code ./chaos status} and the next run print it. */
public record WatcherLog(Path file) {
    /** Its lines, oldest first. */
    public List<String> lines() {
        try {
            return Files.exists(file) ? Files.readAllLines(file) : List.of();
        } catch (IOException unreadable) {
            throw new Problem(
                    "the watcher's log " + file + " cannot be read: " + unreadable.getMessage(),
                    "Fix its permissions, or delete it.",
                    unreadable);
        }
    }

    /** Returns the lines and rotates the file, so that they are printed only once. */
    public List<String> putAside() {
        var lines = lines();
        if (!lines.isEmpty()) {
            try {
                Files.move(
                        file, file.resolveSibling(file.getFileName() + ".told"), StandardCopyOption.REPLACE_EXISTING);
            } catch (IOException stays) {
                throw new Problem(
                        "the watcher's log " + file + " cannot be renamed: " + stays.getMessage(),
                        "Allow writes to its directory.",
                        stays);
            }
        }
        return lines;
    }
}
