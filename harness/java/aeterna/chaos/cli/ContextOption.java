package aeterna.chaos.cli;

import aeterna.chaos.cluster.TestbedRequest;
import aeterna.chaos.download.ProxyVariables;
import aeterna.chaos.model.Problem;
import aeterna.chaos.observe.StopWhen;
import aeterna.chaos.own.StackFile;
import aeterna.chaos.wiring.ExistingCluster;
import aeterna.chaos.wiring.OwnRequest;
import aeterna.chaos.wiring.StackRequest;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import picocli.CommandLine.Option;

/** Selects an existing cluster instead of a testbed; used as a picocli mixin. */
final class ContextOption {
    private static final String MANUAL = " (docs/existing-clusters.md).";

    /** Always typed: no property and no usual value stands for it. */
    @Option(
            names = "--context",
            paramLabel = "NAME",
            description = "Use the existing cluster of this kubeconfig context instead of a testbed" + MANUAL)
    private String context;

    /** Whether there is one. */
    boolean isGiven() {
        return context != null;
    }

    /** It, which must be given. */
    ExistingCluster cluster(CliContext cliContext) {
        if (!isGiven()) {
            throw new Problem(
                    "no cluster was specified",
                    "Specify --context NAME. `kubectl config get-contexts` lists the contexts.");
        }
        return new ExistingCluster(context, cliContext.environment(), cliContext.clock());
    }

    /**
     * The stack that is there.
     *
     * @param losses what is taken from it, by name; everything when none is named
     */
    OwnRequest stack(Optional<Path> file, List<String> losses) {
        return new OwnRequest(StackFile.read(file.orElseThrow(ContextOption::noStack)), losses)
                .in(new OwnRequest.There(context, ""));
    }

    /**
     * That stack where it is; the same without a context.
     *
     * @param probeImage what the pods of its clients run
     * @param stopWhen what of its owner's monitoring ends the run, as typed
     */
    StackRequest of(StackRequest wanted, String probeImage, List<String> stopWhen, Map<String, String> environment) {
        if (isGiven() && wanted.own().isEmpty()) {
            throw noStack();
        }
        if (!isGiven()) {
            return wanted;
        }
        var proxies = new ProxyVariables(environment);
        return wanted.in(new OwnRequest.There(
                context,
                probeImage,
                stopWhen.stream().map(text -> StopWhen.of(text, proxies)).toList()));
    }

    /** What a run there asks for in place of that testbed; the same without a context. */
    TestbedRequest of(TestbedRequest usual) {
        return isGiven() ? ExistingCluster.request(context, usual) : usual;
    }

    static Problem noStack() {
        return new Problem(
                "no stack file was specified",
                "Specify --stack FILE. The file defines the target namespace and the clients" + MANUAL);
    }
}
