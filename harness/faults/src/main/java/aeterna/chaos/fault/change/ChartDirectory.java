package aeterna.chaos.fault.change;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;

/**
 * A chart's directory without the harness's reports, which it has if the stack file is in it. Helm would store them in the release, whose
 * limit is 1 MiB.
 */
public record ChartDirectory(Path path) {
    private static final Pattern RUN = Pattern.compile("\\d{4}-\\d\\d-\\d\\dT\\d\\d-\\d\\d-\\d\\d.*");

    /** The chart's own files and directories, or the chart itself if it is an archive. */
    public List<Path> entries() throws IOException {
        return Files.isDirectory(path)
                ? list(path).stream().filter(entry -> !holdsReports(entry)).toList()
                : List.of(path);
    }

    /** The chart itself, or else a new directory in {@code scratch} that links to its own entries. */
    Path withoutReports(Path scratch) throws IOException {
        if (!Files.isDirectory(path) || entries().equals(list(path))) {
            return path;
        }
        var copy = Files.createDirectory(scratch.resolve("chart"));
        for (var entry : entries()) {
            Files.createSymbolicLink(copy.resolve(entry.getFileName()), entry.toAbsolutePath());
        }
        return copy;
    }

    private static boolean holdsReports(Path entry) {
        var runs = entry.toFile().list((parent, name) -> RUN.matcher(name).matches());
        return runs != null && runs.length > 0;
    }

    private static List<Path> list(Path directory) throws IOException {
        try (var entries = Files.list(directory)) {
            return entries.sorted().toList();
        }
    }
}
