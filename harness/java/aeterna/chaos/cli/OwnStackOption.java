package aeterna.chaos.cli;

import aeterna.chaos.wiring.StackRequest;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Option;

/** Which stack it is about, where that is not Aeterna's; used as a picocli mixin. */
final class OwnStackOption {
    @Option(
            names = "--stack",
            paramLabel = "FILE",
            defaultValue = "${sys:chaos.stack:-}",
            description =
                    "A stack of your own in place of Aeterna's, as that file describes it (docs/custom-stack.md).")
    private String file;

    /** Whether there is one. */
    boolean isGiven() {
        return !file.isBlank();
    }

    /** Where it is described; empty when there is none. */
    Optional<Path> file() {
        return isGiven() ? Optional.of(Path.of(file)) : Optional.empty();
    }

    /**
     * It, as the other options want it.
     *
     * @param losses what is taken from it; everything when none is named
     */
    Optional<StackRequest> request(StackOptions options, List<String> losses) {
        return file().map(path -> options.own(path, losses));
    }
}
