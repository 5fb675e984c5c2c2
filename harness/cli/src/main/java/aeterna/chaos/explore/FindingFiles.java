package aeterna.chaos.explore;

import aeterna.chaos.format.Shell;
import aeterna.chaos.model.Problem;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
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
        return new ScheduleFile(directory, finding.name()).path();
    }

    /** The {@code run} command for that finding. A loss of old data needs a first trial that writes it. */
    public List<String> run(Discovery finding) {
        return finding.violation().oldData()
                ? Stream.concat(run.stream(), Stream.of("--trials=2")).toList()
                : run;
    }

    /** The shell command that replays the finding. */
    public String replay(Discovery finding) {
        return new FindingFiles(directory, run(finding)).replay(finding.name());
    }

    /** The same for the finding with that name, without further options. */
    public String replay(String name) {
        var arguments = new ArrayList<>(run.subList(1, run.size()));
        arguments.addAll(List.of(
                "--experiments", new ScheduleFile(directory, name).path().toString(), name));
        // The launcher's name is already quoted.
        return run.get(0) + " " + Shell.line(arguments);
    }

    /**
     * Writes or replaces the finding's file.
     *
     * @throws Problem if it cannot be written
     */
    public void save(Discovery finding) {
        var comments = new ArrayList<>(finding.facts());
        comments.add("replay: " + replay(finding));
        new ScheduleFile(directory, finding.name()).write(comments, finding.schedule());
    }
}
