package aeterna.chaos.own;

import aeterna.chaos.client.OwnEndpoint;
import aeterna.chaos.model.Problem;
import aeterna.chaos.model.SteadyCheck;
import aeterna.chaos.probe.PlannedClient;
import aeterna.chaos.probe.Probes;
import aeterna.chaos.stack.StackContext;
import aeterna.chaos.workload.Workload;
import java.util.List;
import java.util.Optional;

/** Clients that run in pods of an existing cluster and connect to the stack's Services by DNS name. */
final class PodClients implements ClientPlacement {
    private final StackFile file;
    private final StackObjects objects;
    private final Probes probes;

    PodClients(StackContext context, StackFile file) {
        this.file = file;
        objects = StackObjects.of(context);
        var image = Optional.ofNullable(context.settings().images().get(Probes.IMAGE))
                .orElseThrow(() -> new Problem(
                        "no image is specified for the client pods",
                        "Pass --probe-image with an image that the cluster can pull. See docs/custom-stack.md."));
        probes = new Probes(
                context.cluster(),
                context.settings().testbed().topology(),
                image.reference(),
                file.namespace(),
                file.silence());
        context.settings().testbed().tryFrom(probes.prober());
    }

    Probes probes() {
        return probes;
    }

    @Override
    public void open() {
        probes.open(() -> file.clients().stream().map(this::planned).toList());
    }

    private PlannedClient planned(ClientSpec client) {
        var port = StackObjects.port(client, objects.service(client));
        return new PlannedClient(
                objects.endpoint(
                        client,
                        client.service() + "." + file.namespace() + ".svc:"
                                + port.get("port").text()),
                file.work(client));
    }

    @Override
    public List<OwnEndpoint> endpoints() {
        return file.clients().stream()
                .map(client -> probes.endpoint(client.name()))
                .toList();
    }

    @Override
    public Workload clients() {
        return probes.clients(file.clients().stream().map(ClientSpec::name).toList());
    }

    @Override
    public List<SteadyCheck> demanded() {
        return List.of(probes.heard());
    }
}
