package aeterna.chaos.custom.connect;

import aeterna.chaos.client.ApiSource;
import aeterna.chaos.client.CustomEndpoint;
import aeterna.chaos.cluster.UserProgram;
import aeterna.chaos.model.SteadyCheck;
import aeterna.chaos.stack.StackContext;
import aeterna.chaos.stackfile.CustomPorts;
import aeterna.chaos.stackfile.StackFile;
import aeterna.chaos.time.Timekeeper;
import aeterna.chaos.workload.DefaultRates;
import aeterna.chaos.workload.Workload;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.IntStream;

/** Clients that run in this process and connect through a testbed's node ports. */
public final class NodePortClients implements ClientPlacement {
    /** A client's route follows a change of its Service this much later than the Service's own. */
    private static final Duration FOLLOWING = Duration.ofMillis(200);

    private final StackFile file;
    private final NodePortClaims ports;
    private final StackObjects objects;
    private final PolicyExceptions exceptions;
    private volatile List<String> admitted = List.of();
    private final List<NodePortEndpoint> endpoints = new ArrayList<>();
    private final Map<String, RelayedRoutes> routes = new TreeMap<>();

    public NodePortClients(StackContext context, StackFile file) {
        this.file = file;
        ports = new NodePortClaims(context.cluster());
        objects = StackObjects.of(context);
        var testbed = context.settings().testbed();
        var entryNode = testbed.topology().controlPlane().name();
        exceptions = new PolicyExceptions(context.cluster(), entryNode);
        UserProgram relay =
                listener -> testbed.userContainers().orElseThrow().relay().start(listener);
        for (var client : file.clients()) {
            var port = CustomPorts.all().get(endpoints.size());
            var advertised = routes.computeIfAbsent(
                    client.namespace(objects.namespace()),
                    namespace -> new RelayedRoutes(context.cluster(), namespace, relay));
            endpoints.add(
                    new NodePortEndpoint(client, objects, testbed, port, context.address(port), entryNode, advertised));
        }
        endpoints.forEach(endpoint -> testbed.onClose(endpoint::release));
        routes.values().forEach(advertised -> testbed.onClose(advertised::close));
    }

    @Override
    public void open() {
        ports.take(file);
        endpoints.forEach(NodePortEndpoint::open);
        // A container may connect to any Service.
        var blocked = new TreeMap<>(
                Map.of(objects.namespace(), !file.userWork().images().isEmpty()));
        file.clients()
                .forEach(client -> blocked.merge(
                        client.namespace(objects.namespace()),
                        !ClientPolicies.blockingIngress(objects, client, false).isEmpty(),
                        Boolean::logicalOr));
        admitted = blocked.entrySet().stream()
                .flatMap(namespace -> exceptions.update(namespace.getKey(), namespace.getValue()).stream())
                .toList();
    }

    @Override
    public Timekeeper.Repeating followServices(Timekeeper time) {
        return time.poll(
                FOLLOWING,
                Duration.ofSeconds(5),
                () -> {
                    endpoints.forEach(NodePortEndpoint::follow);
                    return true;
                },
                followed -> {},
                (why, first) -> {});
    }

    @Override
    public List<String> adaptations() {
        return admitted;
    }

    @Override
    public List<CustomEndpoint> endpoints() {
        return List.copyOf(endpoints);
    }

    @Override
    public Workload clients() {
        return clientsWithout(Set.of(), Map.of());
    }

    /**
     * The workload of all clients except the named ones.
     *
     * @param released the OpenAPI documents of the version that the fault deploys, by client
     */
    public Workload clientsWithout(Set<String> removed, Map<String, ApiSource> released) {
        return Workload.together(IntStream.range(0, endpoints.size())
                .filter(number -> !removed.contains(file.clients().get(number).name()))
                .mapToObj(number -> {
                    var client = file.clients().get(number);
                    var workload = file.work(client)
                            .through(
                                    endpoints.get(number),
                                    client.api(),
                                    Optional.ofNullable(released.get(client.name())));
                    return client.hasOwnRate() ? workload : new DefaultRates(workload);
                })
                .toArray(Workload[]::new));
    }

    @Override
    public boolean connectsToPods() {
        return routes.values().stream().anyMatch(RelayedRoutes::used);
    }

    @Override
    public List<SteadyCheck> required() {
        return routes.values().stream()
                .flatMap(advertised -> advertised.check().stream())
                .toList();
    }

    /** The host and port of the client with that index in the stack file. */
    public String address(int client) {
        return endpoints.get(client).address();
    }
}
