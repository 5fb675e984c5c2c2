package aeterna.chaos.console;

import aeterna.chaos.format.TextLayout;
import aeterna.chaos.format.TextStyle;
import aeterna.chaos.model.Progress;
import aeterna.chaos.time.DurationText;
import aeterna.chaos.time.Timekeeper;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/**
 * Prints progress. A terminal gets one live line, about the newest step. A log gets a line for each slow step, and periodic
 * updates for long ones. Thread-safe.
 */
public final class ConsoleProgress implements Progress {
    private static final Duration REDRAW = Duration.ofMillis(250);
    private static final Duration HEARTBEAT = Duration.ofSeconds(5);
    /** A step that takes less is not worth a line. */
    private static final Duration MIN_LOGGED_DURATION = Duration.ofSeconds(3);
    /** When a running step is first logged. It is then logged every {@link #AGAIN}. */
    private static final Duration LONG = Duration.ofSeconds(10);

    private static final Duration AGAIN = Duration.ofMinutes(1);
    /** Truncates very long output lines of other programs in a log. */
    private static final int LOG_COLUMNS = 200;

    /** Moves the cursor up and clears everything below. */
    private static final String UP_AND_CLEAR = "\u001b[1A\u001b[J";

    private final Console console;
    private final Timekeeper time;
    private final List<RunningStep> running = new ArrayList<>();
    private boolean drawn;
    private Timekeeper.Repeating drawing;

    public ConsoleProgress(Console console, Timekeeper time) {
        this.console = console;
        this.time = time;
    }

    @Override
    public Step begin(String what, Duration expected) {
        return start(new RunningStep(what, expected, false));
    }

    @Override
    public Step beginQuietly(String what, String detail) {
        var step = new RunningStep(what, Duration.ZERO, true);
        step.at(0, 0, detail);
        return start(step);
    }

    private synchronized Step start(RunningStep step) {
        if (running.isEmpty()) {
            drawing = console.terminal()
                    ? time.every(REDRAW, REDRAW, this::redraw)
                    : time.every(HEARTBEAT, HEARTBEAT, this::heartbeat);
        }
        running.add(step);
        if (console.terminal()) {
            redraw();
        }
        return step;
    }

    @Override
    public synchronized void report(String line) {
        if (console.terminal()) {
            draw(List.of(line));
        } else {
            console.out().println(line);
        }
    }

    private synchronized void redraw() {
        draw(List.of());
    }

    private synchronized void heartbeat() {
        running.stream()
                .filter(RunningStep::isDue)
                .forEach(step -> console.out().println(cut(step.line(), LOG_COLUMNS)));
        console.out().flush();
    }

    private void end(RunningStep step, boolean worthTelling, String finished) {
        if (!running.remove(step)) {
            return;
        }
        if (running.isEmpty()) {
            drawing.close();
        }
        if (worthTelling && !step.quiet) {
            report(finished);
        } else if (console.terminal()) {
            redraw();
        }
    }

    /** Replaces the live line. Finished lines scroll away above it. */
    private void draw(List<String> finished) {
        var text = new StringBuilder();
        if (drawn) {
            text.append(UP_AND_CLEAR);
        }
        finished.forEach(line -> text.append(line).append('\n'));
        drawn = !running.isEmpty();
        if (drawn) {
            var line = running.getLast().line();
            var others = running.size() == 1 ? "" : " (+" + (running.size() - 1) + ")";
            text.append(TextStyle.FAINT.apply(
                            cut(line, console.columns() - 1 - others.length()) + others, console.colours()))
                    .append('\n');
        }
        console.out().print(text);
        console.out().flush();
    }

    private static String cut(String line, int columns) {
        return line.length() <= columns ? line : line.substring(0, columns - 1) + "…";
    }

    /** One step under way; its state is guarded by the progress it belongs to. */
    private final class RunningStep implements Step {
        private final String what;
        private final Duration expected;
        private final long began = time.nanos();
        private final boolean quiet;
        private Duration due;
        private long done;
        private long total;
        private String detail = "";

        RunningStep(String what, Duration expected, boolean quiet) {
            this.quiet = quiet;
            due = quiet ? AGAIN : LONG;
            this.what = what;
            this.expected = expected;
        }

        @Override
        public void at(long nowDone, long nowTotal, String nowDetail) {
            synchronized (ConsoleProgress.this) {
                done = nowDone;
                total = nowTotal;
                detail = TextLayout.printable(nowDetail).strip();
            }
        }

        @Override
        public void close() {
            synchronized (ConsoleProgress.this) {
                Duration took = time.since(began);
                end(this, took.compareTo(MIN_LOGGED_DURATION) >= 0, what + ": done in " + DurationText.of(took));
            }
        }

        @Override
        public void failed(String why) {
            synchronized (ConsoleProgress.this) {
                end(this, true, what + ": FAILED after " + DurationText.of(time.since(began)) + ": " + why);
            }
        }

        /** Whether the next periodic log line is due. */
        boolean isDue() {
            boolean now = time.since(began).compareTo(due) >= 0;
            due = now ? due.plus(AGAIN) : due;
            return now;
        }

        String line() {
            Duration elapsed = time.since(began);
            var line = new StringBuilder(what).append(": ");
            if (total > 0) {
                line.append(done).append('/').append(total).append(", ");
            }
            line.append(DurationText.of(elapsed)).append(" elapsed");
            String remaining = RemainingTime.of(elapsed, expected, done, total);
            if (!remaining.isEmpty()) {
                line.append(", ").append(remaining);
            }
            if (!detail.isEmpty()) {
                line.append(" | ").append(detail);
            }
            return line.toString();
        }
    }
}
