package aeterna.chaos.floor;

import aeterna.chaos.manifest.KubeObjects;
import aeterna.chaos.manifest.OperatorKind;
import aeterna.chaos.manifest.PodTemplates;
import aeterna.chaos.model.testbed.NodeTimers;
import aeterna.chaos.yaml.Yaml;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** The settings that recovery waits for, from manifests or from a running cluster. */
public final class Configuration {
    /** The default duration of an archive query: Barman's startup time on a fast machine. */
    public static final Duration DEFAULT_ARCHIVE_QUERY_TIME = Duration.ofMillis(300);

    private final List<Yaml> objects;
    private final NodeTimers nodeTimers;
    private final Duration archiveQueryTime;
    private final RelatedObjects related;

    /**
     * Indexes the objects.
     *
     * @param objects Kubernetes objects of any kind
     * @param nodeTimers the timers of the cluster that they run on
     * @param archiveQueryTime how long a database's archive takes to answer that it does not have a file
     */
    public Configuration(List<Yaml> objects, NodeTimers nodeTimers, Duration archiveQueryTime) {
        this(objects, nodeTimers, archiveQueryTime, new RelatedObjects(objects));
    }

    private Configuration(
            List<Yaml> objects, NodeTimers nodeTimers, Duration archiveQueryTime, RelatedObjects related) {
        this.objects = List.copyOf(objects);
        this.nodeTimers = nodeTimers;
        this.archiveQueryTime = archiveQueryTime;
        this.related = related;
    }

    public Configuration(List<Yaml> objects, NodeTimers nodeTimers) {
        this(objects, nodeTimers, DEFAULT_ARCHIVE_QUERY_TIME);
    }

    NodeTimers nodeTimers() {
        return nodeTimers;
    }

    Duration archiveQueryTime() {
        return archiveQueryTime;
    }

    RelatedObjects related() {
        return related;
    }

    /** A view of one object with the same related objects, so that trying a change does not copy the whole input. */
    Configuration only(Yaml object) {
        return new Configuration(List.of(object), nodeTimers, archiveQueryTime, related);
    }

    Configuration with(NodeTimers timers) {
        return new Configuration(objects, timers, archiveQueryTime, related);
    }

    /** The formulas of the objects that serve traffic, in input order. */
    public List<Formula> formulas() {
        return objects.stream()
                .filter(this::isServed)
                .flatMap(object -> formula(object).stream())
                .toList();
    }

    /** The objects that serve traffic and have a formula. */
    List<Yaml> served() {
        return objects.stream()
                .filter(this::isServed)
                .filter(object -> formula(object).isPresent())
                .toList();
    }

    /** The object of a view that {@link #only} has made. */
    Yaml object() {
        return objects.get(0);
    }

    /** That view with a strategic merge patch of its object. Only its own formula sees the change. */
    Configuration patched(Yaml patch) {
        return only(object().patched(patch));
    }

    /** An object's recovery formula; empty for unsupported kinds. */
    public Optional<Formula> formula(Yaml object) {
        return switch (OperatorKind.of(object)) {
            case CNPG_CLUSTER -> Optional.of(CloudNativePgRecovery.of(object, this));
            case CNPG_POOLER -> Optional.of(ServedPods.ofPooler(object, nodeTimers));
            case DRAGONFLY -> Optional.of(CacheRecovery.ofDragonfly(object, nodeTimers));
            default ->
                Optional.of(object)
                        .filter(one ->
                                Set.of("Deployment.apps", "StatefulSet.apps").contains(KubeObjects.type(one)))
                        .map(this::ofWorkload);
        };
    }

    /** True if a Service selects the workload. Operator resources always count, because the operator creates their Services. */
    private boolean isServed(Yaml object) {
        var labels = PodTemplates.labels(object);
        return !KubeObjects.group(object).equals("apps") || CacheRecovery.isOperated(object) || related.selects(labels);
    }

    /** The minimum replicas of a workload. An autoscaler overrides {@code spec.replicas}. */
    int replicas(Yaml workload) {
        return related.autoscaler(workload)
                .map(object -> object.numberAt("spec", "minReplicas"))
                .orElseGet(() -> workload.numberAt("spec", "replicas"))
                .orElse(1);
    }

    private Formula ofWorkload(Yaml object) {
        if (QdrantRecovery.isQdrant(object)) {
            return QdrantRecovery.of(object, this);
        }
        return CacheRecovery.isOperated(object)
                ? new CacheRecovery(ServedPods.of(object, this))
                : ElectingPods.of(object, ServedPods.of(object, this), this);
    }
}
