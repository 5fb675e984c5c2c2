package aeterna.chaos.cluster;

import aeterna.chaos.model.Capability;
import aeterna.chaos.model.Image;
import aeterna.chaos.model.Problem;
import aeterna.chaos.model.Progress;
import aeterna.chaos.model.Topology;
import aeterna.chaos.time.Clock;
import aeterna.chaos.time.Timekeeper;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * A cluster we may break: its Kubernetes API, and as much power over its machines as it gives. A power that it lacks is refused by a
 * {@link Problem} that names it. Closing it closes the connections, never the cluster.
 */
public interface Testbed extends AutoCloseable {
    /** The testbed's name, unique on this machine. */
    String name();

    /** Which provider made it. */
    String provider();

    /** The provider, or more narrowly what expectations call it when its nodes decide what can be shown. */
    default String variant() {
        return provider();
    }

    /** Whether its nodes run this project's own node image in place of upstream's. */
    default boolean substituteNodes() {
        return false;
    }

    /** Its zones and nodes. */
    Topology topology();

    /** Its Kubernetes API. */
    Cluster cluster();

    /**
     * Whether it is the harness's own, made by it and for it alone: only then may its namespaces be deleted, and itself be replaced
     * or removed.
     */
    boolean disposable();

    /**
     * To be asked before anything of it is deleted.
     *
     * @throws Problem unless it is {@link #disposable}
     */
    default void demandDisposable() {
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
     * Where clients on this machine reach a port of its nodes: host and port, such as {@code 127.0.0.1:30080}.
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

    /** Whether it gives power over its machines of any kind. */
    default boolean hasMachines() {
        return !Collections.disjoint(
                capabilities(),
                Set.of(Capability.MACHINE_POWER, Capability.MACHINE_FREEZE, Capability.MACHINE_NETWORK));
    }

    /** Power over its machines; refused unless it {@link #hasMachines}. */
    default Machines machines() {
        throw lacks("node power control");
    }

    /** What faults left in its nodes; refused unless it {@link #hasMachines}. */
    default NodeResidue nodeResidue() {
        throw lacks("node inspection");
    }

    /** The processes of its pods, from their machines' side; refused without {@link Capability#POD_PROCESSES}. */
    default PodProcesses podProcesses() {
        throw lacks("access to pod processes");
    }

    /**
     * Kills all processes of a pod at once, with no hook and no goodbye, and removes it; refused without {@link Capability#POD_KILL}.
     *
     * @param time what it waits by, where killing takes its time
     */
    default void killPod(PodStatus victim, Timekeeper time) throws InterruptedException {
        podProcesses().kill(victim.node(), victim.uid());
        cluster().deletePod(victim.namespace(), victim.name(), victim.uid(), Optional.of(Duration.ZERO));
    }

    /**
     * What becomes of packets between its machines and pods; refused without {@link Capability#TRAFFIC}, or
     * {@link Capability#POD_NETWORK} for single pods.
     */
    default Traffic traffic() {
        throw lacks("network fault injection");
    }

    /**
     * Connections tried from inside its machines and pods; refused without {@link Capability#TRAFFIC}, or
     * {@link Capability#POD_NETWORK} for single pods.
     */
    default Prober prober() {
        throw lacks("connection checks from nodes");
    }

    /**
     * Has connections tried from pods of the harness's own, where its machines are out of reach.
     *
     * @param inside tries them
     */
    default void tryFrom(Prober inside) {
        // Its machines are the better place.
    }

    /**
     * Has it show on the harness's own pods that it can do what those losses take, before any of them hits a pod of others. Where its
     * machines are in reach there is nothing to show.
     *
     * @param losses their names, such as {@code isolate-pod[web]}
     * @throws Problem with what was seen instead
     */
    default void tryOut(List<String> losses, Progress progress, Timekeeper time) throws InterruptedException {
        // It is the harness's own, and each fault has its witness.
    }

    /** What its machines use; refused without {@link Capability#STRAIN}. */
    default Strain strain() {
        throw lacks("node resource stress");
    }

    /** Measures how long its pods and node daemons wait for a CPU, until closed. Reports nothing if its machines are out of reach. */
    default Subscription watchCpuWaits(Clock clock, CpuWaitListener listener) {
        return () -> {};
    }

    /** The volumes of its pods; refused without {@link Capability#VOLUMES}. */
    default Volumes volumes() {
        throw lacks("access to pod volumes");
    }

    /** Power cuts and stalls of its volumes; refused without {@link Capability#VOLUMES}. */
    default Disks disks() {
        throw lacks("power cuts and stalls of volumes");
    }

    /** Runs the user's images where no fault hits them; empty if it cannot. */
    default Optional<UserContainers> userContainers() {
        return Optional.empty();
    }

    private Problem lacks(String power) {
        return new Problem(
                "the testbed " + name() + " (" + provider() + ") does not support " + power,
                "Use a provider that supports it, such as k3s.");
    }

    /** Lets its nodes pull those images, which are in the local engine. */
    default void provide(Collection<Image> images, Progress progress) {
        // Where nodes pull everything upstream there is nothing to do.
    }

    /**
     * Refuses unless machines and cluster are the very ones that the harness made, and belong together: before anything is touched.
     *
     * @throws Problem saying what does not agree
     */
    void demandOurs();

    /** What can be done to it. */
    Set<Capability> capabilities();

    /** A file with which kubectl reaches it from this machine. */
    Path kubeconfig();

    @Override
    void close();
}
