package aeterna.chaos.explore;

import aeterna.chaos.model.BlastRadiusLimit;
import aeterna.chaos.model.Problem;
import java.io.FileOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Writes each finding as a file with one entry of {@code experiments}.
 *
 * @param directory where the files are written
 * @param run the words of the {@code run} command that selects the same stack, testbed and seed
 */
public record FindingFiles(Path directory, List<String> run) {
    public FindingFiles {
        run = List.copyOf(run);
    }

    /** The finding's file. */
    public Path of(Discovery finding) {
        return directory.resolve(finding.name() + ".yaml");
    }

    /** The shell command that replays the finding. */
    public String replay(Discovery finding) {
        return Stream.concat(
                        run.stream(), Stream.of("--experiments", of(finding).toString(), finding.name()))
                .map(word -> word.matches("[\\w./=:,@%+-]+") ? word : "'" + word.replace("'", "'\\''") + "'")
                .collect(Collectors.joining(" "));
    }

    /**
     * Writes or replaces the finding's file.
     *
     * @throws Problem if it cannot be written
     */
    public void save(Discovery finding) {
        var lines = new ArrayList<String>();
        // A reason can quote the stack's answers, which must not end the comment.
        Stream.concat(finding.facts().stream(), Stream.of("replay: " + replay(finding)))
                .forEach(fact -> lines.add("# " + fact.replaceAll("[\\p{C}\\p{Zl}\\p{Zp}]", " ")));
        lines.addAll(List.of(
                "experiments:", "  " + finding.name() + ":", "    fault:", "      schedule:", "        steps:"));
        finding.schedule().lines().forEach(step -> lines.add("          " + step));
        var limit = finding.schedule().blastRadius();
        if (!limit.equals(BlastRadiusLimit.USUAL)) {
            lines.add("    blastRadius: {pods: " + limit.pods() + ", nodes: " + limit.nodes() + ", zones: "
                    + limit.zones() + "}");
        }
        try {
            var next = Files.createDirectories(directory).resolve("." + finding.name() + ".next");
            // Not through a channel: an interrupt would close it, and the finding is wanted all the more then.
            try (var out = new FileOutputStream(next.toFile())) {
                out.write((String.join("\n", lines) + "\n").getBytes(StandardCharsets.UTF_8));
            }
            Files.move(next, of(finding), StandardCopyOption.ATOMIC_MOVE, StandardCopyOption.REPLACE_EXISTING);
        } catch (IOException unwritable) {
            throw new Problem(
                    "cannot write " + of(finding) + ": " + unwritable,
                    "Free disk space, or make the directory writable.",
                    unwritable);
        }
    }
}
