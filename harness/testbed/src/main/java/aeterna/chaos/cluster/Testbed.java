package aeterna.chaos.cluster;

import aeterna.chaos.cluster.state.PodStatus;
import aeterna.chaos.cluster.state.Subscription;
import aeterna.chaos.model.Problem;
import aeterna.chaos.model.Progress;
import aeterna.chaos.model.Topology;
import aeterna.chaos.model.testbed.Capability;
import aeterna.chaos.model.testbed.Image;
import aeterna.chaos.time.Clock;
import aeterna.chaos.time.Timekeeper;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;

/**
 * A cluster under test: its Kubernetes API and any node-level controls. An unsupported control throws a {@link Problem} that names it.
 * Closing a testbed closes only its connections.
 */
public interface Testbed extends AutoCloseable {
    /** The testbed's name, unique on this machine. */
    String name();

    String provider();

    /** The provider's name in expectations. It also identifies the node image if that affects the results. */
    default String variant() {
        return provider();
    }

    /** Whether its nodes run this project's own node image in place of upstream's. */
    default boolean substituteNodes() {
        return false;
    }

    Topology topology();

    Cluster cluster();

    /** Whether the harness created it. Only then may the harness delete its namespaces, or replace or remove it. */
    boolean disposable();

    /**
     * Call this before deleting anything.
     *
     * @throws Problem unless it is {@link #disposable}
     */
    default void requireDisposable() {
        if (!disposable()) {
            throw new Problem(
                    "the testbed " + name() + " (" + provider()
                            + ") is an existing cluster, so the harness does not delete its resources",
                    "Delete the conflicting resources yourself, or use a testbed created by `./chaos up`.");
        }
    }

    /** The machine on which its ports are published. */
    default String host() {
        return "127.0.0.1";
    }

    /**
     * The host and port at which local clients reach a node port, such as {@code 127.0.0.1:30080}.
     *
     * @throws Problem when that port cannot be reached from here
     */
    default String address(int nodePort) {
        return topology().ports().stream()
                .filter(port -> port.containerPort() == nodePort)
                .findFirst()
                .map(port -> host() + ":" + port.hostPort())
                .orElseThrow(() -> new Problem(
                        "the testbed " + name() + " does not publish node port " + nodePort,
                        "Recreate it with `./chaos up`."));
    }

    /** Whether it supports any control over its nodes. */
    default boolean hasMachines() {
        return !Collections.disjoint(
                capabilities(),
                Set.of(Capability.MACHINE_POWER, Capability.MACHINE_FREEZE, Capability.MACHINE_NETWORK));
    }

    /** Node power and network control; refused unless it {@link #hasMachines}. */
    default Machines machines() {
        throw unsupported("node power control");
    }

    /** The changes that faults left on its nodes; refused unless it {@link #hasMachines}. */
    default NodeResidue nodeResidue() {
        throw unsupported("node inspection");
    }

    /** Node-level access to pod processes; refused without {@link Capability#POD_PROCESSES}. */
    default PodProcesses podProcesses() {
        throw unsupported("access to pod processes");
    }

    /** The wall clocks of pods; refused without {@link Capability#POD_PROCESSES}. */
    default Clocks clocks() {
        throw unsupported("access to the clocks of pods");
    }

    /** Sends SIGKILL to all processes of a pod and deletes it; refused without {@link Capability#POD_KILL}. */
    default void killPod(PodStatus victim, Timekeeper time) throws InterruptedException {
        podProcesses().kill(victim.node(), victim.uid());
        cluster().deletePod(victim.namespace(), victim.name(), victim.uid(), Optional.of(Duration.ZERO));
    }

    /** Network fault injection; refused without {@link Capability#TRAFFIC}, or {@link Capability#POD_NETWORK} for single pods. */
    default Traffic traffic() {
        throw unsupported("network fault injection");
    }

