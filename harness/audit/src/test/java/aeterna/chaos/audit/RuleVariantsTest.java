package aeterna.chaos.audit;

import static aeterna.chaos.audit.AuditCases.budget;
import static aeterna.chaos.audit.AuditCases.changed;
import static aeterna.chaos.audit.AuditCases.file;
import static aeterna.chaos.audit.AuditCases.findingsOf;
import static aeterna.chaos.audit.AuditCases.resource;
import static aeterna.chaos.audit.AuditCases.service;
import static aeterna.chaos.audit.AuditCases.severity;
import static aeterna.chaos.audit.AuditCases.workload;
import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A rule finds its problem in other software, images and spellings, and not in the sound variant. */
class RuleVariantsTest {
    @ParameterizedTest
    @CsvSource({"True, False", "TRUE, FALSE", "yes, no", "on, off", "Y, N"})
    void booleansAreReadAsByKubectl(String yes, String no) {
        assertThat(severity("host-port", changed("cases/boolean-spelling", "True", yes)))
                .isEqualTo("error");
        assertThat(severity("host-port", changed("cases/boolean-spelling", "True", no)))
                .isEqualTo("none");
        assertThat(severity("host-port", changed("cases/boolean-spelling", "True", "'" + yes + "'")))
                .isEqualTo("none");
        assertThat(findingsOf("never-updated", changed("never-updated/bad", "true", yes)))
                .isNotEmpty();
        assertThat(findingsOf("serves-unready", changed("serves-unready/bad", "true", yes)))
                .isNotEmpty();
        assertThat(findingsOf("budgets-switched-off", changed("budgets-switched-off/bad", "false", no)))
                .isNotEmpty();
        assertThat(findingsOf("budgets-switched-off", changed("budgets-switched-off/bad", "false", yes)))
                .isEmpty();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            quorum-unrecognised | budget-below-majority | error error | maxUnavailable: 2 | maxUnavailable: 1 | none
            quorum-unrecognised | budget-below-majority | error error | wsrep-on=ON | wsrep-on=OFF | error
            quorum-unrecognised | budget-below-majority | error error | env: [ | env: [{name: node.roles, value: data}, | error
            kafka-needs-every-replica | writes-stop | error | insync.replicas: 3 | insync.replicas: 2 | none
            kafka-needs-every-replica | zone-loss | warning | insync.replicas: 3 | insync.replicas: 2 | warning
            ordered-start-deadlock | peers-start-in-turn | warning | check_running | ping | none
            ordered-start-deadlock | peers-start-in-turn | warning | serviceName: queue | podManagementPolicy: Parallel | none
            ordered-start-deadlock | peers-start-in-turn | warning | env: [ | env: [{name: RABBITMQ_FORCE_BOOT, value: "yes"}, | none
            recreate-with-shared-volume | recreated-for-update | warning | replicas: 3 | replicas: 1 | none
            recreate-with-shared-volume | recreated-for-update | warning | ReadWriteMany | ReadWriteOnce | none
            recreate-with-shared-volume | single-replica | none | replicas: 3 | replicas: 1 | warning
            """)
    void oneSettingDecides(String name, String rule, String before, String text, String replacement, String after) {
        assertThat(severity(rule, file("cases/" + name))).isEqualTo(before);
        assertThat(severity(rule, changed("cases/" + name, text, replacement))).isEqualTo(after);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            data-in-pod | 1 | 5432 | volumeMounts: [{name: d, mountPath: /var/lib/postgresql}] | | error
            data-in-pod | 1 | 5432 | env: [{name: PGDATA, value: /d}] | | warning
            data-in-pod | 1 | 5432 | args: [] | | none
            caches-apart | 2 | 6379 | command: [redis-server] | | warning
            zone-loss | 3 | 3306 | args: [--wsrep-on=ON] | | warning
            zone-loss | 3 | 3306 | command: [mariadbd] | wsrep_cluster_address=gcomm://db | warning
            zone-loss | 3 | 3306 | command: [mariadbd] | #wsrep_cluster_address=gcomm://db | none
            zone-loss | 3 | 9200 | args: [-Ediscovery.seed_hosts=db] | node.roles:\\n- data\\n- master | warning
            zone-loss | 3 | 9200 | args: [-Ediscovery.seed_hosts=db] | node.roles: [data] | none
            peers-start-in-turn | 3 | 2379 | args: [--initial-cluster=a], readinessProbe: {httpGet: {path: /readyz}} | | warning
            peers-start-in-turn | 3 | 2379 | args: [--initial-cluster=a], readinessProbe: {httpGet: {path: /livez}} | | none
            peers-start-in-turn | 3 | 9092 | args: [process.roles=controller], readinessProbe: {tcpSocket: {port: main}} | | warning
            writes-stop | 3 | 9092 | args: [log.dirs=d, min.insync.replicas=3] | default.replication.factor=3 | error
            writes-stop | 3 | 9092 | args: [log.dirs=d, min.insync.replicas=2] | KAFKA_CFG_DEFAULT_REPLICATION_FACTOR=2 | warning
            writes-stop | 3 | 9092 | args: [log.dirs=d, min.insync.replicas=2] | default.replication.factor=3 | none
            """)
    void aStoreInAnImageOfAnyName(String rule, int replicas, int port, String fields, String config, String expected) {
        var container = "image: 'own:1', ports: [{name: main, containerPort: " + port
                + "}], envFrom: [{configMapRef: {name: c}}], " + fields;
        var map = "{apiVersion: v1, kind: ConfigMap, metadata: {name: c}, data: {file: \"" + config + "\"}}";
        assertThat(severity(
                        rule,
                        workload("StatefulSet", "db", replicas, container),
                        service("db", "{port: " + port + "}"),
                        map))
                .isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource({"replicas: 3, none", "replicas: 2, error", "config: {min.insync.replicas: 3}, error"})
    void aTopicOverridesTheDefaultsOfItsCluster(String spec, String expected) {
        assertThat(severity(
                        "writes-stop",
                        changed("cases/kafka-needs-every-replica", "insync.replicas: 3", "insync.replicas: 2"),
                        resource(
                                "kafka.strimzi.io/v1beta2",
                                "KafkaTopic",
                                "t, labels: {strimzi.io/cluster: events}",
                                spec)))
                .isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource({
        "--verbose, false",
        "--leader-elect=False, false",
        "--disable-leader-election, false",
        "--leader-elect, true"
    })
    void anOperatorIsToldToAddAReplicaOnlyIfItElectsALeader(String argument, boolean advised) {
        var text = changed(
                "cases/advises-second-operator", "resources:", "args: [" + argument + "]\n          resources:");
        assertThat(findingsOf("single-replica", text).get(0).about().fix().contains("two replicas"))
                .isEqualTo(advised);
        assertThat(findingsOf("budget-blocks", text, budget("b", "minAvailable: 1", "app: postgres-operator"))
                        .get(0)
                        .about()
                        .fix()
                        .contains("two replicas"))
                .isEqualTo(advised);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
    heap-exceeds-limit  | -Xmx2g | -Xmx1024m | warning
    heap-exceeds-limit  | -Xmx2g | -XX:MaxHeapSize=2147483648 | warning
    heap-exceeds-limit  | -Xmx2g | --max-old-space-size=2048 | warning
    heap-exceeds-limit  | -Xmx2g | --max-old-space-size=512 | none
    heap-exceeds-limit  | -Xmx2g | -Xmx2g -Xmx512m | none
    heap-exceeds-limit  | -Xmx2g} | -Xmx2g}, {name: JAVA_OPTS, value: -Xmx512m} | none
    heap-exceeds-limit  | ports: [{containerPort: 8080}] | args: [-Xmx512m] | none
    heap-exceeds-limit  | limits: {memory: 1Gi} | limits: {memory: 2.1G} | warning
    heap-exceeds-limit  | limits: {memory: 1Gi} | limits: {memory: 2.1Gi} | none
    heap-exceeds-limit  | limits: {memory: 1Gi} | limits: {cpu: 1} | none
    sidecar-stops-first | args: [ | args: [--min-sigterm-delay=15s, | none
    sidecar-stops-first | args: | lifecycle: {preStop: {sleep: {seconds: 5}}}\\n          args: | warning
    sidecar-stops-first | args: | lifecycle: {preStop: {sleep: {seconds: 10}}}\\n          args: | none
    sidecar-stops-first | args: | lifecycle: {preStop: {exec: {command: [/wait]}}}\\n          args: | none
    sidecar-stops-first | /cloud-sql-proxy: | /pgbouncer: | warning
    sidecar-stops-first | /cloud-sql-proxy: | /log-shipper: | none
    databases-apart     | postgres:17.2 | team-postgres:17 | warning
    databases-apart     | POSTGRES_PASSWORD | PATRONI_SCOPE | none
    databases-apart     | ports: [{containerPort: 5432}] | command: [/start.sh] | info
    databases-apart     | spec: {selector: | spec: {clusterIP: None, selector: | none
    wal-exceeds-volume  | wal_keep_size: 2GB | wal_keep_size: 2048 | error
    wal-exceeds-volume  | wal_keep_size: 2GB | wal_keep_size: 128MB | warning
    wal-exceeds-volume  | walStorage: {size: 1Gi} | enablePDB: true | none
    wal-exceeds-volume  | {size: 1Gi} | {pvcTemplate: {resources: {requests: {storage: 1Gi}}}} | error
    """)
    void aVariantOfARulesExample(String rule, String text, String replacement, String expected) {
        assertThat(severity(rule, changed(rule + "/bad", text, replacement.replace("\\n", "\n"))))
                .isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource({
        "mysql, 3306, --server-id=1",
        "mongo, 27017, --replSet=a",
        "nats, 4222, --routes=a",
        "etcd, 2379, --initial-cluster=a"
    })
    void otherStoresNeedReplicationToo(String image, int port, String argument) {
        var service = service("db", "{port: " + port + "}");
        assertThat(severity("databases-apart", workload("StatefulSet", "db", 3, "image: " + image), service))
                .isEqualTo("error");
        assertThat(severity(
                        "databases-apart",
                        workload("StatefulSet", "db", 3, "image: " + image + ", args: [" + argument + "]"),
                        service))
                .isEqualTo("none");
    }

    @Test
    void aSettingCountsWhereverTheContainerGetsIt() {
        var map =
                "{apiVersion: v1, kind: ConfigMap, metadata: {name: c}, data: {OPTS: -Xmx2g, APP: 'http://localhost:9000'}}";
        var container =
                "envFrom: [{configMapRef: {name: c}}], resources: {limits: {memory: 1Gi}}, lifecycle: {preStop: {sleep: {seconds: 5}}}"
                        + "}, {name: app, ports: [{containerPort: 9000}]";
        var web = workload("Deployment", "web", 2, container);
        assertThat(severity("heap-exceeds-limit", web, map)).isEqualTo("warning");
        assertThat(severity("sidecar-stops-first", web, map)).isEqualTo("warning");
        assertThat(severity("sidecar-stops-first", web, map.replace("9000", "9001")))
                .isEqualTo("none");
        assertThat(severity(
                        "wal-exceeds-volume",
                        changed(
                                "databases-apart/good",
                                "ports: [{containerPort: 5432}]",
                                "args: [-c, wal_keep_size=2GB]")))
                .isEqualTo("error");
    }

    @Test
    void aServiceForOneFixedPodIsASingleReplicaUnlessEachPodHasOne() {
        var stack = file("cases/fixed-primary-service");
        assertThat(findingsOf("single-replica", stack))
                .singleElement()
                .satisfies(found ->
                        assertThat(found.issue().what()).isEqualTo("only pod store-0 of 3 serves Service/store"));
        assertThat(severity("single-replica", stack, podService("second", 1), podService("third", 2)))
                .isEqualTo("none");
        assertThat(findingsOf(
                        "single-replica",
                        stack,
                        podService("store-0", 0),
                        podService("store-1", 1),
                        podService("store-2", 2)))
                .extracting(found -> found.issue().what())
                .containsExactly("only pod store-0 of 3 serves Service/store");
    }

    private static String podService(String name, int ordinal) {
        return resource(
                "v1",
                "Service",
                name,
                "selector: {statefulset.kubernetes.io/pod-name: store-" + ordinal + "}, ports: [{port: 6379}]");
    }

    @ParameterizedTest
    @CsvSource({"ETCD_INITIAL_CLUSTER, none", "ETCD_LOG_LEVEL, error"})
    void replicationMayBeAKeyOfAConfigMap(String key, String expected) {
        assertThat(severity(
                        "databases-apart",
                        workload("StatefulSet", "db", 3, "image: etcd, envFrom: [{configMapRef: {name: c}}]"),
                        service("db", "{port: 2379}"),
                        "{apiVersion: v1, kind: ConfigMap, metadata: {name: c}, data: {" + key + ": a}}"))
                .isEqualTo(expected);
    }
}
