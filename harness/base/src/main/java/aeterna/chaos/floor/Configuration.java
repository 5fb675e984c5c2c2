package aeterna.chaos.floor;

import aeterna.chaos.manifest.ManifestModel;
import aeterna.chaos.manifest.OperatorKind;
import aeterna.chaos.manifest.PodController;
import aeterna.chaos.model.testbed.NodeTimers;
import aeterna.chaos.yaml.Yaml;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/** The settings that recovery waits for, from manifests or from a running cluster. */
public final class Configuration {
    /** The default duration of an archive query: Barman's startup time on a fast machine. */
    public static final Duration DEFAULT_ARCHIVE_QUERY_TIME = Duration.ofMillis(300);

    private final List<Yaml> objects;
    private final NodeTimers nodeTimers;
    private final Duration archiveQueryTime;
    private final ManifestModel manifests;

    /**
     * The settings of all objects.
     *
     * @param nodeTimers the timers of the cluster that they run on
     * @param archiveQueryTime how long a database's archive takes to answer that it does not have a file
     */
    public Configuration(ManifestModel manifests, NodeTimers nodeTimers, Duration archiveQueryTime) {
        this(manifests.objects(), nodeTimers, archiveQueryTime, manifests);
    }

    private Configuration(
            List<Yaml> objects, NodeTimers nodeTimers, Duration archiveQueryTime, ManifestModel manifests) {
        this.objects = List.copyOf(objects);
        this.nodeTimers = nodeTimers;
        this.archiveQueryTime = archiveQueryTime;
        this.manifests = manifests;
    }

    public Configuration(ManifestModel manifests, NodeTimers nodeTimers) {
        this(manifests, nodeTimers, DEFAULT_ARCHIVE_QUERY_TIME);
    }

    NodeTimers nodeTimers() {
        return nodeTimers;
    }

    Duration archiveQueryTime() {
        return archiveQueryTime;
    }

    ManifestModel manifests() {
        return manifests;
    }

    /** A view of one object with the same related objects, so that trying a change does not copy the whole input. */
    Configuration only(Yaml object) {
        return new Configuration(List.of(object), nodeTimers, archiveQueryTime, manifests);
    }

    Configuration with(NodeTimers timers) {
        return new Configuration(objects, timers, archiveQueryTime, manifests);
    }

    /** The formulas of the objects that serve traffic, in input order. */
    public List<Formula> formulas() {
        return served().stream().flatMap(object -> formula(object).stream()).toList();
    }

    /** The objects that have a formula, and that a Service selects. Operators create the Services of their resources. */
    List<Yaml> served() {
        var selected = manifests.ofKind("Service").stream()
                .flatMap(service -> manifests.behind(service).stream())
                .map(manifests::definition)
                .collect(Collectors.toSet());
        return objects.stream()
                .filter(object -> selected.contains(object)
                        || OperatorKind.of(object) != OperatorKind.OTHER
                        || CacheRecovery.isOperated(object))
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
            case CNPG_POOLER -> manifests.workload(object).map(pods -> ServedPods.ofPooler(object, pods, this));
            case DRAGONFLY -> Optional.of(CacheRecovery.ofDragonfly(object, this));
            case OTHER ->
                manifests
                        .workload(object)
                        .filter(pods -> pods.kind().matches("Deployment|StatefulSet|Rollout"))
                        .map(this::formula);
            default -> Optional.empty();
        };
    }

    /** The formula of a workload that no known operator creates. */
    public Formula formula(PodController workload) {
        var pods = ServedPods.of(workload, this);
        if (QdrantRecovery.isQdrant(workload)) {
            return QdrantRecovery.of(workload, pods);
        }
        return CacheRecovery.isOperated(workload.object())
                ? new CacheRecovery(pods)
                : workload.quorum()
                        .<Formula>map(quorum -> new ElectingPods(pods, quorum.name()))
                        .orElse(pods);
    }
}
