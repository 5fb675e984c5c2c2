package aeterna.chaos.audit.kubernetes.controllers;

import aeterna.chaos.audit.Findings;
import aeterna.chaos.audit.Manifests;
import aeterna.chaos.audit.Rule;
import aeterna.chaos.audit.Severity;
import aeterna.chaos.audit.kubernetes.pods.PodCount;
import aeterna.chaos.audit.kubernetes.pods.Remedies;
import aeterna.chaos.audit.kubernetes.pods.UpdateStrategy;
import aeterna.chaos.audit.kubernetes.pods.WorkloadCheck;
import aeterna.chaos.manifest.Backends;
import aeterna.chaos.manifest.ContainerProbe;
import aeterna.chaos.manifest.PodClaims;
import aeterna.chaos.manifest.PodController;
import aeterna.chaos.manifest.StorePods;
import aeterna.chaos.yaml.Yaml;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The rules for the rollout of a new version. */
public final class RolloutRules {
    private RolloutRules() {}

    /** A rollout that needs a surge pod which the required anti-affinity cannot place. */
    public static final Rule UNSCHEDULABLE_SURGE_POD = new Rule(
            "no-room",
            Severity.ERROR,
            "A rollout never finishes, because its first new pod stays Pending.",
            "Set spec.strategy.rollingUpdate to maxUnavailable: 1 and maxSurge: 0.",
            "https://kubernetes.io/docs/concepts/workloads/controllers/deployment/#rolling-update-deployment",
            "RollingUpdateScenario",
            Rule.forEach(Manifests::podControllers, RolloutRules::unschedulableSurgePod));

    private static void unschedulableSurgePod(PodController pods, Manifests manifests, Findings findings) {
        var places = pods.maxSchedulable(manifests.topology());
        if (pods.kind().equals("Deployment")
                && pods.replicas() == places
                && UpdateStrategy.mostAway(pods) == 0
                // With matchLabelKeys, the old pods do not repel the new ones.
                && pods.terms("podAntiAffinity", PodController.REQUIRED)
                        .anyMatch(term -> !term.textListAt("matchLabelKeys").contains("pod-template-hash"))) {
            findings.counting(pods)
                    .onTopology(true)
                    .at(
                            pods.object(),
                            pods.name(),
                            "a rollout needs " + (places + 1) + " pods at once, and the required anti-affinity allows "
                                    + places,
                            Remedies.ofSpec(Remedies.NO_SURGE));
        }
    }

    /** A rolling update whose maxUnavailable covers all pods. */
    public static final Rule ROLLOUT_STOPS_ALL_PODS = new Rule(
            "updated-all-at-once",
            Severity.WARNING,
            "A rollout can be an outage, and a version that does not start leaves no pod running.",
            "Lower maxUnavailable, so that enough pods keep serving. In a Deployment, use maxUnavailable: 0 with maxSurge: 1.",
            "https://kubernetes.io/docs/concepts/workloads/controllers/deployment/#rolling-update-deployment",
            "RollingUpdateScenario",
            Rule.forEach(Manifests::podControllers, RolloutRules::rolloutStopsAllPods));

    private static final List<String> STRATEGY_FIELDS = List.of("strategy", "updateStrategy");

    private static void rolloutStopsAllPods(PodController pods, Manifests manifests, Findings findings) {
        for (var strategy : STRATEGY_FIELDS) {
            var limit = pods.object().at("spec", strategy, "rollingUpdate", "maxUnavailable");
            limit.flatMap(PodCount::at)
                    .filter(most -> pods.replicas() > 0
                            && unavailablePods(most, pods) >= pods.replicas()
                            && !Backends.services(manifests, pods).isEmpty()
                            && !mustStopFirst(pods, manifests))
                    .ifPresent(most -> findings.counting(pods)
                            .at(
                                    limit.orElseThrow(),
                                    pods.id(),
                                    "maxUnavailable is " + most + ", so a rollout can stop "
                                            + (pods.replicas() == 1 ? "the only pod" : "all pods at once"),
                                    Optional.of("spec: {strategy: {rollingUpdate: {maxUnavailable: 0, maxSurge: 1}}}")
                                            .filter(patch -> pods.kind().equals("Deployment")
                                                    && !StorePods.areStateful(pods)
                                                    && UpdateStrategy.canSurge(pods, manifests))));
        }
    }

