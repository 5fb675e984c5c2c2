package aeterna.chaos.manifest;

import aeterna.chaos.yaml.Yaml;
import aeterna.chaos.yaml.YamlText;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Reads the annotations with which Argo CD orders a synchronization. */
public final class ArgoHooks {
    private static final List<String> PHASES = List.of("PreSync", "Sync", "PostSync");

    /** A position in a synchronization. */
    public record SyncStage(int phase, int wave) implements Comparable<SyncStage> {
        /** After every wave, and before the PostSync hooks. */
        public static final SyncStage AFTER_WAVES = new SyncStage(PHASES.indexOf("Sync"), Integer.MAX_VALUE);

        @Override
        public int compareTo(SyncStage other) {
            return phase == other.phase ? Integer.compare(wave, other.wave) : Integer.compare(phase, other.phase);
        }
    }

    private ArgoHooks() {}

    public static SyncStage stage(Yaml object) {
        return new SyncStage(phase(object).orElse(0), wave(object));
    }

    public static boolean isHook(Yaml object) {
        return annotation(object, "hook").isPresent();
    }

    /** Whether a successful synchronization creates the object. */
    public static boolean isSynced(Yaml object) {
        return phase(object).isPresent();
    }

    /** The object with Argo CD's annotations in place of Helm's. Every synchronization runs both install and upgrade hooks. */
    public static Yaml fromHelm(Yaml object) {
        var annotations = object.textsAt("metadata", "annotations");
        var own = new TreeMap<String, String>();
        Optional.ofNullable(annotations.get("helm.sh/hook"))
                .filter(events -> !events.equals("crd-install"))
                .map(events -> events.replaceAll("p(re|ost)-(install|upgrade)", "P$1Sync"))
                .ifPresent(phases -> own.put("argocd.argoproj.io/hook", phases));
        Optional.ofNullable(annotations.get("helm.sh/hook-weight"))
                .ifPresent(weight -> own.put("argocd.argoproj.io/sync-wave", weight));
        own.keySet().removeAll(annotations.keySet());
        return annotations.isEmpty()
                ? object
                : Stream.of(YamlText.of(own), "helm.sh/hook: null")
                        .map(patch -> Yaml.parse("hook", patch).under("metadata", "annotations"))
                        .reduce(object, Yaml::patched);
    }

    /** The objects by phase and wave. Each group must be healthy before the next one is applied. */
    public static List<List<Yaml>> stages(List<Yaml> objects) {
        var stages = new TreeMap<SyncStage, List<Yaml>>();
        objects.forEach(object -> stages.computeIfAbsent(stage(object), first -> new ArrayList<>())
                .add(object));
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
