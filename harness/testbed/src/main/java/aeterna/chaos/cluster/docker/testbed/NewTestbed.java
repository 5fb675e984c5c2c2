package aeterna.chaos.cluster.docker.testbed;

import aeterna.chaos.cluster.Testbed;
import aeterna.chaos.cluster.TestbedRequest;
import aeterna.chaos.cluster.docker.Addresses;
import aeterna.chaos.cluster.docker.DockerEngine;
import aeterna.chaos.cluster.docker.Identity;
import aeterna.chaos.cluster.docker.KindNodes;
import aeterna.chaos.cluster.docker.Labels;
import aeterna.chaos.cluster.docker.NodeContainer;
import aeterna.chaos.cluster.docker.SharedStorage;
import aeterna.chaos.cluster.docker.VerifiedNodes;
import aeterna.chaos.cluster.state.NodeStatus;
import aeterna.chaos.model.Problem;
import aeterna.chaos.model.Progress;
import aeterna.chaos.time.Timekeeper;
import com.github.dockerjava.api.exception.DockerException;
import com.github.dockerjava.api.model.Network;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.commons.lang3.exception.ExceptionUtils;
import org.testcontainers.utility.TestcontainersConfiguration;

/** Creates one testbed. A partly created testbed is removed on failure and on Ctrl-C. */
public final class NewTestbed {
    /** The timeout for a reused testbed's nodes to be Ready. */
    static final Duration WARM = Duration.ofSeconds(10);

    /** The timeout after a repair: a restarted node must first start its kubelet and pods. */
    static final Duration HEAL = Duration.ofSeconds(90);

    /** Usual times on two cores with images cached, for the progress display. */
    private static final Duration USUAL_SERVER = Duration.ofSeconds(15);

    /** A container is created in a second or two; what takes longer is stuck in the engine. */
    private static final Duration LAST_START = Duration.ofSeconds(10);

    private static final Duration SLOW = Duration.ofMinutes(2);

    /** Tried in order. Docker may give all of 172.28.0.0/16 to one network, but none of the other two ranges. */
    private static final List<String> SUBNETS = Stream.of("172.28.", "172.16.", "10.197.")
            .flatMap(range -> IntStream.range(0, 16).mapToObj(third -> range + third))
            .toList();

    /**
     * The inputs for a new testbed.
     *
     * @param labels the labels of its containers, which decide later reuse
     * @param newImage whether the node image has yet to pass a self-test on this machine
     * @param freeDisk measures Docker's disk, in bytes
     */
    record TestbedParts(
            DockerEngine engine,
            Distribution distribution,
            Blueprint.Materials materials,
            Map<String, String> labels,
            boolean newImage,
            KernelLimits kernelLimits,
            LongSupplier freeDisk,
            Path supportBundle) {}

    private final TestbedParts parts;
    private final DockerEngine engine;
    private final TestbedRequest request;
    private final Progress progress;
    private final Timekeeper time;
    private final Runnable remove;
    private final RegistryMirror registry;

    /** The pending container starts, except the control plane's, which keeps waiting for its API even after removal. */
    private final List<CompletableFuture<Void>> starts = new CopyOnWriteArrayList<>();

    NewTestbed(TestbedParts parts, TestbedRequest request, Progress progress, Timekeeper time, Runnable remove) {
        this.parts = parts;
        this.engine = parts.engine();
        this.request = request;
        this.progress = progress;
        this.time = time;
        this.remove = remove;
        this.registry = new RegistryMirror(engine, request.name(), time);
    }

    /**
     * @param blameNodes runs before a failure is thrown that the node image may have caused
     * @param find opens the new testbed once its API server responds
     */
    Testbed make(Runnable blameNodes, Supplier<Testbed> find) {
        requireContainerReuse();
        rejectNameConflicts();
        requirePrivateCgroups(engine.isPodman(), engine.cgroupVersion());
        var onInterrupt = new Thread(this::removeIncomplete, "remove-half-made-testbed");
        Runtime.getRuntime().addShutdownHook(onInterrupt);
        boolean made = false;
        var bundle = new SupportBundle();
        var advice = time.every(SLOW, SLOW, this::adviseOnDelay);
        try {
            start();
            try (var testbed = find.get()) {
                finish(testbed, bundle);
                markComplete(testbed);
            }
            var testbed = find.get();
            testbed.verifyIdentity();
            made = true;
            return testbed;
        } catch (Problem failed) {
            var outside = new FailureAttribution(parts.freeDisk(), this::requireRegistry).outsideNodes(failed);
            if (outside.isPresent() || starts.isEmpty()) {
                throw outside.orElse(failed);
            }
            blameNodes.run();
            throw withBundle(failed, bundle);
        } finally {
            advice.close();
            if (forget(onInterrupt) && !made) {
                removeIncomplete();
            }
        }
    }

