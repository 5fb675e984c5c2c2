package aeterna.chaos.stack.adapt;

import aeterna.chaos.manifest.ManifestModel;
import aeterna.chaos.manifest.PodController;
import aeterna.chaos.manifest.PodTemplates;
import aeterna.chaos.yaml.Yaml;
import io.fabric8.kubernetes.api.model.Quantity;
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
        var model = new ManifestModel(objects);
        return objects.stream()
                .flatMap(object -> PodTemplates.creatingSpec(object)
                        .map(spec -> below(
                                spec,
                                resource,
                                model.workload(object)
                                        .filter(PodController::isLongRunning)
                                        .map(PodController::mostReplicas)
                                        .orElse(1))))
                .reduce(0.0, Double::sum);
    }

    private static double below(Yaml field, String resource, int outerCount) {
        var count = COUNTS.stream().flatMap(key -> field.numberAt(key).stream()).reduce(outerCount, Math::max);
        // A limit is the default of its request.
        var here = Stream.of("requests", "limits")
                .flatMap(key -> field.textAt(key, resource).stream())
                .findFirst();
        return here.map(text -> count * amount(text))
                .orElseGet(() -> field.children().stream()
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
