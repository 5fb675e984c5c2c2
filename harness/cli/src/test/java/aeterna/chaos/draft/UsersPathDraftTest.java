package aeterna.chaos.draft;

import static org.assertj.core.api.Assertions.assertThat;

import aeterna.chaos.fakes.FakePrograms;
import aeterna.chaos.stackfile.StackFile;
import aeterna.chaos.yaml.Yaml;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A draft reaches the application as its users do, and says what would keep it from starting. */
class UsersPathDraftTest {
    @TempDir
    private Path directory;

    private static String service(String name, String ports) {
        return "{apiVersion: v1, kind: Service, metadata: {name: %1$s}, spec: {selector: {app: %1$s}, ports: [%2$s]}}"
                .formatted(name, ports);
    }

    private static String pods(String name, String app, String container) {
        return """
            {apiVersion: apps/v1, kind: Deployment, metadata: {name: %s}, spec: {template: {metadata: {labels: {app: %s}},
              spec: {containers: [{name: main, %s}], volumes: [{name: files, configMap: {name: files, optional: true}}]}}}}
            """.formatted(name, app, container);
    }

    private String draft(String... objects) throws IOException {
        var file = Files.writeString(directory.resolve("app.yaml"), String.join("\n---\n", objects));
        return new SourceListDraft("drafts", List.of(file.toString()), Map.of(), List.of(), List.of(), directory)
                .verifiedText("schema", new FakePrograms(), StackDraftTest.TUNED);
    }

    @ParameterizedTest
    @ValueSource(strings = {"", ", {port: 3310, targetPort: scan}"})
    void podsWithoutTheNamedPortAreNoTarget(String otherPort) throws IOException {
        assertThat(draft(
                        pods("scanner", "shop", "ports: [{name: scan, containerPort: 3310}]"),
                        pods("web", "shop", "ports: [{name: http, containerPort: 8080}]"),
                        service("shop", "{name: http, port: 80, targetPort: http}" + otherPort)))
                .contains("workload: web", "no client connects to the Deployment 'scanner'")
                .doesNotContain("workload: scanner");
    }

    @ParameterizedTest
    @CsvSource({
        "app, http-internal, web:80/\"",
        "app, management, web:80/\"",
        "keycloak, http-internal, web:80/auth/realms/master",
        "app, http-api, web:9000/health"
    })
    void aManagementPortYieldsToTheUsersPort(String image, String name, String address) throws IOException {
        assertThat(draft(
                        pods(
                                "web",
                                "web",
                                "image: " + image + ", env: [{name: KC_HTTP_RELATIVE_PATH, value: /auth}],"
                                        + " readinessProbe: {httpGet: {path: /health, port: 9000}}"),
                        service("web", "{name: " + name + ", port: 9000}, {name: http, port: 80, targetPort: 8080}")))
                .contains(address);
    }

    @Test
    void anIngressOfARemovedVersionGivesItsPathAndAWarning() throws IOException {
        assertThat(draft(pods("orders", "orders", "image: orders"), service("orders", "{port: 80}"), """
                    {apiVersion: extensions/v1beta1, kind: Ingress, metadata: {name: shop},
                      spec: {rules: [{http: {paths: [{path: /api/orders, backend: {serviceName: orders, servicePort: 80}}]}}]}}
                    """))
                .contains(
                        "orders:80/api/orders",
                        "Check before running: the Ingress 'shop' cannot be deployed: extensions/v1beta1");
    }

