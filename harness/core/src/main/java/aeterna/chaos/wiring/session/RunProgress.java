package aeterna.chaos.wiring.session;

import aeterna.chaos.model.Progress;
import aeterna.chaos.model.Setting;
import aeterna.chaos.time.Clock;
import aeterna.chaos.time.DurationText;
import java.time.Duration;
import java.util.List;

/** Prefixes each progress line with the current scenario's number, and estimates the remaining time. */
public final class RunProgress implements Progress {
    private final Progress progress;
    private final Clock clock;
    private final List<Duration> planned;
    private final int trials;
    private long began;
    private int number;
    private String label = "";
    private Duration past = Duration.ZERO;
    private Duration skipped = Duration.ZERO;
    private Duration current = Duration.ZERO;
    private volatile String where = "";

    /**
     * @param planned the usual duration of each scenario; empty if unknown
     * @param trials the number of trials of each; 0 if unknown
     */
    public RunProgress(Progress progress, Clock clock, List<Duration> planned, int trials) {
        this.progress = progress;
        this.clock = clock;
        this.planned = List.copyOf(planned);
        this.trials = trials;
    }

    /** Starts the next scenario, and returns its progress line. */
    public String next(String scenario, Duration usually) {
        if (past.isZero() && current.isZero()) {
            // Exclude the setup time from the estimate.
            began = clock.nanos();
        }
        number++;
        label = "";
        past = past.plus(current);
        current = usually;
        where = number() + " ";
        return "scenario " + number() + ": " + scenario + remaining();
    }

    /** Starts a trial of a gated run, and returns its progress line. How many will follow is not known. */
    public String nextInRound(String scenario, int round, String version) {
        label = version;
        where = "";
        return "round " + round + ", " + version + ": " + scenario;
    }

    /** Excludes a scenario that a resumed run skips from the estimate. */
    public void skip() {
        skipped = skipped.plus(current);
        current = Duration.ZERO;
    }

    private String number() {
        return planned.isEmpty() ? String.valueOf(number) : number + "/" + planned.size();
    }

    /** The usual duration of the remaining scenarios, scaled by the speed so far. */
    private String remaining() {
        var left = planned.stream()
                .reduce(Duration.ZERO, Duration::plus)
                .minus(past)
                .minus(skipped);
        if (left.isNegative() || left.isZero() || (past.isZero() && trials == 0)) {
            return "";
        }
        var pace = past.isZero() ? trials : (double) clock.since(began).toMillis() / past.toMillis();
        return " (" + DurationText.roughly(Duration.ofMillis(Math.round(left.toMillis() * pace))) + " left)";
    }

    /** Starts a trial. */
    public void at(Setting setting) {
        where = (label.isEmpty() ? number() : label)
                + (setting.trial().toString().isEmpty() ? " " : ", " + setting.trial() + ": ");
    }

    @Override
    public Step begin(String what, Duration expected) {
        return progress.begin(where + what, expected);
    }

    @Override
    public void tell(String line) {
        progress.tell(where + line);
    }
}
