package aeterna.chaos.custom.source;

import aeterna.chaos.model.Problem;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.regex.Pattern;
import org.apache.commons.io.FileUtils;
import org.apache.commons.lang3.ArrayUtils;

/** A temporary directory for a copy of a repository. Its name has the id of its process, which tells whether it is abandoned. */
public record SourceCopy(Path directory) implements AutoCloseable {
    private static final String PREFIX = "reference-";
    private static final Pattern NAME = Pattern.compile(PREFIX + "(\\d{1,18})[-\\d]*");

    /** @param cache the user's cache directory */
    static SourceCopy in(Path cache) {
        try {
            return new SourceCopy(Files.createTempDirectory(
                    Files.createDirectories(cache),
                    PREFIX + ProcessHandle.current().pid() + "-"));
        } catch (IOException unwritable) {
            throw failed(cache, unwritable);
        }
    }

    /** Removes the copies of processes that were killed. */
    public static void removeAbandoned(Path cache) {
        for (var entry : ArrayUtils.nullToEmpty(cache.toFile().listFiles(), File[].class)) {
            var name = NAME.matcher(entry.getName());
            if (name.matches()
                    && ProcessHandle.of(Long.parseLong(name.group(1))).isEmpty()) {
                new SourceCopy(entry.toPath()).close();
            }
        }
    }

    /** The root of the copied files. */
    Path tree() {
        return directory.resolve("tree");
    }

    /** Copies the files of a working tree that git does not ignore, with those of its submodules. */
    static void copyWorkingTree(GitRepository repository, Path target) {
        for (var file : repository.workingFiles()) {
            var source = repository.root().resolve(file);
            if (Files.exists(source.resolve(".git")) && !Files.isSymbolicLink(source)) {
                copyWorkingTree(new GitRepository(source, repository.programs()), target.resolve(file));
            } else {
                copyIfAbsent(source, target.resolve(file));
            }
        }
    }

    /** Copies a file or a directory, if it exists. Files that the target has already stay as they are. */
    public static void copyIfAbsent(Path source, Path target) {
        if (Files.notExists(source, LinkOption.NOFOLLOW_LINKS)) {
            return;
        }
        try (var files = Files.walk(source)) {
            for (var file : files.toList()) {
                var copy = target.resolve(source.relativize(file));
                if (Files.notExists(copy, LinkOption.NOFOLLOW_LINKS)) {
                    Files.createDirectories(copy.getParent());
                    Files.copy(file, copy, LinkOption.NOFOLLOW_LINKS);
                }
            }
        } catch (IOException | UncheckedIOException unwritable) {
            throw failed(target, unwritable);
        }
    }

    /** A signal during the first deployment ends the process before anything is closed. */
    void deleteOnExit() {
        try (var files = Files.walk(directory)) {
            files.forEach(file -> file.toFile().deleteOnExit());
        } catch (IOException unreadable) {
            throw failed(directory, unreadable);
        }
    }

    private static Problem failed(Path target, Exception cause) {
        return new Problem(
                "cannot copy the repository to " + target + ": " + cause,
                "Make it writable, or set XDG_CACHE_HOME to another directory.",
                cause);
    }

    @Override
    public void close() {
        FileUtils.deleteQuietly(directory.toFile());
    }
}
