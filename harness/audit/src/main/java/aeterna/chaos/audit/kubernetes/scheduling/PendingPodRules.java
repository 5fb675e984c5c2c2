package aeterna.chaos.audit.kubernetes.scheduling;

import aeterna.chaos.audit.Findings;
import aeterna.chaos.audit.Manifests;
import aeterna.chaos.audit.Rule;
import aeterna.chaos.audit.Severity;
import aeterna.chaos.audit.kubernetes.pods.Placement;
import aeterna.chaos.audit.kubernetes.pods.UpdateStrategy;
import aeterna.chaos.audit.kubernetes.pods.WorkloadCheck;
import aeterna.chaos.manifest.Backends;
import aeterna.chaos.manifest.HelmHooks;
import aeterna.chaos.manifest.PodClaims;
import aeterna.chaos.manifest.PodController;
import aeterna.chaos.manifest.Selector;
import aeterna.chaos.yaml.Yaml;
import java.util.stream.Stream;

/** The rules for constraints that leave pods Pending. */
public final class PendingPodRules {
    private PendingPodRules() {}

    /** More replicas than the required anti-affinity can place. */
    public static final Rule UNSCHEDULABLE_REPLICAS = new Rule(
            "pending",
            Severity.ERROR,
            "Some pods stay Pending, so there is less redundancy than planned.",
            "Run no more pods than there are nodes or zones, or spread them with topologySpreadConstraints instead.",
            "https://kubernetes.io/docs/concepts/scheduling-eviction/assign-pod-node/#inter-pod-affinity-and-anti-affinity",
            "ZoneOutageScenario",
            Rule.forEach(Manifests::podControllers, PendingPodRules::unschedulableReplicas));

    private static void unschedulableReplicas(PodController pods, Manifests manifests, Findings findings) {
        var places = pods.maxSchedulable(manifests.topology());
        if (pods.replicas() > places) {
            findings.counting(pods)
                    .onTopology(true)
                    .at(
                            pods.object().atOrSelf("spec", "replicas"),
                            pods.name(),
                            "the required anti-affinity allows " + places + " of " + pods.replicas() + " pods");
        }
    }

    /** Scheduling constraints that cannot be met while one zone is down. */
    public static final Rule UNSCHEDULABLE_DURING_ZONE_OUTAGE = new Rule(
            "no-room-without-zone",
            Severity.WARNING,
            "During a zone outage, replacement pods stay Pending although other nodes have capacity.",
            "Set nodeTaintsPolicy: Honor on the spread constraint, so that failed nodes are not counted, or make the"
                    + " constraint a preference.",
            "https://kubernetes.io/docs/concepts/scheduling-eviction/topology-spread-constraints/#topologyspreadconstraints-field",
            "ZoneOutageScenario",
            WorkloadCheck.of(PendingPodRules::unschedulableDuringZoneOutage));

    private static void unschedulableDuringZoneOutage(PodController pods, Manifests manifests, Findings findings) {
        var topology = manifests.topology();
        var left = Placement.placesWithoutAZone(pods, topology);
        // A volume pins its pod anyway. Another rule reports pods that are already unschedulable.
        if (topology.zones().size() > 1
                && !PodClaims.has(pods)
                && !pods.kind().equals("StatefulSet")
                && pods.replicas() <= pods.maxSchedulable(topology)
                && left < pods.replicas()) {
            findings.counting(pods)
                    .onTopology(true)
                    .advising(
                            "Make the anti-affinity a preference, or keep enough nodes in the other zones for all pods.",
                            Placement.constraints(pods).noneMatch(Placement::isHard))
                    .at(
                            pods.pod()
                                    .at("topologySpreadConstraints")
                                    .or(() -> pods.pod().at("affinity"))
                                    .orElse(pods.object()),
                            pods.id(),
                            "with one zone down, only " + left + " of " + pods.replicas() + " pods can be scheduled");
        }
    }

    /** Pods that another workload's required anti-affinity excludes from every node. */
    public static final Rule EXCLUDED_BY_ANTI_AFFINITY = new Rule(
            "kept-out",
            Severity.ERROR,
            "The pods stay Pending. A release that waits for such a Job never finishes.",
            "Give these pods labels that the other workload's podAntiAffinity does not select.",
            "https://kubernetes.io/docs/concepts/scheduling-eviction/assign-pod-node/#inter-pod-affinity-and-anti-affinity",
            "RollingUpdateScenario",
            Rule.forEach(Manifests::podControllers, PendingPodRules::excludedByAntiAffinity));

    private static void excludedByAntiAffinity(PodController holder, Manifests manifests, Findings findings) {
        holder.terms("podAntiAffinity", PodController.REQUIRED)
                .filter(term -> isEverywhere(holder, term, manifests))
                .findFirst()
                .ifPresent(term -> keptOut(holder, term, manifests)
                        .forEach(other -> findings.counting(holder)
                                .of(other)
                                .onTopology(!holder.kind().equals("DaemonSet"))
                                .atMost(
                                        Severity.WARNING,
                                        holder.pod().has("nodeSelector")
                                                || holder.pod().has("affinity", "nodeAffinity"))
                                .at(
                                        other.object(),
                                        other.id(),
                                        "the anti-affinity of " + holder.name()
                                                + " excludes these pods from every node")));
    }

    /** Whether the pods take every node or zone, one each. */
    private static boolean isEverywhere(PodController holder, Yaml term, Manifests manifests) {
        var domains = term.is(PodController.HOSTNAME, "topologyKey")
                ? manifests.topology().workers().size()
                : manifests.topology().zones().size();
        return term.textAt("topologyKey").filter(Placement.DOMAINS::contains).isPresent()
                && holder.isSelectedBy(term)
                && holder.replicas() >= domains;
    }

    private static Stream<PodController> keptOut(PodController holder, Yaml term, Manifests manifests) {
        return term.at("labelSelector").stream()
                .flatMap(selector -> manifests.selected(holder.object(), Selector.of(selector)).stream())
                .filter(other -> !other.equals(holder)
                        && !HelmHooks.isOutsideService(other.object())
                        && !Placement.isBesideTheStack(other));
    }

    /** More pods with a host port than there are nodes. */
    public static final Rule HOST_PORT_CONFLICT = new Rule(
            "host-port",
            Severity.ERROR,
            "A host port is available once per node. Some replicas stay Pending, or a rollout never finishes.",
            "Use a NodePort or LoadBalancer Service instead of hostPort, or allow one unavailable pod during a rollout.",
            "https://kubernetes.io/docs/concepts/configuration/overview/#services",
            "RollingUpdateScenario",
            WorkloadCheck.of(PendingPodRules::hostPortConflict));

    private static void hostPortConflict(PodController pods, Manifests manifests, Findings findings) {
        var nodes = manifests.topology().workers().size();
        var needed = pods.replicas() + (pods.kind().equals("Deployment") && UpdateStrategy.mostAway(pods) == 0 ? 1 : 0);
        var onHost = pods.pod().isTrue("hostNetwork");
        if (needed > nodes) {
            Backends.ports(pods).stream()
                    .filter(port -> onHost || port.numberAt("hostPort").orElse(0) > 0)
                    .findFirst()
                    .ifPresent(port -> findings.counting(pods)
                            .onTopology(true)
                            .at(
                                    port,
                                    pods.id(),
                                    needed + " pods need host port "
                                            + port.textAt("hostPort")
                                                    .or(() -> port.textAt("containerPort"))
                                                    .orElse("") + ", and there are " + nodes + " nodes"));
        }
    }
}
