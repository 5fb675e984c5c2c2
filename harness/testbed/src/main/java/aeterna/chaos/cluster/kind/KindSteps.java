package aeterna.chaos.cluster.kind;

import aeterna.chaos.model.Progress;
import java.time.Duration;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Converts kind's output to progress steps. */
final class KindSteps implements AutoCloseable {
    /** kind starts a step with a bullet. The image name, emoji and dots after the step's name are dropped. */
    private static final Pattern BEGINS = Pattern.compile("^\\s*• ([A-Za-z][A-Za-z -]*[A-Za-z])");

    private static final String ERROR = "error:";

    private final Progress progress;
    private Progress.Step running = Progress.none().begin("", Duration.ZERO);

    KindSteps(Progress progress) {
        this.progress = progress;
    }

    void hear(String line) {
        var begins = BEGINS.matcher(line);
        if (begins.find()) {
            running.close();
            running = progress.begin("kind: " + begins.group(1), Duration.ZERO);
        }
    }

    /** Extracts the errors from kind's output, including those of commands that it ran in a node. */
    static String trouble(List<String> said) {
        var reasons = said.stream()
                // For a failed Docker command, kind's own error has only the exit code.
                .map(line -> line.replaceFirst(".*Error response from daemon:", ERROR))
                .filter(line -> line.regionMatches(true, 0, ERROR, 0, ERROR.length()))
                .map(line -> line.substring(ERROR.length()).strip())
                .collect(Collectors.joining("; "));
        return !reasons.isEmpty() ? reasons : said.isEmpty() ? "no output" : said.getLast();
    }

    @Override
    public void close() {
        running.close();
    }
}
