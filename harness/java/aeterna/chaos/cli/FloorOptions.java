package aeterna.chaos.cli;

import aeterna.chaos.cluster.NodeTimersFile;
import aeterna.chaos.floor.Configuration;
import aeterna.chaos.floor.FloorTable;
import aeterna.chaos.time.DurationText;
import aeterna.chaos.yaml.Yaml;
import java.io.PrintStream;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Option;

/** The options that print minimum recovery times; used as a picocli mixin. */
final class FloorOptions {
    private static final String STOCK = "stock";

    @Option(
            names = "--floors",
            description =
                    "Print the floor (minimum recovery time) of each workload for each kind of failure, and the timer that"
                            + " contributes most.")
    private boolean table;

    @Option(
            names = "--suggest",
            paramLabel = "TIME",
            description =
                    "Suggest the smallest timer changes that let every workload recover within TIME, such as 30s.")
    private String promise = "";

    @Option(
            names = "--timers",
            paramLabel = "NAME",
            description =
                    "Node failure detection timers for --floors and --suggest: an entry in kind-config/node-timers.yaml"
                            + " (default: from the profile, otherwise " + STOCK + ", the Kubernetes defaults).")
    private String timers = "";

    /** Whether floors are wanted, in place of an audit. */
    boolean areAsked() {
        return table || !promise.isEmpty();
    }

    /**
     * Prints what was asked for.
     *
     * @param usual the node timers where none are named; empty for Kubernetes' own
     */
    void print(CliContext cliContext, List<Yaml> objects, String usual) {
        var limit = promise.isEmpty() ? Optional.<Duration>empty() : Optional.of(DurationText.parse(promise));
        var name = timers.isEmpty() ? usual.isEmpty() ? STOCK : usual : timers;
        var file = new NodeTimersFile(cliContext.home().resolve("kind-config/node-timers.yaml"));
        var configuration = new Configuration(objects, file.read(name));
        var console = cliContext.console();
        if (configuration.formulas().isEmpty()) {
            console.out().println("no floor can be computed for these objects");
        } else {
            if (table) {
                FloorTable.of(configuration).forEach(console.out()::println);
            }
            limit.ifPresent(within -> suggest(console.out(), configuration, within));
            console.out().println("node timers: " + name);
        }
    }

    private void suggest(PrintStream out, Configuration configuration, Duration within) {
        var suggestions = FloorTable.suggestions(configuration, within);
        suggestions.forEach(out::println);
        if (suggestions.isEmpty()) {
            out.println("the timers allow every workload to recover within " + promise);
        }
    }
}