    /** The only pod of a store, and pods with a single-node volume, have to stop before their successors start. */
    private static boolean mustStopFirst(PodController pods, Manifests manifests) {
        return (pods.replicas() <= 1 && StorePods.areStateful(pods))
                || !PodClaims.sharedOfOneNode(manifests, pods).isEmpty();
    }

    private static int unavailablePods(PodCount most, PodController pods) {
        return switch (pods.kind()) {
            case "Deployment" -> most.roundedDown(pods.replicas());
            // The real node count is unknown, so only a percentage shows that all pods stop.
            case "DaemonSet" -> most.isShare() ? most.roundedUp(pods.replicas()) : 0;
            default -> most.roundedUp(pods.replicas());
        };
    }

    /** A stateless or replicated Deployment behind a Service with the strategy Recreate. */
    public static final Rule RECREATE_STRATEGY = new Rule(
            "recreated-for-update",
            Severity.WARNING,
            "Every rollout is an outage until the first new pod is ready.",
            "Set spec.strategy.type to RollingUpdate, unless two versions must never run together."
                    + " New pods then start before old pods stop.",
            "https://kubernetes.io/docs/concepts/workloads/controllers/deployment/#recreate-deployment",
            "RollingUpdateScenario",
            WorkloadCheck.of(RolloutRules::recreateStrategy));

    private static void recreateStrategy(PodController pods, Manifests manifests, Findings findings) {
        if (UpdateStrategy.isRecreated(pods)
                && !Backends.services(manifests, pods).isEmpty()
                && !mustStopFirst(pods, manifests)) {
            findings.at(
                    pods.object().at("spec", "strategy").orElseThrow(),
                    pods.id(),
                    "all pods stop before the first new pod starts",
                    Optional.of(Remedies.ofSpec(Remedies.ROLLING_UPDATE))
                            .filter(patch -> !StorePods.areStateful(pods) && UpdateStrategy.canSurge(pods, manifests)));
        }
    }

    /** A progress deadline that is shorter than the start time that the probes allow. */
    public static final Rule SHORT_PROGRESS_DEADLINE = new Rule(
            "given-up-early",
            Severity.WARNING,
            "A slow but healthy rollout is reported as failed, and deployment tools may roll it back.",
            "Set progressDeadlineSeconds above the longest start time plus minReadySeconds.",
            "https://kubernetes.io/docs/concepts/workloads/controllers/deployment/#progress-deadline-seconds",
            "RollingUpdateScenario",
            WorkloadCheck.of(RolloutRules::shortProgressDeadline));

    private static void shortProgressDeadline(PodController pods, Manifests manifests, Findings findings) {
        if (!pods.kind().equals("Deployment")) {
            return;
        }
        var start = ContainerProbe.all(pods, "startupProbe")
                .mapToInt(ContainerProbe::startTime)
                .max()
                .orElse(0);
        var needed = start + pods.object().numberAt("spec", "minReadySeconds").orElse(0);
        var given = pods.object().numberAt("spec", "progressDeadlineSeconds").orElse(600);
        if (needed >= given) {
            findings
                    // A generous startup probe alone does not mean that the start is slow.
                    .atMost(Severity.INFO, !pods.object().has("spec", "progressDeadlineSeconds"))
                    .at(
                            pods.object().atOrSelf("spec", "progressDeadlineSeconds"),
                            pods.id(),
                            "a pod is allowed " + needed + " s to become available, and the rollout fails after "
                                    + given + " s",
                            "spec: {progressDeadlineSeconds: " + (needed + 60) + "}");
        }
    }

