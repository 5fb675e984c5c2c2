package aeterna.chaos.trials;

import aeterna.chaos.model.History;
import aeterna.chaos.model.RunEvent;
import aeterna.chaos.model.Trial;
import aeterna.chaos.verdict.trial.Repetition;
import aeterna.chaos.verdict.trial.Series;
import java.time.Duration;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;

/** The trials of one experiment on each version, and which of them are still needed. */
final class ExperimentTrials {
    private final String name;
    private final RoundRules rules;
    private final TrialLog log;
    private final Map<StackVersion, Integer> lastRound = new EnumMap<>(StackVersion.class);
    private Duration cost;
    private Duration spent = Duration.ZERO;
    private boolean stuck;
    private List<String> doubts;
    private boolean failed;
    private boolean sparesReference;

    ExperimentTrials(String name, Duration usually, RoundRules rules, TrialLog log) {
        this.log = log;
        this.name = name;
        this.rules = rules;
        cost = usually;

        judge();
    }

    String name() {
        return name;
    }

    /** The duration of its last attempt, or else its usual duration. */
    Duration cost() {
        return cost;
    }

    /** Whether it fails the gate. */
    boolean failed() {
        return failed;
    }

    /** Whether it fails the gate although its verdicts are the expected ones. */
    boolean regressed() {
        return failed && Series.of(ofRelease()).stream().allMatch(Series::asExpected);
    }

    /** Why it gets a trial in that round; empty if the round has begun already, or the number of trials is fixed. */
    List<String> doubts(int round, boolean gateFailed) {
        return rules.sequential() && round > begun() && open(gateFailed) ? doubts : List.of();
    }

    List<History> ofRelease() {
        return log.attempts(name, StackVersion.RELEASE);
    }

    /** The trial of that round, unless it has a result or cannot change the gate's decision. */
    Optional<Repetition> due(int round, StackVersion version, boolean gateFailed) {
        if (stuck || round <= lastRound.getOrDefault(version, 0) || !useful(round, version, gateFailed)) {
            return Optional.empty();
        }
        return Repetition.single(
                log.attempts(name, version),
                round,
                rules.sequential() ? Trial.OPEN_ENDED : rules.fixed(),
                rules.repeatVoid());
    }

    /** Whether any round has a trial for it. */
    boolean open(boolean gateFailed) {
        return IntStream.rangeClosed(1, begun() + 1)
                .anyMatch(round -> rules.versions(round).stream()
                        .anyMatch(version -> due(round, version, gateFailed).isPresent()));
    }

    private boolean useful(int round, StackVersion version, boolean gateFailed) {
        if (version == StackVersion.REFERENCE
                && rules.policy()
                        .reference()
                        .filter(trials -> trials.runs(name))
                        .isEmpty()) {
            return false;
        }
        if (!rules.sequential()) {
            return round <= rules.fixed();
        }
        if (round == 1 && version == StackVersion.RELEASE) {
            // A gate with a reference blocks a change, so its first failure ends it.
            return !gateFailed || rules.policy().reference().isEmpty();
        }
        if (gateFailed || cannotPass() || (version == StackVersion.REFERENCE && sparesReference)) {
            return false;
        }
        // A pair is always completed, so that neither version's result decides whether the other one counts.
        return round <= begun()
                || (!doubts.isEmpty()
                        && round <= Trial.MOST
                        && spent.compareTo(rules.trialBudget().orElseThrow()) < 0);
    }

    /** No trial replaces an unexpected result that depends on the outcome, such as an excused miss whose attempts are used up. */
    private boolean cannotPass() {
        return Series.of(ofRelease()).stream()
                .anyMatch(series -> series.deciding().stream()
                        .anyMatch(attempt -> !attempt.repeatable()
                                && !series.expected().metBy(attempt)
                                && !(rules.repeatVoid() && series.awaitsAttempts(attempt))));
    }

    private int begun() {
        return Math.max(log.lastTrial(name, StackVersion.RELEASE), log.lastTrial(name, StackVersion.REFERENCE));
    }

    void record(int round, StackVersion version, List<History> results, Duration took) {

        spent = spent.plus(took);
        if (lastRound.getOrDefault(StackVersion.REFERENCE, 0) < round
                && results.stream()
                        .anyMatch(attempt -> attempt.metShortageWith(RunEvent.ShortageResponse.AWAIT_REFERENCE))) {
            // The trial stays due.
            return;
        }
        lastRound.put(version, round);
        if (results.isEmpty()) {
            stuck = true;
            return;
        }
        cost = took.dividedBy(results.size());
        // A trial that proved nothing even when repeated would only use up the budget again.
        stuck = rules.sequential() && Repetition.replaceable(results.getLast());
        judge();
    }

    private void judge() {
        var policy = rules.policy()
                .reference()
                .map(reference -> rules.policy().against(reference.with(log.attempts(name, StackVersion.REFERENCE))))
                .orElse(rules.policy());
        var all = Series.of(ofRelease());
        doubts = all.stream().flatMap(series -> policy.doubts(series).stream()).toList();
        failed = all.stream().anyMatch(policy::fails);
        sparesReference = !all.isEmpty() && all.stream().allMatch(policy::sparesReference);
    }
}
