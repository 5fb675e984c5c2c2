package aeterna.chaos.custom.deploy;

import aeterna.chaos.cluster.ObjectId;
import aeterna.chaos.fault.change.ExpiringJobs;
import aeterna.chaos.fault.change.HelmChart;
import aeterna.chaos.manifest.HelmHooks;
import aeterna.chaos.yaml.Yaml;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * One of the two versions of a {@link VersionChange}.
 *
 * @param postRendered whether the harness may change what its charts render
 */
record DeployedVersion(String namespace, CustomManifests manifests, boolean postRendered) {
    Stream<RenderedSource> sources() {
        return RenderedSource.among(manifests.steps()).stream();
    }

    Stream<RenderedSource> charts() {
        return sources().filter(RenderedSource::isChart);
    }

    static String releaseId(RenderedSource chart) {
        return chart.releaseNamespace() + "/" + chart.release();
    }

    /** Its chart with the same Helm release. */
    Optional<RenderedSource> sameRelease(RenderedSource other) {
        return charts().filter(chart -> releaseId(chart).equals(releaseId(other)))
                .findFirst();
    }

    Stream<ObjectId> ids() {
        return sources()
                .flatMap(source -> Stream.concat(
                                source.objects().stream(),
                                source.laterHooks().stream().map(RenderedSource::identified))
                        .map(source::id));
    }

    Stream<SetupCommand> commands() {
        return manifests.steps().stream().filter(SetupCommand.class::isInstance).map(SetupCommand.class::cast);
    }

    /** An object as this version applies it; empty if it has none with that id. */
    Optional<Yaml> prepared(ObjectId id) {
        return sources()
                .flatMap(source -> source.objects().stream()
                        .filter(object -> source.id(object).equals(id))
                        .map(object -> prepared(source, object)))
                .findFirst();
    }

    Yaml prepared(RenderedSource source, Yaml object) {
        return CustomManifests.prepared(
                source.awaits(object) || HelmHooks.isAnyHook(object) ? ExpiringJobs.kept(object) : object,
                namespace,
                manifests.substitutes());
    }

    /** @param arguments Helm's arguments for the chart, its values and its options */
    HelmChart helmChart(RenderedSource chart, List<String> arguments) {
        // Helm 4 rejects a post-renderer without output.
        return new HelmChart(
                arguments,
                postRendered && !chart.objects().equals(chart.definitions())
                        ? Optional.of(PostRenderer.invocation(manifests.substitutes(), chart))
                        : Optional.empty());
    }
}
