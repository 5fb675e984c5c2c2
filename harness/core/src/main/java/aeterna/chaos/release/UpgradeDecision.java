package aeterna.chaos.release;

import aeterna.chaos.plan.UpgradePlan;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * What a run with a reference will test, and what it will not. It needs no testbed.
 *
 * @param upgrade empty if neither step is tested
 * @param waived what the user has left out, one line each
 * @param unproven what is left out for another reason, each with its remedy. Any of them keeps the gate from passing
 * @param mode what the user asks for
 * @param unchanged whether both revisions were built and deploy the same
 */
public record UpgradeDecision(
        Optional<UpgradePlan> upgrade,
        List<String> waived,
        List<String> unproven,
        UpgradeMode mode,
        boolean unchanged) {
    static final String BOTH_STEPS = "the upgrade and the rollback, because ";

    /** The experiments in {@code removed} are those that only the reference has. */
    public static UpgradeDecision of(VersionDifference difference, UpgradeMode mode, Set<String> removed) {
        var offered =
                difference.release().plan().upgradeFrom(difference.reference().plan());
        if (offered.filter(difference::isUnchanged).isPresent()) {
            return new UpgradeDecision(
                    mode == UpgradeMode.OFF ? Optional.empty() : offered, modes(mode), List.of(), mode, true);
        }
        var waived = new ArrayList<>(modes(mode));
        var unproven = new ArrayList<String>();
        removed.forEach(name -> waived.add(name + ", because the release's stack file removes it"));
        // Without a chart, the built-in stack's versions differ only in the harness's own manifests.
        if (offered.isPresent()) {
            difference
                    .untestedCode(offered.get())
                    .ifPresent(why -> unproven.add("the release's code, because " + why + ". " + remedy(difference)));
        }
        if (mode == UpgradeMode.OFF) {
            return new UpgradeDecision(Optional.empty(), waived, unproven, mode, false);
        }
        var obstacle = offered.isEmpty()
                ? Optional.of("the built-in stack is upgraded only with --chart")
                : offered.get().obstacle();
        if (obstacle.isPresent()) {
            unproven.add(BOTH_STEPS + obstacle.get() + ". If production gets no such upgrade, add --upgrade off");
            return new UpgradeDecision(Optional.empty(), waived, unproven, mode, false);
        }
        waived.addAll(offered.orElseThrow().leftOut());
        return new UpgradeDecision(offered, waived, unproven, mode, false);
    }

    private static List<String> modes(UpgradeMode mode) {
        return switch (mode) {
            case OFF -> List.of(BOTH_STEPS + "the run has --upgrade off");
            case FORWARD_ONLY -> List.of("the rollback, because the run has --upgrade forward-only");
            case ROLL_BACK -> List.of();
        };
    }

    private static String remedy(VersionDifference difference) {
        return difference.release().request().own().isPresent()
                ? "Say how your images are built under 'build' in the stack file, and mark the others as none."
                        + " Or name the image of each version with --image and --against-image"
                : "Name the image of each version with --image and --against-image";
    }
}
