package aeterna.chaos.topology;

import aeterna.chaos.format.Nearest;
import aeterna.chaos.model.Node;
import aeterna.chaos.model.Zone;
import aeterna.chaos.topology.NodeLabels.Label;
import aeterna.chaos.yaml.ValidationErrors;
import aeterna.chaos.yaml.Yaml;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Parses a kind configuration with kind's defaults. Fields that do not affect a testbed are ignored with a note. All errors are reported
 * together, the most severe first.
 */
final class KindConfiguration {
    static final String EXAMPLE = "See kind-config/three-zones.yaml for an example.";

    private static final String VERSION = "kind.x-k8s.io/v1alpha4";

    /** The older version has the same fields, as far as they matter here. */
    private static final Set<String> VERSIONS = Set.of(VERSION, "kind.sigs.k8s.io/v1alpha3");

    private static final Set<String> KEYS =
            Set.of("kind", "apiVersion", "nodes", "networking", "kubeadmConfigPatches", "kubeadmConfigPatchesJSON6902");
    private static final Set<String> KEYS_OF_NODES =
            Set.of("role", "labels", "extraPortMappings", "kubeadmConfigPatches", "kubeadmConfigPatchesJSON6902");
    private static final Set<String> KEYS_OF_NETWORKING = Set.of("apiServerAddress", "apiServerPort");

    /** kind's other fields, at any level. They do not affect a testbed. */
    private static final Set<String> IGNORED_KEYS = Set.of(
            "name",
            "featureGates",
            "runtimeConfig",
            "containerdConfigPatches",
            "containerdConfigPatchesJSON6902",
            "image",
            "extraMounts",
            "gpus",
            "containerLabels",
            "ipFamily",
            "podSubnet",
            "serviceSubnet",
            "disableDefaultCNI",
            "kubeProxyMode",
            "dnsSearch");

    /** kind's default taint, which keeps the stack off the control plane. */
    private static final String CONTROL_PLANE_TAINT = "node-role.kubernetes.io/control-plane=:NoSchedule";

    /** Limited by the testbed's address range. */
    private static final int MAX_WORKERS = 99;

    private final Yaml root;
    private final ValidationErrors errors = new ValidationErrors();
    private final Set<String> ignoredKeys = new LinkedHashSet<>();
    private final Set<String> remarks = new LinkedHashSet<>();

    private KindConfiguration(Yaml root) {
        this.root = root;
    }

    /** Whether the document is a kind configuration of any version, or looks like one without an {@code apiVersion}. */
    static boolean isOne(Yaml document) {
        return document.isMapping()
                && document.find("apiVersion")
                        .map(version -> version.isText() && version.text().startsWith("kind."))
                        .orElseGet(() -> document.find("nodes").isPresent());
    }

    /** @throws aeterna.chaos.model.Problem with all errors in the configuration */
    static TopologyReading read(String name, Yaml root) {
        return new KindConfiguration(root).read(name);
    }

    private TopologyReading read(String name) {
        require("apiVersion", VERSION, VERSIONS);
        require("kind", "Cluster", Set.of("Cluster"));
        known(root, KEYS);
        var controlPlanes = new ArrayList<Yaml>();
        var workers = new ArrayList<Yaml>();
        for (var node : items(root, "nodes")) {
            known(node, KEYS_OF_NODES);
            errors.reading(() -> (isWorker(node) ? workers : controlPlanes).add(node));
        }
        requireBoth(controlPlanes, workers);

        var nodes = new ArrayList<Node>();
        controlPlanes.stream().limit(1).map(this::controlPlane).forEach(nodes::add);
        var labels = workers.stream().map(this::zonedLabels).toList();
        for (var own : labels) {
            own.forEach((key, label) -> KubeletLabels.check(key, label, errors));
            nodes.add(new Node("node-" + nodes.size(), Node.NodeRole.WORKER, values(own), List.of()));
        }

        var ports = new KindPorts(errors, remarks);
        root.find("networking").ifPresent(networking -> {
            known(networking, KEYS_OF_NETWORKING);
            errors.attempt(() -> ports.readApi(networking));
        });
        for (var node : controlPlanes) {
            items(node, "extraPortMappings").forEach(mapping -> errors.attempt(() -> ports.read(mapping)));
        }
        for (var node : workers) {
            items(node, "extraPortMappings").forEach(mapping -> {
                remarks.add("worker ports are published on the control plane node, which also serves NodePorts");
                errors.attempt(() -> ports.read(mapping));
            });
        }

        errors.throwIfAny(root.file(), "is not a valid testbed topology", EXAMPLE);
        remarkOnPatches(Stream.of(List.of(root), controlPlanes, workers).flatMap(List::stream));
        if (!ignoredKeys.isEmpty()) {
            remarks.add(String.join(", ", ignoredKeys) + ": ignored (no effect on a testbed)");
        }
        return new TopologyReading(ports.with(name, nodes), List.copyOf(remarks));
    }

    private void remarkOnPatches(Stream<Yaml> levels) {
        // A malformed patch is no error unless labels are read from it.
        var others = levels.flatMap(level -> new ValidationErrors()
                                .reading(() -> NodeLabels.otherSettings(level).toList())
                                .orElse(List.of("malformed patches"))
                                .stream())
                .distinct()
                .toList();
        if (!others.isEmpty()) {
            remarks.add(String.join(", ", others) + ": ignored (only node labels are read from kubeadm patches)");
        }
    }

