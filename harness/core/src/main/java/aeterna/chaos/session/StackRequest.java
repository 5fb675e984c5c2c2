package aeterna.chaos.session;

import aeterna.chaos.format.RunOption;
import aeterna.chaos.model.Problem;
import aeterna.chaos.own.OwnStack;
import aeterna.chaos.plan.FlavourChoice;
import aeterna.chaos.plan.ReleaseChart;
import aeterna.chaos.stack.Profile;
import aeterna.chaos.stackfile.ImageBuild;
import aeterna.chaos.stackfile.StackFile;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Which stack to deploy, and how.
 *
 * @param profile the stack's configuration
 * @param flavours the explicit choices of upstream images or substitutes
 * @param steadyWithin how long the stack may take to become steady; more than zero
 * @param keep whether to keep a new testbed and stack for inspection if the stack does not become steady
 * @param own the custom stack; empty for the built-in stack
 * @param experiments the experiments of a separate file. They replace the built-in stack's scenarios; a custom stack's file includes them
 */
public record StackRequest(
        Profile profile,
        FlavourChoice flavours,
        Duration steadyWithin,
        boolean keep,
        Optional<CustomRequest> own,
        Optional<ExperimentsRequest> experiments) {
    /** The built-in stack. */
    public StackRequest(Profile profile, FlavourChoice flavours, Duration steadyWithin, boolean keep) {
        this(profile, flavours, steadyWithin, keep, Optional.empty(), Optional.empty());
    }

    /** The custom stack in that file, with the names of the faults to inject; none for its default faults. */
    public static StackRequest own(Path file, List<String> faults, Duration steadyWithin, boolean keep) {
        return own(StackFile.read(file), faults, steadyWithin, keep);
    }

    /** The same for a stack file that was read already. */
    public static StackRequest own(StackFile own, List<String> faults, Duration steadyWithin, boolean keep) {
        return new StackRequest(
                OwnStack.profile(own),
                FlavourChoice.none(),
                steadyWithin,
                keep,
                Optional.of(new CustomRequest(own, faults)),
                Optional.empty());
    }

    public StackRequest in(CustomRequest.ClusterRequest cluster) {
        return new StackRequest(profile, flavours, steadyWithin, keep, own.map(one -> one.in(cluster)), experiments);
    }

    /** The existing cluster in which the stack runs; empty for a testbed. */
    Optional<CustomRequest.ClusterRequest> existingCluster() {
        return own.flatMap(CustomRequest::existingCluster);
    }

    public List<ImageBuild> builds() {
        return own.map(custom -> custom.file().build().builds()).orElse(List.of());
    }

    StackRequest within(Duration limit) {
        return new StackRequest(profile, flavours, limit, keep, own, experiments);
    }

    public StackRequest with(Profile other) {
        return new StackRequest(other, flavours, steadyWithin, keep, own, experiments);
    }

    /** A copy with these image replacements in place of its own. */
    public StackRequest withImages(Map<String, String> images) {
        return new StackRequest(
                profile,
                new FlavourChoice(flavours.flavours(), images, flavours.operators(), flavours.chart()),
                steadyWithin,
                keep,
                own,
                experiments);
    }

    /** A copy that installs this release of the built-in stack's application, if there is one. */
    public StackRequest withChart(Optional<ReleaseChart> chart) {
        if (chart.isPresent() && own.isPresent()) {
            throw new Problem(
                    "--chart is for the built-in stack, and cannot be used with --stack",
                    "Name your chart under 'deploy' in the stack file.");
        }
        var choice = flavours.with(new FlavourChoice(Map.of(), Map.of(), Map.of(), chart));
        return new StackRequest(profile, choice, steadyWithin, keep, own, experiments);
    }

    public StackRequest running(ExperimentsRequest declared) {
        return new StackRequest(profile, flavours, steadyWithin, keep, own, Optional.of(declared));
    }

    /** The default time that a stack may take to become steady: several times the usual time. */
    public static final String STEADY_WITHIN = RunOption.STEADY_WITHIN.form().usual();
}
