package aeterna.chaos.audit.stores;

import aeterna.chaos.audit.About;
import aeterna.chaos.audit.Findings;
import aeterna.chaos.audit.Manifests;
import aeterna.chaos.audit.Rule;
import aeterna.chaos.audit.Severity;

/** A CloudNativePG Pooler with one instance. */
record SinglePooler() implements Rule {
    private static final About ABOUT = new About(
            "single-pooler",
            Severity.WARNING,
            "Each restart, rollout or node failure disconnects all clients from a healthy database.",
            "Run at least two instances on different nodes, and add a PodDisruptionBudget for them.",
            PostgresCluster.DOCS + "connection_pooling/",
            "PoolerLossScenario");

    @Override
    public About about() {
        return ABOUT;
    }

    @Override
    public void look(Manifests manifests, Findings findings) {
        for (var pooler : manifests.ofKind(PostgresCluster.GROUP, "Pooler")) {
            if (pooler.numberAt("spec", "instances").orElse(1) < 2) {
                findings.at(
                        pooler.at("spec", "instances").orElse(pooler),
                        Manifests.id(pooler),
                        "all clients connect through one pod");
            }
        }
    }
}
