package aeterna.chaos.cluster.existing;

import aeterna.chaos.cluster.Cluster;
import aeterna.chaos.cluster.Prober;
import aeterna.chaos.cluster.Testbed;
import aeterna.chaos.cluster.Traffic;
import aeterna.chaos.cluster.existing.Scope.Removal;
import aeterna.chaos.cluster.state.PodStatus;
import aeterna.chaos.model.Node;
import aeterna.chaos.model.Problem;
import aeterna.chaos.model.Progress;
import aeterna.chaos.model.Topology;
import aeterna.chaos.model.testbed.Capability;
import aeterna.chaos.time.Timekeeper;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** An existing cluster as a testbed, without node-level controls. */
public final class ExistingTestbed implements Testbed {
    public static final String PROVIDER = "existing";

    /** A placeholder. The real control plane may have any number of nodes or be hidden, and is never a target. */
    private static final Node CONTROL_PLANE =
            new Node("(control plane)", Node.NodeRole.CONTROL_PLANE, Map.of(), List.of());

    /** The capability that each Chaos Mesh kind provides. */
    private static final Map<String, Capability> BY_CHAOS_MESH =
            Map.of(ChaosMesh.KILLS, Capability.POD_KILL, ChaosMesh.NETWORK, Capability.POD_NETWORK);

    private final ExistingClusterApi api;
    private final Timekeeper clock;
    private final TargetPolicy rules;
    private final GuardedCluster guarded;
    private final Topology topology;
    private final String uid;
    private final Set<Capability> capabilities;
    private volatile Optional<Prober> inside = Optional.empty();

    /** @param namespace the only namespace whose pods may be targeted */
    ExistingTestbed(ExistingClusterApi api, String namespace, Timekeeper clock) {
        this.api = api;
        this.clock = clock;
        rules = new TargetPolicy(api, namespace);
        guarded = new GuardedCluster(api, namespace);
        uid = guarded.uid();
        var mesh = new ChaosMesh(api);
        var installed = mesh.installed();
        capabilities = Stream.of(Removal.KILL_ABRUPTLY, Removal.ISOLATE)
                .filter(removal -> installed && mesh.usable(removal, namespace))
                .map(removal -> BY_CHAOS_MESH.get(removal.kind()))
                .collect(Collectors.toUnmodifiableSet());
        topology = new Topology(
                api.context(),
                0,
                Stream.concat(
                                Stream.of(CONTROL_PLANE),
                                guarded.nodes().stream()
                                        .map(node ->
                                                new Node(node.name(), Node.NodeRole.WORKER, node.labels(), List.of())))
                        .toList(),
                List.of());
    }

    /** The kubeconfig context. */
    @Override
    public String name() {
        return api.context();
    }

    @Override
    public String provider() {
        return PROVIDER;
    }

    @Override
    public Topology topology() {
        return topology;
    }

    @Override
    public Cluster cluster() {
        return guarded;
    }

    /** The clients run inside the cluster, so no port is published. */
    @Override
    public String address(int nodePort) {
        throw new Problem(
                "the cluster of the context " + name() + " publishes no port on this host",
                "Send requests from pods inside the cluster.");
    }

    @Override
    public boolean disposable() {
        return false;
    }

    /** Verifies that the context still points to the same cluster, and that the namespace still allows faults. */
    @Override
    public void verifyIdentity() {
        var now = guarded.uid();
        if (!now.equals(uid)) {
            throw new Problem(
                    "the context " + api.context() + " now points to a different cluster (" + now + ", not " + uid
                            + ")",
                    "Nothing was changed in that cluster. If it is the intended cluster, run the command again.");
        }
        rules.requireAllowed();
    }

    @Override
    public Set<Capability> capabilities() {
        return capabilities;
    }

    @Override
    public void killPod(PodStatus victim, Timekeeper time) throws InterruptedException {
        guarded.killPod(victim, time);
    }

    @Override
    public Traffic traffic() {
        return new MeshTraffic(api, guarded, rules, clock);
    }

    @Override
    public void useProber(Prober probes) {
        inside = Optional.of(probes);
    }

    @Override
    public Prober prober() {
        return inside.orElseThrow(() -> new Problem(
                "no clients are running in the cluster of the context " + name(),
                "Run the experiment with the stack's clients: .under(stack.clients())."));
    }

    /** Only faults that use Chaos Mesh need the self-test. */
    @Override
    public void selfTestFaults(List<String> losses, Progress progress, Timekeeper time) throws InterruptedException {
        var removals = losses.isEmpty() ? Set.<Removal>of() : Removal.of(losses);
        if (removals.stream().noneMatch(Removal::byChaosMesh)) {
            return;
        }
        try (var step = progress.begin("testing Chaos Mesh on a test pod", ChaosMeshSelfTest.USUALLY)) {
            try {
                new ChaosMeshSelfTest(api, prober(), time).carryOut(removals);
            } catch (Problem failed) {
                step.failed("see below");
                throw new Problem(
                        "no fault is injected in the cluster of the context " + name()
                                + ", because Chaos Mesh failed its self-test:\n  " + failed.getMessage(),
                        failed.remedy(),
                        failed);
            }
        }
    }

    @Override
    public Path kubeconfig() {
        return api.kubeconfig();
    }

    @Override
    public void close() {
        guarded.close();
    }
}
