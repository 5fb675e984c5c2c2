package aeterna.chaos.audit.cause;

import aeterna.chaos.audit.PlacedIssue;
import aeterna.chaos.audit.kubernetes.controllers.RolloutRules;
import aeterna.chaos.audit.kubernetes.pods.Remedies;
import aeterna.chaos.audit.kubernetes.pods.UpdateStrategy;
import aeterna.chaos.audit.kubernetes.scheduling.PendingPodRules;
import aeterna.chaos.audit.kubernetes.scheduling.SpreadRules;
import aeterna.chaos.audit.kubernetes.scheduling.VolumeRules;
import aeterna.chaos.manifest.Backends;
import aeterna.chaos.manifest.KubeObjects;
import aeterna.chaos.manifest.PodClaims;
import aeterna.chaos.manifest.PodController;
import aeterna.chaos.manifest.PodTemplates;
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
    /** The scheduler's filters, last first. A node that a later filter refused has passed the earlier ones. */
    private enum Filter {
        ANTI_AFFINITY("match pod anti-affinity rules"),
        KEPT_OUT("existing pods anti-affinity rules"),
        AFFINITY("pod affinity rules"),
        SPREAD("topology spread constraints(?! \\(missing)"),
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

        var refused = "No node takes a new pod of " + workload.title() + ", because ";
        var found = switch (filter) {
            case ANTI_AFFINITY ->
                FoundCause.of(
                                "unschedulable-anti-affinity",
                                workload,
                                affinity("podAntiAffinity"),
                                refused + "of its required pod anti-affinity.")
                        .advising(PendingPodRules.UNSCHEDULABLE_REPLICAS);
            case KEPT_OUT ->
                FoundCause.of(
                        "kept-out",
                        workload,
                        facts.audit("kept-out").findFirst().map(PlacedIssue::place),
                        refused + "of the required anti-affinity of other pods: " + FoundCause.quoted(message));
            case AFFINITY ->
                FoundCause.of(
                                "unschedulable-affinity",
                                workload,
                                affinity("podAffinity"),
                                refused + "of its required pod affinity.")
                        .advising(SpreadRules.AFFINITY_TO_ONE_DOMAIN);
            case SPREAD ->
                FoundCause.of(
                                "unschedulable-spread",
                                workload,
                                workload.podField("topologySpreadConstraints"),
                                refused + "of its topology spread constraint.")
                        .advising(PendingPodRules.UNSCHEDULABLE_DURING_ZONE_OUTAGE);
            case VOLUME_NODE ->
                FoundCause.of(
                                "volume-on-lost-node",
                                workload,
                                claims(),
                                refused + "its volume is on a node that is not available.")
                        .advising(VolumeRules.SINGLE_POD_WITH_RWO_VOLUME);
            case VOLUME_IN_USE ->
                FoundCause.of(
                        "volume-in-use", workload, claims(), refused + "another pod uses its ReadWriteOncePod volume.");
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
                        .advising(PendingPodRules.HOST_PORT_CONFLICT);
            case NODE_SELECTION ->
                FoundCause.of(
                                "pinned",
                                workload,
                                pin(),
                                refused + "no available node matches its node selector or node affinity.")
                        .advising(SpreadRules.PINNED_TO_ONE_DOMAIN);
            case OTHER ->
                FoundCause.of(
                        "unschedulable",
                        workload,
                        "No node takes a new pod of " + workload.title() + ": " + FoundCause.quoted(message));
        };
        var ownPodsBlock =
                Set.of(Filter.ANTI_AFFINITY, Filter.VOLUME_IN_USE, Filter.RESOURCES, Filter.PORTS, Filter.SPREAD);
        return ownPodsBlock.contains(filter)
                        && waitsForSurge()
                        && found.cause().place().isPresent()
                ? withoutSurge(found, filter)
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

    private FoundCause withoutSurge(FoundCause found, Filter filter) {
        var waiting = found.after("The rollout needs one more pod before it stops an old one.");
        if (workload.before().size() < 2) {
            return waiting;
        }
        return filter == Filter.ANTI_AFFINITY
                ? waiting.fixedBy(new Fixes(facts).ofSpec(workload, Remedies.NO_SURGE, Remedies.NO_SURGE))
                : waiting.advising(RolloutRules.UNSCHEDULABLE_SURGE_POD);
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
                    .advising(VolumeRules.SHARED_RWO_VOLUME));
        }
        if (isConfined()) {
            return Optional.of(FoundCause.of(id, workload, pin(), all + ", because of their node selection.")
                    .advising(SpreadRules.PINNED_TO_ONE_DOMAIN));
        }
        if (workload.podSpec("affinity", "podAffinity").isPresent()) {
            return Optional.of(
                    FoundCause.of(id, workload, affinity("podAffinity"), all + ", because of their pod affinity.")
                            .fixedBy(new Fixes(facts)
                                    .ofPod(
                                            workload,
                                            "Remove the podAffinity, and spread the pods over nodes and zones"
                                                    + " with topologySpreadConstraints.",
                                            "affinity: {podAffinity: null}, " + spread())));
        }
        var missed = facts.audit(workload, "spread-misses-itself").map(PlacedIssue::place);
        return Optional.of(FoundCause.of(
                        id,
                        workload,
                        missed.or(() -> workload.podField("topologySpreadConstraints")),
                        all + (missed.isPresent() ? ", because their spread constraint selects other pods." : "."))
                .advising(
                        missed.isPresent()
                                ? SpreadRules.SPREAD_SELECTOR_MISMATCH
                                : oneNode ? SpreadRules.MAY_SHARE_NODE : SpreadRules.MAY_SHARE_ZONE));
    }

    /** The only pod could not have been replaced, because it may run only where the fault was. */
    Optional<FoundCause> pinnedToLostNode() {
        return Optional.of(FoundCause.of(
                                "pinned",
                                workload,
                                pin(),
                                workload.title() + " has one pod, which can run only where the fault was.")
                        .advising(SpreadRules.PINNED_TO_ONE_DOMAIN))
                .filter(any -> facts.lostItsNode(workload.before().get(0)) && isConfined());
    }

    /** Whether a setting draws the pods to the same nodes. */
    boolean isGathered() {
        return isConfined() || workload.podSpec("affinity", "podAffinity").isPresent();
    }

    /** Whether the fault hit every node that the pods may run on. */
    private boolean isConfined() {
        var allowed = facts.manifests.topology().workers().stream()
                .filter(this::mayRunOn)
                .toList();
        return workload.podSpec("nodeName").isPresent()
                || (!allowed.isEmpty()
                        && allowed.size() < facts.manifests.topology().workers().size()
                        && allowed.stream().map(Node::name).allMatch(facts::hitNode));
    }

    private boolean mayRunOn(Node node) {
        var selector = workload.podSpec("nodeSelector").map(Yaml::textsAt).orElse(Map.of());
        var terms = workload.podSpec("affinity", "nodeAffinity", PodController.REQUIRED, "nodeSelectorTerms")
                .map(Yaml::listAt)
                .orElse(List.of());
        return selector.entrySet().stream().allMatch(label -> mayHave(node, label.getKey(), List.of(label.getValue())))
                && (terms.isEmpty()
                        || terms.stream()
                                .anyMatch(term -> term.listAt("matchExpressions").stream()
                                        .filter(one -> one.is("In", "operator"))
                                        .allMatch(one -> mayHave(
                                                node, one.textAt("key").orElse(""), one.textListAt("values")))));
    }

    /** The testbed supplies the labels that the topology lacks in every zone. */
    private static boolean mayHave(Node node, String label, List<String> values) {
        var value = label.equals(PodController.HOSTNAME)
                ? node.name()
                : node.labels().get(label);
        return value == null || values.contains(value);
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
