package aeterna.chaos.audit.kubernetes.admission;

import aeterna.chaos.audit.Manifests;
import aeterna.chaos.manifest.PodController;
import aeterna.chaos.manifest.Selector;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.TreeSet;
import java.util.function.BiPredicate;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * Finds the groups of webhooks that block each other's recovery, in cycles of any length.
 *
 * <p>The groups are the strongly connected components (Kosaraju) of a graph in which a webhook points at its scope, and a scope points at
 * the webhooks whose pods it covers. Webhooks with equal selectors share a scope. The edges are never listed, because there can be
 * quadratically many: a search tests only the unvisited vertices that share a label with the current one.
 */
final class WebhookCycles {
    private static final String ANY_LABEL = "";
    private static final String NAMESPACE = "namespace ";
    private static final String POD = "pod ";

    /** A webhook, or the scope that this webhook shares with others. */
    private static final class Vertex {
        private final int number;
        private final AdmissionWebhook webhook;
        private final boolean scope;
        /** The labels of a webhook's pods and namespace, or the labels of which a scope requires one. */
        private final List<String> labels;
        /** The scope of a webhook, or the webhooks of a scope. */
        private final List<Vertex> linked = new ArrayList<>();

        Vertex(int number, AdmissionWebhook webhook, boolean scope, List<String> labels) {
            this.number = number;
            this.webhook = webhook;
            this.scope = scope;
            this.labels = labels;
        }
    }

    private static final Comparator<Vertex> IN_ORDER = Comparator.comparingInt(vertex -> vertex.number);

    private final List<Vertex> vertices = new ArrayList<>();
    private final BiPredicate<AdmissionWebhook, AdmissionWebhook> blocks;

    private WebhookCycles(
            List<AdmissionWebhook> webhooks,
            Manifests manifests,
            BiPredicate<AdmissionWebhook, AdmissionWebhook> blocks) {
        this.blocks = blocks;
        var uses = new HashMap<String, Integer>();
        for (var webhook : webhooks) {
            var vertex = new Vertex(vertices.size(), webhook, false, labels(webhook, manifests));
            vertex.labels.forEach(label -> uses.merge(label, 1, Integer::sum));
            vertices.add(vertex);
        }
        var scopes = new LinkedHashMap<List<Object>, Vertex>();
        for (var vertex : vertices) {
            var number = vertices.size() + scopes.size();
            var scope = scopes.computeIfAbsent(
                    vertex.webhook.scope(),
                    any -> new Vertex(number, vertex.webhook, true, required(vertex.webhook, uses)));
            scope.linked.add(vertex);
            vertex.linked.add(scope);
        }
        vertices.addAll(scopes.values());
    }

    /**
     * The groups of two or more webhooks, each in the order of the input.
     *
     * @param blocks whether the first blocks the second; it must imply {@link AdmissionWebhook#covers}, and depend only on the first's
     *     {@link AdmissionWebhook#scope}
     */
    static List<List<AdmissionWebhook>> among(
            List<AdmissionWebhook> webhooks,
            Manifests manifests,
            BiPredicate<AdmissionWebhook, AdmissionWebhook> blocks) {
        return new WebhookCycles(webhooks, manifests, blocks).groups();
    }

    private static List<String> labels(AdmissionWebhook webhook, Manifests manifests) {
        var pods = webhook.backends().stream().limit(1).map(PodController::labels);
        return Stream.of(
                        Stream.of(ANY_LABEL),
                        named(NAMESPACE, AdmissionWebhook.namespaceLabels(webhook.namespace(), manifests)),
                        pods.flatMap(labels -> named(POD, labels)))
                .flatMap(labels -> labels)
                .toList();
    }

    private static Stream<String> named(String prefix, Map<String, String> labels) {
        return labels.entrySet().stream().map(label -> prefix + label.getKey() + "=" + label.getValue());
    }

    /** The accepted values of the rarest label that the selectors require. */
    private static List<String> required(AdmissionWebhook webhook, Map<String, Integer> uses) {
        return Stream.concat(
                        required(webhook, "namespaceSelector", NAMESPACE), required(webhook, "objectSelector", POD))
                .min(Comparator.comparingInt(labels -> labels.stream()
                        .mapToInt(label -> uses.getOrDefault(label, 0))
                        .sum()))
                .orElse(List.of(ANY_LABEL));
    }

    private static Stream<List<String>> required(AdmissionWebhook webhook, String selector, String prefix) {
        return webhook.selector(selector).stream()
                .flatMap(there -> there.values().entrySet().stream())
                .map(label -> Stream.concat(label.getValue().stream(), Stream.of(Selector.ANY))
                        .map(value -> prefix + label.getKey() + "=" + value)
                        .toList());
    }

    private List<List<AdmissionWebhook>> groups() {
        var finished = new ArrayDeque<Vertex>();
        var forward = new Walk(true);
        vertices.forEach(vertex -> forward.from(vertex, finished::push));
        var backward = new Walk(false);
        var groups = new ArrayList<List<AdmissionWebhook>>();
        for (var start : finished) {
            var component = new ArrayList<Vertex>();
            backward.from(start, component::add);
            var group = component.stream()
                    .filter(vertex -> !vertex.scope)
                    .sorted(IN_ORDER)
                    .map(vertex -> vertex.webhook)
                    .toList();
            if (group.size() > 1) {
                groups.add(group);
            }
        }
        return groups;
    }

    /** A depth-first search that visits each vertex once. It keeps its own stack, because a cycle can be longer than the call stack. */
    private final class Walk {
        private final boolean forward;
        private final BitSet visited = new BitSet();
        /** By label: the unvisited webhooks when going forward, otherwise the unvisited scopes. */
        private final Map<String, NavigableSet<Vertex>> unvisited = new HashMap<>();

        Walk(boolean forward) {
            this.forward = forward;
            vertices.stream()
                    .filter(vertex -> vertex.scope != forward)
                    .forEach(vertex ->
                            vertex.labels.forEach(label -> candidates(label).add(vertex)));
        }

        private NavigableSet<Vertex> candidates(String label) {
            return unvisited.computeIfAbsent(label, any -> new TreeSet<>(IN_ORDER));
        }

        void from(Vertex start, Consumer<Vertex> finished) {
            var path = new ArrayDeque<Visit>();
            enter(start, path);
            while (!path.isEmpty()) {
                var next = path.peek().next();
                if (next == null) {
                    finished.accept(path.pop().vertex);
                } else {
                    enter(next, path);
                }
            }
        }

        private void enter(Vertex vertex, ArrayDeque<Visit> path) {
            if (!visited.get(vertex.number)) {
                visited.set(vertex.number);
                vertex.labels.forEach(label -> candidates(label).remove(vertex));
                path.push(new Visit(vertex));
            }
        }

        /** A vertex on the path, and how far its neighbours have been tested. */
        private final class Visit {
            private final Vertex vertex;
            private int position;
            private Vertex tested;

            Visit(Vertex vertex) {
                this.vertex = vertex;
            }

            /** The next neighbour; null after the last. */
            Vertex next() {
                if (vertex.scope != forward) {
                    return position < vertex.linked.size() ? vertex.linked.get(position++) : null;
                }
                while (position < vertex.labels.size()) {
                    var candidates = candidates(vertex.labels.get(position));
                    tested = tested == null ? candidates.ceiling(vertices.get(0)) : candidates.higher(tested);
                    if (tested == null) {
                        position++;
                    } else if (forward
                            ? blocks.test(vertex.webhook, tested.webhook)
                            : blocks.test(tested.webhook, vertex.webhook)) {
                        return tested;
                    }
                }
                return null;
            }
        }
    }
}
