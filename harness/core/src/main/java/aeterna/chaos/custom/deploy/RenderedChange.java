package aeterna.chaos.custom.deploy;

import aeterna.chaos.cluster.ObjectId;
import aeterna.chaos.fault.change.ChangeSource;
import aeterna.chaos.fault.change.HelmChart;
import aeterna.chaos.fault.change.HelmRelease;
import aeterna.chaos.fault.change.HelmUpgrade;
import aeterna.chaos.manifest.KubeObjects;
import aeterna.chaos.stackfile.ChangeSpec;
import aeterna.chaos.yaml.Yaml;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A change of an experiment, with its manifests.
 *
 * @param objects in the order in which they are applied
 * @param release the deployed chart that it upgrades; Helm then renders the objects again
 * @param fix the patches that its objects still need. They are applied late, so that only its own experiment fails if they do not fit
 */
public record RenderedChange(
        String experiment,
        ChangeSpec spec,
        Map<ObjectId, Yaml> objects,
        Optional<RenderedSource> release,
        ManifestPatches fix) {

    /** The same change of a stack with a fix. Without the patches, it would revert the fix. */
    RenderedChange keeping(ManifestPatches patches, List<RenderedSource> deployed) {
        var fixed = release.flatMap(chart -> deployed.stream()
                .filter(source -> source.step().equals(chart.step()))
                .findFirst());
        return new RenderedChange(experiment, spec, objects, fixed, patches);
    }

    /** Whether it adds, changes or removes a NetworkPolicy. Only an upgrade removes objects. */
    public boolean altersPolicies(List<Yaml> deployed) {
        return !hasPoliciesOf(deployed, objects.values())
                || !hasPoliciesOf(
                        objects.values(), release.map(RenderedSource::objects).orElse(List.of()));
    }

    private static boolean hasPoliciesOf(Collection<Yaml> objects, Collection<Yaml> others) {
        var byName = policies(objects).collect(Collectors.groupingBy(KubeObjects::name));
        return policies(others)
                .allMatch(policy -> byName.getOrDefault(KubeObjects.name(policy), List.of()).stream()
                        .anyMatch(same -> KubeObjects.areEqual(same.atOrSelf("spec"), policy.atOrSelf("spec"))));
    }

    private static Stream<Yaml> policies(Collection<Yaml> objects) {
        return objects.stream().filter(object -> object.is("NetworkPolicy", "kind"));
    }

    /** Its objects, and a pod for each image that it names directly. */
    Stream<Yaml> imageUsers() {
        return Stream.concat(
                objects.values().stream(),
                spec.images().stream()
                        .map(image -> Yaml.parse(
                                "image",
                                "{apiVersion: v1, kind: Pod, spec: {containers: [{image: '" + image + "'}]}}")));
    }

    /** The change with the images that the nodes have, by the reference as written */
    public ChangeSource source(String namespace, Map<String, String> substitutes) {
        var manifests = new LinkedHashMap<ObjectId, Yaml>();
        objects.forEach((id, object) -> fix.changed(object, namespace)
                .ifPresent(kept -> manifests.put(id, CustomManifests.prepared(kept, namespace, substitutes))));
        return new ChangeSource(
                namespace,
                spec.directory(),
                substitutes,
                manifests,
                release.map(deployed -> (testbed, timeout) -> upgrade(deployed.on(testbed, timeout), substitutes)));
    }

    private HelmUpgrade upgrade(HelmRelease deployed, Map<String, String> substitutes) {
        var chart = spec.manifests().orElseThrow().source().orElseThrow();
        var source = release.orElseThrow();
        return HelmUpgrade.of(
                deployed,
                new HelmChart(chart.arguments(), Optional.of(PostRenderer.invocation(substitutes, source))),
                source.patches().appliedTo(List.copyOf(objects.values()), source.releaseNamespace()),
                chart.place());
    }
}
