package aeterna.chaos.cli;

import aeterna.chaos.model.Problem;
import java.util.List;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** Named here for the help alone: the launcher carries it out, since it compiles the harness and not the other way round. */
abstract class LauncherCommand implements Runnable {
    @Spec
    private CommandSpec spec;

    @Parameters(paramLabel = "MAVEN ARGUMENT", arity = "0..*", description = "Arguments for Maven.")
    private List<String> arguments = List.of();

    @Override
    public void run() {
        throw new Problem(
                "'" + spec.name() + "' is only available through the launcher script",
                "Run ./chaos " + spec.name() + " " + String.join(" ", arguments));
    }
}
