package aeterna.chaos.cli.options;

import aeterna.chaos.format.RunOption;
import aeterna.chaos.format.RunOptions;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Spec;

/** Gives a command every {@link RunOption} that it lacks; used as its last picocli mixin. */
@Command
public final class RemainingOptions {
    private CommandSpec command;

    @Spec(Spec.Target.MIXEE)
    void declareIn(CommandSpec mixee) {
        command = mixee;
        Stream.of(RunOption.values())
                .filter(option -> !mixee.optionsMap().containsKey(option.form().name()))
                .forEach(option -> DeclaredOptions.declare(option, mixee));
    }

    /** The values of all of the command's options. */
    public RunOptions values() {
        return DeclaredOptions.valuesIn(command);
    }
}
