package aeterna.chaos.cli.options;

import aeterna.chaos.format.RunOption;
import aeterna.chaos.wiring.GateRequest;
import java.nio.file.Path;

/** Where the baseline is; used as a picocli mixin. */
public final class BaselineOption extends DeclaredOptions {
    public BaselineOption() {
        super(RunOption.BASELINE);
    }

    public Path file(Path home) {
        return GateRequest.namedBaseline(values()).orElseGet(() -> GateRequest.defaultBaseline(home));
    }
}
