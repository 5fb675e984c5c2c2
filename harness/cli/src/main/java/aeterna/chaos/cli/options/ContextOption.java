package aeterna.chaos.cli.options;

import aeterna.chaos.model.Problem;
import aeterna.chaos.session.CustomRequest;
import aeterna.chaos.session.ExistingCluster;
import aeterna.chaos.stackfile.StackFile;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Option;

/** Selects an existing cluster instead of a testbed; used as a picocli mixin. */
public final class ContextOption {
    private static final String MANUAL = " (docs/guides/existing-clusters.md).";

    /** Has no default and no property, so that a cluster is never selected by accident. */
    @Option(
            names = "--context",
            paramLabel = "NAME",
            description = "Use the existing cluster of this kubeconfig context instead of a testbed" + MANUAL)
    private String context;

    public boolean isGiven() {
        return context != null;
    }

    String name() {
        return context;
    }

    /** The selected cluster. Throws a {@link Problem} without {@code --context}. */
    public ExistingCluster cluster(CliContext cliContext) {
        if (!isGiven()) {
            throw new Problem(
                    "no cluster was specified",
                    "Specify --context NAME. `kubectl config get-contexts` lists the contexts.");
        }
        return new ExistingCluster(context, cliContext.environment(), cliContext.clock());
    }

    /**
     * The custom stack in the selected cluster.
     *
     * @param faults the names of the faults to inject; empty for the default faults
     */
    public CustomRequest stack(Optional<Path> file, List<String> faults) {
        return new CustomRequest(StackFile.read(file.orElseThrow(ContextOption::noStack)), faults)
                .in(new CustomRequest.ClusterRequest(context, ""));
    }

    public static Problem noStack() {
        return new Problem(
                "no stack file was specified",
                "Specify --stack FILE. The file defines the target namespace and the clients" + MANUAL);
    }
}
