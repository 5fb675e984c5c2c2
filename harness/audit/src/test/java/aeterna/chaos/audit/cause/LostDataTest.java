package aeterna.chaos.audit.cause;

import static aeterna.chaos.audit.cause.Expected.cause;
import static aeterna.chaos.audit.cause.Expected.noCause;
import static aeterna.chaos.audit.cause.Scene.container;
import static aeterna.chaos.audit.cause.Scene.podSpec;
import static org.assertj.core.api.Assertions.assertThat;

import aeterna.chaos.model.Entry;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The causes of lost writes. */
class LostDataTest {
    static final String CLAIM = podSpec("volumes: [{name: data, persistentVolumeClaim: {claimName: data}}]");
    static final String EMPTY_DIR = podSpec("volumes: [{name: data, emptyDir: {}}]");
    static final String MOUNT = mountedAt("/data");

    private static String mountedAt(String path) {
        return container("volumeMounts: [{name: data, mountPath: " + path + "}]");
    }

    /** The only pod is replaced by one that stores the keys in that directory. */
    static Scene replaced(String directory, String... patches) {
        var scene = new Scene().workload("web", 1, patches);
        scene.pod("web-1").killed();
        scene.successor("web", "a").starts(0.2, 2).storesKeysIn(directory);
        return scene;
    }

    @Test
    void anEmptyDirIsNoCauseIfOnlyTheLatestWritesAreLost() {
        cause(replaced("/data/db", MOUNT, EMPTY_DIR).lost(-5, 0), "data-in-pod", "web")
                .patches("PersistentVolumeClaim shop/web-data", "'remove'", "Recreate");
        noCause(replaced("/data/db", MOUNT, EMPTY_DIR).lost(-1, 0));
    }

    @ParameterizedTest
    @ValueSource(strings = {"/data", "/config", "/srv/blog", "/var/cache", "/tmp"})
    void aLossDespiteAClaimHasNoCauseWhereverItIsMounted(String path) {
        noCause(replaced(path + "/uploads", mountedAt(path), CLAIM).lost(-5, 0));
    }

    @Test
    void aCopyOutsideTheClaimIsNoCause() {
        var scene = replaced("/cache/spool", MOUNT, CLAIM);
        scene.latest().storesKeysIn("/data");
        noCause(scene.lost(-5, 0));
    }

    @Test
    void aDirectoryThatOnlyStartsLikeTheMountIsOutsideIt() {
        cause(replaced("/database", MOUNT, CLAIM).lost(-5, 0), "data-outside-volume", "/database")
                .advises();
    }

    @Test
    void aClaimThatIsMountedAsOneFileCounts() {
        var file = container("volumeMounts: [{name: data, mountPath: /app/shop.db, subPath: shop.db}]");
        noCause(replaced("/app", file, CLAIM).lost(-5, 0));
    }

    @Test
    void noClaimHelpsAStoreThatSavesNothing() {
        var scene = new Scene().workload("web", 1, MOUNT, EMPTY_DIR);
        scene.pod("web-1").killed();
        scene.successor("web", "a").starts(0.2, 2).storesKeysIn();
        noCause(scene.lost(-5, 0));
    }

    @Test
    void aCallerThatWasRestartedWithItsStoreNeedsNoVolume() {
        var scene = replaced("/spool").workload("db", 1).calls("web", "db");
        scene.pod("db-1").killed();
        noCause(scene.lost(-5, 0));
    }

    static Scene lostItsPrimary(String postgresql, String successor) {
        var scene = new Scene()
                .controller("Cluster", "db", 3)
                .object(
                        "{apiVersion: postgresql.cnpg.io/v1, kind: Cluster, metadata: {name: db}, spec: {instances: 3, postgresql: {"
                                + postgresql + "}}}")
                .add(new Entry.RoleChanged(Scene.at(-5), "postgres", "db-1", "primary", "", Duration.ZERO))
                .add(new Entry.RoleChanged(Scene.at(9), "postgres", successor, "primary", "", Duration.ZERO));
        scene.pod("db-1").killed();
        return scene;
    }

    @Test
    void replicationIsTheCauseOnlyIfItIsAsynchronousAndTheLatestWritesAreLost() {
        cause(lostItsPrimary("", "db-2").lost(-1, 0), "asynchronous-replication", "db")
                .advises();
        noCause(lostItsPrimary("", "db-2").lost(-5, 0));
        noCause(lostItsPrimary("synchronous: {method: any, number: 1}", "db-2").lost(-1, 0));
    }

    @Test
    void theErrorsOfTheOutageAreNoEvidenceOfALoss() {
        var scene = replaced("/data/db", MOUNT, CLAIM);
        scene.latest()
                .logs(1, 9, "ERROR cannot create the order: connection refused")
                .logs(1, 9, "POST /orders HTTP/1.1 503")
                .logs(2, 50, "checkpoint complete")
                .logs(3, 3, "initialising an empty database");

        assertThat(scene.lost(-5, 0).logLines()).singleElement().asString().endsWith("initialising an empty database");
    }
}