    /** Several replicas with neither a readiness probe nor minReadySeconds. */
    public static final Rule ROLLOUT_WITHOUT_READINESS = new Rule(
            "crash-rolls-out",
            Severity.WARNING,
            "A version that crashes a few seconds after its start can replace all working pods.",
            "Add a readinessProbe, or set minReadySeconds to the time that a crash takes to appear.",
            "https://kubernetes.io/docs/concepts/workloads/controllers/deployment/#min-ready-seconds",
            "RollingUpdateScenario",
            WorkloadCheck.of(RolloutRules::rolloutWithoutReadiness));

    private static void rolloutWithoutReadiness(PodController pods, Manifests manifests, Findings findings) {
        if (pods.replicas() > 1
                && pods.object().numberAt("spec", "minReadySeconds").orElse(0) == 0
                && pods.containers().stream()
                        .noneMatch(container ->
                                Stream.of("readinessProbe", "startupProbe").anyMatch(probe -> container.has(probe)))
                // Another rule reports the missing probe of pods behind a Service.
                && Backends.services(manifests, pods).isEmpty()) {
            findings.at(
                    pods.object(),
                    pods.id(),
                    "a new pod counts as available as soon as its process starts",
                    "spec: {minReadySeconds: 10}");
        }
    }

    /** A StatefulSet with a rolling update partition. */
    public static final Rule ROLLOUT_PARTITION = new Rule(
            "half-updated",
            Severity.WARNING,
            "The pods below the partition keep the old version, even when they are recreated.",
            "Remove the partition when the new version is verified.",
            "https://kubernetes.io/docs/concepts/workloads/controllers/statefulset/#partitions",
            "RollingUpdateScenario",
            WorkloadCheck.of(RolloutRules::rolloutPartition));

    private static void rolloutPartition(PodController pods, Manifests manifests, Findings findings) {
        pods.object()
                .scalarAt("spec", "updateStrategy", "rollingUpdate", "partition")
                .filter(partition -> partition.text().matches("[1-9]\\d*"))
                .ifPresent(partition -> findings.at(
                        partition,
                        pods.id(),
                        "pods with an ordinal below " + partition.text() + " are not updated",
                        "spec: {updateStrategy: {rollingUpdate: {partition: 0}}}"));
    }

    /** A paused Deployment. */
    public static final Rule PAUSED_DEPLOYMENT = new Rule(
            "never-updated",
            Severity.WARNING,
            "New versions and configuration fixes do not reach the pods, and no error reports this.",
            "Remove spec.paused.",
            "https://kubernetes.io/docs/concepts/workloads/controllers/deployment/#paused",
            WorkloadCheck.of(RolloutRules::pausedDeployment));

    private static void pausedDeployment(PodController pods, Manifests manifests, Findings findings) {
        pods.object()
                .at("spec", "paused")
                .filter(Yaml::isTrue)
                .ifPresent(paused -> findings.at(paused, pods.id(), "rollouts are paused", "spec: {paused: null}"));
    }

    /** A workload with revisionHistoryLimit: 0. */
    public static final Rule NO_REVISION_HISTORY = new Rule(
            "no-way-back",
            Severity.WARNING,
            "After a bad rollout, kubectl rollout undo cannot restore the previous version.",
            "Remove spec.revisionHistoryLimit, or set it to 2 or more.",
            "https://kubernetes.io/docs/concepts/workloads/controllers/deployment/#revision-history-limit",
            "RollingUpdateScenario",
            WorkloadCheck.of(RolloutRules::noRevisionHistory));

    private static void noRevisionHistory(PodController pods, Manifests manifests, Findings findings) {
        pods.object()
                .matching("0", "spec", "revisionHistoryLimit")
                .ifPresent(limit -> findings.at(
                        limit, pods.id(), "no previous revision is kept", "spec: {revisionHistoryLimit: null}"));
    }
}
