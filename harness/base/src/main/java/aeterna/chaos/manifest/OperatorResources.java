package aeterna.chaos.manifest;

import aeterna.chaos.model.Zone;
import aeterna.chaos.yaml.Yaml;
import aeterna.chaos.yaml.YamlText;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The workloads, PodDisruptionBudgets and autoscalers that well-known operators create for their custom resources. */
public final class OperatorResources {
    /** The annotation of a workload whose pods vote. Users can set it too. */
    public static final String NEEDS_MAJORITY = "aeterna.chaos/needs-majority";

    /** The annotation that joins several workloads into one quorum. */
    public static final String QUORUM_GROUP = "aeterna.chaos/quorum-group";

    /** The annotation that lists the pod labels whose values are set at run time. */
    public static final String LABELS_SET_LATER = "aeterna.chaos/labels-set-later";

    private static final String NAME = "app.kubernetes.io/name";
    private static final String COMPONENT = "app.kubernetes.io/component";
    private static final String STATEFUL_SET = "StatefulSet";
    private static final String CNPG_CLUSTER = "cnpg.io/cluster";
    private static final String STRIMZI_CLUSTER = "strimzi.io/cluster";
    private static final Pattern VALID_NAME = Pattern.compile("[\\w.-]+");

    private OperatorResources() {}

    /** What the operator creates for an object; nothing for objects of other kinds. */
    public static List<Yaml> of(Yaml object) {
        // An unrendered template has no name yet.
        if (!VALID_NAME.matcher(KubeObjects.displayName(object)).matches() || !object.has("spec")) {
            return List.of();
        }
        return switch (OperatorKind.of(object)) {
            case CNPG_CLUSTER -> postgres(object);
            case CNPG_POOLER -> pooler(object);
            case DRAGONFLY -> dragonfly(object);
            case PROMETHEUS -> monitoring(object, "prometheus", "prometheus", 9090);
            case PROMETHEUS_AGENT -> monitoring(object, "prom-agent", "prometheus-agent", 9090);
            case ALERTMANAGER -> monitoring(object, "alertmanager", "alertmanager", 9093);
            case THANOS_RULER -> monitoring(object, "thanos-ruler", "thanos-ruler", 10902);
            case KAFKA -> kafka(object);
            case KAFKA_NODE_POOL -> kafkaPool(object);
            case RABBITMQ -> rabbitmq(object);
            case KEDA_SCALED_OBJECT -> keda(object);
            default -> List.of();
        };
    }

    private static Map<String, String> recommendedLabels(String application, String instance, String operator) {
        return Map.of(
                NAME, application, "app.kubernetes.io/instance", instance, "app.kubernetes.io/managed-by", operator);
    }

    /** CloudNativePG creates one PDB for the primary and one for the standbys. Together they allow one eviction. */
    private static List<Yaml> postgres(Yaml object) {
        var name = KubeObjects.displayName(object);
        var spec = object.get("spec");
        var instances = Map.of(CNPG_CLUSTER, name, "cnpg.io/podRole", "instance");
        var workload = new OperatedWorkload(object, STATEFUL_SET, name)
                .spec("replicas", spec.at("instances"))
                .labels(spec.textsAt("inheritedMetadata", "labels"))
                .labels(instances)
                .labels(recommendedLabels("postgresql", name, "cloudnative-pg"))
                .label(COMPONENT, "database")
                .labelsSetLater("cnpg.io/instanceRole", "cnpg.io/instanceName", "role")
                .voters(waitsForStandbys(spec), "synchronous replication", name)
                .pod("topologySpreadConstraints", spec.at("topologySpreadConstraints"))
                .container("postgres", Map.of("postgresql", 5432, "metrics", 9187, "status", 8000))
                .budget(!spec.isFalse("enablePDB"), instances);
        var term = "{topologyKey: "
                + YamlText.of(spec.textAt("affinity", "topologyKey").orElse("kubernetes.io/hostname"))
                + ", labelSelector: {matchLabels: " + YamlText.of(instances) + "}}";
        if (!spec.isFalse("affinity", "enablePodAntiAffinity")) {
            workload.pod(
                    "affinity",
                    spec.is("required", "affinity", "podAntiAffinityType")
                            ? "{podAntiAffinity: {requiredDuringSchedulingIgnoredDuringExecution: [" + term + "]}}"
                            : "{podAntiAffinity: {preferredDuringSchedulingIgnoredDuringExecution: [{podAffinityTerm: "
                                    + term + "}]}}");
        }
        return workload.objects();
    }

