package aeterna.chaos.manifest;

import aeterna.chaos.yaml.Yaml;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Reads the annotations with which Argo CD orders a synchronization. */
public final class ArgoHooks {
    private static final List<String> PHASES = List.of("PreSync", "Sync", "PostSync");

    private ArgoHooks() {}

    public static boolean isHook(Yaml object) {
        return annotation(object, "hook").isPresent();
    }

    /** Whether a successful synchronization creates the object. */
    public static boolean isSynced(Yaml object) {
        return phase(object).isPresent();
    }

    /** The objects by phase and wave. Each group must be healthy before the next one is applied. */
    public static List<List<Yaml>> stages(List<Yaml> objects) {
        var stages = new TreeMap<Yaml, List<Yaml>>(
                Comparator.comparing((Yaml object) -> phase(object).orElse(0)).thenComparing(ArgoHooks::wave));
        objects.forEach(object ->
                stages.computeIfAbsent(object, first -> new ArrayList<>()).add(object));
        return List.copyOf(stages.values());
    }

    private static Optional<Integer> phase(Yaml object) {
        return Stream.of(annotation(object, "hook").orElse("Sync").split(",", -1))
                .map(name -> PHASES.indexOf(name.strip()))
                .filter(index -> index >= 0)
                .min(Integer::compare);
    }

    private static int wave(Yaml object) {
        return object.numberAt("metadata", "annotations", "argocd.argoproj.io/sync-wave")
                .orElse(0);
    }

    private static Optional<String> annotation(Yaml object, String name) {
        return object.textAt("metadata", "annotations", "argocd.argoproj.io/" + name);
    }
}
