package aeterna.chaos.audit.stores;

import aeterna.chaos.audit.About;
import aeterna.chaos.audit.Findings;
import aeterna.chaos.audit.Manifests;
import aeterna.chaos.audit.Rule;
import aeterna.chaos.audit.Severity;

/** A CloudNativePG cluster with a long smart shutdown behind a Pooler. */
record ShutdownWaitsForPooler() implements Rule {
    private static final About ABOUT = new About(
            "shutdown-waits-for-pooler",
            Severity.WARNING,
            "Each time the primary's pod stops, writes are unavailable until the smart shutdown times out.",
            "Set smartShutdownTimeout: 0. The pooler keeps its client connections, so clients only see a short pause.",
            PostgresCluster.DOCS + "instance_manager/#shutdown-control",
            "NodeDrainScenario");

    /** Seconds; a failover has room for them. */
    private static final int MOST = 10;

    @Override
    public About about() {
        return ABOUT;
    }

    @Override
    public void look(Manifests manifests, Findings findings) {
        for (var cluster : PostgresCluster.of(manifests)) {
            var waits = cluster.seconds(180, "smartShutdownTimeout");
            var poolers = cluster.users(manifests, "Pooler");
            if (waits > MOST && poolers.findAny().isPresent()) {
                findings.at(
                        cluster.place("smartShutdownTimeout"),
                        cluster.id(),
                        "the primary waits " + waits
                                + " s for clients to disconnect, and the pooler keeps its connections open",
                        "spec: {smartShutdownTimeout: 0}");
            }
        }
    }
}
