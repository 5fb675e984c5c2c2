package aeterna.chaos.stack.adapt;

import aeterna.chaos.manifest.KubeObjects;
import aeterna.chaos.yaml.Yaml;
import io.fabric8.kubernetes.api.model.Quantity;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Estimates what the pods of some objects request together. */
record ResourceRequests(List<Yaml> objects) {
    /** The rest of a node is left to the add-ons. */
    private static final double USABLE = 0.8;

    /** The names that workloads and operators have for their number of pods. */
    private static final List<String> COUNTS =
            List.of("replicas", "instances", "members", "size", "count", "parallelism");

    /** Whether they fit on one node with this capacity. The size of the machine then cannot decide whether a pod is scheduled. */
    boolean fitOn(Map<String, String> capacity) {
        return capacity.entrySet().stream().allMatch(has -> total(has.getKey()) <= USABLE * amount(has.getValue()));
    }

    double total(String resource) {
        var scaledTo = new HashMap<String, Integer>();
        objects.forEach(object -> object.textAt("spec", "scaleTargetRef", "name")
                .ifPresent(name -> scaledTo.merge(
                        name, object.numberAt("spec", "maxReplicas").orElse(1), Math::max)));
        return objects.stream()
                .flatMap(object -> Fields.spec(object)
                        .map(spec -> below(spec, resource, scaledTo.getOrDefault(KubeObjects.name(object), 1))))
                .reduce(0.0, Double::sum);
    }

    private static double below(Yaml field, String resource, int outerCount) {
        var count = COUNTS.stream().flatMap(key -> field.numberAt(key).stream()).reduce(outerCount, Math::max);
        // A limit is the default of its request.
        var here = Stream.of("requests", "limits")
                .flatMap(key -> field.textAt(key, resource).stream())
                .findFirst();
        return here.map(text -> count * amount(text))
                .orElseGet(() -> Fields.children(field).stream()
                        .mapToDouble(child -> below(child, resource, count))
                        .sum());
    }

    private static double amount(String quantity) {
        try {
            return new Quantity(quantity).getNumericalAmount().doubleValue();
        } catch (IllegalArgumentException | ArithmeticException malformed) {
            // The API server reports it with its field.
            return 0;
        }
    }
}
