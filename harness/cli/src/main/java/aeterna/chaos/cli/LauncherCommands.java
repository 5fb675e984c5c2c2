package aeterna.chaos.cli;

import aeterna.chaos.cli.help.ForMaintainers;
import aeterna.chaos.model.Problem;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** The commands that the launcher script runs itself, even before anything is compiled. They are declared here only for the help. */
final class LauncherCommands {
    private LauncherCommands() {}

    abstract static class MavenCommand implements Runnable {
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

    @Command(
            name = "kubectl",
            description = {
                "Run kubectl against the testbed.",
                "Example: ./chaos kubectl get pods -A. Set CHAOS_TESTBED to select another testbed."
            })
    static final class KubectlCommand implements Runnable {
        @Override
        public void run() {
            throw new Problem(
                    "'kubectl' is only available through the launcher script",
                    "Run ./chaos kubectl from the project directory.");
        }
    }

    @Command(name = "test", description = "Run the project's own shell, Go and Java tests. Docker is not required.")
    @ForMaintainers
    static final class TestCommand extends MavenCommand {}

    @Command(name = "package", description = "Build an archive that runs without this checkout, a compiler or Maven.")
    @ForMaintainers
    static final class PackageCommand extends MavenCommand {}

    /** Stands in for the benchmarks until the launcher has compiled them. */
    @Command(name = "bench", description = "Benchmark the harness.")
    @ForMaintainers
    static final class UncompiledBenchCommand implements Runnable {
        @Override
        public void run() {
            throw new Problem("the benchmarks are not on the class path", "Run `./chaos bench`.");
        }
    }

    @Command(name = "version", description = "Print the version, and the commit if it is known.")
    static final class VersionCommand implements Runnable {
        @Override
        public void run() {
            throw new Problem("'version' is handled by the ./chaos script", "Run `./chaos version`.");
        }
    }
}
