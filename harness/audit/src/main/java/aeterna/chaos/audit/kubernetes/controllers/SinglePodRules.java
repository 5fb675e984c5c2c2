package aeterna.chaos.audit.kubernetes.controllers;

import aeterna.chaos.audit.Findings;
import aeterna.chaos.audit.Manifests;
import aeterna.chaos.audit.Rule;
import aeterna.chaos.audit.Severity;
import aeterna.chaos.audit.kubernetes.pods.Remedies;
import aeterna.chaos.audit.kubernetes.pods.WorkloadCheck;
import aeterna.chaos.manifest.Backends;
import aeterna.chaos.manifest.DataStore;
import aeterna.chaos.manifest.KubeObjects;
import aeterna.chaos.manifest.PodClaims;
import aeterna.chaos.manifest.PodController;
import aeterna.chaos.manifest.PodTemplates;
import aeterna.chaos.yaml.Yaml;
import java.util.Collections;
import java.util.List;
import java.util.stream.Collectors;

/** The rules for workloads that depend on one pod. */
public final class SinglePodRules {
    /** The advice for a Service that selects one fixed pod. */
    public static final String FOLLOW_A_FAILOVER =
            "Let the Service follow a failover: select a role label that an operator sets,"
                    + " or use clients that find the primary themselves.";

    private SinglePodRules() {}

    /** A single pod behind a Service, or a controller with leader election and no standby. */
    public static final Rule SINGLE_REPLICA = new Rule(
            "single-replica",
            Severity.WARNING,
            "The loss of this pod is an outage. If its node fails, the outage lasts more than five minutes by default.",
            SecondReplica.ADVICE,
            "https://kubernetes.io/docs/concepts/workloads/pods/disruptions/#dealing-with-disruptions",
            "AeternaPodLossScenario",
            WorkloadCheck.of(SinglePodRules::singleReplica));

    private static void singleReplica(PodController pods, Manifests manifests, Findings findings) {
        if (pods.replicas() == 1
                && pods.replicasDoubt().isEmpty()
                && Backends.services(manifests, pods).isEmpty()
                && pods.controller().electsLeader()) {
            findings.atMost(Severity.INFO, true)
                    .advising(
                            "Run a second replica on another node. It takes over when the leader's lease expires.",
                            true)
                    .at(
                            pods.object().atOrSelf("spec", "replicas"),
                            pods.id(),
                            "the controller elects a leader but has no standby");
        }
        fixedPodServices(pods, manifests)
                .forEach(service -> findings.independent(true)
                        .unless(pods.replicasDoubt().or(() -> manifests.unknownController(service)))
                        .advising(FOLLOW_A_FAILOVER, true)
                        .at(
                                service.atOrSelf("spec", "selector"),
                                KubeObjects.id(service),
                                "only pod " + pods.name() + "-" + ordinal(service) + " of " + pods.replicas()
                                        + " serves " + KubeObjects.id(service)));
        // Other rules cover workloads with a single-node volume or an autoscaler.
        if (pods.voters() == 1
                && pods.replicasDoubt().isEmpty()
                && pods.containers().stream().noneMatch(DataStore::isArbiter)
                && !PodClaims.holdEach(pods)
                && PodClaims.sharedOfOneNode(manifests, pods).isEmpty()
                && pods.autoscalers().isEmpty()) {
            Backends.services(manifests, pods).stream()
                    .filter(service -> manifests.behind(service).stream()
                            .noneMatch(other -> other.isLongRunning()
                                    && other.replicas() > 0
                                    && !other.object().equals(pods.object())))
                    .findFirst()
                    .ifPresent(service -> SecondReplica.advised(findings, pods)
                            .at(
                                    pods.object().atOrSelf("spec", "replicas"),
                                    pods.id(),
                                    "only one pod serves " + KubeObjects.id(service),
                                    SecondReplica.patch(Remedies.ofSpec(Remedies.TWO_REPLICAS), pods, manifests)));
        }
    }

