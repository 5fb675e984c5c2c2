package aeterna.chaos.trials;

import aeterna.chaos.model.Explanation.ObjectPatch;
import aeterna.chaos.model.Problem;
import aeterna.chaos.model.Words;
import aeterna.chaos.report.FixTrial;
import aeterna.chaos.report.FixTrial.FixStage;
import aeterna.chaos.report.Report;
import aeterna.chaos.verdict.trial.Repetition;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.apache.commons.io.FileUtils;
import org.apache.commons.lang3.exception.ExceptionUtils;

/** The repeats of {@code --try-fix}. Experiments with the same fix share one installation. */
public final class FixTrials implements TrialSource {
    private final Map<String, Scenario> scenarios;
    private final boolean repeatVoid;
    private final BooleanSupplier ending;
    private final Supplier<List<String>> refusals;
    private final Consumer<FixTrial> show;
    private final Map<List<ObjectPatch>, Deque<FixTrial>> waiting = new LinkedHashMap<>();

    /**
     * Plans a repeat of each BROKEN result of the report that has none yet.
     *
     * @param ending whether the process is shutting down
     * @param refusals why the API server refused the installed patches as an update
     * @param show receives each repeat when it is over
     */
    public FixTrials(
            Report report,
            Map<String, Scenario> scenarios,
            boolean repeatVoid,
            BooleanSupplier ending,
            Supplier<List<String>> refusals,
            Consumer<FixTrial> show) {
        this.scenarios = scenarios;
        this.repeatVoid = repeatVoid;
        this.ending = ending;
        this.refusals = refusals;
        this.show = show;
        for (var series : report.series()) {
            var earlier = FixTrial.read(report, series);
            // A resumed run has results that this command did not select.
            if (earlier.isEmpty() || (!earlier.get().decided() && scenarios.containsKey(series.scenario()))) {
                FixTrial.planned(report, series).ifPresent(this::enqueue);
            }
        }
    }

    private void enqueue(FixTrial trial) {
        FileUtils.deleteQuietly(trial.folder().path().toFile());
        trial.write();
        waiting.computeIfAbsent(trial.patches(), patches -> new ArrayDeque<>()).add(trial);
    }

    @Override
    public Optional<PlannedTrial> next(TrialLog soFar) {
        while (!waiting.isEmpty()) {
            var trial = current().element();
            var name = trial.broken().began().setting().scenario();
            if (trial.patches().isEmpty() || ending.getAsBoolean()) {
                finish(trial);
            } else if (!scenarios.containsKey(name)) {
                finish(trial.ended(FixStage.NOT_REPEATED, "this command selects no scenario of that name"));
            } else {
                var upgrade = trial.broken().isUpgrade();
                var stack = upgrade
                        ? new WantedStack(StackVersion.REFERENCE, WantedStack.Wear.NONE, trial.patches())
                        : new WantedStack(StackVersion.RELEASE, WantedStack.Wear.REPAIRED, trial.patches());
                var attempts = Repetition.of(1, repeatVoid && !upgrade);
                return Optional.of(new PlannedTrial(
                        name,
                        scenarios.get(name),
                        attempts,
                        stack,
                        StackVersion.RELEASE,
                        "with the fix",
                        Optional.of(trial)));
            }
        }
        return Optional.empty();
    }

    /** A scenario throws its verdict, which the history has too. */
    @Override
    public void ended(TrialOutcome outcome, TrialLog soFar) {
        var why = outcome.failure().map(FixTrials::describe).orElse("the scenario did not run this experiment");
        var _ = Thread.interrupted();
        finish(current().element().refusedInPlace(refusals.get()).repeated(why));
    }

    @Override
    public void notInstalled(RuntimeException failed) {
        // A signal leaves the thread interrupted, and such a thread cannot write files.
        var _ = Thread.interrupted();
        for (var trial : List.copyOf(current())) {
            finish(ending.getAsBoolean() ? trial : trial.ended(FixStage.NOT_APPLIED, describe(failed)));
        }
    }

    private Deque<FixTrial> current() {
        return waiting.values().iterator().next();
    }

    private void finish(FixTrial done) {
        current().remove();
        waiting.values().removeIf(Deque::isEmpty);
        done.write();
        var further = ending.getAsBoolean() ? Optional.<FixTrial>empty() : done.next();
        further.ifPresentOrElse(this::enqueue, () -> show.accept(done));
    }

    private static String describe(Throwable thrown) {
        var problem = ExceptionUtils.throwableOfType(thrown, Problem.class);
        return problem == null ? Words.of(thrown) : problem.getMessage();
    }
}
