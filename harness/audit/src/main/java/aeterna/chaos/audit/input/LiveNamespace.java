package aeterna.chaos.audit.input;

import aeterna.chaos.audit.AuditInput;
import aeterna.chaos.manifest.OperatorKind;
import aeterna.chaos.model.Node;
import aeterna.chaos.model.Problem;
import aeterna.chaos.model.Topology;
import aeterna.chaos.process.Invocation;
import aeterna.chaos.process.Output;
import aeterna.chaos.process.Programs;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * A namespace of a running cluster, read with the user's {@code kubectl} and credentials. The audit only lists resources, and never
 * reads Secrets.
 *
 * @param context a context of the user's kubeconfig
 * @param namespace empty for the context's own
 */
public record LiveNamespace(Programs programs, String context, String namespace) {
    private static final Duration TIMEOUT = Duration.ofMinutes(1);

    /** Resources that are irrelevant to availability, short-lived or confidential. */
    private static final Set<String> NOT_READ = Set.of(
            "secrets",
            "events",
            "events.events.k8s.io",
            "endpoints",
            "endpointslices.discovery.k8s.io",
            "leases.coordination.k8s.io",
            "controllerrevisions.apps",
            "replicasets.apps",
            "pods",
            "pods.metrics.k8s.io");

    /** An object with such an owner is generated from it, so only the owner is audited. */
    private static final Set<String> OWNERS = Stream.concat(
                    Stream.of(
                            "Deployment",
                            "StatefulSet",
                            "DaemonSet",
                            "ReplicaSet",
                            "CronJob",
                            "Rollout",
                            "StrimziPodSet"),
                    Stream.of(OperatorKind.values())
                            .filter(kind -> kind.has(OperatorKind.KindTrait.MODELLED))
                            .map(OperatorKind::kind))
            .collect(Collectors.toUnmodifiableSet());

    /** The prefix of kubectl's error messages. */
    private static final Pattern SERVER = Pattern.compile("^(Error from server \\(\\w+\\)|error): ");

    /** Without these resources, the audit of a namespace is incomplete and its findings can be wrong. */
    private static final Pattern ESSENTIAL = Pattern.compile(
            "^not read: ((deployments|statefulsets|daemonsets)\\.apps|poddisruptionbudgets\\.policy|services) ");

    private static final String CONTROL_PLANE = "node-role.kubernetes.io/control-plane";

    /** Every readable object in the namespace. Forbidden resources are reported as skipped. */
    public AuditInput read() {
        var resources = get(List.of("api-resources", "--namespaced", "--verbs=list", "--output=name"));
        var kinds = resources
                .out()
                .lines()
                .map(String::strip)
                .filter(kind -> !kind.isEmpty() && !NOT_READ.contains(kind))
                .sorted()
                .collect(Collectors.joining(","));
        var where = namespace.isEmpty() ? Stream.<String>of() : Stream.of("--namespace=" + namespace);
        var answer = get(
                Stream.concat(Stream.of("get", kinds, "--output=json"), where).toList());
        var texts = items(answer.out())
                .filter(item -> item.at("/metadata/ownerReferences")
                        .valueStream()
                        .noneMatch(owner -> OWNERS.contains(owner.path("kind").asString(""))))
                .map(item -> new InputText(
                        item.path("kind").asString("") + "/"
                                + item.path("metadata").path("name").asString(""),
                        item.toPrettyString()))
                .toList();
        if (texts.isEmpty()) {
            throw new Problem(
                    "no resources found in "
                            + (namespace.isEmpty() ? "the context's namespace" : "namespace " + namespace),
                    "Select another namespace with --namespace.");
        }
        var errors = Stream.of(resources, answer)
                .flatMap(output -> output.err().lines())
                .filter(line -> !line.isBlank())
                .map(line -> "not read: " + SERVER.matcher(line).replaceFirst(""))
                .collect(Collectors.partitioningBy(ESSENTIAL.asPredicate()));
        var problems = errors.get(true).stream()
                .map(line -> new Problem(line, "Use credentials that have the ClusterRole view in the namespace."))
                .toList();
        return InputReader.read(texts).withGaps(errors.get(false), problems);
    }

    /** The cluster's nodes and zones; empty if the user may not list nodes. */
    public Optional<Topology> topology() {
        var answer = ask(List.of("get", "nodes", "--output=json"));
        return answer.ok() ? Optional.of(topology(items(answer.out()).toList())) : Optional.empty();
    }

    private Topology topology(List<JsonNode> all) {
        var nodes = new ArrayList<Node>();
        nodes.add(new Node("control-plane", Node.NodeRole.CONTROL_PLANE, Map.of(), List.of()));
        var workers = all.stream()
                .filter(node -> !labels(node).containsKey(CONTROL_PLANE))
                .toList();
        // Without workers, the pods run on the control plane nodes.
        (workers.isEmpty() ? all : workers)
                .forEach(node -> nodes.add(new Node(
                        node.path("metadata").path("name").asString(""),
                        Node.NodeRole.WORKER,
                        labels(node),
                        List.of())));
        return new Topology(context, 6443, nodes, List.of());
    }

    private static Map<String, String> labels(JsonNode node) {
        var labels = new TreeMap<String, String>();
        node.path("metadata")
                .path("labels")
                .properties()
                .forEach(label -> labels.put(label.getKey(), label.getValue().asString("")));
        return labels;
    }

    private static Stream<JsonNode> items(String answer) {
        try {
            return JsonMapper.shared().readTree(answer).path("items").valueStream();
        } catch (JacksonException malformed) {
            throw new Problem("kubectl printed invalid JSON", "Check which kubectl is on the PATH.", malformed);
        }
    }

    private Output ask(List<String> arguments) {
        var command = Stream.concat(
                        Stream.of("kubectl", "--context=" + context, "--request-timeout=20s"), arguments.stream())
                .toList();
        return programs.capture(Invocation.of(command).atMost(TIMEOUT));
    }

    /** The output of kubectl. Partial output is accepted, because some resources may be forbidden. */
    private Output get(List<String> arguments) {
        var output = ask(arguments);
        if (output.out().isBlank()) {
            throw new Problem(
                    "kubectl " + arguments.get(0) + " failed in context " + context + ": "
                            + (output.err().isBlank() ? "no output" : output.err()),
                    "`kubectl config get-contexts` lists the contexts. The audit needs the ClusterRole view.");
        }
        return output;
    }
}
