package aeterna.chaos.cli.options;

import aeterna.chaos.cluster.TestbedRequest;
import aeterna.chaos.model.Problem;
import aeterna.chaos.observe.StopWhen;
import aeterna.chaos.process.ProxyVariables;
import aeterna.chaos.session.CustomRequest;
import aeterna.chaos.session.ExistingCluster;
import aeterna.chaos.session.StackRequest;
import aeterna.chaos.stackfile.StackFile;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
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

    /**
     * Places the stack in the selected cluster, if there is one.
     *
     * @param probeImage the image of the client pods
     * @param stopWhen the values of {@code --stop-when}
     */
    StackRequest of(StackRequest wanted, String probeImage, List<String> stopWhen, Map<String, String> environment) {
        if (!isGiven()) {
            return wanted;
        }
        if (wanted.own().isEmpty()) {
            throw noStack();
        }
        var proxies = new ProxyVariables(environment);
        return wanted.in(new CustomRequest.ClusterRequest(
                context,
                probeImage,
                stopWhen.stream().map(text -> StopWhen.of(text, proxies)).toList()));
    }

    /** Replaces the testbed with the selected cluster, if there is one. */
    TestbedRequest of(TestbedRequest usual) {
        return isGiven() ? ExistingCluster.request(context, usual) : usual;
    }

    public static Problem noStack() {
        return new Problem(
                "no stack file was specified",
                "Specify --stack FILE. The file defines the target namespace and the clients" + MANUAL);
    }
}
