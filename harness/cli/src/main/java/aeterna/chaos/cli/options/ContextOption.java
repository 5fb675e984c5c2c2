package aeterna.chaos.cli.options;

import aeterna.chaos.format.RunOption;
import aeterna.chaos.model.Problem;
import aeterna.chaos.session.CustomRequest;
import aeterna.chaos.session.ExistingCluster;
import aeterna.chaos.stackfile.StackFile;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/** Selects an existing cluster instead of a testbed; used as a picocli mixin. */
public final class ContextOption extends DeclaredOptions {
    public ContextOption() {
        super(RunOption.CONTEXT);
    }

    public boolean isGiven() {
        return values().given(RunOption.CONTEXT).isPresent();
    }

    String name() {
        return values().text(RunOption.CONTEXT);
    }

    /** The selected cluster. Throws a {@link Problem} without {@code --context}. */
    public ExistingCluster cluster(CliContext cliContext) {
        if (!isGiven()) {
            throw new Problem(
                    "no cluster was specified",
                    "Specify --context NAME. `kubectl config get-contexts` lists the contexts.");
        }
        return new ExistingCluster(name(), cliContext.environment(), cliContext.clock());
    }

    /**
     * The custom stack in the selected cluster.
     *
     * @param faults the names of the faults to inject; empty for the default faults
     */
    public CustomRequest stack(Optional<Path> file, List<String> faults) {
        return new CustomRequest(StackFile.read(file.orElseThrow(ContextOption::noStack)), faults)
                .in(new CustomRequest.ClusterRequest(name(), ""));
    }

    public static Problem noStack() {
        return new Problem(
                "no stack file was specified",
                "Specify --stack FILE. The file defines the target namespace and the clients (docs/guides/existing-clusters.md).");
    }
}
