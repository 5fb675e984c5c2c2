package aeterna.chaos.custom.deploy;

import aeterna.chaos.fault.change.ChartDirectory;
import aeterna.chaos.model.Problem;
import aeterna.chaos.stackfile.ManifestSource;
import aeterna.chaos.yaml.Yaml;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.FileVisitOption;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.util.List;
import org.apache.commons.codec.binary.Hex;
import org.apache.commons.codec.digest.DigestUtils;

/** Identifies a chart with its values. A local chart counts by its files, because its rendering may have new passwords each time. */
final class ChartChecksum {
    private ChartChecksum() {}

    /** @param rendered stands for a remote chart, whose version may not be fixed */
    static String of(ManifestSource chart, List<Yaml> rendered) {
        var digest = DigestUtils.getSha256Digest();
        DigestUtils.updateDigest(digest, chart.set() + String.join(" ", chart.options()));
        try {
            for (var file : chart.values()) {
                DigestUtils.updateDigest(digest, file);
            }
            if (chart.remote().isPresent()) {
                rendered.forEach(object -> DigestUtils.updateDigest(digest, object.document()));
            } else {
                for (var entry : new ChartDirectory(chart.path()).entries()) {
                    addFiles(digest, chart.path(), entry);
                }
            }
        } catch (IOException | UncheckedIOException unreadable) {
            throw new Problem(
                    "cannot read the chart " + chart.path() + ": " + unreadable.getMessage(),
                    "Check the permissions of its files.",
                    unreadable);
        }
        return Hex.encodeHexString(digest.digest());
    }

    private static void addFiles(MessageDigest digest, Path chart, Path entry) throws IOException {
        try (var files = Files.walk(entry, FileVisitOption.FOLLOW_LINKS)) {
            for (var file : files.filter(Files::isRegularFile).sorted().toList()) {
                var name = chart.relativize(file).toString();
                if (!name.startsWith(".git")) {
                    DigestUtils.updateDigest(digest, name);
                    DigestUtils.updateDigest(digest, file);
                }
            }
        }
    }
}
