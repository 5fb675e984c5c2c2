package aeterna.chaos.trials;

import aeterna.chaos.model.History;
import aeterna.chaos.model.Trial;
import aeterna.chaos.report.FixTrial;
import aeterna.chaos.run.Result;
import aeterna.chaos.run.Runner;
import aeterna.chaos.verdict.trial.Repetition;
import aeterna.chaos.verdict.trial.Series;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * One trial of one experiment.
 *
 * @param attempts has its next attempt, the attempts before that, and the rule for further ones
 * @param measured the version that it counts for. For an upgrade, that is not the installed one
 * @param label says in the progress which trial it is, such as {@code round 2, reference}; empty if its number says all
 * @param fix present if it repeats a BROKEN attempt with a fix, and so counts for no verdict
 */
public record PlannedTrial(
        String experiment,
        Scenario scenario,
        Repetition attempts,
        WantedStack stack,
        StackVersion measured,
        String label,
        Optional<FixTrial> fix) {
    public PlannedTrial(
            String experiment,
            Scenario scenario,
            Repetition attempts,
            WantedStack stack,
            StackVersion measured,
            String label) {
        this(experiment, scenario, attempts, stack, measured, label, Optional.empty());
    }

    public Trial attempt() {
        return attempts.trials().get(0);
    }

    public boolean isUpgrade() {
        return stack.version() != measured;
    }

    /** Its next attempt. A repair would move the pods that the attempt must hit again. */
    PlannedTrial after(List<History> made) {
        var next = made.getLast().began().setting().trial().again();
        var asItIs = stack.isNew() ? stack : new WantedStack(stack.version(), WantedStack.Wear.ANY, stack.patches());
        return new PlannedTrial(experiment, scenario, attempts.only(next, made), asItIs, measured, label, fix);
    }

    /** Its earlier attempts, and then that one. A Java scenario may run other experiments under the same name. */
    public Series with(History latest) {
        var earlier = attempts.earlier().stream()
                .filter(attempt ->
                        attempt.began().experiment().equals(latest.began().experiment()));
        return new Series(Stream.concat(earlier, Stream.of(latest)).toList());
    }

    /** The result that its scenario sees: an unexpected one takes precedence, even if it is earlier. */
    public Result decisive(Result latest) {
        var decisive = with(latest.history()).decisive();
        return decisive.equals(latest.history()) ? latest : Runner.resultOf(decisive);
    }
}
