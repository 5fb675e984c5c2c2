package aeterna.chaos.custom.deploy;

import aeterna.chaos.cluster.ObjectId;
import aeterna.chaos.fault.change.ExpiringJobs;
import aeterna.chaos.manifest.RemoteManifests;
import aeterna.chaos.process.Programs;
import aeterna.chaos.stackfile.ChangeSpec;
import aeterna.chaos.stackfile.DeploySpec;
import aeterna.chaos.stackfile.DeployStep.ApplyStep;
import aeterna.chaos.stackfile.ManifestSource;
import aeterna.chaos.stackfile.StackFile;
import aeterna.chaos.stackfile.TestChanges;
import aeterna.chaos.yaml.Yaml;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Reads or renders the manifests of changes before the deployment, so that mistakes show early and their images are loaded. */
record ChangeRenderer(StackFile file, List<RenderedSource> deployed, Programs programs, RemoteManifests remote) {
    List<RenderedChange> all() {
        return file.experiments().stream()
                .flatMap(experiment -> experiment.changes().stream()
                        .map(change -> change.isChart()
                                ? upgrade(experiment.name(), change)
                                : plain(experiment.name(), change)))
                .toList();
    }

    private RenderedChange plain(String experiment, ChangeSpec change) {
        var objects = new LinkedHashMap<ObjectId, Yaml>();
        change.manifests()
                .map(step -> RenderedSource.of(step, file.name(), file.namespace(), programs, remote, deployed))
                .map(source ->
                        source.changed(file.source().map(DeploySpec::changes).orElse(TestChanges.NONE)))
                .ifPresent(source -> Stream.of(source.definitions(), source.resources(), source.objects())
                        .flatMap(List::stream)
                        .forEach(object -> objects.put(source.id(object), ExpiringJobs.kept(object))));
        return new RenderedChange(experiment, change, objects, Optional.empty(), ManifestPatches.NONE);
    }

    private RenderedChange upgrade(String experiment, ChangeSpec change) {
        var step = change.manifests().orElseThrow();
        var release = release(step);
        var objects = new LinkedHashMap<ObjectId, Yaml>();
        var next = release.with(render(step, release)).changed(release.changes());
        next.objects().forEach(object -> objects.put(next.id(object), object));
        return new RenderedChange(experiment, change, objects, Optional.of(release), ManifestPatches.NONE);
    }

    private RenderedSource release(ApplyStep step) {
        var charts = deployed.stream().filter(RenderedSource::isChart).toList();
        var matching = charts.stream()
                .filter(chart -> step.release().map(chart.release()::equals).orElse(true)
                        && step.namespace()
                                .map(chart.releaseNamespace()::equals)
                                .orElse(true))
                .toList();
        if (matching.size() != 1) {
            throw step.place()
                    .problem(
                            matching.size() + " releases under 'deploy' match this upgrade",
                            charts.isEmpty()
                                    ? "Deploy the chart with 'helm', or use the fault run."
                                    : "Set 'release' and 'namespace' to one of: "
                                            + charts.stream()
                                                    .map(chart -> chart.release() + " in " + chart.releaseNamespace())
                                                    .collect(Collectors.joining(", "))
                                            + ".");
        }
        return matching.get(0);
    }

    private List<Yaml> render(ApplyStep step, RenderedSource release) {
        var chart = step.source().orElseThrow();
        var apis = release.chart().apiVersions();
        return new ManifestSource(
                        chart.kind(),
                        chart.path(),
                        chart.values(),
                        chart.set(),
                        chart.remote(),
                        apis,
                        chart.options(),
                        chart.place())
                .upgraded(programs, release.release(), release.releaseNamespace(), release.earlierAmong(deployed));
    }
}
