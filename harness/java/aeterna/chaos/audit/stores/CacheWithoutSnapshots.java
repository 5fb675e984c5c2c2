package aeterna.chaos.audit.stores;

import aeterna.chaos.audit.About;
import aeterna.chaos.audit.Findings;
import aeterna.chaos.audit.Manifests;
import aeterna.chaos.audit.Rule;
import aeterna.chaos.audit.Severity;

/** A Dragonfly cache without snapshots. */
record CacheWithoutSnapshots() implements Rule {
    private static final About ABOUT = new About(
            "cache-forgets",
            Severity.INFO,
            "If all instances restart, for example after a power failure, the cache starts empty. Sessions and locks are lost.",
            "Configure spec.snapshot with a cron schedule and a persistentVolumeClaimSpec or an S3 directory.",
            "https://www.dragonflydb.io/docs/managing-dragonfly/operator/snapshot-pvc");

    private static final String PATCH = """
        spec:
          snapshot:
            cron: "*/5 * * * *"
            persistentVolumeClaimSpec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 2Gi}}}
        """;

    @Override
    public About about() {
        return ABOUT;
    }

    @Override
    public void look(Manifests manifests, Findings findings) {
        for (var cache : manifests.ofKind("dragonflydb.io", "Dragonfly")) {
            if (cache.at("spec", "snapshot").isEmpty()) {
                findings.at(cache, Manifests.id(cache), "no snapshots are configured", PATCH);
            }
        }
    }
}
