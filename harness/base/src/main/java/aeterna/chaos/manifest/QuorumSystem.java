package aeterna.chaos.manifest;

import aeterna.chaos.yaml.Yaml;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Software whose pods elect a leader and need a majority, recognised by a container's software and settings. */
public enum QuorumSystem {
    /** With a list of initial members, or discovery. */
    ETCD("etcd", DataStore.ETCD, "initial[-_]cluster|discovery"),
    /** Always. */
    ZOOKEEPER("ZooKeeper", DataStore.ZOOKEEPER, ""),
    /** Pulsar's image contains all its components. */
    PULSAR_ZOOKEEPER("ZooKeeper", "pulsar(-all)?", "bin/pulsar zookeeper(?![\\w-])"),
    /** Server agents only. */
    CONSUL("Consul", "consul(-enterprise)?", "bootstrap[-_]expect|\\s-server\\b|\\bserver\"?\\s*[:=]\\s*true"),
    /** Vault and OpenBao with integrated storage. */
    VAULT("Vault with Raft", "vault(-enterprise)?|openbao", "storage\\W{1,20}raft"),
    /** Core NATS needs no majority. */
    NATS("NATS JetStream", DataStore.NATS, "jetstream|\\s-js\\b"),
    /** KRaft controllers; brokers do not vote. */
    KAFKA("the Kafka controller quorum", DataStore.KAFKA, "process[._]roles\\W{1,4}(broker\\W{1,2})?controller"),
    /** Members of a replica set, including arbiters. */
    MONGODB("the MongoDB replica set", DataStore.MONGODB, "replset|replica_set_(name|mode)"),
    /** With peer discovery. */
    RABBITMQ("RabbitMQ", DataStore.RABBITMQ, "cluster_formation|peer_discovery|cluster_node_name"),
    /** MariaDB and Percona XtraDB Cluster. Stock configuration files have these settings in comments. */
    GALERA(
            "Galera",
            DataStore.MYSQL,
            "(?m)^[^#\\n]*(gcomm://|(wsrep|galera)[-_]cluster[-_]address|wsrep[-_]on\\W{1,4}(on|1|true)\\b)"),
    /** Master-eligible nodes of Elasticsearch and OpenSearch. */
    ELASTICSEARCH(
            "the Elasticsearch or OpenSearch cluster",
            DataStore.ELASTICSEARCH,
            "(?m)^[^#\\n]*(initial_(master|cluster_manager)_nodes|seed_hosts|zen\\.ping|cluster_master_hosts)"),
    /** Redis and Valkey Sentinel. */
    SENTINEL(
            "Sentinel",
            DataStore.REDIS,
            "--sentinel\\b|(redis|valkey|keydb)-sentinel(\\s|:|$)|sentinel\\.conf|\\A[\\w-]*sentinel\\n"),
    /** In distributed mode. */
    QDRANT(
            "Qdrant",
            DataStore.QDRANT,
            "cluster__enabled=(true|yes|on|1)|--bootstrap\\b|cluster:\\s*\\{?\\s*(?:[^\\n]{0,200}\\n[ \\t]+){0,8}?enabled: (true|yes|on)");

    /** Modes of the same images that do not vote. */
    private static final Pattern PROXY =
            Pattern.compile("\\b(grpc-proxy|gateway start|mongos)(\\s|$)|(?i:sharding_mode=mongos)");

    private static final Pattern GALERA_OFF = Pattern.compile("(?im)^[^#\\n]*wsrep[-_]on\\W{1,4}(off|0|false)\\b");

    /** The roles are on the same line or in a list below it. A variable in their place can have any value. */
    private static final Pattern NOT_MASTER_ELIGIBLE =
            Pattern.compile("(?im)^[^#\\n]*(discovery[._]type\\W{1,4}single-node|node[._]master\\W{1,4}false"
                    + "|node[._]roles[ \\t]*[:=](?!.*(\\n[ \\t]*- .*){0,12}(master|cluster_manager|\\$)))");

    private final String label;
    private final Optional<DataStore> store;
    private final Optional<Pattern> image;
    private final Pattern setting;

    QuorumSystem(String label, DataStore store, String setting) {
        this(label, Optional.of(store), Optional.empty(), setting);
    }

    QuorumSystem(String label, String image, String setting) {
        this(label, Optional.empty(), Optional.of(Pattern.compile("(.*-)?(" + image + ")")), setting);
    }

    QuorumSystem(String label, Optional<DataStore> store, Optional<Pattern> image, String setting) {
        this.label = label;
        this.store = store;
        this.image = image;
        this.setting = Pattern.compile(setting, Pattern.CASE_INSENSITIVE);
    }

    /**
     * The system that runs in a pod.
     *
     * @param config tells whether a configuration file of the pod contains a pattern
     */
    public static Optional<QuorumSystem> in(Yaml pod, Predicate<Pattern> config) {
        return pod.listAt("containers").stream()
                .flatMap(container -> of(container, config).stream())
                .findFirst();
    }

    /** As {@link #in}, for one container. */
    public static Optional<QuorumSystem> of(Yaml container, Predicate<Pattern> config) {
        var name = Containers.imageName(container);
        if (name.equals("sentinel") || name.endsWith("-sentinel")) {
            return Optional.of(SENTINEL);
        }
        var running = DataStore.of(container);
        return Stream.of(values())
                .filter(system -> system.image
                        .map(pattern -> pattern.matcher(name).matches())
                        .orElseGet(() -> system.store.equals(running)))
                .filter(system -> system.votesIn(container, config))
                .findFirst();
    }

    private boolean votesIn(Yaml container, Predicate<Pattern> config) {
        var settings = Containers.settings(container);
        Predicate<Pattern> isSet = pattern -> pattern.matcher(settings).find() || config.test(pattern);
        return !PROXY.matcher(settings).find()
                && switch (this) {
                    // Redis servers often mount the same ConfigMap as their Sentinels.
                    case SENTINEL ->
                        setting.matcher(Containers.command(container)).find();
                    case GALERA ->
                        (isSet.test(setting) || Containers.imageName(container).matches(".*-(galera|xtradb-cluster)"))
                                && !GALERA_OFF.matcher(settings).find();
                    case ELASTICSEARCH -> isSet.test(setting) && !isSet.test(NOT_MASTER_ELIGIBLE);
                    default -> isSet.test(setting);
                };
    }

    /** Its name in a sentence such as "etcd needs a majority". */
    public String label() {
        return label;
    }
}