    /** With asynchronous replication, one surviving instance is enough to accept writes. */
    private static boolean waitsForStandbys(Yaml spec) {
        return (spec.has("postgresql", "synchronous")
                        && (!spec.is("preferred", "postgresql", "synchronous", "dataDurability")
                                || spec.isTrue("postgresql", "synchronous", "failoverQuorum")))
                || spec.numberAt("minSyncReplicas").orElse(0) > 0
                || spec.has("postgresql", "synchronous_standby_names")
                || spec.has("postgresql", "parameters", "synchronous_standby_names");
    }

    /** CloudNativePG creates no PDB for a Pooler. */
    private static List<Yaml> pooler(Yaml object) {
        var name = KubeObjects.displayName(object);
        var spec = object.get("spec");
        var workload = new OperatedWorkload(object, "Deployment", name)
                .spec("replicas", spec.at("instances"))
                .spec("strategy", spec.at("deploymentStrategy"))
                .labels(spec.textsAt("template", "metadata", "labels"))
                .label(CNPG_CLUSTER, spec.textAt("cluster", "name").orElse(""))
                .label("cnpg.io/podRole", "pooler")
                .label("cnpg.io/poolerName", name)
                .pod("containers", "[]");
        spec.at("template", "spec")
                .filter(Yaml::isMapping)
                .ifPresent(pod -> pod.map().keySet().forEach(key -> workload.pod(key, pod.at(key))));
        return workload.objects();
    }

    private static List<Yaml> dragonfly(Yaml object) {
        var name = KubeObjects.displayName(object);
        var labels = Map.of("app", name, NAME, "dragonfly");
        return new OperatedWorkload(object, STATEFUL_SET, name)
                .spec("replicas", object.at("spec", "replicas"))
                .labels(labels)
                .labelsSetLater("role")
                .placedBy(object.at("spec"))
                .container("dragonfly", Map.of("redis", 6379, "admin", 9999))
                .budget(true, labels)
                .objects();
    }

    private static List<Yaml> monitoring(Yaml object, String prefix, String application, int port) {
        var name = KubeObjects.displayName(object);
        var spec = object.get("spec");
        var shards = spec.numberAt("shards").orElse(1);
        var replicas = spec.numberAt("replicas").or(() -> !spec.has("replicas") ? Optional.of(1) : Optional.empty());
        return new OperatedWorkload(object, STATEFUL_SET, prefix + "-" + name)
                .spec(
                        "replicas",
                        replicas.map(each -> object.parseGenerated(String.valueOf((long) each * shards))
                                        .get(0))
                                .or(() -> spec.at("replicas")))
                .labels(spec.textsAt("podMetadata", "labels"))
                .labels(recommendedLabels(application, name, "prometheus-operator"))
                .label(application, name)
                .label("operator.prometheus.io/name", name)
                .labelsSetLater("operator.prometheus.io/shard")
                .placedBy(object.at("spec"))
                .container(application, Map.of(spec.textAt("portName").orElse("web"), port))
                .objects();
    }

    /** A Kafka resource has pods of its own only in ZooKeeper mode; otherwise they belong to its KafkaNodePools. */
    private static List<Yaml> kafka(Yaml object) {
        var cluster = KubeObjects.displayName(object);
        return Stream.of("kafka", "zookeeper")
                .filter(part -> object.has("spec", "zookeeper") && object.has("spec", part, "replicas"))
                .flatMap(part -> strimzi(object, object.get("spec").get(part), cluster, part, part)
                        .voters(part.equals("zookeeper"), "ZooKeeper", cluster)
                        .objects()
                        .stream())
                .toList();
    }