    /** The timeouts allow for a very slow host, so a user whose nodes hang is told sooner what to do. */
    private void adviseOnDelay() {
        progress.report(
                "testbed " + request.name() + " is taking long to start. If the machine is busy, stop other programs."
                        + SupportBundle.alternativeTo(parts.materials().node()));
    }

    /** Its start is the first one. A registry that is still starting has not failed. */
    private void requireRegistry() {
        if (!starts.isEmpty() && starts.get(0).isDone()) {
            joinAll(List.of(starts.get(0)));
            registry.requireResponding();
        }
    }

    private Problem withBundle(Problem failed, SupportBundle bundle) {
        bundle.add("docker.txt", () -> engine.client().versionCmd().exec() + "\ncgroup v" + engine.cgroupVersion());
        bundle.add("containers.txt", () -> {
            var states = new StringBuilder();
            for (var container : engine.containers(request.name())) {
                var name = VerifiedNodes.ListedContainer.of(container).name();
                bundle.add(
                        "containers/" + name + ".log",
                        () -> engine.logTail(container.getId(), SupportBundle.LOG_LINES));
                states.append(name + ": " + container.getStatus() + "\n");
            }
            return states.toString();
        });
        return bundle.attachTo(failed, parts.materials().node(), parts.supportBundle());
    }

    private void markComplete(Testbed testbed) {
        var ids = new TreeMap<String, String>();
        var addresses = new TreeMap<String, String>();
        var nodes = new VerifiedNodes(engine, request.name(), request.topology(), Optional.empty());
        nodes.byName().forEach((node, container) -> {
            ids.put(node, container.getId());
            addresses.put(node, nodes.address(node, container));
        });
        engine.write(
                ids.get(request.topology().controlPlane().name()),
                Identity.FILE,
                new Identity(testbed.cluster().uid(), ids, addresses).text());
    }

    private void removeIncomplete() {
        var step = progress.begin("removing the incomplete testbed " + request.name(), Duration.ZERO);
        try {
            remove.run();
        } catch (Problem busy) {
            // A container may have joined the network meanwhile. A persistent error is thrown below.
        }
        // Containers that were being created meanwhile are removed once no creation is under way.
        time.eventually(LAST_START, () -> starts.stream().allMatch(CompletableFuture::isDone));
        try {
            remove.run();
            step.close();
        } catch (Problem stays) {
            step.failed("run `./chaos down` to remove the rest");
            throw stays;
        }
    }

    /** False if the JVM is already shutting down, in which case the hook removes the testbed. */
    private static boolean forget(Thread hook) {
        try {
            return Runtime.getRuntime().removeShutdownHook(hook);
        } catch (IllegalStateException ending) {
            return false;
        }
    }

    private static void requireContainerReuse() {
        if (!TestcontainersConfiguration.getInstance().environmentSupportsReuse()) {
            throw new Problem(
                    "Testcontainers would remove the testbed when this process exits",
                    "Set TESTCONTAINERS_REUSE_ENABLE=true in the environment, as ./chaos and mvn do.");
        }
    }

    /** Fails early: the nodes would exit at once, and the wait for them would time out. */
    public static void requirePrivateCgroups(boolean podman, String version) {
        if (podman && version.equals("1")) {
            throw new Problem(
                    "with cgroup v1, the Podman service does not give each container its own cgroup, which nodes"
                            + " require",
                    "Boot the host with cgroup v2 (systemd.unified_cgroup_hierarchy=1), or use Docker.");
        }
    }

    private void rejectNameConflicts() {
        var kinds = engine.labelled(KindNodes.CLUSTER, request.name());
        if (request.provider().equals(KindNodes.PROVIDER) && !kinds.isEmpty()) {
            throw new Problem(
                    "a kind cluster named " + request.name() + " already exists and was not created by this harness",
                    "Nothing was changed. Choose another name with --name, or delete that cluster if you no longer"
                            + " need it (kind delete cluster --name " + request.name() + ").");
        }
        var names = Stream.concat(
                request.topology().nodes().stream().map(node -> NodeContainer.name(request.name(), node.name())),
                Stream.of(registry.container()));
        names.forEach(name -> engine.named(name).ifPresent(foreign -> {
            throw new Problem(
                    "a container named " + name + " already exists and was not created by this harness (image "
                            + foreign.getImage() + ")",
                    "Remove it if you no longer need it (docker rm -f " + name
                            + "), or choose another name with --name.");
        }));
    }

