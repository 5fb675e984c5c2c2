package aeterna.chaos.own;

import aeterna.chaos.client.ClientSession;
import aeterna.chaos.client.EndpointSpec;
import aeterna.chaos.client.EndpointTraits;
import aeterna.chaos.client.OwnEndpoint;
import aeterna.chaos.client.Reply;
import aeterna.chaos.model.Op;
import aeterna.chaos.model.Problem;
import aeterna.chaos.yaml.Yaml;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** A client's endpoint on a testbed: a NodePort Service with the selector of the user's Service, which is not modified. */
final class NodePortEndpoint implements OwnEndpoint {
    private final ClientSpec client;
    private final StackObjects objects;
    private final int nodePort;
    private final String address;
    private volatile OwnEndpoint opened;
    private EndpointSpec openedFrom;

    /** @param address where the port of the nodes is reached: host and port */
    NodePortEndpoint(ClientSpec client, StackObjects objects, int nodePort, String address) {
        this.client = client;
        this.objects = objects;
        this.nodePort = nodePort;
        this.address = address;
    }

    /** Makes the way, which may be there already; throws a {@link Problem} while what it leads to is not there. */
    void open() {
        var service = objects.service(client);
        var selector = service.textsAt("spec", "selector");
        if (selector.isEmpty()) {
            throw client.place()
                    .problem(
                            "the Service '" + client.service() + "' has no selector",
                            "Specify a Service that selects pods.");
        }
        objects.cluster().apply("""
            apiVersion: v1
            kind: Service
            metadata:
              name: %s
              namespace: %s
              labels: {aeterna.chaos/way-in: "%s"}
            spec:
              type: NodePort
              selector: {%s}
              ports: [{port: %s, targetPort: %s, nodePort: %d}]
            """.formatted(
                        NodePortClaims.service(client.name()),
                        objects.namespace(),
                        client.name(),
                        selector.entrySet().stream()
                                .map(label -> "\"" + label.getKey() + "\": \"" + label.getValue() + "\"")
                                .collect(Collectors.joining(", ")),
                        port(service, "port"),
                        port(service, "targetPort"),
                        nodePort));
        var spec = objects.endpoint(client, address);
        synchronized (this) {
            // An HTTP endpoint remembers the keys that it has to read back, so it is kept for as long as it is right.
            if (!spec.equals(openedFrom)) {
                opened = spec.endpoint();
                openedFrom = spec;
            }
        }
    }

    /** @param which {@code port}, or {@code targetPort} where that is another */
    private String port(Yaml service, String which) {
        var port = StackObjects.port(client, service);
        return port.textAt(which).or(() -> port.textAt("port")).orElseThrow();
    }

    /** What it leads to; an earlier run may have made the way. */
    private OwnEndpoint opened() {
        if (opened == null) {
            open();
        }
        return opened;
    }

    @Override
    public Reply prove(String written, String neverWritten) {
        return opened().prove(written, neverWritten);
    }

    @Override
    public Reply confirm(String written, String neverWritten) {
        return opened().confirm(written, neverWritten);
    }

    @Override
    public void deleteAll() throws Exception {
        opened().deleteAll();
    }

    @Override
    public ClientSession open(Op.Connection connection) throws Exception {
        return opened().open(connection);
    }

    @Override
    public Map<String, Integer> storedKeys(String prefix) throws Exception {
        return opened().storedKeys(prefix);
    }

    @Override
    public Map<String, Integer> storedKeys(String prefix, Predicate<String> wanted, int concurrency) throws Exception {
        return opened().storedKeys(prefix, wanted, concurrency);
    }

    @Override
    public EndpointTraits traits() {
        return opened().traits();
    }

    @Override
    public Reply ping() {
        return opened().ping();
    }

    @Override
    public String toString() {
        return client.name();
    }
}
