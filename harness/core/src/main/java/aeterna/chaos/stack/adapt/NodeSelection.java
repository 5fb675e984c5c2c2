package aeterna.chaos.stack.adapt;

import aeterna.chaos.manifest.PodTemplates;
import aeterna.chaos.yaml.Yaml;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The nodes that a pod may run on.
 *
 * @param object the workload or custom resource
 * @param terms a node must meet all requirements of one term
 */
record NodeSelection(Yaml object, List<List<NodeRequirement>> terms) {
    static List<NodeSelection> in(List<Yaml> objects) {
        return objects.stream()
                .flatMap(object -> PodTemplates.creatingSpec(object).flatMap(spec -> below(object, spec)))
                .toList();
    }

    /** Some operators have {@code nodeAffinity} beside {@code nodeSelector}. */
    private static Stream<NodeSelection> below(Yaml object, Yaml field) {
        var selector = field.textsAt("nodeSelector").entrySet().stream()
                .map(label -> new NodeRequirement(label.getKey(), "In", List.of(label.getValue())))
                .toList();
        var terms = field.at("affinity", "nodeAffinity").or(() -> field.at("nodeAffinity")).stream()
                .flatMap(affinity ->
                        affinity.listAt("requiredDuringSchedulingIgnoredDuringExecution", "nodeSelectorTerms").stream())
                .map(term -> Stream.concat(
                                term.listAt("matchExpressions").stream(), term.listAt("matchFields").stream())
                        .map(NodeRequirement::of)
                        .toList())
                .filter(term -> !term.isEmpty())
                .map(term -> Stream.concat(selector.stream(), term.stream()).toList())
                .toList();
        var here = terms.isEmpty() && !selector.isEmpty() ? List.of(selector) : terms;
        var deeper = field.has("affinity", "nodeAffinity") && !field.has("affinity", "nodeSelector")
                ? field.map().entrySet().stream()
                        .filter(entry -> !entry.getKey().equals("affinity"))
                        .map(Map.Entry::getValue)
                : field.children().stream();
        return Stream.concat(
                here.isEmpty() ? Stream.empty() : Stream.of(new NodeSelection(object, here)),
                deeper.flatMap(child -> below(object, child)));
    }

    boolean matches(Map<String, String> labels) {
        return terms.stream().anyMatch(term -> term.stream().allMatch(one -> one.matches(labels)));
    }

    /** Whether it asks for a label of a kind that the testbed supplies. */
    boolean namesLabels() {
        return terms.stream()
                .flatMap(List::stream)
                .anyMatch(one -> !one.candidates().isEmpty());
    }

    @Override
    public String toString() {
        return terms.stream()
                .map(term -> term.stream().map(NodeRequirement::toString).collect(Collectors.joining(",")))
                .collect(Collectors.joining(" or "));
    }
}
