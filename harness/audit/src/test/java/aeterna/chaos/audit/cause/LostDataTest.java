package aeterna.chaos.audit.cause;

import static aeterna.chaos.audit.cause.Expected.cause;
import static aeterna.chaos.audit.cause.Expected.noCause;
import static aeterna.chaos.audit.cause.Scene.container;
import static aeterna.chaos.audit.cause.Scene.podSpec;

import aeterna.chaos.model.Entry;
import java.time.Duration;
import org.junit.jupiter.api.Test;

/** The causes of lost writes. */
class LostDataTest {
    private static final String MOUNT =
            container("env: [{name: DATA_DIR, value: /data}], volumeMounts: [{name: data, mountPath: /data}]");
    private static final String CLAIM = podSpec("volumes: [{name: data, persistentVolumeClaim: {claimName: data}}]");

    private static Scene replaced(String... patches) {
        var scene = new Scene().workload("web", 1, patches);
        scene.pod("web-1").killed();
        scene.successor("web", "a").starts(0.2, 2);
        return scene;
    }

    @Test
    void anEmptyDirIsNoCauseIfOnlyTheLatestWritesAreLost() {
        var emptyDir = podSpec("volumes: [{name: data, emptyDir: {}}]");
        cause(replaced(MOUNT, emptyDir).lost(-5, 0), "data-in-pod", "web")
                .patches("PersistentVolumeClaim shop/web-data", "'remove'", "Recreate");
        noCause(replaced(MOUNT, emptyDir).lost(-1, 0));
    }

    @Test
    void aHostPathStaysOnItsNode() {
        cause(
                        replaced(MOUNT, podSpec("volumes: [{name: data, hostPath: {path: /srv}}]"))
                                .lost(-5, 0),
                        "data-on-node",
                        "web")
                .advises();
    }

    @Test
    void thereIsNoVolume() {
        cause(replaced(container("env: [{name: DATA_DIR, value: /data}]")).lost(-5, 0), "no-volume", "web")
                .advises();
    }

    @Test
    void theVolumeIsMountedElsewhere() {
        cause(
                        replaced(MOUNT, CLAIM, container("env: [{name: DATA_DIR, value: /var/data}]"))
                                .lost(-5, 0),
                        "data-outside-volume",
                        "web")
                .advises();
    }

    @Test
    void aLossDespiteAClaimHasNoCause() {
        noCause(replaced(MOUNT, CLAIM).lost(-5, 0));
    }

    @Test
    void anApplicationWithADatabaseNeedsNoVolume() {
        noCause(replaced().workload("db", 1).calls("web", "db").lost(-5, 0));
    }

    @Test
    void aPasswordFileIsNoDataDirectory() {
        noCause(replaced(container("env: [{name: DATABASE_PASSWORD_FILE, value: /run/secrets/password}]"), MOUNT, CLAIM)
                .lost(-5, 0));
    }

    @Test
    void noClaimHelpsARedisThatSavesNothing() {
        noCause(replaced(
                        MOUNT,
                        podSpec("volumes: [{name: data, emptyDir: {}}]"),
                        container("image: 'redis:7', args: ['--save', '', '--appendonly', 'no']"))
                .lost(-5, 0));
    }

    private static Scene lostItsPrimary(String postgresql) {
        var scene = new Scene()
                .controller("Cluster", "db", 3)
                .object(
                        "{apiVersion: postgresql.cnpg.io/v1, kind: Cluster, metadata: {name: db}, spec: {instances: 3, postgresql: {"
                                + postgresql + "}}}")
                .add(new Entry.RoleChanged(Scene.at(-5), "postgres", "db-1", "primary", "", Duration.ZERO));
        scene.pod("db-1").killed();
        return scene;
    }

    @Test
    void replicationIsTheCauseOnlyIfItIsAsynchronousAndTheLatestWritesAreLost() {
        cause(lostItsPrimary("").lost(-1, 0), "asynchronous-replication", "db").advises();
        noCause(lostItsPrimary("").lost(-5, 0));
        noCause(lostItsPrimary("synchronous: {method: any, number: 1}").lost(-1, 0));
    }
}
