package aeterna.chaos.cli;

import aeterna.chaos.stack.Profile;
import aeterna.chaos.wiring.StackRequest;
import java.nio.file.Path;
import picocli.CommandLine.Option;

/** How the stack is configured; used as a picocli mixin. */
final class ProfileOption {
    @Option(
            names = "--profile",
            paramLabel = "NAME",
            defaultValue = "${sys:chaos.profile:-" + StackRequest.PROFILE + "}",
            description =
                    "The configuration of the built-in stack: a file in stack/profiles/ (default: ${DEFAULT-VALUE}).")
    private String name;

    String name() {
        return name;
    }

    /** The profile, read. */
    Profile read(Path home) {
        return Profile.read(home.resolve("stack"), name);
    }
}
