package aeterna.chaos.audit.cause;

import static aeterna.chaos.audit.cause.LostDataTest.CLAIM;
import static aeterna.chaos.audit.cause.LostDataTest.EMPTY_DIR;
import static aeterna.chaos.audit.cause.LostDataTest.MOUNT;
import static aeterna.chaos.audit.cause.LostDataTest.lostItsPrimary;
import static aeterna.chaos.audit.cause.LostDataTest.replaced;
import static aeterna.chaos.audit.cause.Scene.container;
import static aeterna.chaos.audit.cause.Scene.podSpec;

import aeterna.chaos.model.Entry;
import aeterna.chaos.model.Undo;
import aeterna.chaos.model.Wait;
import java.time.Duration;
import java.util.TreeSet;

/** The rivals of the causes in stores: those of an outage, and those of lost writes. */
final class StoreRivals {
    private StoreRivals() {}

    static void addTo(Rivals rivals) {
        outages(rivals);
        losses(rivals);
    }

    private static Entry.Waiting report(int second, String confirms) {
        return new Entry.Waiting(Scene.at(second), "postgres", Wait.Relevance.CAUSE, "sessions wait", confirms);
    }

    private static void outages(Rivals rivals) {
        rivals.add("synchronous-replication", "a slow failover with the same setting", (_, rival) -> {
            return lostItsPrimary("synchronous: {method: any, number: 2}", "db-2")
                    .add(report(30, rival ? "" : "writes-stop"))
                    .failing(0.1, 50, "timeout")
                    .outage();
        });
        rivals.add("reported", "a wait that came after the outage", (_, rival) -> {
            return lostItsPrimary("", "db-2")
                    .add(report(rival ? 58 : 30, ""))
                    .failing(0.1, 50, "timeout")
                    .outage();
        });
        rivals.add("quorum-lost", "an outage despite a majority", (scene, rival) -> {
            return scene.controller("StatefulSet", "web", 3, container("image: zookeeper"))
                    .hitsNodes("node-1", rival ? "node-6" : "node-2")
                    .heldUntil(40, new Undo.PowerOn(new TreeSet<>()))
                    .failing(0.1, 45, "timeout")
                    .outage();
        });
        rivals.add("no-leader", "clients that do not find the new leader", (scene, rival) -> {
            scene.controller("StatefulSet", "web", 3)
                    .add(new Entry.RoleChanged(Scene.at(-5), "web", "web-1", "primary", "", Duration.ZERO))
                    .add(new Entry.RoleChanged(Scene.at(rival ? 2 : 40), "web", "web-2", "primary", "", Duration.ZERO))
                    .pod("web-1")
                    .killed();
            return scene.failing(0.1, 41, "read-only").outage();
        });
    }

    private static void losses(Rivals rivals) {
        rivals.add("data-in-pod", "data beside the emptyDir", (_, rival) -> {
            return replaced(rival ? "/var/lib/shop" : "/data", MOUNT, EMPTY_DIR).lost(-5, 0);
        });
        rivals.add("data-on-node", "a loss on the same node", (scene, rival) -> {
            scene.workload("web", 1, MOUNT, podSpec("volumes: [{name: data, hostPath: {path: /srv}}]"));
            scene.pod("web-1").killed();
            scene.successor("web", "a")
                    .on(rival ? "node-1" : "node-6")
                    .starts(0.2, 2)
                    .storesKeysIn("/data");
            return scene.lost(-5, 0);
        });
        rivals.add("no-volume", "unsynced writes on a claim at /config", (_, rival) -> {
            var config = container("volumeMounts: [{name: data, mountPath: /config}]");
            return (rival ? replaced("/config/uploads", config, CLAIM) : replaced("/config/uploads")).lost(-5, 0);
        });
        rivals.add("data-outside-volume", "a setting that the application does not use", (_, rival) -> {
            return replaced(
                            rival ? "/data" : "/var/data",
                            MOUNT,
                            CLAIM,
                            container("env: [{name: DATA_DIR, value: /var/data}]"))
                    .lost(-5, 0);
        });
        rivals.add("asynchronous-replication", "a primary that came back without its unsynced writes", (_, rival) -> {
            return lostItsPrimary("", rival ? "db-1" : "db-2").lost(-1, 0);
        });
    }
}
