package aeterna.chaos.image;

import aeterna.chaos.model.Problem;
import aeterna.chaos.model.Progress;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.Map;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.apache.commons.io.FileUtils;

/** Caches the finished parts of images, so that an interrupted build can resume. Parts are added atomically. */
public record BuildCache(Path folder) {
    private static final String NAME = "aeterna-chaos";

    /** Uses the platform's user cache directory. */
    public static BuildCache of(Map<String, String> environment) {
        return of(environment, System.getProperty("os.name"));
    }

    static BuildCache of(Map<String, String> environment, String system) {
        // Java reports "?" as the home of a user without a passwd entry.
        var home = Path.of("/").resolve(environment.getOrDefault("HOME", System.getProperty("user.home")));
        var usual = home.resolve(".cache");
        // Keep using an existing directory, because it may hold a fault's rollback journal.
        if (system.startsWith("Mac") && Files.notExists(usual.resolve(NAME))) {
            usual = home.resolve("Library/Caches");
        }
        // A relative path is ignored, because it would depend on the working directory.
        Path base = Stream.of(environment.getOrDefault("XDG_CACHE_HOME", ""))
                .map(Path::of)
                .filter(Path::isAbsolute)
                .findFirst()
                .orElse(usual);
        return new BuildCache(base.resolve(NAME));
    }

    /** Where the part of that name is or will be. */
    Path part(String name) {
        return folder.resolve("build").resolve(name);
    }

    /** An empty directory in which to build a part. Leftovers of an interrupted build are deleted. */
    Path draft(String name) {
        Path draft = folder.resolve("draft").resolve(name);
        try {
            FileUtils.deleteDirectory(draft.toFile());
            return Files.createDirectories(draft);
        } catch (IOException failed) {
            throw unusable(failed);
        }
    }

    /** Turns a finished draft into the part of that name. */
    void keep(Path draft, String name) {
        try {
            Files.createDirectories(part(name).getParent());
            FileUtils.deleteDirectory(part(name).toFile());
            Files.move(draft, part(name), StandardCopyOption.ATOMIC_MOVE);
        } catch (IOException failed) {
            throw unusable(failed);
        }
    }

    /** Hard-links a part's files into a directory on the same file system. */
    static void linkAll(Path part, Path folder) throws IOException {
        Files.createDirectories(folder);
        try (var files = Files.newDirectoryStream(part)) {
            for (var file : files) {
                Files.createLink(folder.resolve(file.getFileName()), file);
            }
        }
    }

    /** The file that the full output of a step goes to. */
    Path log(String name) {
        try {
            return Files.createDirectories(folder.resolve("log")).resolve(name + ".log");
        } catch (IOException failed) {
            throw unusable(failed);
        }
    }

    /** Runs the work under a cross-process lock, and reports when it has to wait. */
    <T> T exclusively(Progress progress, Supplier<T> work) {
        try {
            Files.createDirectories(folder);
        } catch (IOException failed) {
            throw unusable(failed);
        }
        try (var channel = FileChannel.open(
                folder.resolve("lock"), StandardOpenOption.CREATE, StandardOpenOption.READ, StandardOpenOption.WRITE)) {
            var lock = channel.tryLock();
            if (lock == null) {
                String owner = owner(channel);
                try (var step = progress.begin("waiting for another image build" + owner, Duration.ZERO)) {
                    step.at(0, 0, "it holds " + folder.resolve("lock"));
                    lock = channel.lock();
                }
            }
            try (var held = lock) {
                channel.truncate(0);
                channel.write(
                        ByteBuffer.wrap(
                                Long.toString(ProcessHandle.current().pid()).getBytes(StandardCharsets.US_ASCII)),
                        0);
                return held.isValid() ? work.get() : null;
            }
        } catch (IOException failed) {
            throw unusable(failed);
        }
    }

    private static String owner(FileChannel channel) throws IOException {
        var content = ByteBuffer.allocate(20);
        int length = channel.read(content, 0);
        return length > 0 ? " (process " + new String(content.array(), 0, length, StandardCharsets.US_ASCII) + ")" : "";
    }

    private Problem unusable(IOException failed) {
        return new Problem(
                "the build cache " + folder + " cannot be used: " + failed,
                "Make it writable, or set XDG_CACHE_HOME to another directory.",
                failed);
    }
}
