package aeterna.chaos.cluster.docker;

import aeterna.chaos.cluster.TestbedRequest;
import aeterna.chaos.model.Node;
import aeterna.chaos.model.PortMapping;
import com.github.dockerjava.api.command.CreateContainerCmd;
import com.github.dockerjava.api.model.Bind;
import com.github.dockerjava.api.model.ExposedPort;
import com.github.dockerjava.api.model.PortBinding;
import com.github.dockerjava.api.model.Volume;
import java.util.HashMap;
import java.util.Map;
import java.util.stream.Stream;
import org.testcontainers.containers.GenericContainer;

/**
 * Configures a container as a testbed node, for any distribution: its name, labels, address and published ports.
 *
 * @param request the testbed's request, with free ports assigned
 * @param labels what every container of the testbed carries
 * @param apiPort where the API server listens in the control plane's container
 */
public record NodeContainer(
        TestbedRequest request,
        Addresses addresses,
        Map<String, String> labels,
        int apiPort,
        SharedStorage.SharedVolume sharedStorage) {
    /**
     * Shortens the control plane's conntrack timeout for unanswered SYNs. The client's host reuses a source port within the default of 120
     * s, and the new connection would go to the same dead pod. Clients time out after 2 s.
     */
    public static final Map<String, String> CONNECTION_TRACKING =
            Map.of("net.netfilter.nf_conntrack_tcp_timeout_syn_sent", "5");

    public static String name(String testbed, String node) {
        return testbed + "-" + node;
    }

    public GenericContainer<?> of(Node node, GenericContainer<?> container) {
        var own = new HashMap<>(labels);
        own.put(Labels.ROLE, "node");
        own.put(Labels.NODE, node.name());
        return container
                // A reused container outlives the JVM; we find it again by our labels, never by Testcontainers' hash.
                .withReuse(true)
                .withNetworkMode(request.name())
                .withLabels(own)
                .withCreateContainerCmdModifier(create -> identify(create, node));
    }

    void identify(CreateContainerCmd create, Node node) {
        create.withName(name(request.name(), node.name()))
                .withHostName(node.name())
                .withAliases(node.name())
                .withIpv4Address(addresses.of(node.name()))
                .getHostConfig()
                .withBinds(new Bind(sharedStorage.name(), new Volume(SharedStorage.MOUNT)))
                .withCpuShares(CpuShares.of(node));
        if (node.equals(request.topology().controlPlane())) {
            create.withExposedPorts(published().map(PortBinding::getExposedPort).toList())
                    .getHostConfig()
                    .withPortBindings(published().toList())
                    .withSysctls(CONNECTION_TRACKING);
        }
    }

    private Stream<PortBinding> published() {
        var api = new PortMapping(request.topology().apiPort(), apiPort);
        return Stream.concat(Stream.of(api), request.topology().ports().stream())
                .map(port -> new PortBinding(
                        Addresses.binding(addresses.engine(), Integer.toString(port.hostPort())),
                        ExposedPort.tcp(port.containerPort())));
    }
}
