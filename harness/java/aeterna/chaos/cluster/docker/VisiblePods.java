package aeterna.chaos.cluster.docker;

import aeterna.chaos.cluster.Cluster;
import aeterna.chaos.cluster.PodProcesses;
import aeterna.chaos.cluster.PodStatus;
import aeterna.chaos.model.Place;
import aeterna.chaos.model.Problem;
import java.util.Collection;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * Whether the processes of the cluster's pods are found on its machines. Where they are not, a fault on a pod would hit nothing, and
 * the pods of a frozen node would go on.
 */
record VisiblePods(Cluster cluster, PodProcesses podProcesses) {
    /**
     * Refuses a testbed on which Kubernetes calls a pod Ready that has no process.
     *
     * @throws Problem naming such pods
     */
    void demand() {
        var ready = ready();
        var nodes = podProcesses.look();
        ready.removeIf(pod -> {
            var node = nodes.get(pod.node());
            // On a machine that is off they are gone, and Kubernetes has not noticed yet.
            return node.all().processes() == 0 || node.pod(pod.podUid()).processes() > 0;
        });
        if (!ready.isEmpty()) {
            ready.retainAll(ready()); // others have ended since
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
                // The kubelet's own, such as an API server: Kubernetes shows an image of it, by another id.
                .filter(pod -> !pod.owner().startsWith("Node/"))
                .map(VisiblePods::place)
                .collect(Collectors.toCollection(TreeSet::new));
    }

    private static Place place(PodStatus pod) {
        return new Place(pod.node(), pod.uid());
    }
}