    private void require(String key, String usual, Set<String> allowed) {
        var value = root.find(key);
        if (value.isEmpty()) {
            errors.add(root, "'" + key + "' is missing", "Write " + key + ": " + usual + ".");
        } else if (!allowed.contains(value.get().text())) {
            errors.add(
                    value.get(),
                    "kind requires " + key + ": " + usual + ", not '"
                            + value.get().text() + "'",
                    "Write " + key + ": " + usual + ".");
        }
    }

    private void known(Yaml mapping, Set<String> keys) {
        for (var key : errors.reading(mapping::keys).orElse(List.of())) {
            if (IGNORED_KEYS.contains(key.text())) {
                ignoredKeys.add(key.text().equals("name") ? "name (a testbed takes it from --name)" : key.text());
            } else if (!keys.contains(key.text())) {
                var near = Nearest.to(key.text(), keys);
                errors.add(
                        key,
                        "unknown key '" + key.text() + "'",
                        near.isEmpty()
                                ? "Remove it. kind also rejects this key."
                                : "Write " + String.join(" or ", near) + ".");
            }
        }
    }

    private List<Yaml> items(Yaml mapping, String key) {
        return errors.reading(() -> NodeLabels.items(mapping, key).toList()).orElse(List.of());
    }

    private static boolean isWorker(Yaml node) {
        var role = node.find("role");
        var text = role.map(Yaml::text).orElse("control-plane");
        if (!Set.of("control-plane", "worker").contains(text)) {
            throw role.orElseThrow().problem("invalid role '" + text + "'", "Write control-plane or worker.");
        }
        return text.equals("worker");
    }

    private void requireBoth(List<Yaml> controlPlanes, List<Yaml> workers) {
        var nodes = root.find("nodes").orElse(root);
        if (workers.isEmpty()) {
            errors.add(
                    nodes,
                    "no worker node is defined",
                    "Add at least one worker per zone under nodes: - {role: worker, labels: {" + Zone.LABEL
                            + ": zone-a}}");
        }
        if (controlPlanes.isEmpty() && !workers.isEmpty()) {
            errors.add(nodes, "no control plane node is defined", "Add one under nodes: - role: control-plane");
        }
        if (workers.size() > MAX_WORKERS) {
            errors.add(
                    workers.get(MAX_WORKERS),
                    "too many workers: " + workers.size(),
                    "Define at most " + MAX_WORKERS + ".");
        }
        if (controlPlanes.size() > 1) {
            remarks.add("only one of the " + controlPlanes.size()
                    + " control plane nodes is created, and faults never target it");
        }
    }

    /** The control plane has no zone. It stands in for the load balancer, which survives a zone outage. */
    private Node controlPlane(Yaml node) {
        var labels = labels(node, NodeLabels.FIRST).orElseGet(TreeMap::new);
        if (labels.keySet().removeIf(key -> isZone(key) || !KubeletLabels.allow(key))) {
            remarks.add("zone and role labels on the control plane node are ignored");
        }
        labels.forEach((key, label) -> KubeletLabels.check(key, label, errors));
        return new Node("node-0", Node.NodeRole.CONTROL_PLANE, values(labels), List.of(CONTROL_PLANE_TAINT));
    }

    /** A node's labels; empty if they are invalid, in which case the error is recorded. */
    private Optional<Map<String, Label>> labels(Yaml node, String part) {
        return errors.reading(() -> new TreeMap<>(NodeLabels.of(root, node, part)));
    }

    /** A worker's labels, with its zone under the standard key. */
    private Map<String, Label> zonedLabels(Yaml node) {
        var read = labels(node, NodeLabels.JOINING);
        var labels = read.orElseGet(TreeMap::new);
        if (read.isPresent() && !has(labels, Zone.LABEL)) {
            labels.keySet().stream()
                    .filter(key -> isZone(key) && has(labels, key))
                    .findFirst()
                    .ifPresentOrElse(
                            key -> {
                                remarks.add("the label " + key + " is read as " + Zone.LABEL);
                                labels.put(Zone.LABEL, KubeletLabels.allow(key) ? labels.get(key) : labels.remove(key));
                            },
                            () -> requireZone(node));
        }
        return labels;
    }

    private static boolean has(Map<String, Label> labels, String key) {
        return labels.containsKey(key) && !labels.get(key).value().isBlank();
    }

    /** Also matches the deprecated zone label and custom ones. */
    private static boolean isZone(String key) {
        return key.substring(key.lastIndexOf('/') + 1).equalsIgnoreCase("zone");
    }

    private void requireZone(Yaml node) {
        var misplaced = labels(node, NodeLabels.FIRST).stream()
                .flatMap(labels -> labels.entrySet().stream())
                .filter(label -> isZone(label.getKey()))
                .findFirst();
        if (misplaced.isPresent()) {
            errors.add(
                    misplaced.get().getValue().where(),
                    "a patch of " + NodeLabels.FIRST
                            + " cannot set a worker's zone, because it applies only to the first control plane node",
                    "Write kind: " + NodeLabels.JOINING + " in the patch.");
        } else {
            errors.add(
                    node,
                    "this worker has no zone",
                    "Add a zone label, for example labels: {" + Zone.LABEL + ": zone-a}");
        }
    }

    private static Map<String, String> values(Map<String, Label> labels) {
        return labels.entrySet().stream()
                .collect(Collectors.toMap(
                        Map.Entry::getKey, label -> label.getValue().value()));
    }
}
