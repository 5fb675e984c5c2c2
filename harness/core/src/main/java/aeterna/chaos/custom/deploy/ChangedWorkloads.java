package aeterna.chaos.custom.deploy;

import aeterna.chaos.manifest.KubeObjects;
import aeterna.chaos.manifest.ManifestModel;
import aeterna.chaos.manifest.PodTemplates;
import aeterna.chaos.yaml.Yaml;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Predicts which of the workloads that serve requests get new pods in an upgrade. */
public final class ChangedWorkloads {
    private ChangedWorkloads() {}

    /** The names of those whose pod template changes, or that name a ConfigMap or Secret that does. */
    public static List<String> between(CustomManifests before, CustomManifests after) {
        var earlier = before.objects().stream()
                .map(object -> contents(object, before))
                .collect(Collectors.toSet());
        var changed = after.objects().stream()
                .filter(object -> !earlier.contains(contents(object, after)))
                .toList();
        var settings = changed.stream()
                .filter(object -> KubeObjects.kind(object).matches("ConfigMap|Secret"))
                .map(KubeObjects::name)
                .toList();
        var model = new ManifestModel(after.objects());
        return model.ofKind("Service").stream()
                .flatMap(service -> model.behind(service).stream())
                .map(model::definition)
                .filter(workload -> before.objects().stream()
                        .anyMatch(other -> KubeObjects.id(other).equals(KubeObjects.id(workload))))
                .filter(workload -> changed.contains(workload) || readsAny(workload, settings))
                .map(KubeObjects::name)
                .distinct()
                .toList();
    }

    /** A chart's labels have its version, and change every object without replacing a pod. */
    private static String contents(Yaml object, CustomManifests version) {
        var deployed = CustomManifests.withImages(object, version.substitutes());
        return KubeObjects.id(object)
                + PodTemplates.of(deployed)
                        .map(Yaml::document)
                        .orElseGet(() -> Stream.of("spec", "data", "stringData")
                                .flatMap(key -> deployed.at(key).stream())
                                .map(Yaml::document)
                                .collect(Collectors.joining()));
    }

    private static boolean readsAny(Yaml workload, List<String> settings) {
        return KubeObjects.specValues(workload, "configMap.*|secret.*")
                .flatMap(Yaml::descendants)
                .anyMatch(value -> value.textAt().filter(settings::contains).isPresent());
    }
}
