package aeterna.chaos.cli.options;

import aeterna.chaos.format.RunOption;
import aeterna.chaos.plan.FlavourChoice;
import aeterna.chaos.session.StackRequest;
import aeterna.chaos.stackfile.StackFile;
import aeterna.chaos.time.DurationText;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import picocli.CommandLine.Mixin;

/** How the stack is configured and waited for; used as a picocli mixin. */
public final class StackOptions extends DeclaredOptions {
    @Mixin
    private ProfileOption profile;

    public StackOptions() {
        super(RunOption.STEADY_WITHIN, RunOption.KEEP);
    }

    /** The option that selects the same profile again. */
    public String again() {
        return "--profile=" + profile.name();
    }

    public boolean namesProfile() {
        return profile.isGiven();
    }

    public StackRequest request(Path home, FlavourChoice flavours) {
        return new StackRequest(profile.read(home), flavours, steadyWithin(), values().isOn(RunOption.KEEP));
    }

    /** @param faults the names of the faults to inject */
    StackRequest own(StackFile file, List<String> faults) {
        return StackRequest.own(file, faults, steadyWithin(), values().isOn(RunOption.KEEP));
    }

    private Duration steadyWithin() {
        return DurationText.parse(values().text(RunOption.STEADY_WITHIN));
    }
}
