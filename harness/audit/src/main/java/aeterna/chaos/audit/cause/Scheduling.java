package aeterna.chaos.audit.cause;

import aeterna.chaos.audit.PlacedIssue;
import aeterna.chaos.audit.PodController;
import aeterna.chaos.audit.kubernetes.pods.Backends;
import aeterna.chaos.audit.kubernetes.pods.PodClaims;
import aeterna.chaos.audit.kubernetes.pods.UpdateStrategy;
import aeterna.chaos.manifest.KubeObjects;
import aeterna.chaos.manifest.PodTemplates;
import aeterna.chaos.model.Explanation;
import aeterna.chaos.model.Node;
import aeterna.chaos.model.PodState;
import aeterna.chaos.model.PodState.PodStep;
import aeterna.chaos.model.Zone;
import aeterna.chaos.yaml.Yaml;
import aeterna.chaos.yaml.YamlText;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The causes of pods that no node takes, and of pods that all share one failure domain. */
record Scheduling(Facts facts, PodSet workload) {
    private static final String SURGE = "strategy: {rollingUpdate: {maxSurge: 0, maxUnavailable: 1}}";

    /** The scheduler's filters, last first. A node that a later filter refused has passed the earlier ones. */
    private enum Filter {
        ANTI_AFFINITY("anti-affinity rules"),
        AFFINITY("pod affinity rules"),
        SPREAD("topology spread constraints"),
        VOLUME_NODE(PodState.VOLUME_ELSEWHERE),
        VOLUME_IN_USE("ReadWriteOncePod"),
        RESOURCES("Insufficient|Too many pods"),
        PORTS("free ports"),
        NODE_SELECTION("node affinity/selector|\\[NodeAffinity]"),
        OTHER("");

        private final Pattern message;

        Filter(String message) {
            this.message = Pattern.compile(message);
        }
    }

    /** Explains the scheduler's message about a pod. */
    FoundCause unschedulable(PodLife pod) {
        var message = pod.last(PodStep.UNSCHEDULABLE)
                .orElseThrow()
                .message()
                .replaceFirst("(?s)\\s*(no new claims to deallocate|preemption:).*", "");
        var filter = Stream.of(Filter.values())
                .filter(one -> one.message.matcher(message).find())
                .findFirst()
                .orElseThrow();
        var fixes = new Fixes(facts);
        var refused = "No node takes a new pod of " + workload.title() + ", because ";
        var found =
                switch (filter) {
                    case ANTI_AFFINITY -> antiAffinity(refused, message);
                    case AFFINITY ->
                        FoundCause.of(
                                        "unschedulable-affinity",
                                        workload,
                                        affinity("podAffinity"),
                                        refused + "of its required pod affinity.")
                                .fixedBy(preferred("podAffinity"));
                    case SPREAD ->
                        FoundCause.of(
                                        "unschedulable-spread",
                                        workload,
                                        workload.podField("topologySpreadConstraints"),
                                        refused + "of its topology spread constraint.")
                                .fixedBy(workload.podSpec("topologySpreadConstraints")
                                        .map(written -> fixes.ofPod(
                                                workload,
                                                "whenUnsatisfiable: ScheduleAnyway",
                                                "topologySpreadConstraints: "
                                                        + Fixes.flow(written)
                                                                .replace("DoNotSchedule", "ScheduleAnyway")
                                                                .replaceAll("minDomains: \\d+", "minDomains: null"))));
                    case VOLUME_NODE ->
                        FoundCause.of(
                                        "volume-on-lost-node",
                                        workload,
                                        claims(),
                                        refused + "its volume is on a node that is not available.")
                                .advising("Let the application replicate its data. A cloud disk moves only"
                                        + " within its zone, and takes minutes to leave a failed node.");
                    case VOLUME_IN_USE ->
                        FoundCause.of(
                                "volume-in-use",
                                workload,
                                claims(),
                                refused + "another pod uses its ReadWriteOncePod volume.");
                    case RESOURCES ->
                        FoundCause.of(
                                        "unschedulable-resources",
                                        workload,
                                        requests(),
                                        refused + "its requests do not fit: " + FoundCause.quoted(message))
                                .advising("Lower the requests, or keep spare capacity on other nodes.");
                    case PORTS ->
                        FoundCause.of(
                                        "unschedulable-host-port",
                                        workload,
                                        hostPort(),
                                        refused + "its host port is taken on every available node.")
                                .advising("Remove hostPort and hostNetwork, and reach the pods through a Service.");
                    case NODE_SELECTION ->
                        FoundCause.of(
                                        "pinned",
                                        workload,
                                        pin(),
                                        refused + "no available node matches its node selector or node affinity.")
                                .fixedBy(pin().map(any -> fixes.ofPod(
                                        workload,
                                        "Let the pods run on more nodes: remove or widen the node selection.",
                                        unpinned(""))));
                    case OTHER ->
                        FoundCause.of(
                                "unschedulable",
                                workload,
                                Optional.empty(),
                                "No node takes a new pod of " + workload.title() + ": " + FoundCause.quoted(message));
                };
        var ownPodsBlock =
                Set.of(Filter.ANTI_AFFINITY, Filter.VOLUME_IN_USE, Filter.RESOURCES, Filter.PORTS, Filter.SPREAD);
        return ownPodsBlock.contains(filter)
                        && waitsForSurge()
                        && found.cause().place().isPresent()
                        && !found.cause().id().equals("kept-out")
                ? withoutSurge(found)
                : found;
    }

