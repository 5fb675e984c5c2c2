package aeterna.chaos.image;

import aeterna.chaos.archive.ImageArchive;
import aeterna.chaos.model.Problem;
import aeterna.chaos.process.Invocation;
import aeterna.chaos.process.Programs;
import java.io.BufferedInputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import org.apache.commons.codec.digest.DigestUtils;
import org.apache.commons.io.FileUtils;

/**
 * Finds the digest of an image's configuration, which covers its layers and its settings.
 *
 * <p>In Docker's classic store and in Podman, that is the image's id. In the containerd store, the id also covers an attestation that
 * changes with every build, even a cached one (moby/moby#48391). Only an export shows the configuration there, so it is cached by id.
 */
final class ConfigDigests {
    private static final Duration ANSWER = Duration.ofSeconds(20);
    private static final Duration EXPORT = Duration.ofMinutes(30);

    private final Programs programs;
    private final BuildCache cache;
    private final Map<String, Optional<String>> found = new HashMap<>();
    private Boolean containerdStore;

    ConfigDigests(Programs programs, BuildCache cache) {
        this.programs = programs;
        this.cache = cache;
    }

    /** Empty if Docker's export lacks a part of the image for that architecture. */
    Optional<String> of(String id, String architecture) {
        return isContainerdStore() ? found.computeIfAbsent(id, any -> cached(id, architecture)) : Optional.of(id);
    }

    private boolean isContainerdStore() {
        if (containerdStore == null) {
            containerdStore = programs.capture(Invocation.of("docker", "info", "--format", "{{.DriverStatus}}")
                            .atMost(ANSWER))
                    .out()
                    .contains("io.containerd.snapshotter");
        }
        return containerdStore;
    }

    private Optional<String> cached(String id, String architecture) {
        var file = cache.part("configurations").resolve(id.replace(':', '-') + "-" + architecture);
        try {
            // Another process may be writing the file.
            var known = Optional.of(Files.exists(file) ? Files.readString(file) : "")
                    .filter(text -> text.matches("sha256:[0-9a-f]{64}"));
            if (known.isPresent()) {
                return known;
            }
            var digest = exported(id, architecture);
            if (digest.isPresent()) {
                Files.createDirectories(file.getParent());
                Files.writeString(file, digest.get());
            }
            return digest;
        } catch (IOException failed) {
            throw notExported(id, failed.toString());
        }
    }

    private Optional<String> exported(String id, String architecture) throws IOException {
        var directory = Files.createTempDirectory("aeterna-chaos-image");
        try {
            var tar = directory.resolve("image.tar");
            var saved = programs.capture(Invocation.of("docker", "save", "--output", tar.toString(), id)
                    .atMost(EXPORT));
            if (!saved.ok()) {
                throw notExported(id, saved.err().strip());
            }
            return configuration(tar, architecture);
        } finally {
            FileUtils.deleteQuietly(directory.toFile());
        }
    }

    private static Optional<String> configuration(Path tar, String architecture) throws IOException {
        try (var in = new BufferedInputStream(Files.newInputStream(tar))) {
            var image = new ImageArchive(in, Files.createDirectory(tar.resolveSibling("files"))).image(architecture);
            return image.isEmpty()
                    ? Optional.empty()
                    : Optional.of("sha256:"
                            + DigestUtils.sha256Hex(
                                    Files.readAllBytes(image.get().config())));
        }
    }

    private Problem notExported(String id, String why) {
        return new Problem(
                "cannot export the image " + id + " from Docker: " + why,
                "Check the free space of the temporary directory and of " + cache.folder()
                        + ", and run the command again.");
    }
}
