package aeterna.chaos.audit.kubernetes.scheduling;

import aeterna.chaos.audit.Findings;
import aeterna.chaos.audit.Manifests;
import aeterna.chaos.audit.Rule;
import aeterna.chaos.audit.Severity;
import aeterna.chaos.audit.kubernetes.pods.Placement;
import aeterna.chaos.audit.kubernetes.pods.WorkloadCheck;
import aeterna.chaos.manifest.Backends;
import aeterna.chaos.manifest.PodController;
import aeterna.chaos.manifest.Selector;
import aeterna.chaos.model.Zone;
import aeterna.chaos.yaml.Yaml;
import java.util.Optional;
import java.util.stream.Stream;

/** The rules for replicas that can share a node or a zone. */
public final class SpreadRules {
    private SpreadRules() {}

    /** Replicas without an anti-affinity or a topology spread constraint. */
    public static final Rule MAY_SHARE_NODE = new Rule(
            "one-node",
            Severity.WARNING,
            "One node failure can take down all replicas.",
            "Add a podAntiAffinity or a topologySpreadConstraint on kubernetes.io/hostname that selects these pods.",
            "https://kubernetes.io/docs/concepts/scheduling-eviction/assign-pod-node/#inter-pod-affinity-and-anti-affinity",
            "NodeDrainScenario",
            WorkloadCheck.of(SpreadRules::mayShareNode));

    private static void mayShareNode(PodController pods, Manifests manifests, Findings findings) {
        if (pods.replicas() > 1
                && !Backends.takeHostPort(pods)
                && !Placement.keepsApart(pods, PodController.HOSTNAME)
                && !Placement.keepsApart(pods, Zone.LABEL)) {
            findings.at(pods.object(), pods.id(), "all " + pods.replicas() + " pods can be scheduled on one node");
        }
    }

    /** Replicas that are spread over nodes but not over zones. */
    public static final Rule MAY_SHARE_ZONE = new Rule(
            "one-zone",
            Severity.INFO,
            "One zone failure can take down all replicas.",
            "Spread the pods over topology.kubernetes.io/zone with a topologySpreadConstraint.",
            "https://kubernetes.io/docs/concepts/scheduling-eviction/topology-spread-constraints/",
            "ZoneOutageScenario",
            WorkloadCheck.of(SpreadRules::mayShareZone));

    private static void mayShareZone(PodController pods, Manifests manifests, Findings findings) {
        var topology = manifests.topology();
        if (pods.replicas() > 1
                && topology.zones().size() > 1
                && Placement.keepsApart(pods, PodController.HOSTNAME)
                && !Placement.keepsApart(pods, Zone.LABEL)
                && pods.maxPodsPerZone(topology) >= pods.replicas()) {
            findings.at(
                    pods.object(),
                    pods.id(),
                    "all " + pods.replicas() + " pods can be scheduled in one of "
                            + topology.zones().size() + " zones");
        }
    }

    /** A topology spread constraint whose selector does not match its own pods. */
    public static final Rule SPREAD_SELECTOR_MISMATCH = new Rule(
            "spread-misses-itself",
            Severity.WARNING,
            "The constraint does not spread these pods, so they can fail together.",
            "Use the labels of the pod template in the constraint's labelSelector.",
            "https://kubernetes.io/docs/concepts/scheduling-eviction/topology-spread-constraints/#implicit-conventions",
            "ZoneOutageScenario",
            WorkloadCheck.of(SpreadRules::spreadSelectorMismatch));

    private static void spreadSelectorMismatch(PodController pods, Manifests manifests, Findings findings) {
        for (var constraint : pods.pod().listAt("topologySpreadConstraints")) {
            if (!pods.isSelectedBy(constraint)) {
                findings.at(
                        constraint.atOrSelf("labelSelector"),
                        pods.id(),
                        "the spread constraint on "
                                + constraint.textAt("topologyKey").orElse("nodes") + " does not select these pods");
            }
        }
    }

    /** A hard topology spread constraint without matchLabelKeys in a Deployment. */
    public static final Rule UPDATE_SKEWS_SPREAD = new Rule(
            "update-skews-spread",
            Severity.INFO,
            "After a rollout the pods can be unevenly spread, so a zone failure takes down more of them than planned.",
            "Add matchLabelKeys: [pod-template-hash] to the constraint, so that each revision is spread separately.",
            "https://kubernetes.io/docs/concepts/scheduling-eviction/topology-spread-constraints/#topologyspreadconstraints-field",
            "RollingUpdateScenario",
            WorkloadCheck.of(SpreadRules::updateSkewsSpread));

