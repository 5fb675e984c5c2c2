package aeterna.chaos.cluster.docker;

import aeterna.chaos.cluster.TestbedRequest;
import aeterna.chaos.model.Node;
import aeterna.chaos.model.PortMapping;
import com.github.dockerjava.api.command.CreateContainerCmd;
import com.github.dockerjava.api.model.ExposedPort;
import com.github.dockerjava.api.model.PortBinding;
import java.util.HashMap;
import java.util.Map;
import java.util.stream.Stream;
import org.testcontainers.containers.GenericContainer;

/**
 * What makes a container a node of a testbed, with any distribution: its name, labels, address and published ports.
 *
 * @param request what the testbed shall be, on ports that are free
 * @param labels what every container of the testbed carries
 * @param apiPort where the API server listens in the control plane's container
 */
public record NodeContainer(TestbedRequest request, Addresses addresses, Map<String, String> labels, int apiPort) {
    /**
     * Seconds for which the control plane's kernel remembers the pod that an unanswered connection was sent to. A client's machine uses
     * a port again sooner than after the default of 120 s, and the new connection would then go to the same dead pod. Clients give up
     * after 2 s.
     */
    public static final Map<String, String> CONNECTION_TRACKING =
            Map.of("net.netfilter.nf_conntrack_tcp_timeout_syn_sent", "5");

    static String name(String testbed, String node) {
        return testbed + "-" + node;
    }

    /** The container, about to be that node's. */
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

    private void identify(CreateContainerCmd create, Node node) {
        create.withName(name(request.name(), node.name()))
                .withHostName(node.name())
                .withAliases(node.name())
                .withIpv4Address(addresses.of(node.name()))
                .getHostConfig()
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
