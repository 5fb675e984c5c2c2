package aeterna.chaos.custom.deploy;

import aeterna.chaos.cluster.Cluster;
import aeterna.chaos.cluster.ObjectId;
import aeterna.chaos.cluster.state.PodStatus;
import aeterna.chaos.model.Problem;
import java.util.Map;
import java.util.stream.Stream;

/** The PersistentVolumeClaims that the running pods of a namespace use. */
record UsedClaims(Cluster cluster, String namespace) {
    /** Kubernetes keeps a deleted claim for as long as its pod runs, so no request shows the loss yet. */
    void requireNoneDeleted() {
        cluster.pods(namespace, Map.of()).stream()
                .filter(pod -> pod.phase().equals("Running"))
                .forEach(pod -> claimsOf(pod).filter(this::isDeleted).forEach(claim -> {
                    throw new Problem(
                            "the claim " + claim + " was deleted, although " + pod.name()
                                    + " uses it. That pod loses the volume when it is replaced",
                            "Keep the claim in the manifests. In a chart, annotate it with helm.sh/resource-policy: keep.");
                }));
    }

    private Stream<String> claimsOf(PodStatus pod) {
        return cluster.objects().read(new ObjectId("v1", "Pod", namespace, pod.name())).stream()
                .flatMap(object -> object.at("/spec/volumes").findValuesAsString("claimName").stream());
    }

    private boolean isDeleted(String claim) {
        return cluster.objects()
                .read(new ObjectId("v1", "PersistentVolumeClaim", namespace, claim))
                .filter(object -> object.path("metadata").hasNonNull("deletionTimestamp"))
                .isPresent();
    }
}
