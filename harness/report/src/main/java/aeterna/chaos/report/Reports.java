package aeterna.chaos.report;

import aeterna.chaos.format.Nearest;
import aeterna.chaos.model.Problem;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.Comparator;
import java.util.List;
import java.util.UUID;

/**
 * The reports directory, with one subdirectory per run. {@value #LATEST} is a symbolic link to the last run, or a file with its
 * name where links are not supported.
 *
 * @param path need not exist yet
 */
public record Reports(Path path) {
    private static final String LATEST = "latest";

    /** Less than the history and the report of one experiment need. */
    private static final int LEAST_BYTES = 256 << 10;

    /** The names of all runs that have a history, newest name first. */
    public List<String> runs() {
        if (Files.notExists(path)) {
            return List.of();
        }
        try (var folders = Files.list(path)) {
            return folders.filter(folder -> Files.isDirectory(folder, LinkOption.NOFOLLOW_LINKS))
                    .map(RunDirectory::new)
                    .filter(run -> Files.exists(run.history()))
                    .map(RunDirectory::name)
                    .sorted(Comparator.reverseOrder())
                    .toList();
        } catch (IOException unreadable) {
            throw new Problem(
                    "cannot read " + path + ": " + unreadable.getMessage(), "Check its permissions.", unreadable);
        }
    }

    /** Fails before the run, instead of after it, if the directory is not writable or its disk is full. */
    public void requireWritable() {
        var there = path.toAbsolutePath();
        while (there.getParent() != null && !Files.exists(there)) {
            there = there.getParent();
        }
        var remedy = "another directory with --reports (Maven: -Dchaos.reports=DIR).";
        if (!Files.isDirectory(there) || !Files.isWritable(there)) {
            throw new Problem(
                    "cannot write reports to " + path + ": " + there
                            + (Files.isDirectory(there) ? " is read-only" : " is not a directory"),
                    "Specify " + remedy);
        }
        // Only a write shows a full disk reliably, because of quotas and reserved blocks.
        var probe = there.resolve(".aeterna-chaos-" + UUID.randomUUID());
        try (var file =
                Files.newOutputStream(probe, StandardOpenOption.CREATE_NEW, StandardOpenOption.DELETE_ON_CLOSE)) {
            file.write(new byte[LEAST_BYTES]);
        } catch (IOException full) {
            throw new Problem(
                    "cannot write reports to " + path + ": " + full.getMessage(),
                    "Free some space, or specify " + remedy,
                    full);
        }
    }

    /** The directory of a new run. */
    public RunDirectory begin(String run) {
        return new RunDirectory(path.resolve(run));
    }

    /**
     * The directory of an existing run.
     *
     * @param run its name, {@value #LATEST} included
     * @throws Problem naming the nearest ones when there is no such run
     */
    public RunDirectory find(String run) {
        if (run.equals(LATEST)) {
            return latest();
        }
        var runs = runs();
        if (!runs.contains(run)) {
            throw new Problem(
                    "there is no run '" + run + "' in " + path,
                    runs.isEmpty() ? "Start a run with ./chaos run." : Nearest.remedy(run, runs));
        }
        return begin(run);
    }

    /**
     * The run that was marked last.
     *
     * @throws Problem when there is none
     */
    public RunDirectory latest() {
        var latest = path.resolve(LATEST);
        try {
            if (Files.isSymbolicLink(latest)) {
                return find(Files.readSymbolicLink(latest).getFileName().toString());
            }
            if (Files.isRegularFile(latest)) {
                return find(Files.readString(latest).strip());
            }
        } catch (IOException unreadable) {
            throw new Problem(
                    "cannot read " + latest + ": " + unreadable.getMessage(), "Specify a run by name.", unreadable);
        }
        return runs().stream()
                .findFirst()
                .map(this::begin)
                .orElseThrow(() -> new Problem("there is no run in " + path, "Start a run with ./chaos run."));
    }

    public void markLatest(RunDirectory run) {
        var latest = path.resolve(LATEST);
        var next = path.resolve("." + LATEST + ".next");
        try {
            Files.deleteIfExists(next);
            try {
                Files.createSymbolicLink(next, Path.of(run.name()));
            } catch (FileAlreadyExistsException taken) {
                throw taken;
            } catch (IOException | UnsupportedOperationException noLinks) {
                Files.writeString(next, run.name() + "\n", StandardCharsets.UTF_8);
            }
            // An atomic rename, so that the link is always valid.
            Files.move(next, latest, StandardCopyOption.ATOMIC_MOVE, StandardCopyOption.REPLACE_EXISTING);
        } catch (IOException unwritable) {
            throw new Problem(
                    "cannot create " + latest + ": " + unwritable,
                    "Remove any file or directory with that name.",
                    unwritable);
        }
    }
}
