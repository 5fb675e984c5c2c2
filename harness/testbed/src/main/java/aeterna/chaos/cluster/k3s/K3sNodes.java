package aeterna.chaos.cluster.k3s;

import aeterna.chaos.cluster.TestbedRequest;
import aeterna.chaos.cluster.docker.Addresses;
import aeterna.chaos.cluster.docker.testbed.ApiServerArguments;
import aeterna.chaos.cluster.docker.testbed.Blueprint;
import aeterna.chaos.model.Node;
import aeterna.chaos.model.testbed.Image;
import com.github.dockerjava.api.command.InspectContainerResponse;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.testcontainers.containers.GenericContainer;
import org.testcontainers.containers.startupcheck.IsRunningStartupCheckStrategy;
import org.testcontainers.images.builder.Transferable;
import org.testcontainers.k3s.K3sContainer;
import org.testcontainers.utility.DockerImageName;
import org.testcontainers.utility.MountableFile;

/** Configures a testbed's node containers, using only k3s's documented options and paths. */
final class K3sNodes {
    private static final String KUBELET_CONFIG = "/etc/rancher/k3s/kubelet.yaml";

    /** Written by {@code netops boot}. Without it, k3s replaces Docker's loopback resolver with 8.8.8.8. */
    private static final String POD_RESOLV_CONF = "/run/netops/resolv.conf";

    /** In memory, because a stall of the shared disk would cost operators their leases. No fault restarts the control plane. */
    private static final String DATASTORE = "/var/lib/rancher/k3s/server/db";

    /** With Kubernetes' lower defaults, the endpoints of a lost zone are withdrawn later. */
    private static final Map<String, String> REQUEST_RATES = Map.of("kube-api-qps", "100", "kube-api-burst", "200");

    private final TestbedRequest request;
    private final Blueprint.Materials materials;
    private final Addresses addresses;
    private final String token = token();

    K3sNodes(TestbedRequest request, Blueprint.Materials materials, Addresses addresses) {
        this.request = request;
        this.materials = materials;
        this.addresses = addresses;
    }

    private static String token() {
        var bytes = new byte[16];
        new SecureRandom().nextBytes(bytes);
        return HexFormat.of().formatHex(bytes);
    }

    /** A node's container, not yet started. Starting the control plane blocks until its API server is ready. */
    GenericContainer<?> container(Node node) {
        return node.role() == Node.NodeRole.CONTROL_PLANE ? controlPlane(node) : worker(node);
    }

    private GenericContainer<?> controlPlane(Node node) {
        var server = new K3sContainer(imageName(materials.node().reference())) {
            @Override
            protected void containerIsStarted(InspectContainerResponse started) {
                // The harness reads the kubeconfig itself. The module's parser fails with Spring Boot 3's
                // Testcontainers.
            }
        };
        // Testcontainers would otherwise publish a second port on all host addresses.
        server.setExposedPorts(List.of(K3s.API_PORT));
        server.withCommand(serverCommand(node)).waitingFor(new ServerStart());
        return configured(server).withTmpFs(Map.of("/run", "", "/var/run", "", DATASTORE, ""));
    }

    private GenericContainer<?> worker(Node node) {
        var agent = new GenericContainer<>(imageName(materials.node().reference()));
        agent.withCommand(agentCommand(node)).withStartupCheckStrategy(new IsRunningStartupCheckStrategy());
        return configured(agent).withTmpFs(Map.of("/run", "", "/var/run", ""));
    }

    /**
     * Qualifies the name with its registry. Testcontainers prepends TESTCONTAINERS_HUB_IMAGE_NAME_PREFIX to short names, and would then
     * look for a locally built image on a mirror.
     */
    static DockerImageName imageName(String reference) {
        var name = DockerImageName.parse(reference);
        return (Set.of("", "docker.io").contains(name.getRegistry()) ? name.withRegistry("index.docker.io") : name)
                .asCompatibleSubstituteFor("rancher/k3s");
    }

    /**
     * Follows k3s's instructions for Docker. Testcontainers' default mounts the host's cgroups: all kubelets would then share one pod
     * hierarchy, which a fault on a node's cgroup would miss.
     */
    private GenericContainer<?> configured(GenericContainer<?> container) {
        container.setBinds(new ArrayList<>());
        return container
                .withPrivilegedMode(true)
                .withCreateContainerCmdModifier(create -> create
                        // Reuse identifies the node image by this name.
                        .withImage(materials.node().reference())
                        .withEntrypoint(Blueprint.Materials.NETOPS_IN_NODE, "boot", "/bin/k3s")
                        .getHostConfig()
                        .withCgroupnsMode("private"))
                .withEnv("K3S_TOKEN", token)
                .withEnv(garbageCollection(materials.node()))
                .withCopyToContainer(
                        MountableFile.forHostPath(materials.netops(), 0755), Blueprint.Materials.NETOPS_IN_NODE)
                .withCopyToContainer(Transferable.of(registries()), "/etc/rancher/k3s/registries.yaml")
                .withCopyToContainer(Transferable.of(kubeletConfig()), KUBELET_CONFIG);
    }

