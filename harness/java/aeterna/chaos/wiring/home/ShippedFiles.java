package aeterna.chaos.wiring.home;

import aeterna.chaos.model.Problem;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Optional;
import java.util.zip.CRC32;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import org.apache.commons.io.FileUtils;

/** Unpacks the project's files from a released jar, for runs outside a checkout. */
public final class ShippedFiles {
    /** The file that says which release they are of; no checkout has it. */
    public static final String VERSION = "version";

    private static final String IN_JAR = "aeterna/chaos/home/";

    private final ZipFile jar;
    private final List<? extends ZipEntry> files;

    private ShippedFiles(ZipFile jar) {
        this.jar = jar;
        files = jar.stream()
                .filter(file -> !file.isDirectory() && file.getName().startsWith(IN_JAR))
                .toList();
    }

    /**
     * The folder that has them; what is not there yet, or not whole, is unpacked.
     *
     * @param cache the folder in which each release has one
     * @return empty for a jar that brings none
     */
    public static Optional<Path> unpacked(Path jar, Path cache) {
        try (var open = new ZipFile(jar.toFile())) {
            var shipped = new ShippedFiles(open);
            return shipped.files.isEmpty() ? Optional.empty() : Optional.of(shipped.unpacked(cache));
        } catch (IOException failed) {
            throw new Problem(
                    "cannot unpack the files of " + jar + ": " + failed,
                    "Free some disk space, or set XDG_CACHE_HOME to a writable directory.",
                    failed);
        }
    }

    private Path unpacked(Path cache) throws IOException {
        var release = release();
        try {
            return unpackedIn(cache.resolve(release));
        } catch (IOException unwritable) {
            // Commands that only read must work for users without a home too, as containers have them.
            var folder = unpackedIn(Files.createTempDirectory("aeterna-chaos-").resolve(release));
            FileUtils.forceDeleteOnExit(folder.getParent().toFile());
            return folder;
        }
    }

    /** Its version, and a number that is another one when any file is. */
    private String release() throws IOException {
        var sum = new CRC32();
        files.forEach(file -> sum.update((file.getName() + " " + file.getCrc()).getBytes(StandardCharsets.UTF_8)));
        var version = new String(content(jar.getEntry(IN_JAR + VERSION)), StandardCharsets.UTF_8);
        return version.strip().replaceFirst("\\s.*", "") + "-" + Long.toHexString(sum.getValue());
    }

    private Path unpackedIn(Path folder) throws IOException {
        for (var file : files) {
            var place = folder.resolve(file.getName().substring(IN_JAR.length()));
            if (!Files.isRegularFile(place) || Files.size(place) != file.getSize()) {
                unpack(content(file), place);
            }
        }
        return folder;
    }

    /** Another process may do the same now: a file appears when it is whole. */
    private static void unpack(byte[] content, Path place) throws IOException {
        var draft = Files.createTempFile(Files.createDirectories(place.getParent()), ".", ".new");
        Files.write(draft, content);
        // Jars do not keep what is executable, and images are made of scripts too.
        var script = content.length > 1 && content[0] == '#' && content[1] == '!';
        Files.setPosixFilePermissions(draft, PosixFilePermissions.fromString(script ? "rwxr-xr-x" : "rw-r--r--"));
        Files.move(draft, place, StandardCopyOption.ATOMIC_MOVE, StandardCopyOption.REPLACE_EXISTING);
    }

    private byte[] content(ZipEntry file) throws IOException {
        try (var stream = jar.getInputStream(file)) {
            return stream.readAllBytes();
        }
    }
}
