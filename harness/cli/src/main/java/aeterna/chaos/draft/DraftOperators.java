package aeterna.chaos.draft;

import aeterna.chaos.client.tcp.TcpGreeting;
import aeterna.chaos.manifest.DataStore;
import aeterna.chaos.manifest.KubeObjects;
import aeterna.chaos.manifest.ManifestModel;
import aeterna.chaos.manifest.OperatorKind;
import aeterna.chaos.yaml.Yaml;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The Services, Secrets and leader labels that well-known operators create for their custom resources. */
final class DraftOperators {
    private final ManifestIndex manifests;
    private final List<DraftedClient> clients = new ArrayList<>();
    private final List<DraftLeader> leaders = new ArrayList<>();

    DraftOperators(ManifestIndex manifests) {
        this.manifests = manifests;
        manifests.objects().stream().filter(KubeObjects::isCustom).forEach(this::read);
    }

    List<DraftedClient> clients() {
        return clients;
    }

    List<DraftLeader> leaders() {
        return leaders;
    }

    private void read(Yaml resource) {
        var name = KubeObjects.name(resource);
        var kind = OperatorKind.of(resource);
        var alone = manifests.ofKind(kind).size() == 1;
        kind.leaderSelector(name, alone)
                .ifPresent(selector -> leaders.add(DraftLeader.byLabel(name, selector, List.of(resource))));
        switch (kind) {
            case CNPG_CLUSTER -> cloudNativePg(name + "-rw", resource);
            case CNPG_POOLER ->
                manifests
                        .object(
                                ManifestModel.type(OperatorKind.CNPG_CLUSTER),
                                resource.textAt("spec", "cluster", "name").orElse(""))
                        .stream()
                        .filter(cluster ->
                                resource.textAt("spec", "type").orElse("rw").equals("rw"))
                        .forEach(cluster -> cloudNativePg(name, cluster));
            case DRAGONFLY -> add(dragonfly(name, resource), resource);
            case ZALANDO_POSTGRES -> zalando(name, resource);
            case PERCONA_XTRADB -> add(perconaXtraDb(name, resource), resource);
            case MARIADB -> add(mariaDb(name, resource), resource);
            case MYSQL_INNODB ->
                add(
                        OperatedPort.of(name, DataStore.MYSQL)
                                .secret(
                                        "MYSQL_ROOT_PASSWORD",
                                        resource.textAt("spec", "secretName").orElse(name),
                                        "rootPassword"),
                        resource);
            case MONGODB_COMMUNITY -> add(communityMongoDb(name, resource), resource);
            case KAFKA -> kafka(name, resource);
            case RABBITMQ ->
                add(
                        OperatedPort.of(name, DataStore.RABBITMQ)
                                .secret("RABBITMQ_DEFAULT_USER", name + "-default-user", "username")
                                .secret("RABBITMQ_DEFAULT_PASS", name + "-default-user", "password"),
                        resource);
            case PERCONA_MONGODB -> add(perconaMongoDb(name, resource), resource);
            default -> {}
        }
    }

    /** Whether the resource's operator creates this Secret. */
    static boolean generates(Yaml resource, String secret) {
        var name = KubeObjects.name(resource);
        return switch (OperatorKind.of(resource)) {
            case CNPG_CLUSTER -> secret.matches(Pattern.quote(name) + "-(app|ca|server|replication|superuser)");
            case ZALANDO_POSTGRES -> secret.contains("." + name + ".credentials");
            case RABBITMQ -> secret.equals(name + "-default-user");
            case KAFKA -> secret.equals(name + "-cluster-ca-cert");
            case PERCONA_XTRADB ->
                secret.equals(resource.textAt("spec", "secretsName").orElse(name + "-secrets"));
            case PERCONA_MONGODB -> secret.equals(perconaUsers(resource));
            default -> false;
        };
    }

    private void add(OperatedPort port, Yaml... owners) {
        clients.add(new DraftedClient(DraftPort.best(port, manifests.protocols()), List.of(owners)));
    }

    private void readOnlyPostgres(String service, Yaml cluster) {
        clients.add(new DraftedClient(
                TcpGreeting.POSTGRES.draft(service + ":5432", "a replica cluster is read-only"), List.of(cluster)));
    }

    private void cloudNativePg(String service, Yaml cluster) {
        if (cluster.isTrue("spec", "replica", "enabled")) {
            readOnlyPostgres(service, cluster);
            return;
        }
        var bootstrap = cluster.at("spec", "bootstrap").filter(Yaml::isMapping).stream()
                .flatMap(methods -> methods.map().values().stream())
                .findFirst();
        var database = bootstrap.flatMap(method -> method.textAt("database")).orElse("app");
        var secret =
                bootstrap.flatMap(method -> method.textAt("secret", "name")).orElse(KubeObjects.name(cluster) + "-app");
        add(postgres(service, database, secret), cluster);
    }

    private static OperatedPort postgres(String service, String database, String secret) {
        return OperatedPort.of(service, DataStore.POSTGRESQL)
                .value("POSTGRES_DB", database)
                .secret("POSTGRES_USER", secret, "username")
                .secret("POSTGRES_PASSWORD", secret, "password");
    }

