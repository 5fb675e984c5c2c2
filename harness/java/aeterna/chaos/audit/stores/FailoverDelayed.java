package aeterna.chaos.audit.stores;

import aeterna.chaos.audit.About;
import aeterna.chaos.audit.Findings;
import aeterna.chaos.audit.Manifests;
import aeterna.chaos.audit.Rule;
import aeterna.chaos.audit.Severity;

/** A CloudNativePG cluster with a failoverDelay above one second. */
record FailoverDelayed() implements Rule {
    private static final About ABOUT = new About(
            "failover-delayed",
            Severity.WARNING,
            "Every failover takes this much longer, regardless of other settings.",
            "Set failoverDelay to 0 or 1, unless short network interruptions are more frequent than real failures.",
            PostgresCluster.DOCS + "failover/#delayed-failover",
            "PostgresPrimaryLossScenario");

    /** In seconds. So little pays: the operator does not stop a primary that the kubelet has just started again. */
    private static final int SECOND_LOOK = 1;

    @Override
    public About about() {
        return ABOUT;
    }

    @Override
    public void look(Manifests manifests, Findings findings) {
        for (var cluster : PostgresCluster.of(manifests)) {
            var delay = cluster.seconds(0, "failoverDelay");
            if (delay > SECOND_LOOK) {
                findings.at(
                        cluster.place("failoverDelay"),
                        cluster.id(),
                        "each failover starts " + delay + " s late",
                        "spec: {failoverDelay: 0}");
            }
        }
    }
}