    /** The Services that clients use to reach one fixed pod. If the other pods have such Services too, they are the members' addresses. */
    private static List<Yaml> fixedPodServices(PodController pods, Manifests manifests) {
        if (pods.replicas() < 2) {
            return List.of();
        }
        var services = manifests.selecting("Service", pods).stream()
                .filter(Backends::isForOnePod)
                .toList();
        var perPod = services.stream().collect(Collectors.groupingBy(SinglePodRules::ordinal, Collectors.counting()));
        var perName = services.stream()
                .collect(Collectors.groupingBy(SinglePodRules::nameWithoutNumbers, Collectors.counting()));
        var eachHas = perPod.size() < pods.replicas() ? 0L : Collections.min(perPod.values());
        return services.stream()
                .filter(service ->
                        perPod.get(ordinal(service)) > eachHas && perName.get(nameWithoutNumbers(service)) == 1)
                // A Service that routes to a pod which is not ready is for its peers.
                .filter(service -> Backends.clientPorts(service).findAny().isPresent()
                        && !service.isTrue("spec", "publishNotReadyAddresses"))
                .toList();
    }

    private static String ordinal(Yaml service) {
        var label = PodTemplates.IDENTITY_LABELS.stream()
                .flatMap(key -> service.textAt("spec", "selector", key).stream())
                .findFirst()
                .orElse("");
        return label.substring(label.lastIndexOf('-') + 1);
    }

    private static String nameWithoutNumbers(Yaml service) {
        return KubeObjects.displayName(service).replaceAll("\\d+", "0");
    }

    /** An autoscaler that can scale a workload behind a Service down to one pod. */
    public static final Rule SCALES_TO_ONE = new Rule(
            "scales-to-one",
            Severity.WARNING,
            "At low load only one pod runs, and its loss is an outage until a replacement is ready.",
            "Set minReplicas to 2 or more. Spread the pods over nodes, add a PodDisruptionBudget, and give them a preStop sleep.",
            "https://kubernetes.io/docs/concepts/workloads/pods/disruptions/#dealing-with-disruptions",
            "AeternaPodLossScenario",
            WorkloadCheck.of(SinglePodRules::scalesToOne));

    private static void scalesToOne(PodController pods, Manifests manifests, Findings findings) {
        if (pods.replicas() != 1 || Backends.services(manifests, pods).isEmpty()) {
            return;
        }
        pods.autoscalers().stream()
                .findFirst()
                .ifPresent(autoscaler -> findings.counting(pods)
                        .at(
                                autoscaler.atOrSelf("spec", "minReplicas"),
                                pods.id(),
                                KubeObjects.displayName(autoscaler) + " can scale down to one pod",
                                SecondReplica.patch("spec: {minReplicas: 2}", pods, manifests)
                                        .filter(patch -> autoscaler
                                                        .numberAt("spec", "maxReplicas")
                                                        .orElse(1)
                                                > 1)));
    }

    /** A long-running Pod without a controller. */
    public static final Rule BARE_POD = new Rule(
            "bare-pod",
            Severity.WARNING,
            "When its node fails or is drained, the pod is not recreated.",
            "Run the pod in a Deployment.",
            "https://kubernetes.io/docs/concepts/configuration/overview/"
                    + "#naked-pods-vs-replicasets-deployments-and-jobs",
            "NodeDrainScenario",
            Rule.forKind("Pod", SinglePodRules::barePod));

    private static void barePod(Yaml pod, Manifests manifests, Findings findings) {
        // A pod that runs to completion, such as a Helm test, needs no replacement.
        if (pod.textAt("spec", "restartPolicy").orElse("Always").equals("Always")
                && pod.listAt("metadata", "ownerReferences").isEmpty()) {
            findings.at(pod, KubeObjects.id(pod), "no controller recreates this pod");
        }
    }
}
