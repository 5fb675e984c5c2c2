package aeterna.chaos.draft;

import static aeterna.chaos.draft.StackDraftTest.clients;
import static aeterna.chaos.draft.StackDraftTest.draft;
import static aeterna.chaos.draft.StackDraftTest.service;
import static aeterna.chaos.draft.StackDraftTest.text;
import static aeterna.chaos.draft.StackDraftTest.top;
import static aeterna.chaos.draft.StackDraftTest.workload;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The Service, the login and the leader of a data store. */
class StoreDraftTest {
    private static String forPod(String name, int ordinal) {
        return service(name, "statefulset.kubernetes.io/pod-name: db-" + ordinal, "port: 6379");
    }

    private static String headless(String ports) {
        return service("db-peers", "app: db", ports).replace("spec: {", "spec: {clusterIP: None, ");
    }

    private static String secret(String entries) {
        return "{kind: Secret, metadata: {name: mounted}, stringData: {" + entries + "}}";
    }

    @Test
    void writesToTheOnlyPodThatHasItsOwnService() throws IOException {
        String[] objects = {workload("db", 3, "image: redis"), headless("port: 6379"), forPod("db", 0)};

        assertThat(clients(draft(objects))).containsExactly("redis db:6379/");
        assertThat(text(objects)).contains("noDataLoss: [db]", "db: {client: db}", "{leader: db}");
    }

    @ParameterizedTest
    @CsvSource({"db-0, db-announce-1", "left, right"})
    void asksSentinelForTheLeaderAndSkipsTheServicesOfMembers(String first, String second) throws IOException {
        String[] objects = {
            workload("db", 2, "image: redis"),
            headless("port: 6379}, {port: 26379"),
            forPod(first, 0),
            forPod(second, 1),
            secret("sentinel.conf: 'sentinel down-after-milliseconds main 60000'")
        };

        assertThat(clients(draft(objects))).containsExactly("redis db-peers:26379/");
        assertThat(text(objects)).contains("sentinel: main", "db-peers: {client: db-peers}");
        assertThat(draft(objects).experiments().get(0).times().recoveryTime()).hasSeconds(80);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        3 | port: 27017                | image: mongo                 | db: {client: db}
        3 | port: 9092                 | image: kafka                 | db: {client: db}
        3 | port: 5672}, {port: 15672  | image: rabbitmq              | db: {client: db}
        3 | port: 2379                 | image: etcd                  | etcd_server_is_leader 1
        3 | port: 5672                 | image: rabbitmq              | ''
        1 | port: 27017                | image: mongo                 | ''
        3 | port: 3306                 | image: mariadb-galera        | ''
        """)
    void namesALeaderWhereOneCanBeFound(int replicas, String ports, String container, String entry) throws IOException {
        String[] objects = {
            workload("db", replicas, container), service("db", "app: db", ports), secret("root-password: a")
        };

        assertThat(draft(objects).leaders()).hasSize(entry.isEmpty() ? 0 : 1);
        assertThat(text(objects)).contains(entry).doesNotContain("leader is unknown");
    }

    @Test
    void saysThatALeaderIsUnknown() {
        assertThat(top(workload("db", 3, "image: postgres"), service("db", "app: db", "port: 5432")))
                .contains("Its leader is unknown");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        6379 | admin-password: a, default-password: s3cret | default-password | image: valkey
        6379 | word: s3cret, redis.conf: requirepass s3cret | word            | image: redis
        6379 | word: s3cret  | word | args: [--requirepass, $(W)], envFrom: [{secretRef: {name: mounted}}], env: [{name: W, value: $(word)}]
        3306 | root-password: s3cret                       | root-password    | image: mysql
        5432 | pw: s3cret | pw | env: [{name: POSTGRES_PASSWORD_FILE, value: /x}], volumeMounts: [{name: login, mountPath: /x, subPath: pw}]
        5432 | SR_CHECK_PASSWORD: a, POOL_POSTGRES_PASSWORD: s3cret | POOL_POSTGRES_PASSWORD | envFrom: [{secretRef: {name: mounted}}]
        9200 | ELASTIC_PASSWORD: s3cret                    | ELASTIC_PASSWORD | envFrom: [{secretRef: {name: mounted}}]
        """)
    void findsTheLoginAndNeverWritesItsValue(int port, String entries, String key, String container) {
        assertThat(text(workload("db", 1, container), service("db", "app: db", "port: " + port), secret(entries)))
                .contains("secret: mounted", "passwordKey: " + key)
                .doesNotContain("s3cret");
    }

    @ParameterizedTest
    @CsvSource({"requirepass s3cret, tcp", "# requirepass s3cret, redis"})
    void aPasswordThatOnlyAFileHasCannotBeUsed(String line, String protocol) throws IOException {
        var file = draft(
                workload("db", 1, "image: redis"),
                service("db", "app: db", "port: 6379"),
                secret("redis.conf: '" + line + "'"));

        assertThat(clients(file)).containsExactly(protocol + " db:6379/");
    }

    @Test
    void aSecretThatIsNamedAfterAHookIsNotMissing() {
        var hook = """
            {kind: Job, metadata: {name: sign}}
            ---
            kind: Role
            metadata: {name: %s-signer, annotations: {helm.sh/hook: pre-install}}
            rules: [{resources: [secrets], verbs: [create]}]
            """;
        var web = service("web", "app: web", "port: 80");

        assertThat(text(web, workload("web", 2, ""), hook.formatted("mounted"))).doesNotContain("manifests lack");
        assertThat(text(web, workload("web", 2, ""), hook.formatted("other"))).contains("needs the Secret 'mounted'");
    }

    @Test
    void aHeadlessServiceGetsNoClientIfAnotherServiceSelectsItsPodsAmongOthers() throws IOException {
        String[] objects = {
            workload("broker", 2, "image: kafka").replace("{app: broker}", "{app: broker, part: log}"),
            workload("db", 3, "image: kafka").replace("{app: db}", "{app: db, part: log}"),
            service("log", "part: log", "port: 9092"),
            headless("port: 9092")
        };

        assertThat(clients(draft(objects))).containsExactly("kafka log:9092/");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        args: [--tls-port, '6379']                   | true
        env: [{name: REDIS_TLS_PORT, value: '6379'}] | true
        args: [--tls-port, '6380']                   | false
        """)
    void usesTlsIfASettingNamesThePort(String container, boolean tls) {
        var text = text(
                workload("db", 1, "image: redis, " + container),
                service("db", "app: db", "port: 6379"),
                secret("tls.crt: a"));

        assertThat(text.contains("tls: {ca: mounted")).isEqualTo(tls);
    }

    @Test
    void aSecretThatAJobCreatesIsNotMissing() {
        var job =
                "{kind: Job, metadata: {name: sign}, spec: {template: {spec: {containers: [{args: [--secret-name=mounted]}]}}}}";

        assertThat(top(service("web", "app: web", "port: 80"), workload("web", 2, ""), job))
                .isEmpty();
    }
}
