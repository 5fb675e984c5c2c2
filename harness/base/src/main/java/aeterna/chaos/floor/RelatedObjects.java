package aeterna.chaos.floor;

import aeterna.chaos.manifest.KubeObjects;
import aeterna.chaos.yaml.Yaml;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;

/** An index of what a workload's recovery depends on besides its own settings: Services, autoscalers, poolers and ConfigMaps. */
final class RelatedObjects {
    /** Each Service selector is listed under its rarest label, so a label that all workloads share does not cause a full scan. */
    private final Map<Map.Entry<String, String>, List<Map<String, String>>> selectors = new HashMap<>();

    private final Map<Optional<String>, Yaml> autoscalers = new HashMap<>();
    private final Map<Optional<String>, RecoveryTime> poolers = new HashMap<>();
    private final Map<String, Set<String>> configTexts = new HashMap<>();
    private final Set<String> sharedClaims = new HashSet<>();

    RelatedObjects(List<Yaml> objects) {
        var services = new HashSet<Map<String, String>>();
        for (var object : objects) {
            switch (KubeObjects.kind(object)) {
                case "Service" -> services.add(object.textsAt("spec", "selector"));
                case "HorizontalPodAutoscaler" ->
                    autoscalers.putIfAbsent(object.textAt("spec", "scaleTargetRef", "name"), object);
                case "Pooler" ->
                    poolers.merge(
                            object.textAt("spec", "cluster", "name"),
                            CloudNativePgRecovery.reconnected(object),
                            RecoveryTime::beside);
                case "ConfigMap" ->
                    object.textAt("metadata", "name")
                            .ifPresent(name -> configTexts
                                    .computeIfAbsent(name, any -> new HashSet<>())
                                    .addAll(object.textsAt("data").values()));
                case "PersistentVolumeClaim" -> {
                    if (object.textListAt("spec", "accessModes").stream().anyMatch(mode -> mode.endsWith("Many"))) {
                        sharedClaims.add(KubeObjects.displayName(object));
                    }
                }
                default -> {}
            }
        }
        var uses = new HashMap<Map.Entry<String, String>, Integer>();
        services.forEach(selector -> selector.entrySet().forEach(label -> uses.merge(label, 1, Integer::sum)));
        for (var selector : services) {
            selector.entrySet().stream()
                    .min(Comparator.comparing(uses::get))
                    .ifPresent(rarest -> selectors
                            .computeIfAbsent(rarest, any -> new ArrayList<>())
                            .add(selector));
        }
    }

    /** Whether a Service selects pods with these labels. */
    boolean selects(Map<String, String> labels) {
        return labels.entrySet().stream()
                .flatMap(label -> selectors.getOrDefault(label, List.of()).stream())
                .anyMatch(selector -> labels.entrySet().containsAll(selector.entrySet()));
    }

    /** The first HorizontalPodAutoscaler that names the workload. */
    Optional<Yaml> autoscaler(Yaml workload) {
        return Optional.ofNullable(autoscalers.get(workload.textAt("metadata", "name")));
    }

    /** The time until all poolers of a CloudNativePG cluster have reconnected. */
    RecoveryTime poolersReconnected(Yaml cluster) {
        return poolers.getOrDefault(cluster.textAt("metadata", "name"), RecoveryTime.AT_ONCE);
    }

    /** Whether a ConfigMap that the pod names contains the pattern. */
    boolean configures(Yaml pod, Pattern pattern) {
        return pod.scalarText()
                .lines()
                .distinct()
                .flatMap(name -> configTexts.getOrDefault(name, Set.of()).stream())
                .anyMatch(text -> pattern.matcher(text).find());
    }

    /** Whether the pod mounts a claim that only one node can use. */
    boolean tiesToNode(Yaml pod) {
        return pod.listAt("volumes").stream()
                .flatMap(volume -> volume.textAt("persistentVolumeClaim", "claimName").stream())
                .anyMatch(claim -> !sharedClaims.contains(claim));
    }
}
