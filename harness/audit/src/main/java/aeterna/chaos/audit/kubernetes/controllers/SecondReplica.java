package aeterna.chaos.audit.kubernetes.controllers;

import aeterna.chaos.audit.Findings;
import aeterna.chaos.audit.Manifests;
import aeterna.chaos.audit.kubernetes.lifecycle.LivenessRules;
import aeterna.chaos.audit.kubernetes.pods.Placement;
import aeterna.chaos.manifest.Backends;
import aeterna.chaos.manifest.PodController;
import aeterna.chaos.manifest.StorePods;
import java.util.Optional;

/** Decides whether a second replica can be advised, and suggested as a patch. */
public final class SecondReplica {
    static final String ADVICE =
            "Run at least two replicas. Spread them over nodes, add a PodDisruptionBudget, and give them a preStop sleep.";
    public static final String FOR_STORES =
            "Set up the application's own replication, for example with its operator. More replicas alone would be"
                    + " independent instances with different data. Otherwise, shorten its restart.";

    private SecondReplica() {}

    /** Replaces the advice where a second replica would do harm. */
    static Findings advised(Findings findings, PodController pods) {
        return pods.controller().mustRunAlone()
                ? findings.describing(
                        "While this pod is down, the operator repairs nothing and its Service does not answer."
                                + " The pods that it manages keep running.",
                        "Keep one replica: the operator's settings show no leader election, so two could act at once. Lower the"
                                + " tolerationSeconds for unreachable and not-ready nodes, so that the pod is replaced sooner.",
                        "https://kubernetes.io/docs/concepts/architecture/leases/#custom-workload")
                : findings.advising(FOR_STORES, StorePods.areStateful(pods));
    }

    /** The patch, if the pods are stateless and already have everything else that two replicas need. */
    static Optional<String> patch(String patch, PodController pods, Manifests manifests) {
        return Optional.of(patch)
                .filter(text -> !StorePods.areStateful(pods)
                        && !pods.controller().mustRunAlone()
                        && !Backends.takeHostPort(pods)
                        && pods.maxSchedulable(manifests.topology()) > 2
                        && Placement.placesWithoutAZone(pods, manifests.topology()) > 1
                        && Placement.DOMAINS.stream().anyMatch(key -> Placement.keepsApart(pods, key, 2))
                        && manifests.selecting("PodDisruptionBudget", pods).stream()
                                .anyMatch(budget -> budget.is("1", "spec", "maxUnavailable"))
                        && pods.containers().stream()
                                .allMatch(container -> container.has("lifecycle", "preStop")
                                        && !LivenessRules.restartsBeforeUnready(container)));
    }
}
