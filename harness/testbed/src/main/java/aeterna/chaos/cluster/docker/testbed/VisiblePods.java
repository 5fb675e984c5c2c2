package aeterna.chaos.cluster.docker.testbed;

import aeterna.chaos.cluster.Cluster;
import aeterna.chaos.cluster.PodProcesses;
import aeterna.chaos.model.Place;
import aeterna.chaos.model.Problem;
import java.util.Collection;
import java.util.TreeSet;
import java.util.stream.Collectors;

/** Checks that pod processes are in their nodes' cgroups. Otherwise pod faults would miss, and a frozen node's pods would keep running. */
record VisiblePods(Cluster cluster, PodProcesses podProcesses) {
    /** @throws Problem if a Ready pod has no process */
    void require() {
        var ready = ready();
        var nodes = podProcesses.look();
        ready.removeIf(pod -> {
            var node = nodes.get(pod.node());
            // A node without processes is powered off, and Kubernetes has not noticed yet.
            return node.all().processes() == 0 || node.pod(pod.podUid()).processes() > 0;
        });
        if (!ready.isEmpty()) {
            ready.retainAll(ready()); // The others have terminated meanwhile.
        }
        if (!ready.isEmpty()) {
            throw new Problem(
                    "these pods are Ready, but have no process in their nodes' cgroups: "
                            + ready.stream().limit(3).map(Place::toString).collect(Collectors.joining(", ")),
                    "If the node has just restarted, run the command again. Otherwise the container runtime does not"
                            + " give each container its own cgroup (./chaos doctor shows its version). Recreate the"
                            + " testbed with `./chaos down` and `./chaos up`.");
        }
    }

    private Collection<Place> ready() {
        return cluster.pods().stream()
                .filter(pod -> pod.ready() && !pod.terminating())
                // The mirror pod of a static pod has a different UID.
                .filter(pod -> !pod.owner().startsWith("Node/"))
                .map(pod -> new Place(pod.node(), pod.uid()))
                .collect(Collectors.toCollection(TreeSet::new));
    }
}
