package aeterna.chaos.audit;

import static aeterna.chaos.audit.AuditCases.audit;
import static aeterna.chaos.audit.AuditCases.budget;
import static aeterna.chaos.audit.AuditCases.errors;
import static aeterna.chaos.audit.AuditCases.file;
import static aeterna.chaos.audit.AuditCases.resource;
import static aeterna.chaos.audit.AuditCases.severity;
import static aeterna.chaos.audit.AuditCases.workload;
import static org.assertj.core.api.Assertions.assertThat;

import aeterna.chaos.floor.Configuration;
import aeterna.chaos.floor.FloorTable;
import aeterna.chaos.floor.Suggestion;
import aeterna.chaos.manifest.ManifestModel;
import aeterna.chaos.model.testbed.NodeTimers;
import java.time.Duration;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Quorums are recognised without an annotation, and their voters, PDBs and zones are checked. */
class QuorumsTest {
    private static final String MONGO = "image: 'mongo:8', args: [--replSet, rs0]";

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '"',
            value = {
                "etcd:v3.5.21 | args: [--initial-cluster=a] |",
                "zookeeper:3.9 | args: [] |",
                "apachepulsar/pulsar-all:4.0.0 | args: ['exec bin/pulsar zookeeper;'] |",
                "hashicorp/consul:1.20 | args: [agent, -server] |",
                "hashicorp/vault:1.18 | args: [server] | storage 'raft' {}",
                "nats:2.10 | args: [] | jetstream {}",
                "apache/kafka:4.0.0 | env: [{name: KAFKA_PROCESS_ROLES, value: 'broker,controller'}] |",
                "mongo:8 | args: [--replSet, rs0] |",
                "rabbitmq:4 | args: [] | cluster_formation.peer_discovery_backend = k8s",
                "redis:7 | args: [/conf/s.conf, --sentinel] |",
                "qdrant/qdrant:v1.13.0 | args: [--bootstrap, peer] |"
            })
    void isRecognised(String image, String fields, String config) {
        var container = "image: '" + image + "', envFrom: [{configMapRef: {name: c}}], " + fields;
        var map = "{apiVersion: v1, kind: ConfigMap, metadata: {name: c}, data: {file: \"" + config + "\"}}";
        var three = workload("StatefulSet", "q", 3, container);
        assertThat(severity("budget-below-majority", three, map, budget("q", "minAvailable: 1", "app: q")))
                .isEqualTo("error");
        assertThat(severity("budget-below-majority", three, map, budget("q", "minAvailable: 2", "app: q")))
                .isEqualTo("none");
        assertThat(severity("zone-loss", three, map)).isEqualTo("warning");
        assertThat(severity("even-voters", workload("StatefulSet", "q", 4, container), map))
                .isEqualTo("warning");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "image: 'nats:2.10'",
                "image: 'hashicorp/vault:1.18', args: [server]",
                "image: 'hashicorp/consul:1.20', args: [agent]",
                "image: 'apache/kafka:4.0.0', env: [{name: KAFKA_PROCESS_ROLES, value: broker}]",
                "image: 'etcd:v3.5.21', args: [grpc-proxy, start, --discovery-srv=x]",
                "image: 'zookeeper-exporter:1'",
                "image: 'apachepulsar/pulsar:4.0.0', args: ['bin/pulsar zookeeper-shell ls; bin/pulsar broker']",
                "image: 'redis:7', args: [--replicaof, primary, '6379']"
            })
    void needsNoMajority(String container) {
        assertThat(audit(workload("StatefulSet", "q", 4, container), budget("q", "minAvailable: 1", "app: q")))
                .extracting(found -> found.about().id())
                .doesNotContain("zone-loss", "even-voters", "budget-below-majority");
    }

    @Test
    void theAnnotationCanTurnRecognitionOff() {
        var text = workload("StatefulSet", "q", 3, MONGO)
                .replace("{name: q}", "{name: q, annotations: {aeterna.chaos/needs-majority: 'false'}}");
        assertThat(severity("zone-loss", text)).isEqualTo("none");
    }

    @ParameterizedTest
    @ValueSource(strings = {"quorum-unknown", "operator-resource-is-clean"})
    void twoVotersWithOneEvictionGiveOneErrorAndNoPatch(String name) {
        assertThat(audit(file("cases/" + name)))
                .filteredOn(found -> Set.of("budget-below-majority", "even-voters", "zone-loss")
                        .contains(found.about().id()))
                .singleElement()
                .satisfies(found -> {
                    assertThat(found.about().id()).isEqualTo("budget-below-majority");
                    assertThat(found.about().severity()).isEqualTo(Severity.ERROR);
                    assertThat(found.patch()).isEmpty();
                });
    }

    @Test
    void anArbiterVotes() {
        var data = workload("StatefulSet", "data", 2, MONGO);
        var budget = budget("data", "maxUnavailable: 1", "app: data");
        assertThat(errors(data, budget)).containsExactly("budget-below-majority");
        var arbiter = workload("StatefulSet", "arbiter", 1, MONGO).replace("name: main", "name: arbiter");
        assertThat(errors(data, budget, arbiter)).isEmpty();
        assertThat(severity("even-voters", data, arbiter)).isEqualTo("none");
    }

    @Test
    void asynchronousReplicationNeedsNoMajority() {
        assertThat(severity("zone-loss", resource("postgresql.cnpg.io/v1", "Cluster", "db", "instances: 3")))
                .isEqualTo("none");
        assertThat(severity(
                        "zone-loss",
                        resource(
                                "postgresql.cnpg.io/v1",
                                "Cluster",
                                "db",
                                "instances: 3, postgresql: {synchronous: {method: any, number: 1}}")))
                .isEqualTo("warning");
    }

    @Test
    void losingTheMajorityWithAZoneIsAnErrorOnlyWhereNoPlacementAvoidsIt() {
        assertThat(audit(AuditCases.topology("two-zones"), false, workload("StatefulSet", "q", 3, MONGO)))
                .filteredOn(found -> found.about().id().equals("zone-loss"))
                .extracting(found -> found.about().severity())
                .containsExactly(Severity.ERROR);
    }

    @ParameterizedTest
    @CsvSource({"floor-ignores-election, true", "quorum-unknown, true", "room-for-none, false"})
    void aFloorThatIgnoresAnElectionIsUnknown(String name, boolean unknown) {
        var configuration = new Configuration(
                new ManifestModel(AuditCases.objects(file("cases/" + name))),
                new NodeTimers("stock", Map.of(), Map.of(), Map.of()));
        assertThat(FloorTable.of(configuration).stream().skip(1))
                .isNotEmpty()
                .allMatch(line -> line.contains(FloorTable.UNKNOWN) == unknown);
        assertThat(FloorTable.unknown(configuration)).hasSize(unknown ? 1 : 0);
        assertThat(Suggestion.of(configuration, Duration.ofSeconds(5)).isEmpty())
                .isEqualTo(unknown);
    }
}
