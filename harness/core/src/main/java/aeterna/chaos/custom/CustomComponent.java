package aeterna.chaos.custom;

import aeterna.chaos.client.Endpoint;
import aeterna.chaos.cluster.state.Rollout;
import aeterna.chaos.custom.connect.ClientPlacement;
import aeterna.chaos.custom.connect.ConnectionWatch;
import aeterna.chaos.custom.connect.Leaders;
import aeterna.chaos.custom.connect.NodePortClients;
import aeterna.chaos.custom.connect.PodClients;
import aeterna.chaos.custom.connect.StackObjects;
import aeterna.chaos.custom.connect.WriteProof;
import aeterna.chaos.custom.deploy.CustomManifests;
import aeterna.chaos.custom.deploy.OrderedInstallation;
import aeterna.chaos.model.Problem;
import aeterna.chaos.model.SteadyCheck;
import aeterna.chaos.model.SteadyCheck.Look;
import aeterna.chaos.stack.Component;
import aeterna.chaos.stack.HasInstallation;
import aeterna.chaos.stack.HasRoles;
import aeterna.chaos.stack.HasSteadyChecks;
import aeterna.chaos.stack.Installation;
import aeterna.chaos.stack.KeepsWrites;
import aeterna.chaos.stack.NeedsRepair;
import aeterna.chaos.stack.NeedsSetup;
import aeterna.chaos.stack.Profile;
import aeterna.chaos.stack.StackContext;
import aeterna.chaos.stackfile.StackFile;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/** A custom stack as one component, which consists of its Deployments and StatefulSets. */
public final class CustomComponent
        implements Component, HasInstallation, HasSteadyChecks, HasRoles, NeedsSetup, NeedsRepair, KeepsWrites {
    private final StackFile file;
    private final List<String> controllers;
    private final List<String> deployments;
    private final ClientPlacement clientSide;
    private final ConnectionWatch connections;
    private final Leaders leaders;
    private final List<SteadyCheck> proofs;
    private final Optional<Installation> installation;

    public CustomComponent(StackContext context, StackFile file, CustomManifests manifests) {
        this.file = file;
        installation = OrderedInstallation.of(file, manifests, context.settings());
        if (file.source().isPresent()) {
            controllers = manifests.controllers();
            deployments = manifests.deployments();
        } else {
            var there = context.cluster().rollouts(context.namespace());
            controllers = there.stream().map(Rollout::name).toList();
            deployments = there.stream()
                    .filter(rollout -> rollout.kind().equals("Deployment"))
                    .map(Rollout::name)
                    .toList();
        }
        var testbed = context.settings().testbed();
        var clock = context.settings().clock();
        var objects = StackObjects.of(context);
        clientSide = testbed.disposable() ? new NodePortClients(context, file) : new PodClients(context, file);
        connections = new ConnectionWatch(testbed, objects, file, clientSide, clock);
        var endpoints = clientSide.endpoints();
        leaders = new Leaders(objects, endpoints);
        proofs = file.clients().stream()
                .filter(client -> client.writes() && !client.protocol().generatesRecords(client.arguments()))
                .<SteadyCheck>map(client ->
                        new WriteProof(client, endpoints.get(file.clients().indexOf(client)), clock))
                .toList();
    }

    @Override
    public String id() {
        return file.name();
    }

    @Override
    public List<String> controllers() {
        return controllers;
    }

    @Override
    public List<Endpoint> endpoints() {
        return List.copyOf(clientSide.endpoints());
    }

    @Override
    public Optional<Installation> installation() {
        return installation;
    }

    public List<String> deployments() {
        return deployments;
    }

    public ClientPlacement clientSide() {
        return clientSide;
    }

    public ConnectionWatch connections() {
        return connections;
    }

    public Leaders leaders() {
        return leaders;
    }

    @Override
    public void settle(Profile profile) {
        clientSide.open();
    }

    @Override
    public Optional<Problem> refusal() {
        return clientSide instanceof PodClients inside ? inside.probes().refusal() : Optional.empty();
    }

    @Override
    public void deleteEarlierWrites() {
        for (var endpoint : clientSide.endpoints()) {
            try {
                endpoint.deleteAll();
            } catch (Exception refused) {
                throw new Problem(
                        "cannot delete the data that the client " + endpoint + " wrote in earlier runs: "
                                + refused.getMessage(),
                        "Allow the client's credentials to delete the data that it creates.",
                        refused);
            }
        }
    }

    /** Writes a value, because a member that rejoins an idle store may never notice that it has caught up. */
    @Override
    public Optional<String> repair() {
        proofs.forEach(SteadyCheck::look);
        return Optional.empty();
    }

    @Override
    public Map<String, String> roles() {
        var roles = new TreeMap<String, String>();
        file.leaders()
                .forEach(leader ->
                        leaders.now(leader).forEach(pod -> roles.put(pod.name(), "leader of " + leader.name())));
        return roles;
    }

    /** Verifies the stack file before any fault: writes can be read back, and each group has one leader. */
    @Override
    public List<SteadyCheck> steady(Profile profile) {
        return Stream.concat(
                        proofs.stream(),
                        file.leaders().stream()
                                .map(leader -> SteadyCheck.named(
                                        leader.name() + " has exactly one leader",
                                        () -> new Look(true, leaders.one(leader).name() + " leads " + leader.name()))))
                .toList();
    }
}