    private static void updateSkewsSpread(PodController pods, Manifests manifests, Findings findings) {
        if (pods.kind().equals("Deployment") && pods.replicas() > 1) {
            Placement.constraints(pods)
                    .filter(constraint -> Placement.isHard(constraint) && !constraint.has("matchLabelKeys"))
                    .findFirst()
                    .ifPresent(constraint -> findings.at(
                            constraint,
                            pods.id(),
                            "during a rollout, the constraint counts old and new pods together"));
        }
    }

    /** A required pod affinity that puts all replicas on one node or in one zone. */
    public static final Rule AFFINITY_TO_ONE_DOMAIN = new Rule(
            "tied-to-one",
            Severity.WARNING,
            "The failure of that node or zone takes down all replicas.",
            "Make the affinity a preference: preferredDuringSchedulingIgnoredDuringExecution.",
            "https://kubernetes.io/docs/concepts/scheduling-eviction/assign-pod-node/#inter-pod-affinity-and-anti-affinity",
            "ZoneOutageScenario",
            WorkloadCheck.of(SpreadRules::affinityToOneDomain));

    private static void affinityToOneDomain(PodController pods, Manifests manifests, Findings findings) {
        if (pods.replicas() < 2) {
            return;
        }
        pods.terms("podAffinity", PodController.REQUIRED)
                .filter(term -> term.textAt("topologyKey")
                                .filter(Placement.DOMAINS::contains)
                                .isPresent()
                        && (pods.isSelectedBy(term) || neighbours(manifests, pods, term) == 1))
                .findFirst()
                .ifPresent(term -> findings.at(
                        term,
                        pods.id(),
                        "all " + pods.replicas() + " pods must have the same "
                                + term.textAt("topologyKey").orElse("node")));
    }

    private static int neighbours(Manifests manifests, PodController pods, Yaml term) {
        return term.at("labelSelector").stream()
                .flatMap(selector -> manifests.selected(pods.object(), Selector.of(selector)).stream())
                .mapToInt(PodController::replicas)
                .sum();
    }

    /** Pods that can run on only one node or in only one zone. */
    public static final Rule PINNED_TO_ONE_DOMAIN = new Rule(
            "pinned",
            Severity.WARNING,
            "When that node or zone fails, the pods cannot start elsewhere.",
            "Select nodes by a property, such as their disk type, instead of by name. Allow several zones.",
            "https://kubernetes.io/docs/concepts/scheduling-eviction/assign-pod-node/",
            "ZoneOutageScenario",
            SpreadRules::pinnedToOneDomain);

    private static void pinnedToOneDomain(Manifests manifests, Findings findings) {
        // One workload per zone is another way to spread.
        if (WorkloadCheck.written(manifests)
                        .flatMap(pods -> pin(pods).stream())
                        .map(Yaml::text)
                        .distinct()
                        .count()
                == 1) {
            WorkloadCheck.written(manifests)
                    .forEach(pods -> pin(pods)
                            .ifPresent(place -> findings.of(pods)
                                    .at(place, pods.id(), "the pods can run only on " + place.text())));
        }
    }

    private static Optional<Yaml> pin(PodController pods) {
        return Stream.of(
                        pods.pod().scalarAt("nodeName"),
                        pods.pod().scalarAt("nodeSelector", PodController.HOSTNAME),
                        pods.pod().scalarAt("nodeSelector", Zone.LABEL),
                        requiredDomain(pods))
                .flatMap(Optional::stream)
                .findFirst();
    }

    /** The one node or zone that an affinity allows; several terms are alternatives. */
    private static Optional<Yaml> requiredDomain(PodController pods) {
        var terms = pods.pod().listAt("affinity", "nodeAffinity", PodController.REQUIRED, "nodeSelectorTerms");
        return terms.stream()
                .filter(term -> terms.size() == 1)
                .flatMap(term -> term.listAt("matchExpressions").stream())
                .filter(expression -> expression.is("In", "operator")
                        && expression
                                .textAt("key")
                                .filter(Placement.DOMAINS::contains)
                                .isPresent())
                .map(expression -> expression.listAt("values"))
                .filter(values -> values.size() == 1)
                .map(values -> values.get(0))
                .filter(value -> value.textAt().isPresent())
                .findFirst();
    }
}
