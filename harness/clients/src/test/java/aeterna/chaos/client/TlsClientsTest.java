package aeterna.chaos.client;

import static aeterna.chaos.client.TestCertificates.NAME;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import aeterna.chaos.client.protocol.BuiltInProtocols;
import aeterna.chaos.client.protocol.ExtensionEndpoint;
import aeterna.chaos.model.Op;
import java.io.DataInputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.SSLSocket;
import mockwebserver3.MockResponse;
import mockwebserver3.MockWebServer;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class TlsClientsTest {
    private static final Duration LONG = Duration.ofSeconds(60);
    private static TestCertificates certificates;

    @BeforeAll
    static void generate(@TempDir Path directory) throws IOException {
        certificates = new TestCertificates(directory);
    }

    private static CustomEndpoint endpoint(String protocol, int port, TlsSettings tls) {
        return ExtensionEndpoint.of(
                BuiltInProtocols.named(protocol), TestCertificates.spec(protocol, port, tls, false));
    }

    private static TlsSettings trusting(String ca, String name) {
        return new TlsSettings(name, true, ca.isEmpty() ? "" : certificates.text(ca), "", "");
    }

    private static MockWebServer https() throws Exception {
        var server = new MockWebServer();
        server.useHttps(certificates.server().getSocketFactory());
        server.start(InetAddress.getLoopbackAddress(), 0);
        server.enqueue(new MockResponse.Builder().build());
        return server;
    }

    @ParameterizedTest
    @ValueSource(strings = {"sec1", "pkcs8", "pkcs1"})
    void sendsTheServerNameAndTheClientCertificate(String format) throws Exception {
        var tls = new TlsSettings(
                NAME,
                true,
                certificates.text("other-ca.crt") + certificates.text("ca.crt"),
                certificates.text(format + ".crt"),
                certificates.text(format + ".key"));
        try (var server = https()) {
            server.requireClientAuth();

            assertThat(endpoint("http", server.getPort(), tls).ping().error()).isEmpty();
            var request = server.takeRequest();
            assertThat(request.getHandshakeServerNames()).containsExactly(NAME);
            assertThat(request.getHandshake().peerPrincipal().getName()).isEqualTo("CN=" + format);
        }
    }

    @ParameterizedTest
    @CsvSource({
        "other-ca.crt, shop.example.test, untrusted issuer CN=ca",
        "'', shop.example.test, untrusted issuer CN=ca",
        "ca.crt, web, one of its names: shop.example.test",
        "ca.crt, 127.0.0.1, one of its names: shop.example.test"
    })
    void aWriteIsNotSentToAServerThatFailsVerification(String ca, String name, String error) throws Exception {
        try (var server = https();
                var session =
                        endpoint("http", server.getPort(), trusting(ca, name)).open(Op.Connection.NEW)) {
            var reply = session.write("key", LONG);

            assertThat(reply.outcome()).isEqualTo(Op.Outcome.FAIL);
            assertThat(reply.error()).contains(error);
        }
    }

    @Test
    void acceptsAPinnedCertificateAndWithoutVerificationAnyCertificate() throws Exception {
        for (var tls : List.of(trusting("server.crt", NAME), new TlsSettings("web", false, "", "", ""))) {
            try (var server = https()) {
                assertThat(endpoint("http", server.getPort(), tls).ping().error())
                        .isEmpty();
            }
        }
    }

    @Test
    void readsBackOverTls() throws Exception {
        try (var server = https()) {
            server.enqueue(new MockResponse.Builder().body("key").build());
            var endpoint = endpoint("http", server.getPort(), certificates.mutual());

            assertThat(endpoint.has("key")).isFalse();
            assertThat(endpoint.has("key")).isTrue();
        }
    }

    @Test
    void http2DoesNotFallBack() throws Exception {
        try (var server = https()) {
            server.setProtocols(List.of(okhttp3.Protocol.HTTP_1_1));

            assertThat(ExtensionEndpoint.of(
                                    BuiltInProtocols.named("https"),
                                    TestCertificates.spec("http", server.getPort(), certificates.mutual(), true))
                            .ping()
                            .error())
                    .contains("not sent", "does not offer HTTP/2");
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"redis", "tcp"})
    void redisAndTcpVerifyTheServer(String protocol) throws Exception {
        try (var redis = new FakeRedis(certificates.server().getServerSocketFactory())) {
            assertThat(endpoint(protocol, redis.port(), trusting("ca.crt", NAME))
                            .ping()
                            .error())
                    .isEmpty();
            assertThat(endpoint(protocol, redis.port(), trusting("ca.crt", "web"))
                            .ping()
                            .error())
                    .contains("not valid for web");
            assertThat(endpoint(protocol, redis.port(), trusting("other-ca.crt", NAME))
                            .ping()
                            .error())
                    .contains("untrusted");
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"TLSv1.2", "TLSv1.3"})
    @Timeout(value = 5, unit = TimeUnit.MINUTES, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
    void closingDoesNotWaitForASilentServer(String version) throws Exception {
        try (var server = certificates
                .server()
                .getServerSocketFactory()
                .createServerSocket(0, 5, InetAddress.getLoopbackAddress())) {
            var accepted = new FutureTask<>(() -> {
                var socket = (SSLSocket) server.accept();
                socket.setEnabledProtocols(new String[] {version});
                socket.getOutputStream().write(1);
                return socket;
            });
            new Thread(accepted).start();
            var plain = new PromptSockets().createSocket(server.getInetAddress(), server.getLocalPort());
            plain.setSoTimeout(Integer.MAX_VALUE);
            var client = new TlsSockets(certificates.mutual()).secure(plain);
            assertThat(client.getInputStream().read()).isEqualTo(1);

            client.close();

            assertThat(plain.isClosed()).isTrue();
            accepted.get().close();
        }
    }

    /** Answers an SSLRequest, and returns the client's certificate name and startup message. */
    private static FutureTask<String> postgres(ServerSocket server, char answer) {
        var task = new FutureTask<>(() -> {
            try (var plain = server.accept()) {
                plain.getInputStream().readNBytes(8);
                plain.getOutputStream().write(answer);
                if (answer == 'N') {
                    return new String(plain.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
                }
                var socket =
                        (SSLSocket) certificates.server().getSocketFactory().createSocket(plain, null, true);
                socket.setNeedClientAuth(true);
                var input = new DataInputStream(socket.getInputStream());
                var startup = new String(input.readNBytes(input.readInt() - 4), StandardCharsets.UTF_8);
                return socket.getSession().getPeerPrincipal() + startup;
            }
        });
        new Thread(task).start();
        return task;
    }

    @Test
    void postgresLogsInOnlyToAVerifiedServer() throws Exception {
        try (var server = new ServerSocket(0, 5, InetAddress.getLoopbackAddress())) {
            var port = server.getLocalPort();
            var login = postgres(server, 'S');
            endpoint("postgres", port, certificates.mutual()).ping();
            assertThat(login.get()).contains("CN=sec1", "app", "shop");

            var misnamed = postgres(server, 'S');
            assertThat(endpoint("postgres", port, trusting("ca.crt", "web"))
                            .ping()
                            .error())
                    .contains("not valid for web");
            assertThatThrownBy(misnamed::get).hasCauseInstanceOf(IOException.class);

            var plain = postgres(server, 'N');
            assertThat(endpoint("postgres", port, certificates.mutual()).ping().error())
                    .contains("does not support SSL");
            assertThat(plain.get()).isEmpty();
        }
    }

    @ParameterizedTest
    @CsvSource({"encrypted.key, is encrypted", "pkcs1.key, not a valid EC key", "ca.crt, not in PEM format"})
    void rejectsAnUnusableKey(String key, String error) {
        assertThatThrownBy(
                        new TlsSettings(NAME, true, "", certificates.text("sec1.crt"), certificates.text(key))
                                ::socketFactory)
                .hasMessageContaining(error);
    }
}
