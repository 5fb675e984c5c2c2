package aeterna.chaos.draft;

import aeterna.chaos.custom.deploy.CustomManifests;
import aeterna.chaos.custom.deploy.DataOwners;
import aeterna.chaos.manifest.DataStore;
import aeterna.chaos.manifest.KubeObjects;
import aeterna.chaos.yaml.Yaml;
import aeterna.chaos.yaml.YamlText;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;

/** Proposes a commented client for each store whose own client can check no data. */
final class DraftDataClients {
    private static final Map<DataStore, String> KEYS = Map.of(
            DataStore.POSTGRESQL,
            "postgres: \"%s/DATABASE\"",
            DataStore.MYSQL,
            "mysql: \"%s/DATABASE\"",
            DataStore.MONGODB,
            "mongodb: \"%s/DATABASE\"",
            DataStore.REDIS,
            "redis: \"%s\"",
            DataStore.KAFKA,
            "kafka: \"%s\"",
            DataStore.RABBITMQ,
            "amqp: \"%s\"");

    private DraftDataClients() {}

    static List<String> lines(CustomManifests manifests, List<DraftedClient> clients, DraftNames names) {
        var byOwner = new HashMap<Yaml, List<DraftedClient>>();
        clients.forEach(client -> client.owners().forEach(owner -> ManifestIndex.append(byOwner, owner, client)));
        var taken = new HashSet<>(clients.stream().map(DraftedClient::name).toList());
        var lines = new ArrayList<String>();
        for (var store :
                manifests.objects().stream().filter(DataOwners::holdsData).toList()) {
            var own = byOwner.getOrDefault(store, List.of());
            if (own.stream()
                    .anyMatch(client -> client.writes()
                            || !client.draft().protocol().writeExample().isEmpty())) {
                continue;
            }
            var name = names.unique("data-", KubeObjects.name(store), taken);
            var address = own.stream()
                    .flatMap(client -> client.settings().textAt("tcp").stream())
                    .findFirst()
                    .orElse("SERVICE:PORT");
            var keys = DataStore.in(store).map(KEYS::get);
            lines.add("  # To check the data in " + KubeObjects.title(store)
                    + ", complete this client, and list it under noDataLoss.");
            lines.add(
                    keys.isPresent()
                            ? "  # It needs a Service that accepts writes, and secrets: {" + name
                                    + ": {username: USER, password: PASSWORD}}."
                            : "  # See docs/guides/custom-clients.md.");
            lines.add("  # " + name + ": {"
                    + keys.map(text -> text.formatted(address) + ", secret: " + name)
                            .orElse("image: IMAGE, command: [PROGRAM], service: " + YamlText.of(address))
                    + "}");
        }
        return lines;
    }
}
