package aeterna.chaos.audit.kubernetes.controllers;

import aeterna.chaos.manifest.Backends;
import aeterna.chaos.yaml.Yaml;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** What a HorizontalPodAutoscaler measures. */
final class ScalingMetrics {
    private ScalingMetrics() {}

    /** Whether the utilization of a resource includes a container. A containerResource metric names only one.
     */
    static boolean measures(Yaml autoscaler, String resource, Yaml container) {
        var metrics = autoscaler.listAt("spec", "metrics");
        return metrics.isEmpty()
                || metrics.stream()
                        .anyMatch(metric -> metric.is(resource, "resource", "name")
                                || (metric.is(resource, "containerResource", "name")
                                        && metric.is(Backends.name(container), "containerResource", "container")));
    }

    /** The resources, such as {@code cpu}, with a utilization target. The default metric is CPU utilization. */
    static Set<String> shares(Yaml autoscaler) {
        var metrics = autoscaler.listAt("spec", "metrics");
        return metrics.isEmpty()
                ? Set.of("cpu")
                : metrics.stream()
                        .flatMap(metric -> Stream.of("resource", "containerResource")
                                .flatMap(source -> metric.at(source).stream()))
                        .filter(source -> source.has("target", "averageUtilization"))
                        .flatMap(source -> source.textAt("name").stream())
                        .collect(Collectors.toSet());
    }
}
