package aeterna.chaos.draft;

import aeterna.chaos.client.ClientDraft;
import aeterna.chaos.client.ClientDraft.PortMatch;
import aeterna.chaos.manifest.DataStore;
import aeterna.chaos.yaml.YamlText;
import java.util.ArrayList;
import java.util.Optional;

/** Drafts HTTP clients for pages whose status the manifests do not show. They expect the status from before the fault. */
final class DraftPages {

    private DraftPages() {}

    /** Many servers answer 404 for a guessed path. Behind a controller, that status could mean that no route leads to the pods. */
    static DraftedClient withAnyStatusIfGuessed(DraftedClient client) {
        var guessed = client.draft().match() == PortMatch.WEB_NAME
                && client.entrance().isEmpty()
                && !client.pollsMetrics()
                && !client.settings().has("username");
        return guessed
                ? new DraftedClient(
                        withUsualStatus(client.draft()), client.owners(), client.service(), Optional.empty())
                : client;
    }

    /** The client for the page that users come to; empty unless the given one polls an application's health path. */
    static Optional<ClientDraft> home(DraftedClient client, DraftPort port, DraftRoutes routes) {
        if (client.draft().match() != PortMatch.WEB_PROBE
                || client.pollsMetrics()
                || client.owners().stream()
                        .anyMatch(owner -> DataStore.in(owner).isPresent())) {
            return Optional.empty();
        }
        return Optional.of(routes.client(port, at(port.client(), YamlText.of(port.address() + "/")))
                        .draft())
                .filter(page -> !address(page).equals(address(client.draft())))
                .map(DraftPages::withUsualStatus);
    }

    private static ClientDraft withUsualStatus(ClientDraft client) {
        return at(client, address(client)).withYaml("expect", "usual");
    }

    private static String address(ClientDraft client) {
        return client.settings().get(0).value();
    }

    private static ClientDraft at(ClientDraft client, String address) {
        var keys = new ArrayList<>(client.settings());
        keys.set(0, new ClientDraft.DraftKey(keys.get(0).key(), address, "  # guessed: a page that users request"));
        return new ClientDraft(client.protocol(), client.service(), keys, client.obstacle(), client.match());
    }
}
