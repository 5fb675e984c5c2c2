package aeterna.chaos.cli;

import aeterna.chaos.wiring.Home;
import java.nio.file.Path;
import picocli.CommandLine.Option;

/** Where the baseline is; used as a picocli mixin. */
final class BaselineOption {
    @Option(
            names = "--baseline",
            paramLabel = "FILE",
            description = "The baseline file (default: reports/baseline.json).")
    private Path file;

    boolean isGiven() {
        return file != null;
    }

    Path file(Path home) {
        return file == null ? Home.ofResults(home).resolve("reports/baseline.json") : file;
    }
}
