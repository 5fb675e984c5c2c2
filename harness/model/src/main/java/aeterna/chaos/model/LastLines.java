package aeterna.chaos.model;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.function.Consumer;

/** Keeps the end of a program's output for an error message. Thread-safe. */
public final class LastLines implements Consumer<String> {
    /** Enough for a stack trace's cause or a compiler's last error. */
    public static final int USUAL = 20;

    private final int limit;
    private final Deque<String> lines = new ArrayDeque<>();

    public LastLines() {
        this(USUAL);
    }

    public LastLines(int limit) {
        this.limit = limit;
    }

    /** The end of a complete output. */
    public static LastLines of(String output) {
        var last = new LastLines();
        output.lines().forEach(last);
        return last;
    }

    @Override
    public synchronized void accept(String line) {
        lines.addLast(line);
        if (lines.size() > limit) {
            lines.removeFirst();
        }
    }

    public synchronized List<String> lines() {
        return List.copyOf(lines);
    }

    /** The text to append to a sentence without a full stop; empty if there was no output. */
    public synchronized String suffix() {
        return lines.isEmpty() ? "" : ". Its last output:\n  " + String.join("\n  ", lines);
    }
}
