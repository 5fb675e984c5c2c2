package aeterna.chaos.observe;

import aeterna.chaos.format.SecretMask;
import aeterna.chaos.model.Evidence;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import org.apache.commons.io.FileUtils;

/** Collects text files in a private directory and copies them masked, so that even a killed run leaves no secret in its report. */
public record MaskedEvidence(Evidence evidence, SecretMask mask) implements Evidence {
    @Override
    public void collect(Path folder) throws Exception {
        var unmasked = Files.createTempDirectory("aeterna-chaos-evidence");
        try {
            evidence.collect(unmasked);
        } finally {
            move(unmasked, folder);
        }
    }

    private void move(Path from, Path to) throws IOException {
        // A timeout interrupts the collector, and the files that it has written are still useful.
        var interrupted = Thread.interrupted();
        try (var files = Files.walk(from)) {
            for (var file : files.filter(Files::isRegularFile).toList()) {
                var target = to.resolve(from.relativize(file));
                Files.createDirectories(target.getParent());
                Files.write(
                        target,
                        mask.of(FileUtils.readFileToString(file.toFile(), StandardCharsets.UTF_8))
                                .getBytes(StandardCharsets.UTF_8));
            }
        } finally {
            FileUtils.deleteQuietly(from.toFile());
            if (interrupted) {
                Thread.currentThread().interrupt();
            }
        }
    }

    @Override
    public String toString() {
        return evidence.toString();
    }
}
