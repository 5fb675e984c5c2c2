package aeterna.chaos.cli.options;

import aeterna.chaos.cluster.TestbedRequest;
import aeterna.chaos.format.RunOption;
import aeterna.chaos.model.Problem;
import aeterna.chaos.observe.StopWhen;
import aeterna.chaos.process.ProxyVariables;
import aeterna.chaos.session.CustomRequest;
import aeterna.chaos.session.ExistingCluster;
import aeterna.chaos.session.StackRequest;
import java.util.Map;
import picocli.CommandLine.Mixin;

/** The options of a run in an existing cluster; used as a picocli mixin. */
public final class ExistingClusterOptions extends DeclaredOptions {
    @Mixin
    private ContextOption context;

    public ExistingClusterOptions() {
        super(RunOption.YES, RunOption.PROBE_IMAGE, RunOption.STOP_WHEN);
    }

    public boolean isGiven() {
        return context.isGiven();
    }

    /** Whether the run may only print its targets. */
    public boolean unconfirmed() {
        return context.isGiven() && !values().isOn(RunOption.YES);
    }

    /** Rejects options that lack another option. */
    public void validate() {
        var yes = values().isOn(RunOption.YES);
        if ((yes || !values().list(RunOption.STOP_WHEN).isEmpty()) && !context.isGiven()) {
            throw new Problem(
                    (yes ? "--yes" : "--stop-when") + " applies only to an existing cluster",
                    "Specify the cluster with --context NAME.");
        }
        if (yes && values().text(RunOption.PROBE_IMAGE).isBlank()) {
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
        var conditions = values().list(RunOption.STOP_WHEN).stream()
                .map(text -> StopWhen.of(text, proxies))
                .toList();
        return stack.in(
                new CustomRequest.ClusterRequest(context.name(), values().text(RunOption.PROBE_IMAGE), conditions));
    }

    /** Replaces the testbed with the selected cluster, if there is one. */
    public TestbedRequest applyTo(TestbedRequest testbed) {
        return isGiven() ? ExistingCluster.request(context.name(), testbed) : testbed;
    }
}
