package aeterna.chaos.cli.options;

import aeterna.chaos.cluster.TestbedRequest;
import aeterna.chaos.model.Problem;
import aeterna.chaos.observe.StopWhen;
import aeterna.chaos.process.ProxyVariables;
import aeterna.chaos.session.CustomRequest;
import aeterna.chaos.session.ExistingCluster;
import aeterna.chaos.session.StackRequest;
import java.util.List;
import java.util.Map;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The options of a run in an existing cluster; used as a picocli mixin. */
public final class ExistingClusterOptions {
    @Mixin
    private ContextOption context;

    @Option(
            names = "--yes",
            description = "With --context: inject the faults. Without --yes the run only prints the target pods.")
    private boolean yes;

    @Option(
            names = "--probe-image",
            paramLabel = "REFERENCE",
            description = "With --context: the image of the client pods. The cluster must be able to pull it.")
    private String probeImage = "";

    @Option(
            names = "--stop-when",
            paramLabel = "'" + StopWhen.FORM + "'",
            description = "With --context: stop the run when that alert fires in Alertmanager, or that Prometheus query"
                    + " returns a result. Repeatable.")
    private List<String> stopWhen = List.of();

    public boolean isGiven() {
        return context.isGiven();
    }

    /** Whether the run may only print its targets. */
    public boolean unconfirmed() {
        return context.isGiven() && !yes;
    }

    /** Rejects options that lack another option. */
    public void validate() {
        if ((yes || !stopWhen.isEmpty()) && !context.isGiven()) {
            throw new Problem(
                    (yes ? "--yes" : "--stop-when") + " applies only to an existing cluster",
                    "Specify the cluster with --context NAME.");
        }
        if (yes && probeImage.isBlank()) {
            throw new Problem(
                    "the image of the client pods is not specified",
                    "Add --probe-image with an image that the cluster can pull (docs/reference/existing-clusters.md).");
        }
    }

    /** Places the stack in the selected cluster, if there is one. */
    public StackRequest applyTo(StackRequest stack, Map<String, String> environment) {
        if (!isGiven()) {
            return stack;
        }
        if (stack.own().isEmpty()) {
            throw ContextOption.noStack();
        }
        var proxies = new ProxyVariables(environment);
        var conditions =
                stopWhen.stream().map(text -> StopWhen.of(text, proxies)).toList();
        return stack.in(new CustomRequest.ClusterRequest(context.name(), probeImage, conditions));
    }

    /** Replaces the testbed with the selected cluster, if there is one. */
    public TestbedRequest applyTo(TestbedRequest testbed) {
        return isGiven() ? ExistingCluster.request(context.name(), testbed) : testbed;
    }
}
