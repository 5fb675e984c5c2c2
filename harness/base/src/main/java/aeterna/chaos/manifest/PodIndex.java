package aeterna.chaos.manifest;

import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/** Finds the workloads that a selector matches without testing every workload. */
final class PodIndex {
    private static final String ALL = "";

    private final NamespaceIndex<PodController> index = new NamespaceIndex<>();

    PodIndex(List<PodController> workloads) {
        for (var pods : workloads) {
            index.add(ALL, pods.object(), pods);
            index.add(nameKey(pods.name()), pods.object(), pods);
            pods.labels().forEach((key, value) -> index.add(key + "=" + value, pods.object(), pods));
        }
    }

    private static String nameKey(String name) {
        return " " + name;
    }

    Stream<PodController> all(String namespace) {
        return index.get(ALL, namespace);
    }

    Stream<PodController> named(String name, String namespace) {
        return index.get(nameKey(name), namespace);
    }

    /** Tests only the workloads that have the selector's rarest label. */
    Stream<PodController> selected(Selector selector, String namespace) {
        return selector.values().entrySet().stream()
                .map(label -> keys(label.getKey(), label.getValue()))
                .min(Comparator.comparing(keys -> keys.stream()
                        .mapToInt(key -> index.size(key, namespace))
                        .sum()))
                .orElse(List.of(ALL))
                .stream()
                .map(key -> index.get(key, namespace))
                .reduce(Stream::concat)
                .orElse(Stream.empty())
                .filter(workload -> workload.matches(selector));
    }

    private static List<String> keys(String label, List<String> values) {
        return (label.equals(PodTemplates.POD_NAME)
                        ? values.stream().map(pod -> nameKey(pod.replaceFirst("-\\d+$", "")))
                        : Stream.concat(values.stream(), Stream.of(Selector.ANY))
                                .map(value -> label + "=" + value))
                .distinct()
                .toList();
    }
}
