package aeterna.chaos.cluster.kind;

import aeterna.chaos.cluster.TestbedRequest;
import aeterna.chaos.cluster.docker.CpuShares;
import aeterna.chaos.cluster.docker.KindNodes;
import aeterna.chaos.cluster.docker.NodeContainer;
import aeterna.chaos.cluster.docker.testbed.Blueprint;
import aeterna.chaos.cluster.docker.testbed.Distribution;
import aeterna.chaos.model.Node;
import aeterna.chaos.model.Problem;
import aeterna.chaos.model.Progress;
import aeterna.chaos.model.testbed.Image;
import aeterna.chaos.process.Invocation;
import aeterna.chaos.process.Programs;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;

/**
 * Delegates node creation to kind, with {@code kindest/node} or a compatible substitute image.
 *
 * @param program finds or builds kind; called only when a testbed is created
 * @param state the user's local state directory
 */
public record Kind(Programs programs, Function<Progress, Path> program, Path state) implements Distribution {
    /** Seven nodes take about a minute on two busy cores, plus the time to unpack the image on first use. */
    private static final Duration CREATION = Duration.ofMinutes(8);

    private static final Duration ANSWER = Duration.ofSeconds(30);

    @Override
    public String name() {
        return KindNodes.PROVIDER;
    }

    @Override
    public int apiPort() {
        return 6443;
    }

    @Override
    public String kubeconfig() {
        return "/etc/kubernetes/admin.conf";
    }

    @Override
    public List<Runnable> starts(Blueprint.Materials materials, NodeContainer container, Progress progress) {
        var settings = new KindSettings(
                        container.request(),
                        materials,
                        container.addresses(),
                        container.sharedStorage().directory())
                .text();
        return List.of(() -> {
            create(container, settings, progress);
            installNetops(container.request(), materials.netops());
            if (materials.node().flavour() == Image.Flavour.REAL) {
                removeProvisioner(container.request());
            }
        });
    }

    private void create(NodeContainer container, String settings, Progress progress) {
        var testbed = container.request().name();
        var kind = program.apply(progress);
        try {
            Files.createDirectories(state);
            // This process holds the testbed's lock, so it can overwrite a killed process's file.
            var file = state.resolve(testbed + ".kind.json");
            try {
                Files.writeString(file, settings);
                create(testbed, kind, file, progress);
            } finally {
                Files.deleteIfExists(file);
            }
        } catch (IOException unwritable) {
            throw new Problem(
                    "the kind configuration cannot be written to " + state + ": " + unwritable.getMessage(),
                    "Check that the directory is writable and the disk is not full.",
                    unwritable);
        }
        complete(
                testbed,
                container.request().topology().nodes(),
                container.addresses().registry());
    }

    private void create(String testbed, Path kind, Path settings, Progress progress) {
        var command = Invocation.of(
                        kind.toString(),
                        "create",
                        "cluster",
                        "--name=" + testbed,
                        "--config=" + settings,
                        // Leaves the user's kubeconfig untouched.
                        "--kubeconfig=" + state.resolve(testbed + ".kubeconfig"),
                        // The harness collects diagnostics from failed nodes before it removes them.
                        "--retain")
                .with("KIND_EXPERIMENTAL_PROVIDER", "docker")
                // The labels of this dedicated network identify the nodes as the harness's.
                .with("KIND_EXPERIMENTAL_DOCKER_NETWORK", testbed)
                .atMost(CREATION);
        var said = new ArrayList<String>();
        int exitCode;
        try (var steps = new KindSteps(progress)) {
            exitCode = programs.run(command, line -> {
                said.add(line);
                steps.hear(line);
            });
        }
        if (exitCode != 0) {
            throw new Problem(
                    "kind failed to create the cluster " + testbed + ": " + KindSteps.trouble(said),
                    "Run `./chaos doctor`. If it finds no problem, check whether kind can create a cluster on its own.");
        }
    }

    /** Applies the settings that kind's configuration cannot express. */
    private void complete(String testbed, List<Node> nodes, String registry) {
        var containers = nodes.stream()
                .map(node -> KindNodes.container(testbed, node.name()))
                .toList();
        // kind's restart policy would restart a node that a fault powered off.
        require(Invocation.of("docker", "update", "--restart=no").and(containers));
        nodes.forEach(node -> require(Invocation.of(
                "docker", "update", "--cpu-shares=" + CpuShares.of(node), KindNodes.container(testbed, node.name()))));
        containers.parallelStream().forEach(node -> inside(node, """
            mkdir -p /etc/containerd/certs.d/_default
            printf '[host."http://%s:5000"]\\n  capabilities = ["pull", "resolve"]\\n' >/etc/containerd/certs.d/_default/hosts.toml
            """.formatted(registry)));
        NodeContainer.CONNECTION_TRACKING.forEach((setting, value) ->
                inside(containers.get(0), "echo " + value + " >/proc/sys/" + setting.replace('.', '/')));
    }

    /** systemd reads the drop-in at the node's next start. For this start, the command is run directly. */
    private void installNetops(TestbedRequest request, Path netops) {
        request.topology().nodes().parallelStream()
                .map(node -> KindNodes.container(request.name(), node.name()))
                .forEach(node -> {
                    require(Invocation.of(
                            "docker", "cp", netops.toString(), node + ":" + Blueprint.Materials.NETOPS_IN_NODE));
                    inside(node, """
    mkdir -p /etc/systemd/system/kubelet.service.d
    printf '[Service]\\nExecStartPre=%1$s boot\\n' >/etc/systemd/system/kubelet.service.d/20-volumes.conf
    %1$s boot
    """.formatted(Blueprint.Materials.NETOPS_IN_NODE));
                });
    }

    /**
     * {@code kindest/node} brings a default class and a provisioner with the same name as the testbed's own: both would create every
     * volume. The class {@code standard} stays, as on our node image, and is served by the testbed's provisioner.
     */
    private void removeProvisioner(TestbedRequest request) {
        inside(
                KindNodes.container(
                        request.name(), request.topology().controlPlane().name()),
                """
            export KUBECONFIG=%s
            kubectl delete namespace local-path-storage --ignore-not-found --wait=false
            kubectl annotate storageclass standard storageclass.kubernetes.io/is-default-class-
            """.formatted(kubeconfig()));
    }

    private void inside(String container, String script) {
        require(Invocation.of("docker", "exec", "--privileged", container, "sh", "-euc", script));
    }

    private void require(Invocation invocation) {
        var output = programs.capture(invocation.atMost(ANSWER));
        if (!output.ok()) {
            throw new Problem(
                    "the nodes that kind created could not be configured: " + output.err(),
                    "Run `./chaos up --provider kind` again. If it still fails, add --debug.");
        }
    }
}
