package aeterna.chaos.audit.kubernetes.disruption;

import aeterna.chaos.audit.Findings;
import aeterna.chaos.audit.Manifests;
import aeterna.chaos.audit.Rule;
import aeterna.chaos.audit.Severity;
import aeterna.chaos.audit.kubernetes.pods.WorkloadCheck;
import aeterna.chaos.manifest.DataStore;
import aeterna.chaos.manifest.KubeObjects;
import aeterna.chaos.manifest.PodController;
import aeterna.chaos.model.Topology;

/** The rules for workloads that need a majority of their pods. */
public final class QuorumRules {
    private QuorumRules() {}

    /** A quorum that can have half or more of its voters in one zone. */
    public static final Rule MAJORITY_IN_ONE_ZONE = new Rule(
            "zone-loss",
            Severity.ERROR,
            "If that zone fails, the remaining voters have no majority, and writes stop until the zone returns.",
            "Spread the pods over three zones: a topologySpreadConstraint on topology.kubernetes.io/zone with maxSkew: 1"
                    + " and DoNotSchedule.",
            "https://kubernetes.io/docs/concepts/scheduling-eviction/topology-spread-constraints/",
            "ZoneOutageScenario",
            QuorumRules::majorityInOneZone);

    private static void majorityInOneZone(Manifests manifests, Findings findings) {
        var topology = manifests.topology();
        for (var group : VoterGroup.all(manifests)) {
            var alone = group.members().stream()
                    .filter(pods -> losesMajority(pods, pods.maxPodsPerZone(topology), topology))
                    .toList();
            // Workloads that only together have half of the voters in a zone get one finding.
            var reported = alone.isEmpty()
                    ? group.members().stream()
                            .filter(pods -> losesMajority(pods, group.mostInOneZone(pods, topology), topology))
                            .limit(1)
                            .toList()
                    : alone;
            reported.forEach(pods -> reportZone(pods, group, topology, findings));
        }
    }

    private static int scheduledVoters(PodController pods, Topology topology) {
        return pods.schedulable(topology) + pods.voters() - pods.replicas();
    }

    private static boolean losesMajority(PodController pods, int lost, Topology topology) {
        var voters = scheduledVoters(pods, topology);
        return voters > 0 && 2L * lost >= voters;
    }

    private static void reportZone(PodController pods, VoterGroup group, Topology topology, Findings findings) {
        var zones = Math.max(1, topology.zones().size());
        var voters = scheduledVoters(pods, topology);
        var least = (voters + zones - 1) / zones;
        // Otherwise it is only the worst case.
        var unavoidable = 2 * least >= voters;
        var together = group.sharingAZoneWith(pods);
        var several = together.members().size() > 1;
        findings.of(pods)
                .unless(group.doubt())
                .onTopology(unavoidable && voters > 2)
                .atMost(Severity.WARNING, !unavoidable || zones != 2)
                .atMost(Severity.INFO, !unavoidable && together.preferDifferentZones())
                // Two voters survive no failure at all. With more, the loss of a zone is worse than a spare voter.
                .independent(electsLeader(pods) && pods.voters() > 2)
                .advising(
                        "Spread all voters over three zones: give each workload a topologySpreadConstraint on"
                                + " topology.kubernetes.io/zone with maxSkew: 1, DoNotSchedule and a selector for all of them.",
                        several)
                .at(
                        pods.object(),
                        pods.name(),
                        (unavoidable
                                        ? "one zone holds at least " + least
                                        : "one zone can hold " + group.mostInOneZone(pods, topology))
                                + " of " + voters + " members, and " + group.system() + " needs a majority"
                                + (several ? "; " + together.names() + " can share a zone" : ""));
    }

    /** A quorum with an even number of voters. */
    public static final Rule EVEN_VOTERS = new Rule(
            "even-voters",
            Severity.WARNING,
            "The extra voter tolerates no additional failure. With two voters, the loss of either one stops writes.",
            "Run an odd number of voters: three tolerate one failure, and five tolerate two. Add members by the"
                    + " application's own procedure.",
            "https://kubernetes.io/docs/tasks/run-application/configure-pdb/#think-about-how-your-application-reacts-to-disruptions",
            "QdrantPeerLossScenario",
            Rule.forEach(Manifests::podControllers, QuorumRules::evenVoters));

    private static void evenVoters(PodController pods, Manifests manifests, Findings findings) {
        var voters = pods.voters();
        // Of the workloads of one quorum, the one with most voters gets the finding.
        if (electsLeader(pods)
                && voters > 0
                && voters % 2 == 0
                && 2 * pods.replicas() >= voters
                && pods.containers().stream().noneMatch(DataStore::isArbiter)) {
            findings.counting(pods)
                    .at(
                            pods.object().atOrSelf("spec", "replicas"),
                            pods.id(),
                            pods.quorum().orElseThrow().name() + " has " + voters
                                    + " voters, and tolerates the loss of "
                                    + (voters == 2 ? "none" : "only " + (voters / 2 - 1)));
        }
    }

    /** CloudNativePG's instances elect no leader. Separate rules check how many of them a commit needs. */
    static boolean electsLeader(PodController pods) {
        return pods.quorum().isPresent() && !pods.labels().containsKey("cnpg.io/podRole");
    }

    /** A PodDisruptionBudget that allows so many evictions that a quorum loses its majority. */
    public static final Rule BUDGET_BELOW_MAJORITY = new Rule(
            "budget-below-majority",
            Severity.ERROR,
            "A node drain can stop all writes, because too few voters remain.",
            "Set maxUnavailable: 1.",
            "https://kubernetes.io/docs/tasks/run-application/configure-pdb/#think-about-how-your-application-reacts-to-disruptions",
            "QdrantQuorumLossScenario",
            (manifests, findings) -> new VoterEvictions(manifests, findings).check());

    /** An autoscaler for the voters of a quorum. */
    public static final Rule SCALES_VOTERS = new Rule(
            "scales-voters",
            Severity.WARNING,
            "After a scale-down, the removed members still count as voters. The next pod failure can break the quorum.",
            "Scale voters manually or with their operator, and remove members from the quorum first.",
            "https://kubernetes.io/docs/tasks/run-application/configure-pdb/#think-about-how-your-application-reacts-to-disruptions",
            "QdrantQuorumLossScenario",
            WorkloadCheck.of(QuorumRules::scalesVoters));

    private static void scalesVoters(PodController pods, Manifests manifests, Findings findings) {
        pods.quorum()
                .flatMap(who -> pods.autoscalers().stream().findFirst())
                .ifPresent(autoscaler -> findings.at(
                        autoscaler,
                        pods.id(),
                        KubeObjects.displayName(autoscaler)
                                + " changes the number of pods without changing the quorum's membership"));
    }
}
