package aeterna.chaos.cluster.docker;

import aeterna.chaos.cluster.NodeStatus;
import aeterna.chaos.cluster.NodeTimersInForce;
import aeterna.chaos.cluster.PodStatus;
import aeterna.chaos.cluster.Testbed;
import aeterna.chaos.cluster.TestbedRequest;
import aeterna.chaos.model.Node;
import aeterna.chaos.model.Problem;
import aeterna.chaos.model.Progress;
import aeterna.chaos.time.Timekeeper;
import com.github.dockerjava.api.exception.DockerException;
import com.github.dockerjava.api.model.Network;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.commons.lang3.exception.ExceptionUtils;
import org.testcontainers.utility.TestcontainersConfiguration;

/** The making of one testbed from nothing; what fails half-way is removed again, also on Ctrl-C. */
final class NewTestbed {
    /** How long a warm testbed may take to show all its nodes Ready. */
    static final Duration WARM = Duration.ofSeconds(10);

    /** How long a healed one may: a node that was off starts its kubelet and its pods first. */
    static final Duration HEAL = Duration.ofSeconds(90);

    /** Usual times on two cores with images cached, for the progress display. */
    private static final Duration USUAL_SERVER = Duration.ofSeconds(15);

    private static final Duration USUAL_NODES = Duration.ofSeconds(10);
    private static final Duration USUAL_ADD_ONS = Duration.ofSeconds(20);

    /** A container is created in a second or two; what takes longer is stuck in the engine. */
    private static final Duration LAST_START = Duration.ofSeconds(10);

    /** Less than a minute is usual, and half of it on an idle machine; one slow processor for all nodes needs four. */
    private static final Duration NODES = Duration.ofMinutes(6);

    private static final Duration ADD_ONS = Duration.ofMinutes(6);

    /** Tried in turn: another network of the machine may have some of them. */
    private static final List<String> SUBNETS =
            IntStream.range(0, 16).mapToObj(third -> "172.28." + third).toList();

    /**
     * What every new testbed needs.
     *
     * @param digest of what was asked for, by which it is found again
     */
    record TestbedParts(
            DockerEngine engine,
            Distribution distribution,
            Blueprint.Materials materials,
            String digest,
            KernelLimits kernelLimits) {}

    private final TestbedParts testbedParts;
    private final TestbedRequest request;
    private final Progress progress;
    private final Timekeeper time;
    private final Runnable remove;

    /** All but the control plane's, which goes on waiting for its API when its container is gone. */
    private final List<CompletableFuture<Void>> starts = new CopyOnWriteArrayList<>();

    NewTestbed(TestbedParts testbedParts, TestbedRequest request, Progress progress, Timekeeper time, Runnable remove) {
        this.testbedParts = testbedParts;
        this.request = request;
        this.progress = progress;
        this.time = time;
        this.remove = remove;
    }

    /**
     * Makes it.
     *
     * @param find finds what was made, once the API serves
     */
    Testbed make(Supplier<Testbed> find) {
        refuseIfContainersWouldNotStay();
        refuseForeign();
        demandOwnGroups(testbedParts.engine().isPodman(), testbedParts.engine().groupsVersion());
        var onInterrupt = new Thread(this::removeHalfMade, "remove-half-made-testbed");
        Runtime.getRuntime().addShutdownHook(onInterrupt);
        boolean made = false;
        try {
            start();
            try (var testbed = find.get()) {
                finish(testbed);
                markComplete(testbed);
            }
            var testbed = find.get();
            testbed.demandOurs();
            made = true;
            return testbed;
        } finally {
            if (forget(onInterrupt) && !made) {
                removeHalfMade();
            }
        }
    }

    private void markComplete(Testbed testbed) {
        var ids = new TreeMap<String, String>();
        var addresses = new TreeMap<String, String>();
        var nodes = new VerifiedNodes(testbedParts.engine(), request.name(), request.topology(), Optional.empty());
        nodes.byName().forEach((node, container) -> {
            ids.put(node, container.getId());
            addresses.put(node, nodes.address(node, container));
        });
        testbedParts
                .engine()
                .write(
                        ids.get(request.topology().controlPlane().name()),
                        Identity.FILE,
                        new Identity(testbed.cluster().uid(), ids, addresses).text());
    }

