package aeterna.chaos.draft;

import aeterna.chaos.client.ClientProtocol.Feature;
import aeterna.chaos.manifest.DataStore;
import aeterna.chaos.manifest.KubeObjects;
import aeterna.chaos.yaml.Yaml;
import aeterna.chaos.yaml.YamlText;
import java.util.List;
import java.util.Optional;

/**
 * A proposed entry of {@code leaders}.
 *
 * @param keys how the leader is found, as the inside of a flow mapping
 * @param owners the workloads or custom resources of the group's pods
 */
record DraftLeader(String name, String keys, List<Yaml> owners) {
    static DraftLeader byLabel(String name, String selector, List<Yaml> owners) {
        return new DraftLeader(name, "label: " + YamlText.of(selector), owners);
    }

    /**
     * The leader that a client can name, or that the pods behind it report.
     *
     * @param testbed whether the harness can send requests to single pods
     */
    static Optional<DraftLeader> behind(String name, DraftedClient client, boolean testbed) {
        if (client.service().filter(service -> service.replicas() < 2).isPresent()) {
            return Optional.empty();
        }
        return Optional.of("client: " + YamlText.of(name))
                .filter(keys -> followsLeader(client))
                .or(() -> reported(client).filter(keys -> testbed))
                .map(keys -> new DraftLeader(name, keys, client.owners()));
    }

    /** Behind a Service for all pods, any member of Galera or any of several proxies may answer, and none of them leads. */
    private static boolean followsLeader(DraftedClient client) {
        var settings = client.settings();
        var protocol = client.draft().protocol();
        if (!client.has(Feature.NAMES_INSTANCE)
                || protocol.leaderKey().filter(key -> !settings.has(key.name())).isPresent()) {
            return false;
        }
        return client.has(Feature.QUEUE)
                || protocol.name().equals("mongodb")
                || settings.has("sentinel")
                || settings.has("cluster")
                || client.service().map(DraftService::selectsOnePod).orElse(false)
                || client.owners().stream().anyMatch(KubeObjects::isCustom);
    }

    private static Optional<String> reported(DraftedClient client) {
        var settings = client.settings();
        var address = settings.textAt("http")
                .filter(any -> client.entrance().isEmpty() && !settings.has("secret"))
                .map(text -> text.replaceFirst("/.*", ""));
        return address.flatMap(server -> client.owners().stream()
                .flatMap(owner -> DataStore.in(owner).stream())
                .filter(store -> server.endsWith(":" + store.port()))
                .findFirst()
                .flatMap(store -> switch (store) {
                    case ETCD ->
                        Optional.of(
                                "http: " + YamlText.of(server + "/metrics") + ", expect: \"etcd_server_is_leader 1\"");
                    case ELASTICSEARCH -> Optional.of("http: " + YamlText.of(server + "/_cat/master?h=ip"));
                    default -> Optional.empty();
                }));
    }
}
