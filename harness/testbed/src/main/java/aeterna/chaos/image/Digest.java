package aeterna.chaos.image;

import aeterna.chaos.model.Problem;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.util.HexFormat;
import java.util.Set;
import java.util.TreeMap;
import org.apache.commons.codec.digest.DigestUtils;

/** A content hash of files and texts, independent of timestamps and directory order. */
final class Digest {
    private static final int DIGITS = 12;

    private final MessageDigest sha256 = DigestUtils.getSha256Digest();

    Digest add(String text) {
        return add(text.getBytes(StandardCharsets.UTF_8));
    }

    Digest add(byte[] bytes) {
        // Lengths keep "ab" + "c" apart from "a" + "bc".
        sha256.update((bytes.length + ":").getBytes(StandardCharsets.US_ASCII));
        sha256.update(bytes);
        return this;
    }

    /** Adds the path, executable bit and contents of every file below a directory. */
    Digest addTree(Path folder, Set<String> withoutTopLevel) {
        var files = new TreeMap<String, Path>();
        try (var paths = Files.walk(folder)) {
            paths.filter(path -> !Files.isDirectory(path, LinkOption.NOFOLLOW_LINKS))
                    .map(folder::relativize)
                    .filter(file -> !withoutTopLevel.contains(file.getName(0).toString()))
                    .forEach(file -> files.put(file.toString().replace('\\', '/'), folder.resolve(file)));
            for (var file : files.entrySet()) {
                add(file.getKey());
                add(Files.isExecutable(file.getValue()) ? "x" : "-");
                byte[] content = Files.isSymbolicLink(file.getValue())
                        ? Files.readSymbolicLink(file.getValue()).toString().getBytes(StandardCharsets.UTF_8)
                        : Files.readAllBytes(file.getValue());
                add(content);
            }
        } catch (IOException | UncheckedIOException unreadable) {
            throw new Problem(
                    folder + " cannot be read: " + unreadable.getMessage(),
                    "Every file of a recipe must be readable.",
                    unreadable);
        }
        return this;
    }

    /** The hash; the digest is spent afterwards. */
    String hex() {
        return HexFormat.of().formatHex(sha256.digest()).substring(0, DIGITS);
    }
}
