package aeterna.chaos.audit.kubernetes.pods;

import aeterna.chaos.audit.Manifests;
import aeterna.chaos.manifest.Backends;
import aeterna.chaos.manifest.PodController;

/** How a Deployment replaces its pods. */
public final class UpdateStrategy {
    private UpdateStrategy() {}

    /** How many pods can be unavailable during a rollout. If both limits round to zero, Kubernetes allows one. */
    public static int mostAway(PodController pods) {
        var surge = PodCount.at(pods.object(), "spec", "strategy", "rollingUpdate", "maxSurge")
                .map(count -> count.roundedUp(pods.replicas()));
        var unavailable = PodCount.at(pods.object(), "spec", "strategy", "rollingUpdate", "maxUnavailable")
                .orElse(new PodCount("25%"))
                .roundedDown(pods.replicas());
        return isRecreated(pods) ? pods.replicas() : Math.max(surge.orElse(1) == 0 ? 1 : 0, unavailable);
    }

    /** Whether one more pod can be scheduled next to the old ones. */
    public static boolean canSurge(PodController pods, Manifests manifests) {
        return !Backends.takeHostPort(pods) && pods.maxSchedulable(manifests.topology()) > pods.replicas();
    }

    /** Whether all old pods stop before the first new pod starts. */
    public static boolean isRecreated(PodController pods) {
        return pods.object().is("Recreate", "spec", "strategy", "type");
    }
}
