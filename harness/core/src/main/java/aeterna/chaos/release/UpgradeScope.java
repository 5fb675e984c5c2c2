package aeterna.chaos.release;

import aeterna.chaos.console.Console;
import aeterna.chaos.model.History;
import aeterna.chaos.model.Hold;
import aeterna.chaos.model.Words;
import aeterna.chaos.plan.UpgradePlan;
import aeterna.chaos.report.RoundsFile;
import aeterna.chaos.report.RoundsFile.UpgradeState;
import aeterna.chaos.report.RunDirectory;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The facts about a run that decide whether it is the one to test the upgrade.
 *
 * @param gated false for a dry run
 * @param mayEndAtOnce whether the harness knows all that the run would test. Java scenarios may have changed themselves
 * @param shard its number, if the run is a shard
 * @param scenarios the names of its Java scenarios
 * @param unselected the experiments of the stack file that its selection leaves out
 * @param earlier the release's attempts from before the run was resumed
 */
public record UpgradeScope(
        RunDirectory folder,
        boolean gated,
        boolean mayEndAtOnce,
        Optional<Integer> shard,
        Set<String> scenarios,
        List<String> unselected,
        List<History> earlier) {
    private static final int NAMED = 8;

    public static final String UNCHANGED = "both revisions were built, and they deploy the same";

    /** Says what is not tested. Returns what the run stores about the upgrade; empty if that is another shard's matter. */
    public Optional<UpgradeState> state(UpgradeDecision decision, Console console) {
        requireSameMode(decision.mode());
        var stored = RoundsFile.read(folder).upgrade();
        var wasDecided = stored.filter(UpgradeState::withoutTestbed).isPresent();
        var waived = new ArrayList<>(decision.waived());
        var unproven = new LinkedHashSet<>(decision.unproven());
        // A merge or a resumed run has trials that count.
        var decided = (decision.unchanged() || !unproven.isEmpty())
                && gated
                && mayEndAtOnce
                && shard.isEmpty()
                && (earlier.isEmpty() || wasDecided);
        if (wasDecided && (!decided || unproven.isEmpty())) {
            throw folder.notResumable("it tested nothing");
        }
        if (decided) {
            var notTested =
                    decision.unchanged() ? List.of("the upgrade and the experiments, because " + UNCHANGED) : waived;
            return Optional.of(new UpgradeState(Optional.empty(), notTested, List.copyOf(unproven), false, true));
        }
        Stream.concat(waived.stream(), unproven.stream())
                .flatMap(line -> console.layout().paragraph("Not tested: " + line + ".").stream())
                .forEach(console.out()::println);
        if (!unselected.isEmpty()) {
            waived.add(Words.first(NAMED, unselected) + ", because " + (unselected.size() == 1 ? "it is" : "they are")
                    + " not selected");
        }
        var here = decision.upgrade().filter(this::runs).map(UpgradePlan::experiment);
        if (decision.upgrade().isPresent() && here.isEmpty()) {
            if (gated && shard.isEmpty()) {
                waived.add(UpgradeDecision.BOTH_STEPS + decision.upgrade().get().experiment() + " is not selected");
            } else if (unproven.isEmpty()) {
                return Optional.empty();
            }
        }
        stored.filter(state -> state.experiment().isPresent()).ifPresent(state -> unproven.addAll(state.unproven()));
        return Optional.of(new UpgradeState(here, waived, List.copyOf(unproven), here.isPresent(), false));
    }

    private boolean runs(UpgradePlan plan) {
        return gated && (plan.isScenario() ? scenarios.contains(plan.experiment()) : shard.orElse(1) == 1);
    }

    /** A resumed run would otherwise claim a step that its earlier part left out, or drop one that failed. */
    private void requireSameMode(UpgradeMode now) {
        for (var attempt : earlier) {
            var mode = attempt.began().hold().kind() == Hold.Kind.ONE_SHOT
                    ? UpgradeMode.FORWARD_ONLY
                    : UpgradeMode.ROLL_BACK;
            if (mode != now && attempt.isUpgrade()) {
                throw folder.notResumable("it had --upgrade " + mode + " instead of " + now, "Use --upgrade " + mode);
            }
        }
    }
}
