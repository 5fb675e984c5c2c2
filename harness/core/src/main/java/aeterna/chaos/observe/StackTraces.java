package aeterna.chaos.observe;

import aeterna.chaos.model.Diagnostic;
import java.util.List;
import java.util.function.Function;
import java.util.regex.Pattern;

/** Tells the message of an exception from the rest of its stack trace, which is as frequent and tells less. */
final class StackTraces {
    private static final Pattern FRAME = Pattern.compile("\\s+(at |\\.\\.\\. |File \"|/).*");
    private static final Pattern FILLER = Pattern.compile(String.join(
            "|",
            "[^\\p{L}\\p{N}]*",
            // Python, and the statement that PostgreSQL's drivers quote.
            ".*Traceback \\(most recent call last\\):",
            "During handling of the above exception.*",
            "The above exception was the direct cause.*",
            "LINE \\d+: .*",
            "\\(Background on this error at: .*",
            // Go.
            "goroutine \\d+ .*\\[.*]:",
            "created by \\S+( in goroutine \\d+)?",
            "(panic|[\\w./-]+\\.[\\w.(*)\\[\\]]+)\\(([{0].*|\\.\\.\\.)?\\)",
            "\\[signal SIG.*",
            "exit status \\d+",
            // Node.js.
            "(node:|file:|/)\\S+:\\d+",
            "Emitted 'error' event .*",
            "Node\\.js v[\\d.]+"));

    private StackTraces() {}

    /** The lines that are neither frames nor filler. In a log with frames, an indented line is source code or an exception's field. */
    static <T> List<T> without(List<T> lines, Function<T, String> text) {
        var traced =
                lines.stream().anyMatch(line -> FRAME.matcher(text.apply(line)).matches());
        return lines.stream()
                .filter(line -> !isFiller(text.apply(line), traced))
                .toList();
    }

    private static boolean isFiller(String line, boolean traced) {
        return (traced
                        && (line.startsWith("  ") || line.startsWith("\t"))
                        && !Diagnostic.LogLine.isException(line.strip()))
                || FILLER.matcher(line).matches();
    }
}