    /** Spilo rejects plain text. Without {@code spec.tls}, each pod signs its own certificate, which no client can verify. */
    private void zalando(String name, Yaml resource) {
        if (resource.has("spec", "standby")) {
            readOnlyPostgres(name, resource);
            return;
        }
        var owned = resource.textsAt("spec", "databases").entrySet().stream()
                .findFirst()
                .orElse(Map.entry("postgres", "postgres"));
        var secret = owned.getValue().replace('_', '-') + "." + name + ".credentials.postgresql.acid.zalan.do";
        add(
                postgres(name, owned.getKey(), secret)
                        .securedBy(draft -> resource.textAt("spec", "tls", "secretName")
                                .map(certificate -> DraftTls.addTo(draft, manifests, certificate))
                                .orElseGet(() -> draft.withYaml("tls", "{verify: false}")
                                        .guessed("the pods have self-signed certificates"))),
                resource);
    }

    private OperatedPort dragonfly(String name, Yaml resource) {
        var port = OperatedPort.of(name, DataStore.REDIS)
                .secret("REDIS_PASSWORD", resource.textsAt("spec", "authentication", "passwordFromSecret"));
        return resource.textAt("spec", "tlsSecretRef", "name")
                .map(certificate -> port.securedBy(draft -> DraftTls.addTo(draft, manifests, certificate)))
                .orElse(port);
    }

    private static OperatedPort perconaXtraDb(String name, Yaml resource) {
        var entry = Stream.of("haproxy", "proxysql")
                .filter(proxy -> resource.isTrue("spec", proxy, "enabled"))
                .findFirst()
                .orElse("pxc");
        return OperatedPort.of(name + "-" + entry, DataStore.MYSQL)
                .secret(
                        "MYSQL_ROOT_PASSWORD",
                        resource.textAt("spec", "secretsName").orElse(name + "-secrets"),
                        "root");
    }

    private static OperatedPort perconaMongoDb(String name, Yaml resource) {
        var set = resource.listAt("spec", "replsets").stream()
                .flatMap(one -> one.textAt("name").stream())
                .findFirst()
                .orElse("rs0");
        var users = perconaUsers(resource);
        return OperatedPort.of(
                        name + "-" + (resource.isTrue("spec", "sharding", "enabled") ? "mongos" : set),
                        DataStore.MONGODB)
                .secret("MONGO_INITDB_ROOT_USERNAME", users, "MONGODB_DATABASE_ADMIN_USER")
                .secret("MONGO_INITDB_ROOT_PASSWORD", users, "MONGODB_DATABASE_ADMIN_PASSWORD");
    }

    /** Logs in as the first user that may write. */
    private static OperatedPort communityMongoDb(String name, Yaml resource) {
        var port = OperatedPort.of(name + "-svc", DataStore.MONGODB);
        for (var user : resource.listAt("spec", "users")) {
            var source = user.textAt("db").orElse("admin");
            var prefix = source.equals("admin") ? "MONGO_INITDB_ROOT_" : "MONGODB_";
            for (var role : user.listAt("roles")) {
                var database = role.textAt("db").orElse(source);
                var grant = role.textAt("name").orElse("");
                if (grant.matches("root|dbOwner|readWrite.*") && (source.equals("admin") || source.equals(database))) {
                    return port.value("MONGO_INITDB_DATABASE", grant.matches("dbOwner|readWrite") ? database : "chaos")
                            .value(prefix + "USERNAME", user.textAt("name").orElse(""))
                            .secret(prefix + "PASSWORD", user.textsAt("passwordSecretRef"));
                }
            }
        }
        // The operator always requires a login.
        return port.value("MONGO_INITDB_ROOT_PASSWORD", "");
    }

    private static String perconaUsers(Yaml resource) {
        return resource.textAt("spec", "secrets", "users").orElse("percona-server-mongodb-users");
    }

    private static OperatedPort mariaDb(String name, Yaml resource) {
        var replicated =
                resource.isTrue("spec", "galera", "enabled") || resource.isTrue("spec", "replication", "enabled");
        return OperatedPort.of(
                        replicated ? name + "-primary" : name,
                        resource.numberAt("spec", "port").orElse(DataStore.MYSQL.port()),
                        DataStore.MYSQL)
                .secret("MYSQL_ROOT_PASSWORD", resource.textsAt("spec", "rootPasswordSecretKeyRef"));
    }

    /** The bootstrap Service has the ports of the internal listeners. */
    private void kafka(String name, Yaml resource) {
        var pools = manifests.ofKind(OperatorKind.KAFKA_NODE_POOL).stream()
                .filter(pool -> pool.is(name, "metadata", "labels", "strimzi.io/cluster"));
        var owners = Stream.concat(Stream.of(resource), pools).toArray(Yaml[]::new);
        resource.listAt("spec", "kafka", "listeners").stream()
                .filter(listener -> listener.is("internal", "type"))
                .min(Comparator.comparing((Yaml listener) -> listener.has("authentication"))
                        .thenComparing(listener -> listener.isTrue("tls")))
                .ifPresent(listener -> {
                    var port = OperatedPort.of(
                            name + "-kafka-bootstrap",
                            listener.numberAt("port").orElse(DataStore.KAFKA.port()),
                            DataStore.KAFKA);
                    add(
                            listener.isTrue("tls")
                                    ? port.securedBy(
                                            draft -> DraftTls.addTo(draft, manifests, name + "-cluster-ca-cert"))
                                    : port,
                            owners);
                });
    }
}