    /** Whether a rollout keeps all old pods until a new one is Ready. */
    private boolean waitsForSurge() {
        return workload.kind().equals("Deployment")
                && workload.rolledOut()
                && workload.written()
                        .filter(pods -> UpdateStrategy.mostAway(pods) == 0)
                        .isPresent();
    }

    private FoundCause withoutSurge(FoundCause found) {
        return found.after("The rollout needs one more pod before it stops an old one.")
                .fixedBy(new Fixes(facts).ofSpec(workload, SURGE, SURGE));
    }

    private FoundCause antiAffinity(String refused, String message) {
        if (workload.written().isPresent()
                && workload.podSpec("affinity", "podAntiAffinity", PodController.REQUIRED)
                        .isEmpty()) {
            var other = facts.audit("kept-out").findFirst();
            return FoundCause.of(
                    "kept-out",
                    workload,
                    other.map(PlacedIssue::place),
                    refused + "of the required anti-affinity of other pods: " + FoundCause.quoted(message));
        }
        return FoundCause.of(
                        "unschedulable-anti-affinity",
                        workload,
                        affinity("podAntiAffinity"),
                        refused + "of its required pod anti-affinity.")
                .fixedBy(preferred("podAntiAffinity"));
    }

    private Optional<Explanation.Fix> preferred(String kind) {
        return workload.podSpec("affinity", kind, PodController.REQUIRED).map(required -> {
            var terms = Stream.concat(
                            workload.podSpec("affinity", kind, PodController.PREFERRED).stream()
                                    .flatMap(list -> list.listAt().stream())
                                    .map(Fixes::flow),
                            required.listAt().stream()
                                    .map(term -> "{weight: 100, podAffinityTerm: " + Fixes.flow(term) + "}"))
                    .collect(Collectors.joining(", ", "[", "]"));
            return new Fixes(facts)
                    .ofPod(
                            workload,
                            "Make the " + kind + " a preference: " + PodController.PREFERRED + ".",
                            "affinity: {" + kind + ": {" + PodController.REQUIRED + ": null, " + PodController.PREFERRED
                                    + ": " + terms + "}}");
        });
    }

    /** Explains why these pods, which are all of the workload, were on nodes that failed together. */
    Optional<FoundCause> together(List<PodLife> pods) {
        var nodes = pods.stream().map(PodLife::node).distinct().toList();
        var zones = pods.stream().map(facts::zone).distinct().toList();
        if (nodes.size() > 1 && (zones.size() > 1 || zones.get(0).isEmpty())) {
            return Optional.empty();
        }
        var oneNode = nodes.size() == 1;
        var all = "All " + pods.size() + " pods of " + workload.title() + " ran "
                + (oneNode
                        ? "on " + nodes.get(0)
                        : "in " + zones.get(0).orElseThrow().name());
        var id = oneNode ? "one-node" : "one-zone";
        var shared = workload.written().stream()
                .flatMap(written -> PodClaims.sharedOfOneNode(facts.manifests, written).stream())
                .findFirst();
        if (shared.isPresent()) {
            return Optional.of(FoundCause.of(
                            id,
                            workload,
                            shared.map(claim -> claim.atOrSelf("spec", "accessModes")),
                            all + ", because they share the ReadWriteOnce claim "
                                    + KubeObjects.displayName(shared.get()) + ".")
                    .advising("Use ReadWriteMany storage. Give each pod its own volume"
                            + " only if the application replicates its data."));
        }
        var attracted = affinity("podAffinity")
                .filter(any -> workload.podSpec("affinity", "podAffinity").isPresent());
        var why = pin().isPresent()
                ? ", because of their node selection."
                : attracted.isPresent() ? ", because of their pod affinity." : ", and nothing spreads them.";
        var missed = facts.audit(workload, "spread-misses-itself").map(PlacedIssue::place);
        if (missed.isPresent() && pin().isEmpty() && attracted.isEmpty()) {
            why = ", because their spread constraint selects other pods.";
        }
        var removed = pin().isPresent()
                ? "Remove the node selection, and spread"
                : attracted.isPresent() ? "Remove the podAffinity, and spread" : "Spread";
        return Optional.of(FoundCause.of(
                        id,
                        workload,
                        pin().or(() -> attracted)
                                .or(() -> missed)
                                .or(() -> workload.podField("topologySpreadConstraints")),
                        all + why)
                .fixedBy(new Fixes(facts)
                        .ofPod(
                                workload,
                                removed + " the pods over nodes and zones with topologySpreadConstraints.",
                                unpinned(", podAffinity: null") + ", " + spread())));
    }