    /**
     * Connection tests from inside nodes and pods; refused without {@link Capability#TRAFFIC}, or {@link Capability#POD_NETWORK} for single
     * pods.
     */
    default Prober prober() {
        throw unsupported("connection checks from nodes");
    }

    /** Supplies a prober that runs in the harness's client pods, for testbeds without node access. */
    default void useProber(Prober prober) {
        // With node access, connections are tested from the nodes.
    }

    /**
     * Tests the injection mechanism on the harness's client pods before it targets the user's pods. Only existing clusters need this.
     *
     * @param faults the fault names, such as {@code isolate-pod[web]}
     * @throws Problem if the test fails
     */
    default void selfTestFaults(List<String> faults, Progress progress, Timekeeper time) throws InterruptedException {
        // A disposable testbed needs no self-test: each fault has a witness.
    }

    /** CPU and memory stress; refused without {@link Capability#STRAIN}. */
    default Strain strain() {
        throw unsupported("node resource stress");
    }

    /** Measures how long its pods and node daemons wait for a CPU, until closed. Reports nothing without node access. */
    default Subscription watchCpuWaits(Clock clock, CpuWaitListener listener) {
        return () -> {};
    }

    /** The IPv4 connections that its nodes track; none without node access. */
    default List<TrackedConnection> connections() {
        return List.of();
    }

    /**
     * Reports the source ports of the clients' new connections by the address of the pod that got them, until closed. Reports nothing
     * without node access.
     */
    default Subscription watchRoutes(Consumer<Map<String, List<Integer>>> routes) {
        return () -> {};
    }

    /** The TCP connections of the pods on these nodes; none without node access. */
    default List<PodSocket> sockets(Collection<String> nodes) {
        return List.of();
    }

    /**
     * The running containers of these pods; none without node access.
     *
     * @param texts what to look for in their recently changed files
     */
    default List<InspectedContainer> inspect(Collection<String> podUids, Collection<String> texts) {
        return List.of();
    }

    /** Lets its pods connect to these outside destinations and no others, and forgets the earlier {@link #rejectedEgress rejections}. */
    default void allowEgress(List<Destination> allowed) {
        // The harness does not change the network of an existing cluster.
    }

    /** The outside connections that it has rejected since {@link #allowEgress}. */
    default List<RejectedConnection> rejectedEgress() {
        return List.of();
    }

    /** The volumes of its pods; refused without {@link Capability#VOLUMES}. */
    default Volumes volumes() {
        throw unsupported("access to pod volumes");
    }

    /** Power cuts and stalls of its volumes; refused without {@link Capability#VOLUMES}. */
    default Disks disks() {
        throw unsupported("power cuts and stalls of volumes");
    }

    /** Runs the user's images where no fault hits them; empty if it cannot. */
    default Optional<UserContainers> userContainers() {
        return Optional.empty();
    }

    private Problem unsupported(String feature) {
        return new Problem(
                "the testbed " + name() + " (" + provider() + ") does not support " + feature,
                "Use a provider that supports it, such as k3s.");
    }

    /**
     * Makes local images available for the nodes to pull.
     *
     * @return those that Docker could not supply, which the nodes pull from their own registries
     */
    default Collection<Image> provide(Collection<Image> images, Progress progress) {
        return List.of();
    }

    /** The build behind the image id that a node reports. It is that id itself for an image that was not {@linkplain #provide provided}. */
    default String buildOf(String imageId) {
        return imageId;
    }

    /**
     * Verifies that the nodes and the API server belong to this testbed. Call it before any change.
     *
     * @throws Problem describing the mismatch
     */
    void verifyIdentity();

    Set<Capability> capabilities();

    /** A kubeconfig that works from this host. */
    Path kubeconfig();

    /** Runs an action when this testbed is closed, to end the connections that clients keep between experiments. */
    default void onClose(Runnable action) {
        // Only the clients of a testbed in containers connect from this process.
    }

    @Override
    void close();
}