    private void start() {
        parts.kernelLimits().require(parts.materials().node(), progress);
        var labels = parts.labels();
        var addresses = createNetwork(labels);
        var distribution = parts.distribution();
        var container = new NodeContainer(
                request, addresses, labels, distribution.apiPort(), new SharedStorage(engine, request.name()).create());
        var step = progress.begin("testbed " + request.name() + ": starting the control plane", USUAL_SERVER);
        try {
            // The registry answers within a second; the nodes need it only once pods are scheduled.
            starts.add(inParallel(() -> startRegistry(labels, addresses)));
            var nodes = distribution.starts(parts.materials(), container, progress).stream()
                    .map(NewTestbed::inParallel)
                    .toList();
            // A single task creates all nodes and ends if they are removed, so it is safe to wait for.
            starts.addAll(nodes.subList(nodes.size() == 1 ? 0 : 1, nodes.size()));
            joinAll(Stream.concat(nodes.stream(), starts.stream()).toList());
            step.close();
        } catch (RuntimeException failed) {
            step.failed("see below");
            throw withServerLog(failed);
        }
    }

    private void startRegistry(Map<String, String> labels, Addresses addresses) {
        var own = new HashMap<>(labels);
        own.put(Labels.ROLE, "registry");
        registry.start(own, parts.materials().registry(), addresses.registry());
        registry.fill(parts.materials().inCluster(), progress);
    }

    private static CompletableFuture<Void> inParallel(Runnable act) {
        return CompletableFuture.runAsync(act, command -> {
            var thread = new Thread(command, "start-container");
            thread.setDaemon(true);
            thread.start();
        });
    }

    /** Fails on the first error, because the control plane may keep waiting for minutes. */
    private static void joinAll(List<CompletableFuture<Void>> acts) {
        var failure = new CompletableFuture<Void>();
        var watched = acts.stream()
                .map(act -> act.whenComplete((nothing, failed) -> {
                    if (failed != null) {
                        failure.completeExceptionally(failed);
                    }
                }))
                .toArray(CompletableFuture<?>[]::new);
        try {
            CompletableFuture.anyOf(CompletableFuture.allOf(watched), failure).join();
        } catch (CompletionException failed) {
            throw failed.getCause() instanceof RuntimeException cause ? cause : failed;
        }
    }

    private Problem withServerLog(RuntimeException failed) {
        if (failed instanceof Problem problem) {
            return problem;
        }
        var server = request.topology().controlPlane().name();
        var log = engine.containers(request.name()).stream()
                .filter(container -> server.equals(container.getLabels().get(Labels.NODE)))
                .findFirst()
                .map(container -> logTailOf(container.getId()))
                .orElse("");
        var message = ExceptionUtils.getRootCauseMessage(failed).strip();
        var remedy = FreePorts.wasTaken(message)
                ? "Another program has just taken that port. Run the command again to use a different port."
                : "Run `./chaos doctor`. If it finds no problem, run the command again with --debug.";
        return new Problem("the testbed's containers did not start: " + message + log, remedy, failed);
    }

    /** Empty if the container is gone, so that the original failure is still reported. */
    private String logTailOf(String server) {
        try {
            return "; last lines of the control plane's log:\n" + engine.logTail(server, 15);
        } catch (Problem gone) {
            return "";
        }
    }

    private Addresses createNetwork(Map<String, String> labels) {
        RuntimeException last = null;
        // Podman may refuse a static address outside the dynamic range, and the nodes use static addresses.
        boolean apart = !engine.isPodman();
        for (String subnet : SUBNETS) {
            var addresses = new Addresses(subnet, engine.address());
            try {
                engine.client()
                        .createNetworkCmd()
                        .withName(request.name())
                        .withCheckDuplicate(true)
                        // The egress filter covers only IPv4, and a daemon can enable IPv6 by default.
                        .withEnableIpv6(false)
                        .withLabels(labels)
                        .withIpam(new Network.Ipam()
                                .withConfig(new Network.Ipam.Config()
                                        .withSubnet(addresses.cidr())
                                        .withIpRange(apart ? addresses.free() : null)
                                        .withGateway(addresses.gateway())))
                        .exec();
                return addresses;
            } catch (DockerException refused) {
                if (!String.valueOf(refused.getMessage()).contains("overlaps")) {
                    throw new Problem(
                            "Docker failed to create the network " + request.name() + ": "
                                    + String.valueOf(refused.getMessage()).strip(),
                            "If a network with that name already exists and was not created by this harness, remove it"
                                    + " or choose another name with --name.",
                            refused);
                }
                last = refused;
            }
        }
        throw new Problem(
                "no free subnet: 172.28.0.0/20, 172.16.0.0/20 and 10.197.0.0/20 overlap with networks on this host",
                "Remove unused Docker networks (docker network ls).",
                last);
    }

    private void finish(Testbed testbed, SupportBundle bundle) {
        try {
            new NewCluster(testbed, parts.materials(), progress, time).prepare(request, parts.newImage());
        } catch (Problem failed) {
            bundle.addCluster(testbed.cluster());
            throw failed;
        }
    }

    static boolean allReady(Testbed testbed, Duration timeout, Timekeeper time) {
        int all = testbed.topology().nodes().size();
        return time.eventually(
                timeout,
                () -> testbed.cluster().nodes().stream()
                                .filter(NodeStatus::ready)
                                .count()
                        == all);
    }
}
