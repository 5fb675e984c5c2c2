package aeterna.chaos.cli.options;

import aeterna.chaos.session.GateRequest;
import java.nio.file.Path;
import java.util.Optional;
import picocli.CommandLine.Option;

/** Where the baseline is; used as a picocli mixin. */
public final class BaselineOption {
    @Option(
            names = "--baseline",
            paramLabel = "FILE",
            description = "The baseline file (default: reports/baseline.json).")
    private Path file;

    Optional<Path> named() {
        return Optional.ofNullable(file)
                .or(() -> Optional.of(System.getProperty("chaos.baseline", ""))
                        .filter(name -> !name.isEmpty())
                        .map(Path::of));
    }

    public Path file(Path home) {
        return named().orElseGet(() -> GateRequest.defaultBaseline(home));
    }
}