    private static List<Yaml> kafkaPool(Yaml object) {
        var cluster = object.textAt("metadata", "labels", STRIMZI_CLUSTER).orElse("kafka");
        var roles = object.textListAt("spec", "roles");
        return strimzi(object, object.get("spec"), cluster, KubeObjects.displayName(object), "kafka")
                .label("strimzi.io/controller-role", String.valueOf(roles.contains("controller")))
                .label("strimzi.io/broker-role", String.valueOf(roles.contains("broker")))
                .voters(roles.contains("controller"), "the Kafka controller quorum", cluster)
                .objects();
    }

    /** Strimzi's PDB allows one eviction in the whole cluster, and therefore at most one in each pool. */
    private static OperatedWorkload strimzi(Yaml object, Yaml spec, String cluster, String pool, String application) {
        var own = Map.of(STRIMZI_CLUSTER, cluster, "strimzi.io/pool-name", pool);
        return new OperatedWorkload(object, STATEFUL_SET, cluster + "-" + pool)
                .spec("replicas", spec.at("replicas"))
                .labels(spec.textsAt("template", "pod", "metadata", "labels"))
                .labels(own)
                .labels(recommendedLabels(application, cluster, "strimzi-cluster-operator"))
                .label("strimzi.io/kind", "Kafka")
                .label("strimzi.io/name", cluster + "-" + application)
                .label("strimzi.io/component-type", application)
                .labelsSetLater("strimzi.io/pod-name")
                .placedBy(spec.at("template", "pod"))
                .container(application, Map.of())
                .budget(true, own);
    }

    /** The operator prefers different zones unless its constraints are overridden. It creates no PDB. */
    private static List<Yaml> rabbitmq(Yaml object) {
        var name = KubeObjects.displayName(object);
        var template = object.at("spec", "override", "statefulSet", "spec", "template");
        return new OperatedWorkload(object, STATEFUL_SET, name + "-server")
                .spec("replicas", object.at("spec", "replicas"))
                .labels(template.map(there -> there.textsAt("metadata", "labels"))
                        .orElse(Map.of()))
                .labels(Map.of(NAME, name, COMPONENT, "rabbitmq", "app.kubernetes.io/part-of", "rabbitmq"))
                .voters(object.numberAt("spec", "replicas").orElse(1) > 1, "RabbitMQ", name)
                .pod(
                        "topologySpreadConstraints",
                        "[{maxSkew: 1, topologyKey: " + Zone.LABEL
                                + ", whenUnsatisfiable: ScheduleAnyway, labelSelector: {matchLabels: "
                                + YamlText.of(Map.of(NAME, name)) + "}}]")
                .placedBy(object.at("spec"))
                .placedBy(template.flatMap(there -> there.at("spec")))
                .container("rabbitmq", Map.of("amqp", 5672, "management", 15672, "prometheus", 15692, "epmd", 4369))
                .objects();
    }

    /** KEDA creates a HorizontalPodAutoscaler, unless it takes over an existing one. It scales to zero by default. */
    private static List<Yaml> keda(Yaml object) {
        if (object.is("true", "metadata", "annotations", "scaledobject.keda.sh/transfer-hpa-ownership")) {
            return List.of();
        }
        var spec = object.get("spec");
        var fields = new TreeMap<String, String>();
        fields.put("minReplicas", spec.textAt("minReplicaCount").orElse("0"));
        spec.textAt("maxReplicaCount").ifPresent(most -> fields.put("maxReplicas", most));
        var target = Map.of(
                "kind",
                spec.textAt("scaleTargetRef", "kind").orElse("Deployment"),
                "name",
                spec.textAt("scaleTargetRef", "name").orElse(""));
        var metrics = spec.listAt("triggers").stream()
                .filter(trigger -> trigger.is("Utilization", "metricType") && !trigger.has("metadata", "containerName"))
                .flatMap(trigger -> trigger.textAt("type").stream())
                .map(type -> ", {resource: {name: " + YamlText.of(type) + ", target: {averageUtilization: 100}}}")
                .collect(Collectors.joining("", "[{type: External}", "]"));
        return object.parseGenerated("{apiVersion: autoscaling/v2, kind: HorizontalPodAutoscaler, metadata: "
                + OperatedWorkload.metadata(object, "keda-hpa-" + KubeObjects.displayName(object), Map.of())
                + ", spec: {scaleTargetRef: " + YamlText.of(target) + ", metrics: " + metrics + ", "
                + YamlText.of(fields).substring(1) + "}");
    }
}
