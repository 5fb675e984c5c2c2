package aeterna.chaos.own;

import aeterna.chaos.client.EndpointSpec.Protocol;
import aeterna.chaos.own.DraftClient.DraftKey;
import aeterna.chaos.yaml.Yaml;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** The Services, Secrets and leader labels that well-known operators create for their custom resources. */
final class DraftOperators {
    private final OwnManifests manifests;
    private final List<DraftClient> clients = new ArrayList<>();
    private final Map<String, String> leaders = new LinkedHashMap<>();

    DraftOperators(OwnManifests manifests) {
        this.manifests = manifests;
        manifests.objects().forEach(this::read);
    }

    List<DraftClient> clients() {
        return clients;
    }

    /** Label selectors by group name. */
    Map<String, String> leaders() {
        return leaders;
    }

    /** The kind and API group of an object, such as {@code Cluster.postgresql.cnpg.io}. */
    static String type(Yaml object) {
        return OwnManifests.kind(object) + "."
                + object.textAt("apiVersion").orElse("").replaceFirst("/.*", "");
    }

    private void read(Yaml resource) {
        var name = OwnManifests.name(resource);
        switch (type(resource)) {
            case "Cluster.postgresql.cnpg.io" -> {
                cloudNativePg(name + "-rw", resource);
                leader(resource, "cnpg.io/cluster", "cnpg.io/instanceRole=primary");
            }
            case "Pooler.postgresql.cnpg.io" ->
                manifests.ofKind("Cluster").stream()
                        .filter(cluster ->
                                cluster.textAt("metadata", "name").equals(resource.textAt("spec", "cluster", "name")))
                        .filter(cluster ->
                                resource.textAt("spec", "type").orElse("rw").equals("rw"))
                        .forEach(cluster -> cloudNativePg(name, cluster));
            case "Dragonfly.dragonflydb.io" -> {
                dragonfly(name, resource);
                leaders.put(name, "app=" + name + ",role=master");
            }
            case "postgresql.acid.zalan.do" -> {
                clients.add(DraftProtocols.tcp(
                                name,
                                name + ":5432",
                                TcpGreeting.POSTGRES,
                                "the Secret with the password depends on the user")
                        .blockedBy(
                                "the operator's Service has no selector by default, which works only with --context"));
                leader(resource, "cluster-name", "spilo-role=master");
            }
            case "RabbitmqCluster.rabbitmq.com" ->
                clients.add(DraftProtocols.unsupported(name, name + ":5672", TcpGreeting.AMQP));
            default -> {}
        }
    }

    private void leader(Yaml resource, String clusterLabel, String role) {
        var name = OwnManifests.name(resource);
        var alone = manifests.objects().stream()
                        .filter(other -> type(other).equals(type(resource)))
                        .count()
                == 1;
        leaders.put(name, alone ? role : clusterLabel + "=" + name + "," + role);
    }

    private void cloudNativePg(String service, Yaml cluster) {
        if (cluster.textAt("spec", "replica", "enabled").filter("true"::equals).isPresent()) {
            clients.add(DraftProtocols.tcp(
                    service, service + ":5432", TcpGreeting.POSTGRES, "a replica cluster is read-only"));
            return;
        }
        var bootstrap = cluster.at("spec", "bootstrap").filter(Yaml::isMapping).stream()
                .flatMap(methods -> methods.map().values().stream())
                .findFirst();
        var database = bootstrap.flatMap(method -> method.textAt("database")).orElse("app");
        var secret = bootstrap
                .flatMap(method -> method.textAt("secret", "name"))
                .orElse(OwnManifests.name(cluster) + "-app");
        clients.add(DraftClient.of(
                service,
                Protocol.POSTGRES,
                List.of(DraftKey.of("postgres", service + ":5432/" + database), DraftKey.of("secret", secret))));
    }

    private void dragonfly(String name, Yaml resource) {
        var settings = new ArrayList<>(List.of(DraftKey.of("redis", name + ":6379")));
        resource.at("spec", "authentication", "passwordFromSecret").ifPresent(reference -> {
            reference.textAt("name").ifPresent(secret -> settings.add(DraftKey.of("secret", secret)));
            reference.textAt("key").ifPresent(key -> settings.add(DraftKey.of("passwordKey", key)));
        });
        resource.textAt("spec", "tlsSecretRef", "name")
                .ifPresent(secret -> settings.add(DraftTls.of(manifests, name, secret)));
        clients.add(DraftClient.of(name, Protocol.REDIS, settings));
    }
}
