package aeterna.chaos.stack;

import aeterna.chaos.cluster.Cluster;
import aeterna.chaos.cluster.EffectiveNodeTimers;
import aeterna.chaos.floor.Configuration;
import aeterna.chaos.floor.Formula;
import aeterna.chaos.manifest.ManifestModel;
import aeterna.chaos.model.FailureMode;
import aeterna.chaos.model.Floor;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Computes floors from a running cluster's settings.
 *
 * @param archiveQueryTime the measured duration of a WAL archive query; empty if unknown
 */
public record LiveFloors(Cluster cluster, String namespace, Optional<Duration> archiveQueryTime) {
    public LiveFloors(Cluster cluster, String namespace) {
        this(cluster, namespace, Optional.empty());
    }

    /** The floor after the leader fails; empty if the object is missing or its kind is unsupported. */
    public Optional<Floor> ofLeader(String apiVersion, String kind, String name, FailureMode failureMode) {
        return formula(apiVersion, kind, name)
                .map(formula -> formula.after(failureMode).least());
    }

    /** The floor after a follower fails. */
    public Optional<Floor> ofFollower(String apiVersion, String kind, String name, FailureMode failureMode) {
        return formula(apiVersion, kind, name)
                .map(formula -> formula.afterFollowerFailure(failureMode).least());
    }

    /** The floor after one interchangeable pod of a Deployment or StatefulSet fails. */
    public Optional<Floor> ofWorkload(String name, FailureMode failureMode) {
        return Stream.of("Deployment", "StatefulSet")
                .flatMap(kind -> ofFollower("apps/v1", kind, name, failureMode).stream())
                .findFirst();
    }

    private Optional<Formula> formula(String apiVersion, String kind, String name) {
        return cluster.manifest(apiVersion, kind, namespace, name)
                .flatMap(object -> new Configuration(
                                new ManifestModel(List.of(object)),
                                new EffectiveNodeTimers(cluster).read(),
                                archiveQueryTime.orElse(Configuration.DEFAULT_ARCHIVE_QUERY_TIME))
                        .formula(object));
    }
}
