package aeterna.chaos.driver.kafka;

import aeterna.chaos.client.ClientAdvice;
import aeterna.chaos.client.ClientDraft;
import aeterna.chaos.client.ClientKeys;
import aeterna.chaos.client.ClientProtocol;
import aeterna.chaos.client.Endpoint;
import aeterna.chaos.client.EndpointSpec;
import aeterna.chaos.client.ServicePort;
import aeterna.chaos.extension.Arguments;
import aeterna.chaos.extension.Key;
import aeterna.chaos.extension.ValueType;
import aeterna.chaos.model.Problem;
import aeterna.chaos.time.Timekeeper;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** {@code kafka}: produces to and consumes from one topic. */
public record KafkaProtocol() implements ClientProtocol {
    static final Key<String> ACKS = Key.optional(
                    "acks",
                    ValueType.oneOf("all", "1", "0").withSchema("{'enum': ['all', 1, 0, '1', '0']}"),
                    "`all` waits for the in-sync replicas, `1` for the leader, and `0` for no response.")
            .withDefault("all");
    static final Key<Boolean> IDEMPOTENCE = Key.optional(
            "idempotence",
            ValueType.flag(),
            "Whether the producer resends a message until the deadline. The brokers must discard the copies. By default, it"
                    + " does with `acks: all`.");
    static final Key<String> SASL = Key.optional(
                    "sasl", ValueType.oneOf("PLAIN", "SCRAM-SHA-256", "SCRAM-SHA-512"), "The mechanism of the login.")
            .withDefault("PLAIN");
    static final Key<Integer> PARTITIONS = Key.optional(
                    "partitions", ValueType.integer(1, 100), "The partitions of the client's own topic.")
            .withDefault("1");
    static final Key<Integer> REPLICATION_FACTOR = Key.optional(
            "replicationFactor",
            ValueType.integer(1, 100),
            "The replicas of the client's own topic; by default, the brokers' `default.replication.factor`.");
    static final Key<Map<String, String>> TOPIC_CONFIG = Key.optional(
            "topicConfig",
            ValueType.mapOf(ValueType.text().withSchema("{'type': ['string', 'number', 'boolean']}")),
            "Settings of the client's own topic, such as `min.insync.replicas`.");
    static final Key<Boolean> CONSUMER_GROUP = Key.optional(
                    "consumerGroup",
                    ValueType.flag(),
                    "Whether the consumer commits its offsets in a group of its own, and stops while it cannot.")
            .withDefault("true");
    static final Key<Boolean> WRITE_TO_TOPIC = Key.optional(
            "writeToTopic",
            ValueType.flag(),
            "`true` consents to plain-text records in every partition of the named topic. An existing cluster requires it.");

    @Override
    public String name() {
        return "kafka";
    }

    @Override
    public String description() {
        return "`SERVICE:PORT`, or `SERVICE:PORT/TOPIC` for an existing topic.";
    }

    @Override
    public Set<Feature> features() {
        return Set.of(Feature.WRITES, Feature.DURABLE, Feature.TLS, Feature.NAMES_INSTANCE, Feature.QUEUE);
    }

    @Override
    public Authentication authentication() {
        return Authentication.USER_AND_PASSWORD;
    }

    @Override
    public List<Key<?>> keys() {
        return List.of(
                ACKS, IDEMPOTENCE, SASL, PARTITIONS, REPLICATION_FACTOR, TOPIC_CONFIG, CONSUMER_GROUP, WRITE_TO_TOPIC);
    }

    @Override
    public List<UrlScheme> schemes() {
        return List.of(new UrlScheme("kafka", 9092, false));
    }

    @Override
    public void validate(String path, Arguments client) {
        if (!path.matches("(?!\\.\\.?$)[\\w.-]{0,249}")) {
            throw new Problem(
                    "'" + path + "' is not a topic name",
                    "Use up to 249 letters, digits, dots, dashes and underscores.");
        }
        for (var key : List.of(PARTITIONS, REPLICATION_FACTOR, TOPIC_CONFIG)) {
            if (!path.isEmpty() && client.has(key)) {
                throw client.problem(
                        key,
                        "'" + key + "' has no effect on an existing topic",
                        "Remove it, or the topic in the address.");
            }
        }
        if (path.isEmpty() && client.has(WRITE_TO_TOPIC)) {
            throw client.problem(
                    WRITE_TO_TOPIC, "'writeToTopic' has no effect without a topic in the address", "Remove it.");
        }
        if (!client.find(WRITE_TO_TOPIC).orElse(true)) {
            throw client.problem(
                    WRITE_TO_TOPIC,
                    "a Kafka client always writes to its topic",
                    "Remove 'writeToTopic' and the topic in the address, so that the client creates its own.");
        }
        if (client.find(IDEMPOTENCE).orElse(false) && !client.get(ACKS).equals("all")) {
            throw client.problem(IDEMPOTENCE, "idempotence requires acks: all", "Remove 'idempotence' or 'acks'.");
        }
        ClientKeys.requireLogin(client, SASL);
    }

    @Override
    public void validateInExistingCluster(String path, Arguments client) {
        if (!path.isEmpty() && !client.has(WRITE_TO_TOPIC)) {
            throw client.problem(
                    WRITE_TO_TOPIC,
                    "the client would write plain-text records to every partition of the topic '" + path
                            + "'. They cannot be removed, and can stop its consumers",
                    "Remove the topic from the address, so that the client creates its own. Or consent with writeToTopic: true.");
        }
    }

    @Override
    public Endpoint endpoint(EndpointSpec client) {
        return new KafkaEndpoint(client, Timekeeper.system());
    }

    @Override
    public Optional<String> advice(String error, boolean tls) {
        return ClientAdvice.when(
                        error, "closed the connection", "check that 'tls', 'secret' and 'sasl' match the listener")
                .or(() -> ClientAdvice.when(error, "IllegalSaslState", "this listener takes no login: remove 'secret'"))
                .or(() -> ClientAdvice.when(
                        error,
                        "TopicAuthorization",
                        "let the user create, read, write and delete topics that start with chaos-, or name a topic that no"
                                + " application consumes, as SERVICE:PORT/TOPIC"))
                .or(() -> ClientAdvice.when(
                        error,
                        "GroupAuthorization",
                        "let the user read and delete groups that start with chaos-, or set consumerGroup: false"))
                .or(() -> ClientAdvice.when(
                        error,
                        "no coordinator",
                        "check that there are enough brokers for offsets.topic.replication.factor"))
                .or(() -> ClientAdvice.aboutTls(error, tls));
    }

    @Override
    public Optional<ClientDraft> draft(ServicePort port) {
        return new KafkaDraft(port).client(this);
    }
}
