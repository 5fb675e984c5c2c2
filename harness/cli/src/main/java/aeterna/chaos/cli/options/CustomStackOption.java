package aeterna.chaos.cli.options;

import aeterna.chaos.session.StackRequest;
import aeterna.chaos.stackfile.ExperimentsFile;
import aeterna.chaos.stackfile.StackFile;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Option;

/** Selects a custom stack; used as a picocli mixin. */
public final class CustomStackOption {
    @Option(
            names = "--stack",
            paramLabel = "FILE",
            defaultValue = "${sys:chaos.stack:-}",
            description = "Use the custom stack that this file describes instead of the built-in stack"
                    + " (docs/guides/your-application.md).")
    private String file;

    public boolean isGiven() {
        return !file.isBlank();
    }

    public Optional<Path> file() {
        return isGiven() ? Optional.of(Path.of(file)) : Optional.empty();
    }

    /**
     * The custom stack, or else the built-in stack, with the images that the options name.
     *
     * @param faults the names of the faults to inject into a custom stack; empty for the default faults
     * @param added the experiments that follow those of a custom stack's file
     */
    public StackRequest request(
            Path home,
            StackOptions options,
            NewTestbedOptions testbed,
            List<String> faults,
            Optional<ExperimentsFile> added) {
        return file().map(path -> options.own(StackFile.read(path, added), faults))
                .orElseGet(() -> options.request(home, testbed.flavours(home)))
                .withImages(testbed.namedImages());
    }
}
