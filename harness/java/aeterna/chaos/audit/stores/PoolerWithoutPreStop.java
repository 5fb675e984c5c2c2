package aeterna.chaos.audit.stores;

import aeterna.chaos.audit.About;
import aeterna.chaos.audit.Findings;
import aeterna.chaos.audit.Manifests;
import aeterna.chaos.audit.Rule;
import aeterna.chaos.audit.Severity;

/** A CloudNativePG Pooler without a preStop delay. */
record PoolerWithoutPreStop() implements Rule {
    private static final About ABOUT = new About(
            "pooler-drops-clients",
            Severity.INFO,
            "Each rollout or drain of a pooler can refuse new connections for a second or two.",
            "Give the pgbouncer container in the template a preStop hook that sleeps 5 s.",
            "https://kubernetes.io/docs/concepts/workloads/pods/pod-lifecycle/#pod-termination",
            "PoolerLossScenario");

    @Override
    public About about() {
        return ABOUT;
    }

    @Override
    public void look(Manifests manifests, Findings findings) {
        for (var pooler : manifests.ofKind(PostgresCluster.GROUP, "Pooler")) {
            var waits = pooler.listAt("spec", "template", "spec", "containers").stream()
                    .anyMatch(container -> container.at("lifecycle", "preStop").isPresent());
            if (!waits) {
                findings.at(
                        pooler.at("spec", "template").orElse(pooler),
                        Manifests.id(pooler),
                        "PgBouncer stops listening while the Service still routes to it",
                        "spec: {template: {spec: {containers: [{name: pgbouncer, lifecycle: {preStop: {sleep:"
                                + " {seconds: 5}}}}]}}}");
            }
        }
    }
}
