package aeterna.chaos.custom.connect;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import aeterna.chaos.client.EndpointSpec;
import aeterna.chaos.client.EndpointSpec.Credentials;
import aeterna.chaos.client.TestCertificates;
import aeterna.chaos.client.TlsSettings;
import aeterna.chaos.client.protocol.BuiltInProtocols;
import aeterna.chaos.client.protocol.ExtensionEndpoint;
import aeterna.chaos.custom.deploy.CustomManifests;
import aeterna.chaos.fakes.FakeCluster;
import aeterna.chaos.stackfile.ClientSection;
import aeterna.chaos.stackfile.ClientSpec;
import aeterna.chaos.yaml.Yaml;
import java.net.InetAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import mockwebserver3.MockResponse;
import mockwebserver3.MockWebServer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ClientSecretsTest {
    private static final String TOKEN = "tok-0123456789abcdef";

    private final FakeCluster cluster = new FakeCluster();

    private void secret(String name, Map<String, String> data) {
        cluster.objects.put(
                "Secret/" + name,
                data.entrySet().stream()
                        .map(one -> one.getKey() + ": '"
                                + Base64.getEncoder()
                                        .encodeToString(one.getValue().getBytes(StandardCharsets.UTF_8)) + "'")
                        .collect(Collectors.joining(", ", "data: {", "}")));
    }

    private static ClientSpec client(String settings) {
        return ClientSection.read("one", Yaml.parse("stack.yaml", "{" + settings + "}"), Optional.of("shop"));
    }

    private EndpointSpec spec(String settings, int port) {
        return new StackObjects(cluster, "shop", "kubectl").endpoint(client(settings), "127.0.0.1:" + port);
    }

    @Test
    void anHttpsClientSendsItsTokenAndCertificateAndRevealsNeither(@TempDir Path directory) throws Exception {
        var certificates = new TestCertificates(directory);
        secret("trust", Map.of("bundle", certificates.text("ca.crt")));
        secret("me", Map.of("tls.crt", certificates.text("pkcs1.crt"), "tls.key", certificates.text("pkcs1.key")));
        secret("api", Map.of("token", TOKEN + "\n"));
        try (var server = new MockWebServer()) {
            server.useHttps(certificates.server().getSocketFactory());
            server.requireClientAuth();
            server.start(InetAddress.getLoopbackAddress(), 0);
            server.enqueue(new MockResponse.Builder()
                    .code(401)
                    .body("bad token " + TOKEN + ", sorry")
                    .build());
            server.enqueue(new MockResponse.Builder()
                    .code(401)
                    .body("x".repeat(150) + TOKEN)
                    .build());
            server.enqueue(new MockResponse.Builder().code(500).body(TOKEN).build());
            var spec = spec("""
                https: web, headers: {Authorization: {secret: api, prefix: Bearer}}, write: {post: '${id}'}, read: '/${id}',
                tls: {ca: trust, caKey: bundle, clientCertificate: me, serverName: shop.example.test}""", server.getPort());
            var endpoint = ExtensionEndpoint.of(BuiltInProtocols.named("https"), spec);

            assertThat(endpoint.ping().error()).isEqualTo("HTTP 401 bad token [redacted], sorry");
            assertThat(endpoint.ping().error()).endsWith("x[redacted]…");
            assertThatThrownBy(() -> endpoint.has("key")).hasMessageEndingWith("HTTP 500 [redacted]");
            assertThat(spec + " " + spec.tls()).doesNotContain(TOKEN, "PRIVATE");
            var headers = server.takeRequest().getHeaders();
            assertThat(headers.get("Authorization")).isEqualTo("Bearer " + TOKEN);
            assertThat(headers.get("Host")).isEqualTo(TestCertificates.NAME);
        }
        assertThat(spec("postgres: db/shop, username: app, tls: {clientCertificate: me}", 1)
                        .credentials())
                .contains(new Credentials("app", ""));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        http: "https://web.edge.svc/"  | web.edge.svc | 443
        https: web                     | web          | ''
        redis: "rediss://cart"         | cart         | 6379
        grpc: "grpcs://quote:1"        | quote        | 1
        tcp: "mail:465", tls: true     | mail         | 465
        """)
    void tlsVerifiesTheNameInTheAddressByDefault(String settings, String name, String port) {
        assertThat(spec(settings, 1).tls()).contains(new TlsSettings(name, true, "", "", ""));
        assertThat(client(settings).port()).isEqualTo(port);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        tls: {ca: odd}                            | (its keys: empty, lines)
        tls: {ca: edge/absent}                    | in the namespace edge
        tls: {ca: odd, caKey: empty}              | is empty
        tls: {ca: odd, caKey: lines}              | not in PEM format
        headers: {X-Key: {secret: odd, key: lines}} | not printable ASCII
        headers: {X-Key: {secret: odd, key: empty}} | is empty
        """)
    void anUnusableSecretIsNamedAndNotQuoted(String settings, String error) {
        secret("odd", Map.of("empty", "", "lines", TOKEN + "\nmore"));

        assertThatThrownBy(() -> spec("https: web, " + settings, 1))
                .hasMessageContainingAll("stack.yaml:1", error)
                .hasMessageNotContaining(TOKEN);
    }

    @Test
    void allSecretsOfAClientGetKustomizesSuffix() {
        var manifests = CustomManifests.parse("made", """
            {kind: Secret, metadata: {name: ca-245678bcdf}}
            ---
            {kind: Secret, metadata: {name: api-245678bcdf}}
            """);

        assertThat(manifests
                        .fitted(client(
                                "https: web, secret: login, tls: {ca: shop/ca}, headers: {A: {secret: edge/api}}"))
                        .secrets())
                .containsExactly("login", "ca-245678bcdf", "edge/api-245678bcdf");
    }

    @ParameterizedTest
    @CsvSource({"PASS, first", "requirepass, second", "default_pass, third"})
    void credentialsMayComeFromAWorkload(String key, String password) {
        cluster.objects.put("ConfigMap/files", "data: {conf: \"# default_pass = no\\ndefault_pass = third\"}");
        cluster.objects.put("StatefulSet/db", """
            spec: {template: {spec: {volumes: [{configMap: {name: files}}],
              containers: [{env: [{name: PASS, value: first}], args: [--requirepass, second]}]}}}
            """);
        var client = "postgres: 'db:5432/shop', credentialsFrom: StatefulSet/db, username: shop, passwordKey: ";

        assertThat(spec(client + key, 1).credentials()).contains(new Credentials("shop", password));
        assertThatThrownBy(() -> spec(client + "OTHER", 1))
                .hasMessageContainingAll("StatefulSet 'db'", "PASS")
                .hasMessageNotContaining(password);
        assertThatThrownBy(() -> client(client + key + ", secret: login")).hasMessageContaining("both");
    }

    @Test
    void credentialsMayComeFromAConfigMap() {
        cluster.objects.put("ConfigMap/login", "data: {USER: shop, password: example}");
        var client = "postgres: 'db:5432/shop', configMap: login";

        var login = spec(client + ", usernameKey: USER", 1).credentials().orElseThrow();

        assertThat(List.of(login.username(), login.password())).containsExactly("shop", "example");
        assertThatThrownBy(() -> spec(client, 1)).hasMessageContainingAll("ConfigMap 'login'", "'username'", "USER");
        assertThatThrownBy(() -> client(client + ", secret: login")).hasMessageContaining("both");
    }
}