    /** The only pod could not have been replaced, because it may run only where the fault was. */
    Optional<FoundCause> pinnedToLostNode() {
        var pod = workload.before().get(0);
        var selected = workload.podSpec("nodeSelector").map(Yaml::textsAt).orElse(Map.of());
        var allowed = facts.manifests.topology().workers().stream()
                .filter(node -> selected.entrySet().stream()
                        .allMatch(label -> label.getValue()
                                .equals(
                                        label.getKey().equals(PodController.HOSTNAME)
                                                ? node.name()
                                                : node.labels().get(label.getKey()))))
                .map(Node::name)
                .toList();
        if (!facts.lostItsNode(pod) || !allowed.equals(List.of(pod.node()))) {
            return Optional.empty();
        }
        return Optional.of(FoundCause.of(
                        "pinned",
                        workload,
                        pin(),
                        workload.title() + " has one pod, which can run only on the node that failed.")
                .fixedBy(Optional.of(new Fixes(facts)
                                .ofSpec(
                                        workload,
                                        "Remove the nodeSelector, and set replicas: 2.",
                                        "replicas: 2, template: {spec: {" + unpinned("") + "}}"))
                        .filter(any -> !workload.keepsState())));
    }

    /** Whether a setting draws the pods to the same nodes. */
    boolean isGathered() {
        return pin().isPresent() || workload.podSpec("affinity", "podAffinity").isPresent();
    }

    /** The field that spreads the pods. A rollout counts only its own pods, so that the old ones do not skew it. */
    private String spread() {
        var labels = YamlText.of(workload.written()
                .map(pods -> PodTemplates.labels(pods.object()))
                .orElse(Map.of()));
        var revision = workload.kind().equals("Deployment") ? ", matchLabelKeys: [pod-template-hash]" : "";
        return Stream.of(Zone.LABEL, PodController.HOSTNAME)
                .map(key -> "{maxSkew: 1, topologyKey: " + key
                        + ", whenUnsatisfiable: ScheduleAnyway, labelSelector: {matchLabels: " + labels + "}" + revision
                        + "}")
                .collect(Collectors.joining(", ", "topologySpreadConstraints: [", "]"));
    }

    private String unpinned(String further) {
        return "nodeName: null, nodeSelector: null"
                + (workload.podSpec("affinity").isPresent() ? ", affinity: {nodeAffinity: null" + further + "}" : "");
    }

    /** The setting that restricts the pods to some nodes. Every node has the same operating system and architecture. */
    private Optional<Yaml> pin() {
        var selects = workload.podSpec("nodeSelector")
                .filter(selector -> selector.textsAt().keySet().stream()
                        .anyMatch(key -> !key.matches(".*kubernetes\\.io/(os|arch)")));
        return workload.podSpec("nodeName")
                .flatMap(any -> workload.podField("nodeName"))
                .or(() -> selects.flatMap(any -> workload.podField("nodeSelector")))
                .or(() -> workload.podSpec("affinity", "nodeAffinity").flatMap(any -> affinity("nodeAffinity")));
    }

    private Optional<Yaml> affinity(String kind) {
        return workload.podSpec("affinity").map(affinity -> affinity.key(kind));
    }

    private Optional<Yaml> claims() {
        return workload.spec()
                .filter(spec -> spec.has("volumeClaimTemplates"))
                .map(spec -> spec.key("volumeClaimTemplates"))
                .or(() -> workload.podField("volumes"));
    }

    private Optional<Yaml> requests() {
        return workload.written().stream()
                .flatMap(pods -> pods.containers().stream())
                .filter(container -> container.has("resources"))
                .map(container -> container.key("resources"))
                .findFirst();
    }

    private Optional<Yaml> hostPort() {
        return workload.written().stream()
                .flatMap(pods -> Backends.ports(pods).stream())
                .flatMap(port -> port.at("hostPort").stream())
                .findFirst()
                .or(() -> workload.podField("hostNetwork"));
    }
}
