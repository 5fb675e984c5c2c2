package aeterna.chaos.draft;

import aeterna.chaos.manifest.ManifestFiles;
import aeterna.chaos.model.Problem;
import aeterna.chaos.yaml.FileText;
import aeterna.chaos.yaml.Yaml;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.commons.lang3.StringUtils;

/** The limits for all input of {@code init} together. They fit a heap of 512 MB. */
public final class DraftInputLimit {
    private static final int MOST_BYTES = 8 << 20;
    private static final int MOST_FIELDS = 120_000;
    private static final int MOST_OBJECTS = 5000;
    private static final String REMEDY = "Specify only the manifests of one application.";

    private DraftInputLimit() {}

    /** Checks files and directories before any of them is parsed. */
    static void checkFiles(Stream<Path> sources) {
        var files = sources.flatMap(path -> ManifestFiles.in(path).files().stream())
                .filter(Files::isRegularFile)
                .toList();
        checkBytes(files.stream().mapToLong(file -> file.toFile().length()).sum());
        checkText(files.stream().map(FileText::of).collect(Collectors.joining()));
    }

    /** A parsed field takes far more memory than its text. Colons count the fields of YAML and JSON without a parser. */
    public static void checkText(String text) {
        checkBytes(text.length());
        if (StringUtils.countMatches(text, ':') > MOST_FIELDS) {
            throw new Problem(
                    "the manifests have more than " + MOST_FIELDS + " fields in total, which is the limit of init",
                    REMEDY);
        }
    }

    private static void checkBytes(long bytes) {
        if (bytes > MOST_BYTES) {
            throw new Problem(
                    "the manifests are larger than " + (MOST_BYTES >> 20) + " MiB in total, which is the limit of init",
                    REMEDY);
        }
    }

    public static void checkObjects(List<Yaml> objects) {
        if (objects.size() > MOST_OBJECTS) {
            throw new Problem(
                    "the manifests have " + objects.size() + " objects, and the limit of init is " + MOST_OBJECTS,
                    REMEDY);
        }
    }
}