    @ParameterizedTest
    @CsvSource({"web, login", "'web, namespace: other', shop/login"})
    void aTestSecretIsBesideItsReader(String reader, String entry) throws IOException {
        var text = draft(
                "{apiVersion: bitnami.com/v1alpha1, kind: SealedSecret, metadata: {name: login, namespace: shop}}",
                pods(reader, "web", "envFrom: [{secretRef: {name: login}}]"),
                service("web", "{port: 80}"));
        assertThat(StackFile.read(Yaml.parse("stack.yaml", text), directory)
                        .source()
                        .orElseThrow()
                        .changes()
                        .secrets())
                .containsOnlyKeys(entry);
        assertThat(text.contains("needs the Secret 'login'")).isEqualTo(entry.contains("/"));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        5432  | env: [{name: POSTGRES_PASSWORD, value: plain}]            |                      | postgres
        5432  | env: [{name: POSTGRES_HOST_AUTH_METHOD, value: trust}]    |                      | postgres
        3306  | env: [{name: MYSQL_ROOT_PASSWORD, value: plain}]          |                      | mysql
        27017 | env: [{name: MONGODB_ROOT_PASSWORD, value: plain}]        |                      | mongodb
        6379  | args: [--requirepass, plain]                              |                      | redis
        6379  | volumeMounts: [{name: files}]                             | requirepass plain    | redis
        5672  | volumeMounts: [{name: files}]                             | default_pass = plain | amqp
        """)
    void aLoginInPlainTextGivesADataCheck(int port, String container, String file, String protocol) throws IOException {
        assertThat(draft(
                        pods("db", "db", container),
                        service("db", "{port: " + port + "}"),
                        "{apiVersion: v1, kind: ConfigMap, metadata: {name: files}, data: {conf: '" + file + "'}}"))
                .contains(protocol + ": \"db:", "credentialsFrom: Deployment/db", "noDataLoss: [db]")
                .doesNotContain("plain", "secrets:");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        args: [--save, "", --appendonly, "no"]                   |                              | false
        args: [--save, ""]                                       |                              | false
        args: [--maxmemory-policy, allkeys-lru]                  |                              | false
        volumeMounts: [{name: files}]                            | maxmemory-policy allkeys-lfu | false
        volumeMounts: [{name: files}]                            | save ""                      | false
        args: [--appendonly, "yes"]                              | save ""                      | true
        args: [--save, "60 1", --maxmemory-policy, volatile-lru] |                              | true
        volumeMounts: [{name: files}]                            | # save ""                    | true
        """)
    void anEvidentCachePromisesNoDurability(String container, String file, boolean promised) throws IOException {
        var text = draft(
                pods("db", "db", container),
                service("db", "{port: 6379}"),
                "{apiVersion: v1, kind: ConfigMap, metadata: {name: files}, data: {conf: '" + file + "'}}");
        assertThat(Yaml.parse("draft", text).has("promises", "noDataLoss")).isEqualTo(promised);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        API_BASE_URL_PAYMENTS | https://pay.example.com         | true
        SLACK                 | https://pay.example.com/T0/abcd | true
        LEDGER                | pay.example.com:8443            | true
        LEDGER                | pay.example.com                 | true
        ADMIN                 | ops@pay.example.com             | false
        PUBLIC_URL            | https://pay.example.com         | false
        NO_PROXY              | pay.example.com                 | false
        DB_PASSWORD           | pay.example.com                 | false
        MAIN_CLASS            | pay.example.app                 | false
        """)
    void aHostIsRecognisedByItsForm(String name, String value, boolean reported) throws IOException {
        var text = draft(
                pods("web", "web", "env: [{name: " + name + ", value: '" + value + "'}]"),
                service("web", "{port: 80}"));
        assertThat(text.contains("pay.example")).isEqualTo(reported);
        assertThat(text).doesNotContain("abcd");
    }

    @Test
    void theNamespaceWithTheServiceWinsOverOneWithMoreWorkers() throws IOException {
        var workers = Stream.of("a", "b", "c")
                .map(name -> pods(name, name, "image: w").replaceFirst("name: ", "namespace: workers, name: "));
        var entry = Stream.of(pods("web", "web", "image: web"), service("web", "{port: 80}"))
                .map(object -> object.replaceFirst("metadata: \\{", "metadata: {namespace: shop, "));
        assertThat(draft(Stream.concat(workers, entry).toArray(String[]::new)))
                .contains("\nnamespace: shop\n", "web:80");
    }

    @Test
    void aSwitchIsNoPassword() throws IOException {
        assertThat(draft(pods("db", "db", "env: [{name: USE_PASSWORD, value: 'no'}]"), service("db", "{port: 6379}")))
                .contains("no password is required");
    }

    @Test
    void aSecretWithTheSamePasswordIsPreferred() throws IOException {
        assertThat(draft(
                        pods("db", "db", "env: [{name: POSTGRES_PASSWORD, value: hunter2}]"),
                        service("db", "{port: 5432}"),
                        pods("web", "web", "env: [{name: SMTP_PASSWORD, value: hunter3}]"),
                        service("web", "{port: 80}"),
                        "{apiVersion: v1, kind: Secret, metadata: {name: app}, stringData: {DB_PASSWORD: hunter2}}"))
                .contains("secret: app", "passwordKey: DB_PASSWORD")
                .doesNotContain("hunter");
    }

    @ParameterizedTest
    @CsvSource({"false, false", "true, true"})
    void aHostOfAFeatureThatIsOffIsNotMissing(boolean enabled, boolean reported) throws IOException {
        var variables = "env: [{name: WEED_MYSQL_ENABLED, value: '" + enabled
                + "'}, {name: WEED_MYSQL_HOSTNAME, value: mysql-db-host}]";
        assertThat(draft(pods("web", "web", variables), service("web", "{port: 80}"))
                        .contains("mysql-db-host"))
                .isEqualTo(reported);
    }

    @ParameterizedTest
    @CsvSource({"server, true", "server -dev, false"})
    void aSealedVaultIsAnnounced(String arguments, boolean sealed) throws IOException {
        var vault = "image: hashicorp/vault, args: [" + arguments
                + "], readinessProbe: {exec: {command: [sh, -c, vault status]}}";
        assertThat(draft(pods("vault", "vault", vault), service("vault", "{port: 8200}"))
                        .contains("unsealed"))
                .isEqualTo(sealed);
    }
}
