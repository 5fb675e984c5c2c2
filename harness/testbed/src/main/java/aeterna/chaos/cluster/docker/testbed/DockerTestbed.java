package aeterna.chaos.cluster.docker.testbed;

import aeterna.chaos.cluster.Clocks;
import aeterna.chaos.cluster.Cluster;
import aeterna.chaos.cluster.CpuWaitListener;
import aeterna.chaos.cluster.Destination;
import aeterna.chaos.cluster.Disks;
import aeterna.chaos.cluster.InspectedContainer;
import aeterna.chaos.cluster.Machines;
import aeterna.chaos.cluster.NodeResidue;
import aeterna.chaos.cluster.PodProcesses;
import aeterna.chaos.cluster.PodSocket;
import aeterna.chaos.cluster.Prober;
import aeterna.chaos.cluster.RejectedConnection;
import aeterna.chaos.cluster.Strain;
import aeterna.chaos.cluster.Testbed;
import aeterna.chaos.cluster.TrackedConnection;
import aeterna.chaos.cluster.Traffic;
import aeterna.chaos.cluster.UserContainers;
import aeterna.chaos.cluster.Volumes;
import aeterna.chaos.cluster.docker.Identity;
import aeterna.chaos.cluster.docker.node.Netops;
import aeterna.chaos.cluster.docker.node.NodeConnections;
import aeterna.chaos.cluster.docker.node.NodeCpuWaits;
import aeterna.chaos.cluster.docker.node.NodeEgress;
import aeterna.chaos.cluster.docker.node.NodePodProcesses;
import aeterna.chaos.cluster.state.Subscription;
import aeterna.chaos.model.Problem;
import aeterna.chaos.model.Progress;
import aeterna.chaos.model.Topology;
import aeterna.chaos.model.testbed.Capability;
import aeterna.chaos.model.testbed.Image;
import aeterna.chaos.time.Clock;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.function.Consumer;

/** A testbed whose nodes are containers. */
record DockerTestbed(
        String provider,
        String name,
        Optional<Identity> identity,
        Topology topology,
        String host,
        Optional<String> bridgeAddress,
        boolean substituteNodes,
        Distribution distribution,
        ApiAccess api,
        Machines machines,
        PodProcesses podProcesses,
        Traffic traffic,
        Prober prober,
        Strain strain,
        Volumes volumes,
        Disks disks,
        NodeResidue nodeResidue,
        Netops netops,
        RegistryMirror registry,
        Optional<UserContainers> userContainers,
        Clocks clocks,
        Queue<Runnable> closing)
        implements Testbed {
    @Override
    public String variant() {
        return substituteNodes ? provider + "-offline" : provider;
    }

    @Override
    public boolean disposable() {
        return true;
    }

    @Override
    public String address(int nodePort) {
        // This also refuses a port that only some engines could reach.
        var published = Testbed.super.address(nodePort);
        return bridgeAddress.map(node -> node + ":" + nodePort).orElse(published);
    }

    @Override
    public Cluster cluster() {
        return api.cluster();
    }

    @Override
    public Path kubeconfig() {
        return api.kubeconfig();
    }

    @Override
    public Collection<Image> provide(Collection<Image> images, Progress progress) {
        return registry.fill(images, progress);
    }

    @Override
    public String buildOf(String imageId) {
        return registry.buildOf(imageId);
    }

    @Override
    public Subscription watchCpuWaits(Clock clock, CpuWaitListener listener) {
        return NodeCpuWaits.watch(netops, topology, clock, listener);
    }

    @Override
    public List<PodSocket> sockets(Collection<String> nodes) {
        return NodeConnections.sockets(netops, nodes);
    }

    @Override
    public List<InspectedContainer> inspect(Collection<String> podUids, Collection<String> texts) {
        return new NodePodProcesses(netops).inspect(podUids, texts);
    }

    @Override
    public List<TrackedConnection> connections() {
        return NodeConnections.of(netops);
    }

    @Override
    public Subscription watchRoutes(Consumer<Map<String, List<Integer>>> routes) {
        return NodeConnections.watchRoutes(netops, topology.controlPlane().name(), routes);
    }

    @Override
    public void allowEgress(List<Destination> allowed) {
        new NodeEgress(netops).allow(allowed);
    }

    @Override
    public List<RejectedConnection> rejectedEgress() {
        return new NodeEgress(netops).rejected();
    }

    @Override
    public void verifyIdentity() {
        var known = identity.orElseThrow(() -> new Problem(
                "the testbed " + name + " is incomplete: its creation was interrupted",
                "Recreate it with `./chaos up`."));
        known.requireSame(cluster(), machines.all(), topology);
        new VisiblePods(cluster(), podProcesses).require();
    }

    @Override
    public Set<Capability> capabilities() {
        return distribution.capabilities(substituteNodes);
    }

    @Override
    public void onClose(Runnable action) {
        closing.add(action);
    }

    @Override
    public void close() {
        try {
            for (var action = closing.poll(); action != null; action = closing.poll()) {
                action.run();
            }
        } finally {
            api.close();
            netops.close();
        }
    }
}
