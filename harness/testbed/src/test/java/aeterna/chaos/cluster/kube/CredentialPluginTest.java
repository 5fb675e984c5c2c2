package aeterna.chaos.cluster.kube;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import aeterna.chaos.fakes.FakeTime;
import aeterna.chaos.fakes.SelfSigned;
import aeterna.chaos.model.Problem;
import java.io.IOException;
import java.net.InetAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import mockwebserver3.Dispatcher;
import mockwebserver3.MockResponse;
import mockwebserver3.MockWebServer;
import mockwebserver3.RecordedRequest;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.json.JsonMapper;

/** The user and its plugin are in the second file of {@code KUBECONFIG}. */
class CredentialPluginTest {
    private static final String V1 = "client.authentication.k8s.io/v1";

    private final MockWebServer server = new MockWebServer();
    private final FakeTime time = new FakeTime();
    private final List<String> sent = new CopyOnWriteArrayList<>();
    private volatile String valid = "one";

    @TempDir
    private Path directory;

    @BeforeEach
    void start() throws IOException {
        server.setDispatcher(new Dispatcher() {
            @Override
            public MockResponse dispatch(RecordedRequest request) {
                var header = String.valueOf(request.getHeaders().get("Authorization"));
                sent.add(header);
                return header.equals("Bearer " + valid)
                        ? new MockResponse.Builder()
                                .body(
                                        "{\"apiVersion\": \"v1\", \"kind\": \"Namespace\", \"metadata\": {\"uid\": \"here\"}}")
                                .build()
                        : new MockResponse.Builder().code(401).build();
            }
        });
        server.start(InetAddress.getLoopbackAddress(), 0);
    }

    @AfterEach
    void stop() {
        server.close();
    }

    private static String prints(String status) {
        return "cat <<END\n{\"apiVersion\": \"" + V1 + "\", \"kind\": \"ExecCredential\", \"status\": {" + status
                + "}}\nEND";
    }

    private static String printsToken(String token) {
        return prints("\"token\": \"" + token + "\"");
    }

    private void plugin(String script) throws IOException {
        var file = Files.writeString(directory.resolve("plugin"), "#!/bin/sh\n" + script + "\n");
        assertThat(file.toFile().setExecutable(true)).isTrue();
    }

    private KubeCluster connect() throws IOException {
        return connect("exec: {apiVersion: " + V1 + ", command: ./plugin}", "server: '" + server.url("/") + "'");
    }

    private KubeCluster connect(String exec) throws IOException {
        return connect("exec: {apiVersion: " + V1 + ", " + exec + "}", "server: '" + server.url("/") + "'");
    }

    private KubeCluster connect(String user, String cluster) throws IOException {
        var first = Files.writeString(directory.resolve("first"), """
            clusters: [{name: here, cluster: {%s}}]
            contexts: [{name: staging, context: {cluster: here, user: jane}}]
            """.formatted(cluster));
        var second = Files.writeString(directory.resolve("second"), "users: [{name: jane, user: {" + user + "}}]");
        return new KubeContext("staging", List.of(first, second), Map.of("PATH", directory.toString())).connect(time);
    }

    private static String uid(KubeCluster cluster) {
        try (cluster) {
            return cluster.uid();
        }
    }

    @Test
    void aWarningIsNoPartOfTheCredentials() throws IOException {
        plugin("echo 'WARNING: this version is deprecated' >&2\n" + printsToken("one"));
        assertThat(uid(connect("command: plugin"))).isEqualTo("here");
    }

    @Test
    void noShellReadsTheArguments() throws IOException {
        valid = "$HOME;x-set";
        plugin(printsToken("$1-$PROFILE"));
        assertThat(uid(connect("command: ./plugin, args: ['$HOME;x'], env: [{name: PROFILE, value: set}]")))
                .isEqualTo("here");
    }

    @Test
    void thePluginLearnsTheVersionAndOnRequestTheCluster() throws IOException {
        plugin("printf %s \"$KUBERNETES_EXEC_INFO\" >\"$0.info\"\n" + printsToken("one"));
        var info = directory.resolve("plugin.info");

        connect().close();
        assertThat(JsonMapper.shared().readTree(info))
                .isEqualTo(JsonMapper.shared().readTree("""
                    {"kind": "ExecCredential", "apiVersion": "%s", "spec": {"interactive": false}}""".formatted(V1)));

        var certificate = new SelfSigned(directory);
        connect(
                        "exec: {apiVersion: " + V1 + ", command: plugin, provideClusterInfo: true}",
                        "server: 'https://127.0.0.1:1', certificate-authority: " + SelfSigned.CERTIFICATE
                                + ", extensions: [{name: client.authentication.k8s.io/exec, extension: {audience: shop}}]")
                .close();
        var cluster = JsonMapper.shared().readTree(info).at("/spec/cluster");
        assertThat(cluster.propertyNames()).containsExactlyInAnyOrder("server", "certificate-authority-data", "config");
        assertThat(cluster.at("/config/audience").asString()).isEqualTo("shop");
        assertThat(cluster.path("certificate-authority-data").binaryValue())
                .asString(StandardCharsets.UTF_8)
                .isEqualTo(certificate.certificate());
    }

