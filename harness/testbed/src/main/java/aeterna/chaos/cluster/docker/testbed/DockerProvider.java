package aeterna.chaos.cluster.docker.testbed;

import aeterna.chaos.cluster.Cluster;
import aeterna.chaos.cluster.EffectiveNodeTimers;
import aeterna.chaos.cluster.Healing;
import aeterna.chaos.cluster.Provider;
import aeterna.chaos.cluster.Testbed;
import aeterna.chaos.cluster.TestbedRequest;
import aeterna.chaos.cluster.docker.DockerEngine;
import aeterna.chaos.cluster.docker.Identity;
import aeterna.chaos.cluster.docker.Labels;
import aeterna.chaos.cluster.docker.RequestLabel;
import aeterna.chaos.cluster.docker.SharedStorage;
import aeterna.chaos.cluster.docker.VerifiedNodes;
import aeterna.chaos.cluster.docker.node.ContainerResidue;
import aeterna.chaos.cluster.docker.node.DockerMachines;
import aeterna.chaos.cluster.docker.node.Netops;
import aeterna.chaos.cluster.docker.node.NodeDisks;
import aeterna.chaos.cluster.docker.node.NodePodProcesses;
import aeterna.chaos.cluster.docker.node.NodeProber;
import aeterna.chaos.cluster.docker.node.NodeStress;
import aeterna.chaos.cluster.docker.node.NodeTraffic;
import aeterna.chaos.cluster.docker.node.PodClocks;
import aeterna.chaos.cluster.docker.node.PodVolumes;
import aeterna.chaos.model.Node;
import aeterna.chaos.model.Problem;
import aeterna.chaos.model.Progress;
import aeterna.chaos.model.Topology;
import aeterna.chaos.model.testbed.Capability;
import aeterna.chaos.model.testbed.Machine;
import aeterna.chaos.time.Timekeeper;
import com.github.dockerjava.api.model.Container;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Provides testbeds whose nodes are Docker containers.
 *
 * <p>It finds its resources by label alone. A testbed therefore outlives the process that created it, and {@link #down} misses nothing
 * after a SIGKILL.
 */
public final class DockerProvider implements Provider {
    private static final Duration REFUSALS = Duration.ofSeconds(10);

    private final DockerEngine engine;
    private final List<Blueprint> blueprints;
    private final Function<String, Cluster> connect;
    private final Path state;
    private final Timekeeper time;

    /**
     * @param blueprints one for each distribution; the first applies to testbeds without a provider label
     * @param connect creates a connection from a kubeconfig's text
     * @param state the user's local directory for locks and kubeconfigs
     */
    public DockerProvider(List<Blueprint> blueprints, Function<String, Cluster> connect, Path state, Timekeeper time) {
        this.engine = DockerEngine.ofProcess();
        this.blueprints = List.copyOf(blueprints);
        this.connect = connect;
        this.state = state;
        this.time = time;
    }

    private Blueprint blueprint(String provider) {
        return blueprints.stream()
                .filter(blueprint -> blueprint.distribution().name().equals(provider))
                .findFirst()
                .orElseThrow(() -> new Problem(
                        "this version of the harness does not support the provider '" + provider + "'",
                        "Use the version that created the testbed, or remove the testbed with `./chaos down`."));
    }

    private String provider(Container node) {
        return node.getLabels()
                .getOrDefault(Labels.PROVIDER, blueprints.get(0).distribution().name());
    }

    @Override
    public Reservation reserve(String testbed, ReservedFor reservedFor) {
        return TestbedLock.take(state, testbed, reservedFor, time);
    }

    @Override
    public Optional<Testbed> find(String testbed) {
        return controlPlane(engine.containers(testbed)).map(server -> open(testbed, server));
    }

    private static Optional<Container> controlPlane(List<Container> containers) {
        return containers.stream()
                .filter(container -> container.getLabels().containsKey(Labels.NODE))
                .filter(container -> RequestLabel.topology(container.getLabels().get(Labels.TOPOLOGY))
                        .controlPlane()
                        .name()
                        .equals(container.getLabels().get(Labels.NODE)))
                .findFirst();
    }

    private Testbed open(String testbed, Container server) {
        var topology = RequestLabel.topology(server.getLabels().get(Labels.TOPOLOGY));
        var distribution = blueprint(provider(server)).distribution();
        var identity = Identity.read(engine, server.getId());
        var nodes = new VerifiedNodes(engine, testbed, topology, identity);
        var netops = netops(testbed, nodes);
        var host = engine.address().host();
        var apiAddress = host + ":" + topology.apiPort();
        var machines = new DockerMachines(engine, testbed, topology, nodes, netops);
        return new DockerTestbed(
                distribution.name(),
                testbed,
                identity,
                topology,
                host,
                BridgeAddress.of(server, testbed),
                server.getLabels().containsKey(Labels.RECIPE),
                distribution,
                new ApiAccess(() -> readKubeconfig(server, distribution, apiAddress), connect, kubeconfig(testbed)),
                machines,
                new NodePodProcesses(netops),
                new NodeTraffic(netops),
                new NodeProber(netops),
                new NodeStress(netops),
                new PodVolumes(netops),
                new NodeDisks(netops, machines, time),
                new ContainerResidue(engine, testbed, nodes, netops),
                netops,
                new RegistryMirror(engine, testbed, time),
                Optional.of(new DockerUserContainers(engine, testbed, server.getId(), blueprints.get(0))),
                new PodClocks(netops),
                new ConcurrentLinkedQueue<>());
    }

    /** @param address where this machine reaches the API, such as {@code 127.0.0.1:6443} */
    private String readKubeconfig(Container server, Distribution distribution, String address) {
        return engine.file(server.getId(), distribution.kubeconfig())
                .orElseThrow(() -> new Problem(
                        "the testbed's control plane has no " + distribution.kubeconfig()
                                + ": its API server never started",
                        "Recreate the testbed with `./chaos up`."))
                .replaceFirst("server: https://\\S+", "server: https://" + address);
    }

    private Netops netops(String testbed, VerifiedNodes nodes) {
        // All blueprints share the helper image.
        var any = blueprints.get(0);
        return new Netops(engine, testbed, nodes, any.netops(), any.helpers());
    }

    private Path kubeconfig(String testbed) {
        return state.resolve(testbed + ".kubeconfig");
    }

    @Override
    public TestbedRequest inherit(TestbedRequest request) {
        return controlPlane(engine.containers(request.name()))
                .flatMap(server -> RequestLabel.asked(server.getLabels()))
                .map(request::inheriting)
                .orElse(request);
    }

    @Override
    public Testbed up(TestbedRequest request, Progress progress) {
        return up(request, progress, why -> {});
    }

    @Override
    public Testbed up(TestbedRequest request, Progress progress, Consumer<String> beforeReplacing) {
        // A missing bind address must be reported before an old testbed is removed.
        engine.address().published();
        blueprint(request.provider()).helpers().run();
        var there = engine.containers(request.name());
        if (!there.isEmpty()) {
            var otherwise = whyNotReusable(request, there);
            if (otherwise.isEmpty()) {
                var warm = reuse(request, controlPlane(there).orElseThrow(), progress);
                if (warm.isPresent()) {
                    return warm.get();
                }
                otherwise = Optional.of("it did not become healthy again");
            }
            beforeReplacing.accept(otherwise.get());
            var step = progress.begin(
                    "removing the old testbed " + request.name() + ": " + otherwise.get(), Duration.ZERO);
            down(request.name());
            step.close();
        } else if (!engine.networks(request.name()).isEmpty()) {
            down(request.name());
        }
        var fallback = fallback(request, progress);
        return FreePorts.retrying(
                progress, () -> fallback.make((materials, blame) -> make(request, materials, blame, progress)));
    }

    private NodeFallback fallback(TestbedRequest request, Progress progress) {
        var blueprint = blueprint(request.provider());
        return new NodeFallback(
                blueprint, new NodeImageResults(state.resolve("self-tests"), blueprint.netops()), progress);
    }

    /**
     * What the testbed could do after {@link #up}.
     *
     * @param upstreamNode upstream's node image, if it is available and allowed
     */
    public Set<Capability> expectedCapabilities(TestbedRequest request, Supplier<Optional<String>> upstreamNode) {
        var there = engine.containers(request.name());
        boolean substituteNodes = controlPlane(there)
                .filter(server -> whyNotReusable(request, there).isEmpty())
                .map(server -> server.getLabels().containsKey(Labels.RECIPE))
                .orElseGet(() -> upstreamNode
                        .get()
                        .map(fallback(request, Progress.none())::skips)
                        .orElse(true));
        return blueprint(request.provider()).distribution().capabilities(substituteNodes);
    }

    private Optional<String> whyNotReusable(TestbedRequest request, List<Container> there) {
        var server = controlPlane(there);
        var other = server.map(this::provider).filter(made -> !made.equals(request.provider()));
        if (other.isPresent()) {
            return Optional.of("it was created by " + other.get());
        }
        var blueprint = blueprint(request.provider());
        var digest = RequestLabel.digest(request, blueprint.fingerprint());
        boolean same = there.stream()
                .filter(container -> container.getLabels().containsKey(Labels.NODE))
                .allMatch(container -> digest.equals(container.getLabels().get(Labels.REQUEST))
                        && DockerEngine.madeOf(blueprint.nodeImages(), container));
        if (!same) {
            return Optional.of(server.flatMap(node -> RequestLabel.asked(node.getLabels()))
                    .map(asked -> asked.timers().name())
                    .filter(timers -> !timers.equals(request.timers().name()))
                    .map(timers -> "it has " + timers + " node timers, not "
                            + request.timers().name() + " ones")
                    .orElse("it was created with a different topology, node timers or images"));
        }
        var nodes = there.stream()
                .map(container -> container.getLabels().get(Labels.NODE))
                .toList();
        for (Node node : request.topology().nodes()) {
            if (!nodes.contains(node.name())) {
                return Optional.of("it is incomplete, " + node.name() + " is missing");
            }
        }
        boolean serving = server.isPresent()
                && server.get().getState().equals("running")
                && there.stream()
                        .anyMatch(container -> container.getState().equals("running")
                                && "registry".equals(container.getLabels().get(Labels.ROLE)));
        if (!serving) {
            return Optional.of("its control plane or registry is not running");
        }
        boolean complete = engine.file(server.get().getId(), Identity.FILE).isPresent();
        return complete ? Optional.empty() : Optional.of("it is incomplete, its creation was interrupted");
    }

    /** Repairs the existing testbed; empty if it does not become healthy. */
    private Optional<Testbed> reuse(TestbedRequest request, Container server, Progress progress) {
        var testbed = open(request.name(), server);
        testbed.verifyIdentity();
        var broken = testbed.machines().all().stream()
                .filter(machine -> !machine.available())
                .map(Machine::node)
                .toList();
        if (!broken.isEmpty()) {
            var step = progress.begin(
                    "repairing nodes that an earlier run left broken: " + String.join(", ", broken), NewTestbed.HEAL);
            Healing.of(testbed.machines()).heal();
            step.close();
        }
        if (NewTestbed.allReady(testbed, broken.isEmpty() ? NewTestbed.WARM : NewTestbed.HEAL, time)) {
            new EffectiveNodeTimers(testbed.cluster()).note(request.timers());
            return Optional.of(testbed);
        }
        testbed.close();
        return Optional.empty();
    }

    private Testbed make(
            TestbedRequest request, Blueprint.Materials materials, Runnable blameNodes, Progress progress) {
        var blueprint = blueprint(request.provider());
        var digest = RequestLabel.digest(request, blueprint.fingerprint());
        var placed = new TestbedRequest(
                request.name(), onFreePorts(request.topology()), request.timers(), request.provider());
        var nodes = new VerifiedNodes(engine, request.name(), request.topology(), Optional.empty());
        try (var netops = netops(request.name(), nodes)) {
            var testbedParts = new NewTestbed.TestbedParts(
                    engine,
                    blueprint.distribution(),
                    materials,
                    RequestLabel.labels(placed, request, digest),
                    !fallback(request, progress)
                            .results()
                            .passed(materials.node().reference()),
                    new KernelLimits(netops::run),
                    () -> netops.run(Stream.of("machine"))
                            .get(0)
                            .get("disk_free")
                            .asLong(),
                    state.resolve(request.name() + "-support.zip"));
            return new NewTestbed(testbedParts, placed, progress, time, () -> down(request.name()))
                    .make(
                            blameNodes,
                            () -> find(request.name())
                                    .orElseThrow(
                                            () -> new Problem(
                                                    "the testbed " + request.name()
                                                            + " disappeared while it was being created",
                                                    "Check whether another program removes containers, then run the command again.")));
        }
    }

    private Topology onFreePorts(Topology topology) {
        return topology.onFreePorts(
                new FreePorts(engine.publishedPorts(), !engine.address().elsewhere())::has);
    }

    @Override
    public TestbedPreview prospect(TestbedRequest request) {
        var there = engine.containers(request.name());
        if (there.isEmpty()) {
            return new TestbedPreview(onFreePorts(request.topology()), false, "would be created");
        }
        return whyNotReusable(request, there)
                .map(why -> new TestbedPreview(request.topology(), true, "would be recreated because " + why))
                .orElseGet(() -> new TestbedPreview(
                        RequestLabel.topology(
                                controlPlane(there).orElseThrow().getLabels().get(Labels.TOPOLOGY)),
                        true,
                        "exists and would be reused"));
    }

    @Override
    public Optional<String> down(String testbed) {
        int containers = 0;
        Netops.thaw(engine, engine.containers(testbed));
        // Repeat until none is left: Docker may still be creating a container for a killed process.
        for (List<Container> left = engine.containers(testbed); !left.isEmpty(); left = engine.containers(testbed)) {
            var found = left;
            insist(time, () -> found.parallelStream().forEach(container -> engine.remove(container.getId())));
            containers += found.size();
        }
        insist(time, new SharedStorage(engine, testbed)::remove);
        var networks = engine.networks(testbed);
        networks.forEach(network -> DockerEngine.ask(
                "remove the network " + network.getName(),
                () -> engine.client().removeNetworkCmd(network.getId()).exec()));
        try {
            Files.deleteIfExists(kubeconfig(testbed));
        } catch (IOException stays) {
            throw new Problem(
                    "the kubeconfig of " + testbed + " could not be removed: " + stays.getMessage(),
                    "Remove it from " + state + ".",
                    stays);
        }
        return containers == 0 && networks.isEmpty()
                ? Optional.empty()
                : Optional.of(containers + " containers with their volumes, " + networks.size() + " network");
    }

    /** Retries a removal. Docker sometimes reports "directory not empty" while it is still releasing the files. */
    static void insist(Timekeeper time, Runnable removal) {
        var removed = time.eventually(REFUSALS, () -> {
            removal.run();
            return true;
        });
        if (!removed) {
            // One more attempt, to throw its error.
            removal.run();
        }
    }
}
