package aeterna.chaos.draft;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import aeterna.chaos.client.ClientKeys;
import aeterna.chaos.client.ClientProtocol;
import aeterna.chaos.client.TestCertificates;
import aeterna.chaos.custom.connect.ClientPolicies;
import aeterna.chaos.custom.deploy.CustomManifests;
import aeterna.chaos.fakes.ExtensionPath;
import aeterna.chaos.stackfile.ClientSection;
import aeterna.chaos.stackfile.ClientSpec;
import aeterna.chaos.stackfile.LeaderSpec;
import aeterna.chaos.stackfile.StackFile;
import aeterna.chaos.stackfile.StackSchemaTest;
import aeterna.chaos.topology.NodeTimersFile;
import aeterna.chaos.topology.TopologyFile;
import aeterna.chaos.yaml.Yaml;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class StackDraftTest {
    static String service(String name, String selector, String port) {
        return "{kind: Service, metadata: {name: %s}, spec: {selector: {%s}, ports: [{%s}]}}"
                .formatted(name, selector, port);
    }

    static String workload(String app, int replicas, String container) {
        return """
            kind: StatefulSet
            metadata: {name: %s}
            spec:
              replicas: %d
              template:
                metadata: {labels: {app: %s}}
                spec: {containers: [{%s}], volumes: [{name: login, secret: {secretName: mounted}}],
                  initContainers: [{volumeMounts: [{name: login}]}]}
            """.formatted(app, replicas, app, container);
    }

    private static String fromSecret(String variable, String key) {
        return "{name: %s, valueFrom: {secretKeyRef: {name: login, key: %s}}}".formatted(variable, key);
    }

    static final DraftContext TUNED = new DraftContext(
            new NodeTimersFile(Path.of("kind-config/node-timers.yaml")).read("tuned"),
            new TopologyFile(Path.of("kind-config")).read("three-zones"),
            "stack.yaml");

    static String text(String... objects) {
        var manifests = CustomManifests.parse("shop", String.join("\n---\n", objects));
        return new StackDraft("shop", Optional.of("\n  - {manifests: .}"), manifests, List.of(), TUNED).text();
    }

    /** Every draft must satisfy the parser and the schema. */
    static StackFile draft(String... objects) throws IOException {
        var text = text(objects);
        assertThat(StackSchemaTest.violations(text)).isEmpty();
        return StackFile.read(Yaml.parse("stack.yaml", text), Path.of("."));
    }

    static List<String> clients(StackFile file) {
        return file.clients().stream()
                .map(client -> client.protocol().name() + " " + client.service() + ":" + client.port() + "/"
                        + client.address().path())
                .toList();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        path: /ready, port: http            | ready   | false
        path: healthz, port: 8080           | healthz | false
        path: /actuator/health, port: 9090  | ''      | true
        path: "/${id}", port: 8080           | ''      | true
        """)
    void aProbeGivesThePathOnlyForItsOwnPort(String probe, String path, boolean guessed) throws IOException {
        String[] objects = {
            service("web", "app: web", "port: 80, targetPort: http"),
            workload("web", 2, "ports: [{name: http, containerPort: 8080}], readinessProbe: {httpGet: {" + probe + "}}")
        };

        assertThat(clients(draft(objects))).containsExactly("http web:80/" + path);
        assertThat(text(objects).lines().filter(line -> line.contains("web:80")))
                .allMatch(line -> line.contains("# guessed") == guessed);
    }

    @Test
    void anExtensionWinsAgainstTheTcpFallback(@TempDir Path directory) throws IOException {
        var database = service("db", "app: db", "port: 3306");
        assertThat(text(database)).contains("tcp:");
        try (var ignored = ExtensionPath.of(
                directory,
                ClientProtocol.class,
                "aeterna.chaos.extension.testing.CustomProtocolTest$DefectiveProtocol")) {
            assertThat(text(database)).contains("db: {store: \"db:3306\"}", "noDataLoss: [db]");
        }
    }

    @ParameterizedTest
    @CsvSource({
        "26379, REDIS_MASTER_SET, sentinel, main",
        "26379, OTHER, sentinel, mymaster",
        "6379, REDIS_NODES, cluster, true"
    })
    void aRedisClientFollowsSentinelOrCluster(int port, String variable, String key, String value) throws IOException {
        var file = draft(
                service("cache", "app: cache", "port: " + port),
                workload("cache", 3, "env: [{name: " + variable + ", value: main}]"));

        assertThat(file.clients().get(0).arguments().written()).containsEntry(key, value);
        assertThat(file.promises().noDataLoss()).containsExactly("cache");
    }

    @Test
    void omitsTheReplicasAndArbitersOfADatabase() throws IOException {
        var file = draft(
                service("web", "app: web", "port: 80"),
                service("db-secondary", "app: db", "port: 3306"),
                service("vote", "app: vote", "port: 27017"),
                workload("web", 2, "name: web"),
                workload("db", 2, "name: db"),
                workload("vote", 1, "env: [{name: MONGODB_REPLICA_SET_MODE, value: arbiter}]"));

        assertThat(clients(file)).containsExactly("http web:80/");
    }

    @Test
    void takesThePathFromAProbeCommand() throws IOException {
        var file = draft(
                service("web", "app: web", "port: 9898"),
                workload(
                        "web",
                        2,
                        "readinessProbe: {exec: {command: [sh, -c, 'curl -f http://localhost:9898/readyz']}}"));

        assertThat(clients(file)).containsExactly("http web:9898/readyz");
    }

    @Test
    void usesTheNamespaceOfTheManifestsAndTheDefaultTimers() throws IOException {
        var file = draft(
                service("web, namespace: store", "app: web", "port: 80"),
                service("api, namespace: store", "app: api", "port: 80"),
                service("web, namespace: lobby", "app: web", "port: 8080"));

        assertThat(file.namespace()).isEqualTo("store");
        assertThat(file.nodeTimers()).isEmpty();
        assertThat(clients(file)).containsExactly("http web:80/", "http api:80/");
    }

    @Test
    void writesOnlyToThePrimaryAndFindsItsCredentials() throws IOException {
        var file = draft(
                workload(
                        "tome",
                        3,
                        "env: [{name: POSTGRES_USER, value: reader}, " + fromSecret("POSTGRES_PASSWORD", "pg-password")
                                + "]"),
                service("tome-all", "app: tome", "port: 5432"),
                service("tome", "app: tome, tome-active: 'true'", "port: 5432"),
                service("tome-other", "app: tome, tome-active: 'false'", "port: 5432"));

        assertThat(clients(file)).containsExactly("postgres tome:5432/reader");
        assertThat(file.clients().get(0).secret()).contains("login");
        assertThat(file.clients().get(0).arguments().written())
                .containsEntry("username", "reader")
                .containsEntry("passwordKey", "pg-password")
                .doesNotContainKey("usernameKey");
        assertThat(file.leaders()).extracting(LeaderSpec::value).containsExactly("tome-active=true");
        assertThat(file.promises().noDataLoss()).containsExactly("tome");
    }

    @Test
    void findsAPasswordInAMountedSecret() throws IOException {
        var client = draft(
                        service("cart", "app: cart", "port: 6379"),
                        workload(
                                "cart",
                                1,
                                "env: [{name: REDIS_PASSWORD_FILE, value: /run/pw}], volumeMounts: [{name: login, mountPath: /run/}]"))
                .clients()
                .get(0);

        assertThat(client.secret()).contains("mounted");
        assertThat(client.arguments().get(ClientKeys.PASSWORD_KEY)).isEqualTo("pw");
    }

    @ParameterizedTest
    @CsvSource({"5432, 3, true", "6379, 3, true", "5432, 1, false"})
    void doesNotWriteWhereAReplicaMayAnswerOrThePasswordIsUnknown(int port, int replicas, boolean secret)
            throws IOException {
        var file = draft(
                service("db", "app: db", "port: " + port),
                workload("db", replicas, secret ? "env: [" + fromSecret("POSTGRES_PASSWORD", "password") + "]" : ""));

        assertThat(clients(file)).containsExactly("tcp db:" + port + "/");
        assertThat(file.promises().noDataLoss()).isEmpty();
    }

    @Test
    void prefersTheApplicationsServices() throws IOException {
        var file = draft(
                service("audit-metrics", "app: audit", "port: 8080"),
                service("billing", "app: billing", "name: http-metrics, port: 9100"),
                service("cache-0", "app: cache, statefulset.kubernetes.io/pod-name: cache-0", "port: 6379"),
                service("hook", "app: hook", "name: webhook, port: 443"),
                service("tally", "app: tally", "protocol: UDP, port: 8125"),
                service("odd", "app: odd", "port: 7777"),
                service("api-peers", "app: api", "port: 8000").replace("spec: {", "spec: {clusterIP: None, "),
                service("api", "app: api", "port: 80"),
                service("shop", "app: shop", "port: 80").replace("spec: {", "spec: {type: LoadBalancer, "));

        assertThat(clients(file)).containsExactly("http shop:80/", "http api:80/");
    }

    @Test
    void writesHttpsAndGrpcClients() throws IOException {
        var file = draft(
                service("safe", "app: safe", "port: 443, targetPort: 8080"),
                workload("safe", 2, "readinessProbe: {httpGet: {path: /ok, port: 8080, scheme: HTTPS}}"),
                service("quote", "app: quote", "port: 8080"),
                workload("quote", 2, "readinessProbe: {grpc: {port: 8080, service: shop.Quotes}}"),
                service("cart", "app: cart", "port: 7070"),
                workload("cart", 2, "readinessProbe: {exec: {command: [/bin/grpc_health_probe, '-addr=:7070', -tls]}}"),
                service("bus", "app: bus", "name: amqp-tls, port: 5671"),
                workload("bus", 2, ""));

        assertThat(clients(file))
                .containsExactly(
                        "amqp bus:5671/",
                        "https safe:443/ok",
                        "grpc quote:8080/shop.Quotes",
                        "grpc cart:7070/",
                        "https safe:443/");
        assertThat(file.clients())
                .extracting(client ->
                        client.tls().filter(tls -> tls.get(ClientKeys.VERIFY)).isPresent())
                .containsExactly(true, false, false, false, false);
        assertThat(file.clients())
                .extracting(client -> client.tls().isPresent())
                .containsExactly(true, true, false, true, true);
    }

    @Test
    void takesTheCaAndTheServerNameFromTheMountedCertificate(@TempDir Path directory) throws IOException {
        var pem = Base64.getEncoder()
                .encodeToString(
                        new TestCertificates(directory).text("server.crt").getBytes(StandardCharsets.UTF_8));
        var sources = Map.of(
                "{kind: Secret, metadata: {name: mounted}, data: {tls.crt: " + pem + "}}",
                "tls.crt",
                "{kind: Certificate, spec: {secretName: mounted, dnsNames: [shop.example.test]}}",
                "ca.crt");
        for (var source : sources.entrySet()) {
            var tls = draft(
                            service("safe", "app: safe", "name: https, port: 443"),
                            workload("safe", 2, ""),
                            source.getKey())
                    .clients()
                    .get(0)
                    .tls()
                    .orElseThrow();

            assertThat(tls.get(ClientKeys.SERVER_NAME)).isEqualTo(TestCertificates.NAME);
            assertThat(List.of(tls.get(ClientKeys.CA), tls.get(ClientKeys.CA_KEY)))
                    .containsExactly("mounted", source.getValue());
        }
    }

    @Test
    void knowsWhatCloudNativePgCreates() throws IOException {
        var books = "{apiVersion: postgresql.cnpg.io/v1, kind: Cluster, metadata: {name: books}}";
        var file = draft(books);

        assertThat(clients(file)).containsExactly("postgres books-rw:5432/app");
        assertThat(file.clients().get(0).secret()).contains("books-app");
        assertThat(file.leaders()).extracting(LeaderSpec::value).containsExactly("cnpg.io/instanceRole=primary");
        assertThat(text(books)).contains("/cnpg-1.30.2.yaml");
        assertThat(draft(books, books.replace("books", "maps")).leaders())
                .extracting(LeaderSpec::value)
                .containsExactly(
                        "cnpg.io/cluster=books,cnpg.io/instanceRole=primary",
                        "cnpg.io/cluster=maps,cnpg.io/instanceRole=primary");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        podSelector: {}                                                          | true
        podSelector: {}, ingress: [{from: [{podSelector: {}}]}]                  | true
        podSelector: {}, ingress: [{ports: [{port: 9090}]}]                      | true
        podSelector: {}, ingress: [{ports: [{port: 70, endPort: 90}]}]           | false
        podSelector: {}, policyTypes: [Egress]                                   | false
        podSelector: {matchExpressions: [{key: app, operator: In, values: [a]}]} | false
        """)
    void aTestbedKeepsAClientThatAPolicyBlocks(String spec, boolean blocks) {
        var policy = "{kind: NetworkPolicy, metadata: {name: wall}, spec: {" + spec + "}}";

        assertThat(ClientPolicies.blocking(
                        List.of(Yaml.parse("wall", policy)), Map.of("app", "web"), Set.of("80"), false))
                .hasSize(blocks ? 1 : 0);
        assertThat(text(service("web", "app: web", "port: 80"), policy)).doesNotContain("NetworkPolicy wall");
    }

    @Test
    void longNamesStayDistinctAndOnlyEightClientsAreEnabled() throws IOException {
        var file = draft(IntStream.range(0, 10)
                .mapToObj(number -> service("a".repeat(50) + number, "app: a" + number, "port: 80"))
                .collect(Collectors.joining("\n---\n")));

        assertThat(file.clients()).extracting(ClientSpec::name).hasSize(8).doesNotHaveDuplicates();
    }

    @Test
    void failsWithoutAUsableService() {
        assertThatThrownBy(() -> text(service("tally", "app: tally", "protocol: UDP, port: 8125")))
                .hasMessageContainingAll("tally", "UDP");
    }

    static String input(String name) throws IOException {
        try (var stream = StackDraftTest.class.getResourceAsStream(name + ".yaml")) {
            return new String(stream.readAllBytes(), StandardCharsets.UTF_8);
        }
    }

    /** The comments above the first key. */
    static String top(String... objects) {
        return text(objects).lines().takeWhile(line -> line.startsWith("#")).collect(Collectors.joining("\n"));
    }

    @Test
    void omitsADeadPortAndUsesAPathWithoutALogin() throws IOException {
        var manifests = input("dead-port");

        assertThat(clients(draft(manifests))).containsExactly("http store:9000/minio/health/ready");
        assertThat(text(manifests)).contains("No client for worker-peers: its pods have no port named rpc");
        assertThat(clients(draft(manifests.replace("name: metrics", "name: rpc"))))
                .contains("grpc worker-peers:7000/");
    }

    @Test
    void checksDataWithALoginFromAConfigMapOrSaysThatItChecksNone() throws IOException {
        var manifests = input("configmap-login");
        var file = draft(manifests);

        assertThat(file.promises().noDataLoss()).containsExactly("orders");
        assertThat(file.clients().get(0).arguments().written())
                .containsEntry("configMap", "orders")
                .containsEntry("usernameKey", "POSTGRES_USER");
        assertThat(top(manifests)).contains("shop only polls a health path").doesNotContain("checks no data", "orders");
        assertThat(top(manifests.replace("POSTGRES_PASSWORD", "OTHER")))
                .contains("checks no data", "no client checks the data in the StatefulSet 'orders'");
    }

    @Test
    void theCommentedWriteIsValid() {
        var keys = text(service("web", "app: web", "port: 80"))
                .lines()
                .filter(line -> line.startsWith("  #   "))
                .map(line -> line.substring(6))
                .collect(Collectors.joining("\n"));

        assertThat(ClientSection.read("web", Yaml.parse("client", "http: web\n" + keys), Optional.of("shop"))
                        .writes())
                .isTrue();
    }

    @Test
    void operatorsGetTheClientsOfTheProtocols() throws IOException {
        var manifests = input("percona-and-strimzi");
        assertThat(clients(draft(manifests)))
                .containsExactly("mysql shop-haproxy:3306/chaos", "kafka events-kafka-bootstrap:9092/");
        assertThat(text(manifests)).contains("noDataLoss: [shop-haproxy, events-kafka-bootstrap]");
    }

    @Test
    void anUnknownOperatorGetsASkeleton() throws IOException {
        var resource = "{apiVersion: example.test/v1, kind: Grid, metadata: {name: cells}, spec: {nodes: {size: 3}}}";

        assertThat(draft(resource).clients()).hasSize(1);
        assertThat(text(resource))
                .contains("the operator creates for the Grid 'cells'", "no client connects to the Grid 'cells'");
    }

    @Test
    void zalandosDatabaseIsWrittenByItsOwner() throws IOException {
        var file = draft(input("zalando"));

        assertThat(clients(file)).containsExactly("postgres team-db:5432/orders");
        assertThat(file.clients().get(0).secret()).contains("shop.team-db.credentials.postgresql.acid.zalan.do");
        assertThat(file.clients().get(0).tls()).isPresent();
        assertThat(file.promises().noDataLoss()).containsExactly("team-db");
        assertThat(top(input("zalando"))).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"role: master", "statefulset.kubernetes.io/pod-name: db-0"})
    void theServiceForWritesWinsAgainstAnExposedOne(String selector) throws IOException {
        var file = draft(
                workload("db", 3, "image: redis, ports: [{containerPort: 7001}]"),
                service("db", "app: db", "port: 7001").replace("spec: {", "spec: {type: NodePort, "),
                service("db-rw", "app: db, " + selector, "port: 7001"));

        assertThat(clients(file)).containsExactly("redis db-rw:7001/");
        assertThat(file.promises().noDataLoss()).containsExactly("db-rw");
    }

    @Test
    void aStoreKeepsItsClientAmongManyServicesOrIsNamed() throws IOException {
        var others = IntStream.range(0, 9)
                .mapToObj(n -> service("a" + n, "app: a" + n, "port: 80") + "\n---\n" + workload("a" + n, 1, ""))
                .collect(Collectors.joining("\n---\n"));
        var store = workload("db", 1, "image: mysql").replace("StatefulSet", "Deployment");

        assertThat(clients(draft(others, store, service("db", "app: db", "port: 3306"))))
                .anyMatch(client -> client.contains("db:3306"));
        assertThat(top(others, store)).contains("no client connects to the Deployment 'db'");
    }

    @Test
    void namesAMissingSecret() {
        var web = service("web", "app: web", "port: 80") + "\n---\n"
                + workload("web", 1, "envFrom: [{secretRef: {name: extra, optional: true}}]");

        assertThat(top(web)).contains("needs the Secret 'mounted'").doesNotContain("extra");
        assertThat(top(web, "{kind: Secret, metadata: {name: mounted, namespace: other}}"))
                .contains("mounted");
        assertThat(top(web, "{kind: Secret, metadata: {name: mounted}}")).doesNotContain("mounted");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
    DB_HOST       | pg.example.test                              | pg.example.test
    DATABASE      | postgres://app:se/c,r@et@db:5432/shop        | db
    DATABASE_URL  | mysql://app:$(PASSWORD)@db.example.test/shop | db.example.test
    DATASOURCE    | jdbc:postgresql://db/shop?password=se@cret   | db
    KAFKA_BROKERS | a.test:9092,b.test:9092                      | a.test b.test
    API_URL       | https://web.other.svc/v1                     | web.other.svc
    API_URL       | http://web-0.web.shop.svc.cluster.local:80   | ''
    REDIS_ADDR    | localhost:6379                               | ''
    PUBLIC_URL    | https://shop.example.test                    | ''
    character_set_server | utf8                                  | ''
    LOG_FILE_NAME | shop.log                                     | ''
    """)
    void namesOutsideHostsAndNoPassword(String variable, String value, String hosts) {
        var top = top(
                service("web", "app: web", "port: 80"),
                workload("web", 1, "env: [{name: %s, value: '%s'}]".formatted(variable, value)));

        assertThat(Pattern.compile("the host (\\S+),")
                        .matcher(top)
                        .results()
                        .map(found -> found.group(1))
                        .collect(Collectors.joining(" ")))
                .isEqualTo(hosts);
    }

    @Test
    void aStoreWithoutALoginGetsAnExpectedAnswerAndACommentedDataClient() {
        assertThat(text(service("db", "app: db", "port: 5432"), workload("db", 3, "image: postgres")))
                .contains("expect: \"R", "# data-db: {postgres: \"db:5432/DATABASE\", secret: data-db}");
    }

    @Test
    void aRolloutBorrowsThePodTemplateOfItsDeployment() {
        assertThat(text(
                        service("web", "app: web", "port: 80"),
                        workload("web", 0, "name: web").replace("StatefulSet", "Deployment"),
                        "{apiVersion: argoproj.io/v1alpha1, kind: Rollout, metadata: {name: web},"
                                + " spec: {replicas: 2, workloadRef: {name: web}}}"))
                .contains("web:80/")
                .doesNotContain("no client connects");
    }
}