    /**
     * Our nodes collect garbage less often: seven of them on one machine need CPU more than memory. Upstream's need 3 GB as they are,
     * and their heaps must not grow to five times the live data.
     */
    static Map<String, String> garbageCollection(Image node) {
        return node.flavour() == Image.Flavour.OFFLINE ? Map.of("GOGC", "400") : Map.of();
    }

    private String[] serverCommand(Node node) {
        return Stream.of(
                        Stream.of(
                                "server",
                                "--node-name=" + node.name(),
                                "--node-ip=" + addresses.of(node.name()),
                                "--tls-san=" + addresses.outside(),
                                // Plain routes without an overlay, so that disconnecting a node's link also disconnects
                                // its pods.
                                "--flannel-backend=host-gw",
                                // It would give every node the instance type k3s, which no stack selects.
                                "--disable-cloud-controller",
                                // The testbed installs its add-ons itself, spread over zones.
                                "--disable=coredns,metrics-server,local-storage,traefik,servicelb"),
                        arguments("--kube-controller-manager-arg", REQUEST_RATES),
                        arguments("--kube-scheduler-arg", REQUEST_RATES),
                        arguments(
                                "--kube-controller-manager-arg",
                                request.timers().controllerManager()),
                        arguments("--kube-apiserver-arg", ApiServerArguments.of(request)),
                        registration(node))
                .flatMap(part -> part)
                .toArray(String[]::new);
    }

    private String[] agentCommand(Node node) {
        var server = addresses.of(request.topology().controlPlane().name());
        return Stream.concat(
                        Stream.of(
                                "agent",
                                "--node-name=" + node.name(),
                                "--node-ip=" + addresses.of(node.name()),
                                "--server=https://" + server + ":" + K3s.API_PORT),
                        registration(node))
                .toArray(String[]::new);
    }

    private Stream<String> registration(Node node) {
        return Stream.of(
                        arguments("--node-label", node.labels()),
                        node.taints().stream().map(taint -> "--node-taint=" + taint),
                        Stream.of(
                                "--pause-image=" + materials.sandbox().reference(),
                                "--resolv-conf=" + POD_RESOLV_CONF,
                                "--kubelet-arg=config=" + KUBELET_CONFIG),
                        // Passed as flags, because k3s overrides the thresholds in the configuration file.
                        Stream.of("imagefs.available", "imagefs.inodesFree", "nodefs.available", "nodefs.inodesFree")
                                .map(room -> "--kubelet-arg=eviction-hard=" + room + "<0%"))
                .flatMap(part -> part);
    }

    private static Stream<String> arguments(String flag, Map<String, String> settings) {
        return settings.entrySet().stream()
                .sorted(Map.Entry.comparingByKey())
                .map(setting -> flag + "=" + setting.getKey() + "=" + setting.getValue());
    }

    private String registries() {
        return """
            mirrors:
              "*":
                endpoint: ["http://%s:5000"]
            """.formatted(addresses.registry());
    }

    private String kubeletConfig() {
        var text = new StringBuilder("""
            apiVersion: kubelet.config.k8s.io/v1beta1
            kind: KubeletConfiguration
            # How full volumes are is asked for by monitoring; a fault that fills one must be seen while it lasts.
            volumeStatsAggPeriod: 15s
            # All nodes share the machine's disk, and none may react to how full it is.
            imageGCHighThresholdPercent: 100
            # The API serves only a container's current log file. A stack trace for each failed request fills 5 MiB in a minute.
            containerLogMaxFiles: 2
            containerLogMaxSize: 100Mi
            # A node loads all images of a stack at once.
            registryPullQPS: 0
            # The operator of PostgreSQL asks for it (stack/flavours/operators/postgres.yaml).
            allowedUnsafeSysctls: [net.ipv4.tcp_retries2]
            """);
        new TreeMap<>(request.timers().kubelet()).forEach((key, value) -> text.append(key + ": " + value + "\n"));
        return text.toString();
    }
}