    private void removeHalfMade() {
        var step = progress.begin("removing the incomplete testbed " + request.name(), Duration.ZERO);
        try {
            remove.run();
        } catch (Problem busy) {
            // A container that came meanwhile is in its network; a lasting cause shows below.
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

    /** False when the process is ending already: then the hook removes. */
    private static boolean forget(Thread hook) {
        try {
            return Runtime.getRuntime().removeShutdownHook(hook);
        } catch (IllegalStateException ending) {
            return false;
        }
    }

    private static void refuseIfContainersWouldNotStay() {
        if (!TestcontainersConfiguration.getInstance().environmentSupportsReuse()) {
            throw new Problem(
                    "Testcontainers would remove the testbed when this process exits",
                    "Set TESTCONTAINERS_REUSE_ENABLE=true in the environment, as ./chaos and mvn do.");
        }
    }

    /** Nodes would end at once, and their start be waited for in vain. */
    static void demandOwnGroups(boolean podman, String version) {
        if (podman && version.equals("1")) {
            throw new Problem(
                    "with cgroup v1, the Podman service does not give each container its own cgroup, which nodes"
                            + " require",
                    "Boot the host with cgroup v2 (systemd.unified_cgroup_hierarchy=1), or use Docker.");
        }
    }

    private void refuseForeign() {
        var kinds = testbedParts.engine().labelled(KindNodes.CLUSTER, request.name());
        if (request.provider().equals(KindNodes.PROVIDER) && !kinds.isEmpty()) {
            throw new Problem(
                    "a kind cluster named " + request.name() + " already exists and was not created by this harness",
                    "Nothing was changed. Choose another name with --name, or delete that cluster if you no longer"
                            + " need it (kind delete cluster --name " + request.name() + ").");
        }
        var names = Stream.concat(
                request.topology().nodes().stream().map(node -> NodeContainer.name(request.name(), node.name())),
                Stream.of(RegistryMirror.containerName(request.name())));
        names.forEach(name -> testbedParts.engine().named(name).ifPresent(foreign -> {
            throw new Problem(
                    "a container named " + name + " already exists and was not created by this harness (image "
                            + foreign.getImage() + ")",
                    "Remove it if you no longer need it (docker rm -f " + name
                            + "), or choose another name with --name.");
        }));
    }

    private void start() {
        testbedParts.kernelLimits().demand(testbedParts.materials().node(), progress);
        var labels = RequestLabel.labels(request, testbedParts.digest());
        var addresses = createNetwork(labels);
        var distribution = testbedParts.distribution();
        var container = new NodeContainer(request, addresses, labels, distribution.apiPort());
        var step = progress.begin("testbed " + request.name() + ": starting the control plane", USUAL_SERVER);
        try {
            // The registry answers within a second; the nodes need it only once pods are scheduled.
            starts.add(inParallel(() -> startRegistry(labels, addresses)));
            var nodes = distribution.starts(testbedParts.materials(), container, progress).stream()
                    .map(NewTestbed::inParallel)
                    .toList();
            // A single act makes all nodes, and ends when they are gone.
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
        var mirror = new RegistryMirror(testbedParts.engine(), request.name(), time);
        mirror.start(own, testbedParts.materials().registry(), request.name(), addresses.registry());
        mirror.fill(testbedParts.materials().inCluster(), progress);
    }

    private static CompletableFuture<Void> inParallel(Runnable act) {
        return CompletableFuture.runAsync(act, command -> {
            var thread = new Thread(command, "start-container");
            thread.setDaemon(true);
            thread.start();
        });
    }

    /** Ends with the first failure: the control plane may be waiting for minutes yet. */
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
        var log = testbedParts.engine().containers(request.name()).stream()
                .filter(container -> server.equals(container.getLabels().get(Labels.NODE)))
                .findFirst()
                .map(container -> lastWords(container.getId()))
                .orElse("");
        var message = ExceptionUtils.getRootCauseMessage(failed).strip();
        var remedy = message.contains("no space left")
                ? "Free some disk space (see docker system df) and run the command again."
                : FreePorts.wasTaken(message)
                        ? "Another program has just taken that port. Run the command again to use a different port."
                        : "Run `./chaos doctor`. If it finds no problem, run the command again with --debug.";
        return new Problem("the testbed's containers did not start: " + message + log, remedy, failed);
    }

    /** Empty for a container that is gone by now: what failed is told all the same. */
    private String lastWords(String server) {
        try {
            return "; last lines of the control plane's log:\n"
                    + testbedParts.engine().logTail(server, 15);
        } catch (Problem gone) {
            return "";
        }
    }

    private Addresses createNetwork(Map<String, String> labels) {
        RuntimeException last = null;
        // Podman may refuse an address that a container asks for unless it is among those, and all of our own nodes ask
        // for one.
        boolean apart = !testbedParts.engine().isPodman();
        for (String subnet : SUBNETS) {
            var addresses = new Addresses(subnet, testbedParts.engine().address());
            try {
                testbedParts
                        .engine()
                        .client()
                        .createNetworkCmd()
                        .withName(request.name())
                        .withCheckDuplicate(true)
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
                "no free subnet: " + SUBNETS.get(0) + ".0/24 to " + SUBNETS.get(SUBNETS.size() - 1)
                        + ".0/24 all overlap with networks on this host",
                "Remove unused Docker networks (docker network ls).",
                last);
    }

    private void finish(Testbed testbed) {
        int all = request.topology().nodes().size();
        var step = progress.begin("testbed " + request.name() + ": nodes Ready", USUAL_NODES);
        testbedParts.materials().addOns().forEach(testbed.cluster()::apply);
        new NodeTimersInForce(testbed.cluster()).note(request.timers());
        var nodes = time.eventually(NODES, () -> {
            var now = testbed.cluster().nodes();
            var ready = now.stream().filter(NodeStatus::ready).count();
            step.at(ready, all, "");
            return ready == all;
        });
        if (!nodes) {
            step.failed("not all Ready within " + NODES.toSeconds() + " s");
            throw notReady(testbed);
        }
        step.close();
        awaitAddOns(testbed);
    }

    private Problem notReady(Testbed testbed) {
        var ready = testbed.cluster().nodes().stream()
                .filter(NodeStatus::ready)
                .map(NodeStatus::name)
                .toList();
        var missing = request.topology().nodes().stream()
                .map(Node::name)
                .filter(node -> !ready.contains(node))
                .toList();
        return new Problem(
                "nodes not Ready within " + NODES.toSeconds() + " s: " + String.join(", ", missing)
                        + "; last lines of the log of " + missing.get(0) + ":\n"
                        + testbedParts.engine().logTail(NodeContainer.name(request.name(), missing.get(0)), 15),
                "If memory or CPU is low, stop other programs. Then run `./chaos up` again.");
    }

    private void awaitAddOns(Testbed testbed) {
        var step = progress.begin("testbed " + request.name() + ": DNS, metrics, storage", USUAL_ADD_ONS);
        var running = time.eventually(ADD_ONS, () -> {
            var pods = testbed.cluster().pods();
            step.at(pods.stream().filter(PodStatus::ready).count(), pods.size(), "");
            return !pods.isEmpty()
                    && pods.stream().allMatch(PodStatus::ready)
                    && testbed.cluster().unavailableApis().isEmpty();
        });
        if (!running) {
            var waiting = new ArrayList<>(testbed.cluster().pods().stream()
                    .filter(pod -> !pod.ready())
                    .map(pod -> pod.name() + " ("
                            + (pod.trouble().isEmpty() ? pod.phase() : pod.trouble())
                            + (pod.node().isEmpty() ? "" : " on " + pod.node()) + ")")
                    .toList());
            waiting.addAll(testbed.cluster().unavailableApis());
            step.failed("not Ready within " + ADD_ONS.toSeconds() + " s");
            throw new Problem(
                    "add-ons not Ready within " + ADD_ONS.toSeconds() + " s: " + String.join(", ", waiting),
                    "The usual cause is an image that cannot be pulled. Run `./chaos images` to build missing images.");
        }
        step.close();
    }

    static boolean allReady(Testbed testbed, Duration patience, Timekeeper time) {
        int all = testbed.topology().nodes().size();
        return time.eventually(
                patience,
                () -> testbed.cluster().nodes().stream()
                                .filter(NodeStatus::ready)
                                .count()
                        == all);
    }
}
