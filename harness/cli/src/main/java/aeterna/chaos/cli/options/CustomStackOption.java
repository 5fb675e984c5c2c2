package aeterna.chaos.cli.options;

import aeterna.chaos.format.RunOption;
import aeterna.chaos.session.StackRequest;
import aeterna.chaos.stackfile.ExperimentsFile;
import aeterna.chaos.stackfile.StackFile;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/** Selects a custom stack; used as a picocli mixin. */
public final class CustomStackOption extends DeclaredOptions {
    public CustomStackOption() {
        super(RunOption.STACK);
    }

    public boolean isGiven() {
        return file().isPresent();
    }

    public Optional<Path> file() {
        return values().given(RunOption.STACK).filter(name -> !name.isBlank()).map(Path::of);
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
