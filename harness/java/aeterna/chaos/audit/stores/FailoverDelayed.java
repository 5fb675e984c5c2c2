package aeterna.chaos.audit.stores;

import aeterna.chaos.audit.About;
import aeterna.chaos.audit.Findings;
import aeterna.chaos.audit.Manifests;
import aeterna.chaos.audit.Rule;
import aeterna.chaos.audit.Severity;

/** A failover that waits before it begins. */
record FailoverDelayed() implements Rule {
    private static final About ABOUT = new About(
            "failover-delayed",
            Severity.WARNING,
            "Each loss of the primary takes that much longer, whatever else is tuned.",
            "Leave failoverDelay at 0 or 1 unless short losses of the network are more frequent than real ones.",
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
                        "each failover begins " + delay + " s late",
                        "spec: {failoverDelay: 0}");
            }
        }
    }
}
