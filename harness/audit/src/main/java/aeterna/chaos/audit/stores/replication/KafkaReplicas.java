package aeterna.chaos.audit.stores.replication;

import aeterna.chaos.audit.Findings;
import aeterna.chaos.audit.Manifests;
import aeterna.chaos.audit.Severity;
import aeterna.chaos.audit.kubernetes.pods.WorkloadCheck;
import aeterna.chaos.manifest.Containers;
import aeterna.chaos.manifest.DataStore;
import aeterna.chaos.manifest.KubeObjects;
import aeterna.chaos.manifest.OperatorKind;
import aeterna.chaos.manifest.PodController;
import aeterna.chaos.manifest.Selector;
import aeterna.chaos.yaml.Yaml;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Finds Kafka topics that accept writes only while all their replicas are in sync. */
public final class KafkaReplicas {
    private static final String MINIMUM = "min.insync.replicas";
    private static final String FACTOR = "default.replication.factor";

    /** Each minimum, and a replication factor that it must stay below. */
    private static final List<Map.Entry<String, String>> LIMITS = List.of(
            Map.entry(MINIMUM, FACTOR),
            Map.entry(MINIMUM, "offsets.topic.replication.factor"),
            Map.entry("transaction.state.log.min.isr", "transaction.state.log.replication.factor"));

    /** A number in a properties file, an argument, or a variable such as {@code KAFKA_CFG_MIN_INSYNC_REPLICAS}. */
    private static final Pattern PROPERTY =
            Pattern.compile("(?m)(?:^[ \\t]*|--override[ =])(?:KAFKA_(?:CFG_)?)?([\\w.]+) ?= ?(\\d{1,4})\\b");

    private record KafkaSetting(String name, int value, Yaml place) {
        static Optional<KafkaSetting> in(Yaml parent, String name) {
            return parent.numberAt(name).map(value -> new KafkaSetting(name, value, parent.atOrSelf(name)));
        }
    }

    private KafkaReplicas() {}

    /** Checks Strimzi's clusters and topics, and brokers in ordinary workloads. */
    public static void check(Manifests manifests, Findings ofRule) {
        var findings = ofRule.describing(
                "The restart, upgrade or failure of one broker stops writes with acks=all until it is back.",
                "Keep the minimum of in-sync replicas below the replication factor, such as 2 of 3.",
                "https://kafka.apache.org/documentation/#brokerconfigs_min.insync.replicas");
        for (var kafka : manifests.ofKind(OperatorKind.KAFKA)) {
            checkDefaults(name -> setting(kafka, name), brokers(kafka, manifests), KubeObjects.id(kafka), findings);
        }
        manifests
                .ofKind(OperatorKind.KAFKA.group(), "KafkaTopic")
                .forEach(topic -> checkTopic(topic, manifests, findings));
        WorkloadCheck.written(manifests)
                .forEach(pods -> pods.containers().stream()
                        .filter(DataStore.KAFKA::runsIn)
                        .findFirst()
                        .ifPresent(container -> checkDefaults(
                                name -> setting(container, pods, name), pods.voters(), pods.id(), findings.of(pods))));
    }

    /** The number of brokers of a Strimzi cluster. */
    static int brokers(Yaml kafka, Manifests manifests) {
        return manifests
                .selected(
                        kafka, Selector.ofLabels(Map.of("strimzi.io/name", KubeObjects.displayName(kafka) + "-kafka")))
                .stream()
                .filter(pods -> !"false".equals(pods.labels().get("strimzi.io/broker-role")))
                .mapToInt(PodController::replicas)
                .sum();
    }

    private static void checkDefaults(
            Function<String, Optional<KafkaSetting>> settings, int brokers, String object, Findings findings) {
        for (var limit : LIMITS) {
            var minimum = settings.apply(limit.getKey());
            var factor = settings.apply(limit.getValue());
            if (needsAll(minimum, factor)) {
                // With more brokers, topics can have more replicas than the default.
                findings.atMost(
                                Severity.WARNING,
                                brokers != minimum.orElseThrow().value())
                        .at(
                                minimum.orElseThrow().place(),
                                object,
                                describe(minimum.orElseThrow(), factor.orElseThrow()));
                return;
            }
        }
    }

    private static void checkTopic(Yaml topic, Manifests manifests, Findings findings) {
        var kafka = topic.textAt("metadata", "labels", "strimzi.io/cluster")
                .flatMap(name ->
                        manifests.named(Manifests.type(OperatorKind.KAFKA), name, KubeObjects.namespace(topic)));
        var ownMinimum = KafkaSetting.in(topic.atOrSelf("spec", "config"), MINIMUM);
        var ownFactor = KafkaSetting.in(topic.atOrSelf("spec"), "replicas");
        var minimum = ownMinimum.or(() -> kafka.flatMap(cluster -> setting(cluster, MINIMUM)));
        var factor = ownFactor.or(() -> kafka.flatMap(cluster -> setting(cluster, FACTOR)));
        if (needsAll(minimum, factor)) {
            ownMinimum
                    .or(() -> ownFactor)
                    .ifPresent(own -> findings.at(
                            own.place(), KubeObjects.id(topic), describe(minimum.orElseThrow(), factor.orElseThrow())));
        }
    }

    /** A minimum of 1 with one replica is the subject of one-copy. */
    private static boolean needsAll(Optional<KafkaSetting> minimum, Optional<KafkaSetting> factor) {
        var needed = minimum.map(KafkaSetting::value).orElse(1);
        return needed > 1
                && factor.filter(replicas -> replicas.value() > 0 && replicas.value() <= needed)
                        .isPresent();
    }

    private static String describe(KafkaSetting minimum, KafkaSetting factor) {
        return minimum.name() + " is " + minimum.value() + " and " + factor.name() + " is " + factor.value()
                + ", so writes with acks=all tolerate the loss of no replica";
    }

    private static Optional<KafkaSetting> setting(Yaml kafka, String name) {
        return KafkaSetting.in(kafka.atOrSelf("spec", "kafka", "config"), name);
    }

    /** Arguments and variables override files. */
    private static Optional<KafkaSetting> setting(Yaml container, PodController pods, String name) {
        return Stream.concat(
                        Stream.of(Containers.settings(container)),
                        pods.config().texts().stream().map(Yaml::text))
                .flatMap(text -> PROPERTY.matcher(text).results())
                .filter(property -> property.group(1).replace('_', '.').equalsIgnoreCase(name))
                .findFirst()
                .map(property -> new KafkaSetting(name, Integer.parseInt(property.group(2)), container));
    }
}
