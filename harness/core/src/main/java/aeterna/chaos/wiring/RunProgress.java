package aeterna.chaos.wiring;

import aeterna.chaos.model.Finding;
import aeterna.chaos.model.History;
import aeterna.chaos.model.Progress;
import aeterna.chaos.model.RunEvent;
import aeterna.chaos.model.Setting;
import aeterna.chaos.model.Trial;
import aeterna.chaos.report.ExperimentResult;
import aeterna.chaos.report.output.ConsoleResults;
import aeterna.chaos.time.Clock;
import aeterna.chaos.time.DurationText;
import aeterna.chaos.trials.PlannedTrial;
import aeterna.chaos.trials.StackVersion;
import aeterna.chaos.verdict.trial.Series;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Says which experiment each progress line is about, estimates the remaining time, and prints the results as they arrive. */
public final class RunProgress implements Progress {
    private final ConsoleResults results;
    private final boolean verbose;
    private final Progress progress;
    private final Clock clock;
    private final List<Duration> planned;
    private final int trials;

    /** The release's first trial of a gate is printed once it is known whether others follow. */
    private Optional<Series> firstTrial = Optional.empty();

    /** The attempts of that trial that have no line yet. */
    private final List<History> unprinted = new ArrayList<>();

    private long began;
    private int number;
    private String round = "";

    /** When the current scenario began. */
    private long currentBegan;

    /** The expected ratio of real to usual durations; empty if the remaining time is unknown. */
    private OptionalDouble pace = OptionalDouble.empty();

    private Duration past = Duration.ZERO;
    private Duration skipped = Duration.ZERO;
    private Duration current = Duration.ZERO;
    private volatile String experiment = "";

    /**
     * @param planned the usual duration of each scenario; empty if unknown
     * @param trials the number of trials of each; 0 if unknown
     * @param verbose whether the start of each experiment and its slow phases get lines of their own
     */
    public RunProgress(
            Progress progress,
            ConsoleResults results,
            Clock clock,
            List<Duration> planned,
            int trials,
            boolean verbose) {
        this.results = results;
        this.verbose = verbose;
        this.progress = progress;
        this.clock = clock;
        this.planned = List.copyOf(planned);
        this.trials = trials;
    }

    /** Starts the next scenario. */
    public void next(String scenario, Duration usually) {
        if (past.isZero() && current.isZero()) {
            // Exclude the setup time from the estimate.
            began = clock.nanos();
        }
        number++;
        round = "";
        past = past.plus(current);
        current = usually;
        currentBegan = clock.nanos();
        pace = pace();
        var left = left();
        announce("Experiment " + number + (planned.isEmpty() ? "" : " of " + planned.size()) + ": " + scenario
                + (left.isEmpty() ? "" : " (" + left + ")"));
    }

    /** Starts a trial of a gate, or one with a fix. How many will follow is not known. */
    public void next(PlannedTrial trial) {
        round = trial.label();
        pace = OptionalDouble.empty();
        if (trial.fix().isEmpty()) {
            announce("Experiment of " + round + ": " + trial.experiment());
        }
    }

    /** Prints a first trial: as the experiment's result if it is {@code decided}, and otherwise in one line. */
    public void endOfRoundTrial(boolean decided) {
        if (decided && firstTrial.isPresent()) {
            results.result(firstTrial.get());
        } else {
            unprinted.forEach(attempt -> results.trial(attempt, round));
        }
        unprinted.clear();
        firstTrial = Optional.empty();
    }

    private void announce(String line) {
        if (verbose) {
            progress.report(line);
        }
    }

    /** Excludes a scenario that a resumed run skips from the estimate. */
    public void skip() {
        skipped = skipped.plus(current);
        current = Duration.ZERO;
    }

    /** The usual duration of the current scenario and the later ones. */
    private Duration toCome() {
        return planned.stream()
                .reduce(Duration.ZERO, Duration::plus)
                .minus(past)
                .minus(skipped);
    }

    /** The speed so far counts only with its share of the run. Otherwise one early repetition would be expected of every scenario. */
    private OptionalDouble pace() {
        var toCome = toCome().toMillis();
        if (toCome <= 0 || (past.isZero() && trials == 0)) {
            return OptionalDouble.empty();
        }
        var assumed = trials == 0 ? 0 : toCome;
        return OptionalDouble.of(
                (clock.since(began).toMillis() + (double) assumed * trials) / (past.toMillis() + assumed));
    }

    /** It falls while the current scenario runs, and stands still once that is overdue. */
    private String left() {
        if (pace.isEmpty()) {
            return "";
        }
        var spent = Math.min((double) clock.since(currentBegan).toMillis(), current.toMillis() * pace.getAsDouble());
        var millis = Math.round(toCome().toMillis() * pace.getAsDouble() - spent);
        return millis <= 0 ? "" : DurationText.roughly(Duration.ofMillis(millis)) + " left";
    }

    /** Starts a trial. */
    public void at(Setting setting) {

        var which = which(setting.trial());
        experiment = ExperimentResult.name(setting) + (which.isEmpty() ? "" : ", " + which);
    }

    private String which(Trial trial) {
        return round.isEmpty() ? trial.toString() : round;
    }

    /** An earlier run's attempt takes the place of that trial. */
    void recalled(PlannedTrial trial, History attempt) {
        results.trial(attempt, trial.label() + ", cached");
    }

    /** An attempt at that trial has its verdict. */
    public void attempted(PlannedTrial planned, History attempt) {
        var trial = attempt.began().setting().trial();
        var isFirstOfGate = !round.isEmpty() && trial.number() == 1;
        if (isFirstOfGate && planned.measured() == StackVersion.RELEASE) {
            firstTrial = Optional.of(planned.with(attempt));
        }
        if (attempt.metShortageWith(RunEvent.ShortageResponse.LOWER)) {
            report("starting again at half the request rates, to leave CPU for the failover");
        } else if (!isFirstOfGate && (trial.of() != 1 || !round.isEmpty())) {
            results.trial(attempt, which(trial));
        } else if (attempt.all(Finding.class).anyMatch(Finding::starved)) {
            // Further attempts take minutes.
            results.trial(attempt, "attempt " + trial.attempt());
        } else if (isFirstOfGate) {
            unprinted.add(attempt);
        }
    }

    @Override
    public Step beginQuietly(String what, String detail) {
        if (verbose) {
            return begin(what, Duration.ZERO);
        }
        // The name comes last, because a narrow terminal shortens the live line.
        var position = Stream.of(round.isEmpty() && planned.size() > 1 ? number + "/" + planned.size() : "", left())
                .filter(part -> !part.isEmpty())
                .collect(Collectors.joining(", "));
        return progress.beginQuietly((position.isEmpty() ? "" : "[" + position + "] ") + what, experiment);
    }

    @Override
    public Step begin(String what, Duration expected) {
        return progress.begin(experiment + ": " + what, expected);
    }

    @Override
    public void report(String line) {
        results.layout().paragraph(experiment + ": " + line).forEach(progress::report);
    }
}
