package aeterna.chaos.audit.cause;

import aeterna.chaos.model.MigrationEvent;

/** The rivals of the causes that lie in a migration, or in another Job of an upgrade. */
final class MigrationRivals {
    static final String TIMEOUT = "SocketTimeoutException: timeout";
    static final String EXCEPTION = "django.db.utils.IntegrityError: column \"code\" contains null values";

    private MigrationRivals() {}

    /** An upgrade whose hook runs from 0.5 s. */
    static Scene.ScenePod hook(Scene scene) {
        scene.workload("web", 1).upgrading(VersionRivals.NEW_IMAGE);
        return scene.job("migrate").starts(0.5, 2);
    }

    static void rollOut(Scene scene, double from) {
        scene.successor("web", "b").starts(from, from + 3);
        scene.pod("web-1").stops(from + 4, from + 5, 0);
    }

    static MigrationEvent.TableLocked lock(double from, double until, String pod) {
        return new MigrationEvent.TableLocked(
                Scene.at(61),
                Scene.at(from),
                Scene.at(until),
                "orders",
                "AccessExclusiveLock",
                "ALTER TABLE",
                true,
                "shop/" + pod,
                MigrationEvent.TableData.SEEDED);
    }

    static void addTo(Rivals rivals) {
        rivals.add("migration-locks-table", "old pods that fail on the schema after a short lock", (scene, rival) -> {
            hook(scene).ends(rival ? 6 : 15, 0);
            rollOut(scene, 16);
            return scene.add(lock(3, rival ? 5 : 14, "migrate-1"))
                    .failing(3, 16, rival ? "HTTP 500" : TIMEOUT)
                    .outage();
        });
        rivals.add("migration-loses-data", "a new pod that deletes the data while it serves", (scene, rival) -> {
            hook(scene).ends(5, 0);
            rollOut(scene, 5.5);
            return scene.lost(-5, rival ? 9 : 3);
        });
        rivals.add("job-failed", "a Job that succeeded when it was retried", (scene, rival) -> {
            hook(scene).ends(5, 1);
            scene.job("migrate")
                    .starts(33, 34)
                    .logs(36, 36, EXCEPTION)
                    .logs(36.5, 36.5, "the migration failed")
                    .ends(37, rival ? 0 : 1);
            return scene.stuck("the upgrade failed: pre-upgrade hooks failed");
        });
    }
}
