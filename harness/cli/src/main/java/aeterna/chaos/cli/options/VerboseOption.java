package aeterna.chaos.cli.options;

import aeterna.chaos.format.RunOption;

/** The option for more output; used as a picocli mixin. */
public final class VerboseOption extends DeclaredOptions {
    public VerboseOption() {
        super(RunOption.VERBOSE);
    }

    public boolean isOn() {
        return values().isOn(RunOption.VERBOSE);
    }
}
