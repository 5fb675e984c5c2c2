package aeterna.chaos.fault.catalog;

import aeterna.chaos.cluster.Cluster;
import aeterna.chaos.cluster.Testbed;
import aeterna.chaos.cluster.state.PodStatus;
import aeterna.chaos.model.Problem;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Gives a custom fault access to a testbed. It refuses an existing cluster, because the harness cannot know what the fault would change.
 *
 * @param writable whether objects may be applied and deleted
 */
record TestbedAccess(Testbed testbed, boolean writable) implements ClusterAccess {
    TestbedAccess {
        if (!testbed.disposable()) {
            throw new Problem(
                    "a custom fault cannot run in the existing cluster " + testbed.name(),
                    "Run it on a testbed, without --context.");
        }
    }

    @Override
    public List<String> pods(String namespace) {
        return testbed.cluster().pods(namespace, Map.of()).stream()
                .filter(pod -> pod.phase().equals("Running") && !pod.terminating())
                .map(PodStatus::id)
                .toList();
    }

    @Override
    public Optional<String> get(String apiVersion, String kind, String namespace, String name) {
        return testbed.cluster().object(apiVersion, kind, namespace, name);
    }

    @Override
    public String exec(String pod, String... command) {
        var id = pod.split("/", -1);
        if (id.length != 2) {
            throw new Problem("invalid pod '" + pod + "'", "Write it as namespace/name.");
        }
        return testbed.cluster().exec(id[0], id[1], command);
    }

    @Override
    public void apply(String manifest) {
        forWriting().apply(manifest);
    }

    @Override
    public void delete(String manifest) {
        forWriting().delete(manifest);
    }

    private Cluster forWriting() {
        if (!writable) {
            throw new Problem("prepare and affected must not change the cluster", "Move the change to inject.");
        }
        return testbed.cluster();
    }
}
