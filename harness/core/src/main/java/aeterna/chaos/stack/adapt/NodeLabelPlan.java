package aeterna.chaos.stack.adapt;

import aeterna.chaos.manifest.KubeObjects;
import aeterna.chaos.model.Problem;
import aeterna.chaos.model.Zone;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * Chooses the labels that workers get. Each selection gets workers in every zone, and selections that exclude each other share a zone's
 * workers evenly. A label that the topology sets is neither changed nor copied to other nodes.
 */
final class NodeLabelPlan {
    private final Map<String, Map<String, String>> nodes;
    private final List<NodeSelection> selections;

    /** A worker with its planned labels, and the selections that those must go on matching. */
    private record Worker(String name, Map<String, String> labels, List<NodeSelection> serves) {}

    /** Takes each node's own labels, by its name. */
    NodeLabelPlan(Map<String, Map<String, String>> nodes, List<NodeSelection> wanted) {
        this.nodes = new TreeMap<>(nodes);
        var distinct = new LinkedHashMap<String, NodeSelection>();
        wanted.forEach(selection -> distinct.putIfAbsent(selection.toString(), selection));
        // Those that need labels have fewer workers to choose from.
        selections = distinct.values().stream()
                .sorted(Comparator.comparing(this::isMet).thenComparing(NodeSelection::toString))
                .toList();
    }

    /**
     * The labels to add, by node.
     *
     * @throws Problem if a zone has too few workers
     */
    Map<String, Map<String, String>> added() {
        var zones = new TreeMap<String, List<Worker>>();
        nodes.forEach((name, labels) -> Optional.ofNullable(labels.get(Zone.LABEL))
                .ifPresent(zone -> zones.computeIfAbsent(zone, any -> new ArrayList<>())
                        .add(new Worker(name, new TreeMap<>(labels), new ArrayList<>()))));
        var added = new TreeMap<String, Map<String, String>>();
        zones.forEach((zone, workers) -> {
            for (var selection : selections) {
                if (!assignOne(selection, workers) && workers.stream().anyMatch(worker -> suits(selection, worker))) {
                    throw tooFew(selection, zone, workers);
                }
            }
            for (var round = 1; round < workers.size(); round++) {
                selections.forEach(selection -> assignOne(selection, workers));
            }
            for (var worker : workers) {
                worker.labels().keySet().removeAll(nodes.get(worker.name()).keySet());
                if (!worker.labels().isEmpty()) {
                    added.put(worker.name(), worker.labels());
                }
            }
        });
        return added;
    }

    private boolean assignOne(NodeSelection selection, List<Worker> workers) {
        for (var worker : workers) {
            if (worker.serves().contains(selection)) {
                continue;
            }
            var labels = labelled(selection, worker);
            if (labels.isPresent()) {
                worker.labels().putAll(labels.orElseThrow());
                worker.serves().add(selection);
                return true;
            }
        }
        return false;
    }

    /** The worker's labels with what the selection needs; empty if they exclude it. */
    private Optional<Map<String, String>> labelled(NodeSelection selection, Worker worker) {
        if (selection.matches(worker.labels()) || isMet(selection)) {
            return Optional.of(worker.labels()).filter(selection::matches);
        }
        return selection.terms().stream()
                .map(term -> labelled(term, worker.labels()))
                .filter(labels ->
                        selection.matches(labels) && worker.serves().stream().allMatch(other -> other.matches(labels)))
                .findFirst();
    }

    private Map<String, String> labelled(List<NodeRequirement> term, Map<String, String> before) {
        var labels = new HashMap<>(before);
        for (var needed : term) {
            if (isSupplied(needed)) {
                value(needed.key(), term).ifPresent(value -> labels.putIfAbsent(needed.key(), value));
            }
        }
        return labels;
    }

    /** A value that meets all of the term's conditions on that label. */
    private Optional<String> value(String key, List<NodeRequirement> term) {
        var conditions = term.stream().filter(one -> one.key().equals(key)).toList();
        Predicate<String> meetsAll = value -> conditions.stream().allMatch(one -> one.matches(Map.of(key, value)));
        return conditions.stream()
                .flatMap(one -> one.candidates().stream())
                .filter(meetsAll)
                // A value that another selection requires keeps the number of pools low.
                .min(Comparator.comparing(value -> !isRequired(key, value)));
    }

    private boolean isRequired(String key, String value) {
        var exact = new NodeRequirement(key, "In", List.of(value));
        return selections.stream().flatMap(one -> one.terms().stream()).anyMatch(term -> term.contains(exact));
    }

    /** Whether only labels that the testbed supplies can keep the selection off this worker. */
    private boolean suits(NodeSelection selection, Worker worker) {
        var own = nodes.get(worker.name());
        return isMet(selection)
                ? selection.matches(own)
                : selection.terms().stream().anyMatch(term -> {
                    var supplied = labelled(term, Map.of());
                    return term.stream().allMatch(one -> one.matches(isSupplied(one) ? supplied : own));
                });
    }

    private boolean isMet(NodeSelection selection) {
        return nodes.values().stream().anyMatch(selection::matches);
    }

    private boolean isSupplied(NodeRequirement requirement) {
        return !requirement.candidates().isEmpty() && nodes.values().stream().noneMatch(requirement::matches);
    }

    private static Problem tooFew(NodeSelection selection, String zone, List<Worker> workers) {
        var keys = selection.terms().stream()
                .flatMap(List::stream)
                .map(NodeRequirement::key)
                .collect(Collectors.toSet());
        var taken = workers.stream()
                .map(worker -> worker.name()
                        + worker.labels().entrySet().stream()
                                .filter(label -> keys.contains(label.getKey()))
                                .map(Object::toString)
                                .collect(Collectors.joining(",", " has ", "")))
                .collect(Collectors.joining("; "));
        return selection
                .object()
                .problem(
                        KubeObjects.title(selection.object()) + " needs a node with " + selection + ", but " + zone
                                + " has no worker left for it: " + taken,
                        "Pass --topology with a file that has a worker for each node pool in each zone, or use fewer"
                                + " node pools in the manifests.");
    }
}
