package aeterna.chaos.custom.connect;

import aeterna.chaos.client.ClientKeys;
import aeterna.chaos.client.CustomEndpoint;
import aeterna.chaos.client.protocol.BuiltInProtocols;
import aeterna.chaos.model.Problem;
import aeterna.chaos.model.SteadyCheck;
import aeterna.chaos.probe.PlannedClient;
import aeterna.chaos.probe.Probes;
import aeterna.chaos.stack.StackContext;
import aeterna.chaos.stackfile.ClientSpec;
import aeterna.chaos.stackfile.StackFile;
import aeterna.chaos.workload.Workload;
import java.util.List;
import java.util.Optional;

/** Clients that run in pods of an existing cluster and connect to the stack's Services by DNS name. */
public final class PodClients implements ClientPlacement {
    private final StackFile file;
    private final StackObjects objects;
    private final Probes probes;

    public PodClients(StackContext context, StackFile file) {
        this.file = file;
        objects = StackObjects.of(context);
        requireSupported(file);
        var image = Optional.ofNullable(context.settings().images().get(Probes.IMAGE))
                .orElseThrow(
                        () -> new Problem(
                                "no image is specified for the client pods",
                                "Pass --probe-image with an image that the cluster can pull. See docs/reference/existing-clusters.md."));
        probes = new Probes(
                context.cluster(),
                context.settings().testbed().topology(),
                image.reference(),
                file.namespace(),
                file.clientTimeout());
        context.settings().testbed().useProber(probes.prober());
    }

    /** Rejects the clients that cannot run in probe pods, and the leaders that cannot be found from outside. */
    public static void requireSupported(StackFile file) {
        for (var leader : file.leaders()) {
            if (leader.query().isPresent()) {
                throw leader.place()
                        .problem(
                                "in an existing cluster, the harness cannot find a leader by '" + leader.sign() + "'",
                                "Identify it by label, annotation, lease or client, or test the stack on a testbed.");
            }
        }
        for (var client : file.clients()) {
            if (!BuiltInProtocols.shipped(client.protocol())) {
                throw client.problem(
                        "the protocol '" + client.protocol().name()
                                + "' is an extension, and the probe pods in an existing cluster have only the built-in protocols",
                        "Test the stack on a testbed, without --context, or give the client '" + client.name()
                                + "' a built-in protocol.");
            }
            requireInScope(client);
            if (file.work(client).uncheckedWrites() && !client.arguments().get(ClientKeys.UNCHECKED_WRITES)) {
                throw client.problem(
                        "the client '" + client.name()
                                + "' would write throughout each experiment, and its records would remain in the cluster",
                        "Remove 'write', or consent with " + ClientKeys.UNCHECKED_WRITES + ": true.");
            }
            client.protocol().validateInExistingCluster(client.address().path(), client.arguments());
        }
    }

    /** The cluster's owner has opted in only the stack's namespace: the harness reads no objects and writes no data in others. */
    private static void requireInScope(ClientSpec client) {
        for (var secret : client.secrets()) {
            if (secret.contains("/")) {
                throw client.problem(
                        "in an existing cluster, the harness does not read the Secret " + secret
                                + " in another namespace",
                        "Copy it to the stack's namespace.");
            }
        }
        if (client.secret().isEmpty()
                && !ClientKeys.loginSources(client.arguments()).isEmpty()) {
            throw client.problem(
                    "in an existing cluster, the harness does not read credentials from ConfigMaps or workloads",
                    "Copy the credentials to a Secret, and use 'secret'.");
        }
        client.otherNamespace().ifPresent(other -> {
            if (client.protocol().mayChangeData(client.arguments())) {
                throw client.problem(
                        "in an existing cluster, a client cannot write to a Service in another namespace (" + other
                                + ")",
                        "Use a client that only reads and has no 'send', or test the stack on a testbed.");
            }
            if (!client.port().matches("\\d+")) {
                throw client.problem(
                        "in an existing cluster, the harness cannot look up the port of a Service in another namespace",
                        "Specify the port's number, such as " + client.service() + "." + other + ":8080.");
            }
        });
    }

    public Probes probes() {
        return probes;
    }

    /** Returns a line for each client whose data may remain. */
    public List<String> removeTestData() {
        return probes.removeTestData(file.clients().stream()
                .filter(ClientSpec::writes)
                .map(ClientSpec::name)
                .toList());
    }

    @Override
    public void open() {
        probes.open(() -> file.clients().stream().map(this::planned).toList());
        for (var client : file.clients()) {
            ClientPolicies.requireAdmitted(objects, client, probes.endpoint(client.name()));
        }
    }

    private PlannedClient planned(ClientSpec client) {
        var port = client.otherNamespace().isPresent()
                ? client.port()
                : client.serviceRef().port(objects.service(client)).get("port").text();
        var address = client.service() + "." + client.namespace(file.namespace()) + ".svc:" + port;
        return new PlannedClient(
                client.protocol().name(), objects.endpoint(client, address), file.work(client), client.api());
    }

    @Override
    public List<CustomEndpoint> endpoints() {
        return file.clients().stream()
                .map(client -> probes.endpoint(client.name()))
                .toList();
    }

    @Override
    public Workload clients() {
        return probes.clients(file.clients().stream().map(ClientSpec::name).toList());
    }

    @Override
    public List<SteadyCheck> required() {
        return List.of(probes.heard());
    }
}