    @Test
    void aTokenIsKeptUntilItExpires() throws IOException {
        plugin(prints("\"token\": \"one\", \"expirationTimestamp\": \""
                + time.wallTime().plus(Duration.ofMinutes(15)) + "\""));
        try (var cluster = connect()) {
            plugin(printsToken("two"));
            assertThat(cluster.uid()).isEqualTo("here");
            time.pass(Duration.ofMinutes(15));
            valid = "two";
            assertThat(cluster.uid()).isEqualTo("here");
        }
        assertThat(sent).containsExactly("Bearer one", "Bearer two");
    }

    @Test
    void aRejectedTokenIsRenewed() throws IOException {
        plugin(printsToken("old"));
        var cluster = connect();
        plugin(printsToken("one"));

        assertThat(uid(cluster)).isEqualTo("here");
        assertThat(sent).containsExactly("Bearer old", "Bearer one");
    }

    @Test
    void anExpiredLoginShowsThePluginsMessage() throws IOException {
        plugin("echo 'the SSO session has expired' >&2; exit 255");

        var problem = catchThrowableOfType(Problem.class, this::connect);

        assertThat(problem)
                .hasMessage(
                        "the credential plugin ./plugin of the context 'staging' exited with code 255: the SSO session has expired");
        assertThat(problem.remedy()).startsWith("Log in again");
        assertThat(sent).isEmpty();
    }

    @Test
    void aLoginThatExpiresDuringARunCanBeRenewed() throws IOException {
        plugin(printsToken("old"));
        try (var cluster = connect()) {
            plugin("echo 'the SSO session has expired' >&2; exit 255");
            var failure = catchThrowableOfType(RuntimeException.class, cluster::uid);
            assertThat(failure).hasMessageContainingAll("the SSO session has expired", "Log in again");
            assertThat(TransientErrors.includes(failure)).isTrue();

            plugin(printsToken("one"));
            assertThat(cluster.uid()).isEqualTo("here");
        }
    }

    @Test
    void malformedCredentialsAreRefusedAndNotShown() throws IOException {
        for (var script : List.of(
                "echo hunter2",
                "true",
                printsToken("hunter2").replace(V1, V1 + "beta1"),
                prints("\"clientKeyData\": \"hunter2\""),
                prints("\"token\": \"hunter2\", \"expirationTimestamp\": \"soon\""))) {
            plugin(script);
            assertThatThrownBy(this::connect)
                    .isInstanceOf(Problem.class)
                    .hasMessageEndingWith("printed no credentials of " + V1)
                    .hasNoCause();
        }
    }

    @Test
    void aPluginThatCannotRunIsNamed() {
        var missing = catchThrowableOfType(Problem.class, () -> connect("command: gke-auth, installHint: Use gcloud."));
        assertThat(missing).hasMessageContainingAll("gke-auth", "is not installed");
        assertThat(missing.remedy()).isEqualTo("Use gcloud.");
        assertThatThrownBy(() -> connect("command: plugin, interactiveMode: Always"))
                .hasMessageContaining("needs a terminal");
        assertThatThrownBy(() -> connect("args: [get-token]")).hasMessageContaining("lacks its command");
    }

    @Test
    void aTokenInTheFileIsPreferred() throws IOException {
        var user = "token: one, exec: {apiVersion: " + V1 + ", command: missing}";
        assertThat(uid(connect(user, "server: '" + server.url("/") + "'"))).isEqualTo("here");
    }

    @Test
    void aPluginMayReturnACertificate() throws Exception {
        var identity = new SelfSigned(directory);
        try (var secured = new MockWebServer()) {
            secured.useHttps(identity.tls().getSocketFactory());
            secured.requireClientAuth();
            secured.enqueue(new MockResponse.Builder()
                    .body("{\"apiVersion\": \"v1\", \"kind\": \"Namespace\", \"metadata\": {\"uid\": \"secured\"}}")
                    .build());
            secured.start(InetAddress.getLoopbackAddress(), 0);
            plugin(prints("\"clientCertificateData\": \"%s\", \"clientKeyData\": \"%s\""
                    .formatted(identity.certificate(), identity.key())
                    .replace("\n", "\\n")));

            assertThat(uid(connect(
                            "exec: {apiVersion: " + V1 + ", command: plugin}",
                            "server: 'https://127.0.0.1:" + secured.getPort() + "', insecure-skip-tls-verify: true")))
                    .isEqualTo("secured");
        }
    }
}
