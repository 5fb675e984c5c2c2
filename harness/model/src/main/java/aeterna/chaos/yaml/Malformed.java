package aeterna.chaos.yaml;

import aeterna.chaos.model.Problem;
import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.snakeyaml.engine.v2.exceptions.Mark;
import org.snakeyaml.engine.v2.exceptions.MarkedYamlEngineException;
import org.snakeyaml.engine.v2.exceptions.YamlEngineException;

/** Translates YAML parser errors into messages about common typing and pasting mistakes. */
final class Malformed {
    static final String NO_BREAK_SPACE = "\u00A0";

    /** A common mistake: the pattern that detects it, its description and its fix. */
    private record CommonMistake(Pattern sign, String what, String remedy) {}

    private static final List<CommonMistake> COMMON_MISTAKES = List.of(
            new CommonMistake(
                    Pattern.compile("^\\s*```"),
                    "this line is a Markdown code fence, not YAML",
                    "Delete the opening and closing fences."),
            new CommonMistake(
                    Pattern.compile(NO_BREAK_SPACE),
                    "this line contains a no-break space, which is common in text copied from a web page",
                    "Replace it with a regular space."),
            new CommonMistake(
                    Pattern.compile("^\\s*(//|/\\*)"),
                    "JSON and YAML do not support this comment syntax",
                    "Begin the comment with #."),
            new CommonMistake(Pattern.compile("^ *\t"), "this line is indented with a tab", "Indent with spaces."),
            new CommonMistake(
                    Pattern.compile("\\{\\{"),
                    "this line contains an unrendered template expression",
                    "Replace {{ … }} with its value."));

    private Malformed() {}

    /** @param above how many lines of the file are above the text */
    static Problem text(String file, int above, String text, YamlEngineException refused) {
        var lines = text.lines().toList();
        var place = refused instanceof MarkedYamlEngineException marked
                ? marked.getProblemMark().map(Mark::getLine)
                : Optional.<Integer>empty();
        // The parser reports the faulty line or up to two lines later. Without a position, search all lines.
        int first = place.map(line -> Math.max(0, line - 2)).orElse(0);
        int last = place.map(line -> Math.min(lines.size(), line + 1)).orElse(lines.size());
        return IntStream.range(first, last)
                .boxed()
                .flatMap(line -> COMMON_MISTAKES.stream()
                        .filter(slip -> slip.sign().matcher(lines.get(line)).find())
                        .map(slip -> new Problem(
                                file + ":" + (above + line + 1) + ": " + slip.what(), slip.remedy(), refused)))
                .findFirst()
                .orElseGet(() -> new Problem(
                        file + place.map(line -> ":" + (above + line + 1)).orElse("") + ": "
                                + (refused instanceof MarkedYamlEngineException marked
                                        ? marked.getProblem()
                                                + marked.getProblemMark()
                                                        .map(mark -> " (column " + (mark.getColumn() + 1) + ")")
                                                        .orElse("")
                                        : refused.getMessage()),
                        "The YAML is not well-formed. Fix that line.",
                        refused));
    }

    /** Reports the first line with invalid UTF-8. */
    static Problem bytes(String file, byte[] bytes, Exception refused) {
        var in = ByteBuffer.wrap(bytes);
        var broken = StandardCharsets.UTF_8.newDecoder().decode(in, CharBuffer.allocate(bytes.length), true);
        var line = IntStream.range(0, broken.isError() ? in.position() : 0)
                        .filter(place -> bytes[place] == '\n')
                        .count()
                + 1;
        return new Problem(file + ":" + line + ": this line is not valid UTF-8", "Save the file as UTF-8.", refused);
    }
}
