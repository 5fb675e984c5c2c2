package aeterna.chaos.workload.process;

import aeterna.chaos.client.Redaction;
import aeterna.chaos.cluster.UserProgram;
import aeterna.chaos.model.LastLines;
import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.util.OptionalInt;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.apache.commons.lang3.StringUtils;

/** Splits a program's output into lines, and keeps the last ones for messages. Its memory is bounded. */
public final class ProgramOutput implements UserProgram.ProgramListener {
    /** A longer line is split. */
    static final int LONGEST_LINE = 64 * 1024;

    private static final int KEPT_LINES = 3;
    private static final int SHOWN_CHARACTERS = 200;

    private final LastLines last = new LastLines(KEPT_LINES);
    private final Redaction redaction;
    private final LineSplitter out;
    private final LineSplitter err = new LineSplitter(last);
    private final BiConsumer<OptionalInt, String> ended;

    /**
     * Keeps the end of both streams.
     *
     * @param ended gets the exit code, if it is known, and a phrase such as {@code exited with code 1 (last output: …)}
     */
    public ProgramOutput(UserProgram program, BiConsumer<OptionalInt, String> ended) {
        redaction = redaction(program);
        this.ended = ended;
        out = new LineSplitter(last);
    }

    /** Passes the lines of the standard output on, and keeps only the end of the standard error. */
    ProgramOutput(UserProgram program, Consumer<String> lines, BiConsumer<OptionalInt, String> ended) {
        redaction = redaction(program);
        this.ended = ended;
        out = new LineSplitter(lines);
    }

    /** Output is shown line by line, so each line of a secret is one too. */
    private static Redaction redaction(UserProgram program) {
        return new Redaction(program.secrets().stream().flatMap(String::lines).toList());
    }

    @Override
    public void stdout(byte[] chunk) {
        out.add(chunk);
    }

    @Override
    public void stderr(byte[] chunk) {
        err.add(chunk);
    }

    @Override
    public void exited(int code) {
        out.flush();
        err.flush();
        ended.accept(OptionalInt.of(code), "exited with code " + code + tail());
    }

    @Override
    public void lost(String why) {
        ended.accept(OptionalInt.empty(), "was disconnected: " + why + tail());
    }

    /** The last lines, to append to a message; empty if there are none. */
    public String tail() {
        var lines = last.lines();
        return lines.isEmpty()
                ? ""
                : " (last output: " + lines.stream().map(this::quoted).collect(Collectors.joining(" | ")) + ")";
    }

    /** This program's text as it may be recorded: {@link #shown}, and without its secrets. */
    String quoted(String text) {
        return shown(redaction.of(text));
    }

    /** A program's text, short and without control characters. */
    public static String shown(String text) {
        return StringUtils.abbreviate(text.strip(), SHOWN_CHARACTERS).replaceAll("\\p{Cc}", " ");
    }

    /** Skips blank lines. One stream is delivered by one thread at a time. */
    private record LineSplitter(Consumer<String> lines, ByteArrayOutputStream partial) {
        LineSplitter(Consumer<String> lines) {
            this(lines, new ByteArrayOutputStream());
        }

        void add(byte[] chunk) {
            var start = 0;
            for (var i = 0; i < chunk.length; i++) {
                if (chunk[i] == '\n') {
                    partial.write(chunk, start, i - start);
                    flush();
                    start = i + 1;
                }
            }
            partial.write(chunk, start, chunk.length - start);
            if (partial.size() > LONGEST_LINE) {
                flush();
            }
        }

        void flush() {
            var line = partial.toString(StandardCharsets.UTF_8);
            partial.reset();
            if (!line.isBlank()) {
                lines.accept(line);
            }
        }
    }
}
