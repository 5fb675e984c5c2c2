package aeterna.chaos.audit.stores;

import aeterna.chaos.audit.About;
import aeterna.chaos.audit.Findings;
import aeterna.chaos.audit.Manifests;
import aeterna.chaos.audit.Rule;
import aeterna.chaos.audit.Severity;
import java.util.Optional;

/** A Dragonfly cache with one instance. */
record SingleCache() implements Rule {
    private static final About ABOUT = new About(
            "single-cache",
            Severity.INFO,
            "When its pod is lost, the cache is down and then empty, and the database gets the full load.",
            "Run two instances, and let them leave a failed node within seconds. The operator makes one a replica of the other.",
            "https://www.dragonflydb.io/docs/managing-dragonfly/high-availability",
            "CachePrimaryLossScenario");

    @Override
    public About about() {
        return ABOUT;
    }

    @Override
    public void look(Manifests manifests, Findings findings) {
        for (var cache : manifests.ofKind("dragonflydb.io", "Dragonfly")) {
            if (cache.numberAt("spec", "replicas").orElse(1) < 2) {
                findings.at(
                        cache.at("spec", "replicas").orElse(cache),
                        Manifests.id(cache),
                        "there is one instance and no replica",
                        Optional.of(LongCacheToleration.PATCH + "  replicas: 2\n")
                                .filter(patch ->
                                        cache.listAt("spec", "tolerations").isEmpty()));
            }
        }
    }
}
