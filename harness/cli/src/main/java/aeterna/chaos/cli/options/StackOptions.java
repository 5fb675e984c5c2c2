package aeterna.chaos.cli.options;

import aeterna.chaos.plan.FlavourChoice;
import aeterna.chaos.session.StackRequest;
import aeterna.chaos.stackfile.StackFile;
import aeterna.chaos.time.DurationText;
import java.nio.file.Path;
import java.util.List;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** How the stack is configured and waited for; used as a picocli mixin. */
public final class StackOptions {
    @Mixin
    private ProfileOption profile;

    @Option(
            names = "--steady-within",
            paramLabel = "TIME",
            defaultValue = "${sys:chaos.steadyWithin:-" + StackRequest.STEADY_WITHIN + "}",
            description =
                    "How long to wait for the stack to become steady, such as 90s" + " (default: ${DEFAULT-VALUE}).")
    private String steadyWithin;

    @Option(
            names = "--keep",
            description =
                    "If the stack does not become steady, keep the new testbed and stack for inspection instead of"
                            + " removing them.")
    private boolean keep;

    /** The option that selects the same profile again. */
    public String again() {
        return "--profile=" + profile.name();
    }

    public StackRequest request(Path home, FlavourChoice flavours) {
        return new StackRequest(profile.read(home), flavours, DurationText.parse(steadyWithin), keep);
    }

    /** @param faults the names of the faults to inject */
    StackRequest own(StackFile file, List<String> faults) {
        return StackRequest.own(file, faults, DurationText.parse(steadyWithin), keep);
    }
}
