package aeterna.chaos.session;

import aeterna.chaos.model.Problem;
import java.io.IOException;
import java.net.JarURLConnection;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.zip.CRC32;
import java.util.zip.ZipFile;
import org.apache.commons.io.FileUtils;

/** Unpacks the project's files from the harness's modules into one directory, for runs outside a checkout. */
final class ShippedFiles {
    /** The file with the release's version. A checkout does not have it. */
    static final String VERSION = "version";

    private static final String PREFIX = "aeterna/chaos/home/";

    /** By path below the project directory. The first module on the class path wins. */
    private final Map<String, ShippedFile> files = new TreeMap<>();

    private record ShippedFile(Path module, long size, long checksum) {}

    private ShippedFiles() {}

    /** The jars and class directories that include project files. */
    static List<Path> modules(ClassLoader loader) {
        try {
            var modules = new ArrayList<Path>();
            for (var url : Collections.list(loader.getResources(PREFIX))) {
                var module = url.openConnection() instanceof JarURLConnection jar
                        ? jar.getJarFileURL().toString()
                        : url.toString().replaceFirst(PREFIX + "?$", "");
                if (module.startsWith("file:")) {
                    modules.add(Path.of(URI.create(module)));
                }
            }
            return modules;
        } catch (IOException failed) {
            throw new Problem(
                    "cannot search the class path: " + failed, "Set -Dchaos.home=DIRECTORY to a checkout.", failed);
        }
    }

    /**
     * Unpacks the files that are missing or truncated, and returns their directory.
     *
     * @param cache has one directory for each release and set of modules
     * @return empty if the modules include no release
     */
    static Optional<Path> unpacked(List<Path> modules, Path cache) {
        try {
            var shipped = new ShippedFiles();
            for (var module : modules) {
                if (Files.isDirectory(module)) {
                    shipped.addDirectory(module);
                } else {
                    shipped.addJar(module);
                }
            }
            return shipped.files.containsKey(VERSION) ? Optional.of(shipped.unpacked(cache)) : Optional.empty();
        } catch (IOException failed) {
            throw new Problem(
                    "cannot unpack the files of " + modules + ": " + failed,
                    "Free some disk space, or set XDG_CACHE_HOME to a writable directory.",
                    failed);
        }
    }

    private Path unpacked(Path cache) throws IOException {
        var release = release();
        try {
            return unpackedIn(cache.resolve(release));
        } catch (IOException unwritable) {
            // Read-only commands must also work without a home directory, as in a container.
            var folder = unpackedIn(Files.createTempDirectory("aeterna-chaos-").resolve(release));
            FileUtils.forceDeleteOnExit(folder.getParent().toFile());
            return folder;
        }
    }

    /** Writes atomically, because another process may be unpacking the same file. */
    private static void unpack(byte[] content, Path place) throws IOException {
        var draft = Files.createTempFile(Files.createDirectories(place.getParent()), ".", ".new");
        Files.write(draft, content);
        // Jars do not store the executable bit, which the images' scripts need.
        var script = content.length > 1 && content[0] == '#' && content[1] == '!';
        Files.setPosixFilePermissions(draft, PosixFilePermissions.fromString(script ? "rwxr-xr-x" : "rw-r--r--"));
        Files.move(draft, place, StandardCopyOption.ATOMIC_MOVE, StandardCopyOption.REPLACE_EXISTING);
    }

    private void addJar(Path module) throws IOException {
        try (var jar = new ZipFile(module.toFile())) {
            jar.stream()
                    .filter(file -> !file.isDirectory() && file.getName().startsWith(PREFIX))
                    .forEach(file -> files.putIfAbsent(
                            file.getName().substring(PREFIX.length()),
                            new ShippedFile(module, file.getSize(), file.getCrc())));
        }
    }

    private void addDirectory(Path module) throws IOException {
        var root = module.resolve(PREFIX);
        try (var paths = Files.walk(root)) {
            for (var file : paths.filter(Files::isRegularFile).toList()) {
                files.putIfAbsent(
                        root.relativize(file).toString(),
                        new ShippedFile(module, Files.size(file), FileUtils.checksumCRC32(file.toFile())));
            }
        }
    }

    /** The version, followed by a checksum of all files. */
    private String release() throws IOException {
        var sum = new CRC32();
        files.forEach((name, file) -> sum.update((name + " " + file.checksum()).getBytes(StandardCharsets.UTF_8)));
        var version = new String(content(VERSION), StandardCharsets.UTF_8);
        return version.strip().replaceFirst("\\s.*", "") + "-" + Long.toHexString(sum.getValue());
    }

    private Path unpackedIn(Path folder) throws IOException {
        for (var file : files.entrySet()) {
            var place = folder.resolve(file.getKey());
            if (!Files.isRegularFile(place)
                    || Files.size(place) != file.getValue().size()) {
                unpack(content(file.getKey()), place);
            }
        }
        return folder;
    }

    private byte[] content(String name) throws IOException {
        var module = files.get(name).module();
        if (Files.isDirectory(module)) {
            return Files.readAllBytes(module.resolve(PREFIX + name));
        }
        try (var jar = new ZipFile(module.toFile());
                var stream = jar.getInputStream(jar.getEntry(PREFIX + name))) {
            return stream.readAllBytes();
        }
    }
}
