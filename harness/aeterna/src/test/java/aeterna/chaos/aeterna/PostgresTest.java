package aeterna.chaos.aeterna;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import aeterna.chaos.client.SqlEndpoint;
import aeterna.chaos.fakes.DatabaseCluster;
import aeterna.chaos.fakes.FakeCluster;
import aeterna.chaos.fakes.FakeTime;
import aeterna.chaos.model.Problem;
import aeterna.chaos.model.Wait;
import aeterna.chaos.stack.Profile;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PostgresTest {
    private final FakeCluster cluster = new FakeCluster();
    private final FakeTime time = new FakeTime();
    private final Random random = new Random(7);
    private final Postgres postgres = new Postgres(
            cluster,
            "aeterna",
            new SqlEndpoint("postgres", "127.0.0.1:1", new SqlEndpoint.Login("a", "b", "c")),
            SqlEndpoint.toStandbys("postgres replicas", "127.0.0.1:1", new SqlEndpoint.Login("a", "b", "c")),
            time);

    PostgresTest() {
        instance(1, "replica");
        instance(2, "primary");
        instance(3, "replica");
        cluster.pod("aeterna-1", "node-1", Map.of("app.kubernetes.io/name", "aeterna"));
        cluster.objects.put(DatabaseCluster.NAME, DatabaseCluster.ledBy("aeterna-postgres-2"));
    }

    private void instance(int number, String role) {
        cluster.pod(
                "aeterna-postgres-" + number,
                "node-" + number,
                Map.of(
                        "cnpg.io/cluster",
                        "aeterna-postgres",
                        "cnpg.io/podRole",
                        "instance",
                        "cnpg.io/instanceRole",
                        role));
    }

    @Test
    void thePrimaryIsTheOperatorsChoice() {
        assertThat(postgres.primary().resolve(random).pods()).containsExactly("aeterna/aeterna-postgres-2");
        assertThat(postgres.standbys().resolve(random).pods())
                .containsExactly("aeterna/aeterna-postgres-1", "aeterna/aeterna-postgres-3");
        assertThat(postgres.anyStandby().resolve(random).pods()).hasSize(1);
    }

    @Test
    void theOperatorAsksWhenAPodChanges() {
        var changes = new ArrayList<String>();
        cluster.applied = changes::add;
        postgres.haveOperatorAsk();
        assertThat(changes)
                .hasSize(2)
                .allMatch(change -> change.contains("name: aeterna-postgres-"))
                .as("nothing is left on the pod")
                .last()
                .asString()
                .contains("annotations: {}");
    }

    @Test
    void theOperatorIsAtRestAtOnceWhenThePrimaryHasNoConnectionOnItsStatusPort() {
        cluster.pod("cnpg-system", "manager-1", "node-1", Map.of("app.kubernetes.io/name", "cloudnative-pg"));
        var idle = """
  sl  local_address rem_address   st tx_queue rx_queue tr tm->when retrnsmt   uid  timeout inode
   0: 05012A0A:1538 07022A0A:C350 01 00000000:00000000 00:00000000 00000000    26        0 101
   1: 05012A0A:D000 07022A0A:1F40 01 00000000:00000000 00:00000000 00000000    26        0 102
   0: 00000000000000000000000000000000:1F40 00000000000000000000000000000000:0000 0A 00000000:00000000
   1: 0000000000000000FFFF000005012A0A:1F40 0000000000000000FFFF000009032A0A:9C40 06 00000000:00000000
""";

        cluster.exec = command -> idle.replace(":9C40 06", ":9C40 01");
        assertThat(postgres.operatorAtRest().look().steady()).isFalse();
        cluster.exec = command -> {
            throw new Problem("the pod is gone", "Wait.");
        };
        assertThat(postgres.operatorAtRest().look().steady()).isFalse();
        cluster.exec = command -> idle;
        assertThat(postgres.operatorAtRest().look().steady()).isTrue();
        assertThat(cluster.acts).allMatch(act -> act.startsWith("exec aeterna-postgres-2 "));
    }

    @Test
    void theOperatorIsAtRestOnceItsConnectionsAreClosed() {
        var looks = new AtomicInteger(7);
        assertThat(postgres.operatorAtRest().look().seen()).isEqualTo("the operator is not Ready");
        for (var name : List.of("manager-1", "manager-2")) {
            cluster.pod("cnpg-system", name, "node-1", Map.of("app.kubernetes.io/name", "cloudnative-pg"));
        }
        cluster.http = asked -> asked.equals("manager-1:8080/metrics")
                ? "controller_runtime_reconcile_total{controller=\"cluster\",result=\"success\"} " + looks
                        + "\ncontroller_runtime_reconcile_total{controller=\"pooler\",result=\"success\"} "
                        + time.nanos()
                : "go_goroutines 9";

        assertThat(postgres.operatorAtRest().look().steady()).isFalse();
        time.pass(Duration.ofSeconds(20));
        assertThat(postgres.operatorAtRest().look().steady()).isFalse();
        time.pass(Duration.ofSeconds(1));
        assertThat(postgres.operatorAtRest().look().steady()).isTrue();
        looks.incrementAndGet();
        assertThat(postgres.operatorAtRest().look().steady()).isFalse();
    }

    @Test
    void thereIsNoPrimaryWhileOneIsChosen() {
        cluster.objects.put(
                DatabaseCluster.NAME, DatabaseCluster.of(2, "aeterna-postgres-2", "pending", "Failing over"));

        assertThatThrownBy(() -> postgres.primary().resolve(random))
                .isInstanceOf(Problem.class)
                .hasMessageContaining("no primary");
    }

    @Test
    void aPrimaryThatIsDownAlreadyIsNoTarget() {
        cluster.change("aeterna-postgres-2", false, false, "x", 1);

        assertThatThrownBy(() -> postgres.primary().resolve(random))
                .isInstanceOf(Problem.class)
                .hasMessageContaining("already unhealthy: aeterna-postgres-2");
    }

    @Test
    void twoWhoClaimTheRoleAreNobodyInParticular() {
        instance(3, "primary");

        assertThatThrownBy(() -> postgres.primary().resolve(random))
                .isInstanceOf(Problem.class)
                .hasMessageContaining("aeterna-postgres-2 and aeterna-postgres-3");
    }

    @Test
    void countsWhoReallyStreams() {
        cluster.exec = command -> "aeterna-postgres-1 streaming quorum\naeterna-postgres-3 catchup async\n";

        assertThat(postgres.standbysStreaming(1).look().steady()).isTrue();
        assertThat(postgres.standbysStreaming(2).look()).satisfies(look -> {
            assertThat(look.steady()).isFalse();
            assertThat(look.seen()).startsWith("1 of 2 stream from aeterna-postgres-2");
        });
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = ';',
            value = {"ANY 1 (\"aeterna-postgres-1\",\"aeterna-postgres-3\"); true", "ANY 2 (a,b); false", "''; false"})
    void commitsWaitForAsManyStandbysAsTheProfileSays(String names, boolean steady) {
        cluster.exec = command -> command.endsWith("show synchronous_commit") ? "on\n" : names + "\n";

        var check = postgres.replication().synchronousAs(Profile.read(Path.of("stack"), "recommended"));

        assertThat(check.look().steady()).isEqualTo(steady);
    }

    private List<Wait> waits() {
        var told = new ArrayList<Wait>();
        postgres.reportWaits(told::add);
        return told;
    }

    @Test
    void aReceiverThatHangsIsTheCauseOnlyOnceSomebodyLeads() {
        cluster.exec = command -> "standby||0\nwaiting|LibPQWalReceiverConnect|1\n";
        assertThat(waits())
                .filteredOn(Wait::isCause)
                .isNotEmpty()
                .allMatch(wait -> wait.what().startsWith("the WAL receiver"));

        cluster.objects.put(
                DatabaseCluster.NAME, DatabaseCluster.of(2, "aeterna-postgres-2", "pending", "Failing over"));
        assertThat(waits())
                .filteredOn(Wait::isCause)
                .singleElement()
                .asString()
                .contains("has not chosen another primary");
    }

    @Test
    void anErrorOfAnEarlierFailoverIsNotTold() {
        cluster.pod(PostgresOperator.NAMESPACE, "operator", "node-4", PostgresOperator.LABELS);
        cluster.logs.put("operator", """
            {"ts": "2026-12-20T10:00:01Z", "msg": "Reconciler error", "error": "no plugin"}
            {"ts": "2026-12-20T10:00:03Z", "msg": "Cluster has become healthy"}
            """);
        assertThat(new PostgresOperator(cluster).lastError()).isEmpty();
    }

    @Test
    void theOperatorsLastErrorIsToldAndItsLogKept(@TempDir Path folder) throws Exception {
        cluster.pod(PostgresOperator.NAMESPACE, "operator", "node-4", PostgresOperator.LABELS);
        cluster.logs.put("operator", """
            {"level": "error", "ts": "2026-12-20T10:00:01Z", "msg": "Reconciler error", "error": "no plugin"}
            http: TLS handshake error

            {"level": "info", "ts": "2026-12-20T10:00:02Z", "msg": "Cannot extract Pod status", "error": "i/o timeout"}
            {"level": "info", "ts": "2026-12-20T10:00:03Z", "msg": "Failing over"}
            """);
        assertThat(waits())
                .contains(Wait.circumstance(
                        "the operator's last error, at 2026-12-20T10:00:02Z: Cannot extract Pod status: i/o timeout"));

        for (var evidence : postgres.evidence()) {
            evidence.collect(folder);
        }
        assertThat(folder.resolve("logs/operator.log")).hasContent(cluster.logs.get("operator"));
    }

    @Test
    void commitsThatWaitAreEndedOnlyOnceTheyHaveEveryConnection() {
        var waiting = "primary|ANY 2 (a,b)|1\nwaiting|SyncRep|97\n";
        cluster.exec = command -> command.contains("kill -TERM") ? "97\n" : waiting;
        assertThat(postgres.repair()).isEmpty();
        assertThat(cluster.acts).noneMatch(act -> act.contains("kill"));

        cluster.exec = command -> command.contains("kill -TERM") ? "97\n" : waiting + "full||100\n";
        assertThat(postgres.repair())
                .hasValue("97 sessions of aeterna-postgres-2 were still waiting for a standby and were terminated");
    }

    @Test
    void anAnnotationIsOneThatKubernetesClientCanRead() {
        var manifest = Postgres.annotated(cluster.pods.get("aeterna-postgres-1"), "{a/b: c}");
        var pod = new KubernetesSerialization().unmarshal(manifest, Pod.class);
        assertThat(pod.getMetadata().getAnnotations()).isEqualTo(Map.of("a/b", "c"));
    }
}
