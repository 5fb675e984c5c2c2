package aeterna.chaos.client.grpc;

import static org.assertj.core.api.Assertions.assertThat;

import aeterna.chaos.client.EndpointSpec;
import aeterna.chaos.model.Op;
import java.io.IOException;
import java.net.InetAddress;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import mockwebserver3.Dispatcher;
import mockwebserver3.MockResponse;
import mockwebserver3.MockWebServer;
import mockwebserver3.RecordedRequest;
import mockwebserver3.SocketEffect;
import okhttp3.Headers;
import okhttp3.Protocol;
import okio.Buffer;
import okio.ByteString;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class GrpcEndpointTest {
    private static final Duration LONG = Duration.ofSeconds(60);
    private static final String SERVING = "00000000020801";
    private static final MockResponse SILENCE = new MockResponse.Builder()
            .onResponseStart(SocketEffect.Stall.INSTANCE)
            .build();

    private final MockWebServer server = new MockWebServer();
    private GrpcEndpoint endpoint;

    @BeforeEach
    void start() throws IOException {
        server.setProtocols(List.of(Protocol.H2_PRIOR_KNOWLEDGE));
        server.start(InetAddress.getLoopbackAddress(), 0);
        endpoint = new GrpcEndpoint(new EndpointSpec(
                "quote",
                "127.0.0.1:" + server.getPort(),
                "a.B",
                LONG,
                Optional.empty(),
                Optional.empty(),
                Map.of("authorization", "Bearer s3cret"),
                "{}",
                List.of("s3cret")));
    }

    @AfterEach
    void stop() {
        server.close();
    }

    private static MockResponse.Builder grpc() {
        return new MockResponse.Builder().addHeader("content-type", "application/grpc");
    }

    private static MockResponse answer(String hex, String status) {
        return grpc().body(new Buffer().write(ByteString.decodeHex(hex)))
                .trailers(status.isEmpty() ? Headers.of("other", "") : Headers.of("grpc-status", status))
                .build();
    }

    @Test
    void callsTheHealthCheckForTheNamedService() throws Exception {
        server.enqueue(answer(SERVING, "0"));

        assertThat(endpoint.ping().outcome()).isEqualTo(Op.Outcome.OK);
        var request = server.takeRequest();
        assertThat(request.getUrl().encodedPath()).isEqualTo("/grpc.health.v1.Health/Check");
        assertThat(request.getBody().hex()).isEqualTo("00000000050a03612e42");
        assertThat(request.getHeaders().get("te")).isEqualTo("trailers");
        assertThat(request.getHeaders().get("authorization")).isEqualTo("Bearer s3cret");
    }

    @ParameterizedTest
    @CsvSource({
        "00000000020802, 0, NOT_SERVING",
        "0000000000, 0, UNKNOWN",
        "00000000030801, 0, not one uncompressed message",
        "01000000020801, 0, not one uncompressed message",
        "00000000020801, 14, UNAVAILABLE",
        "00000000020801, '', no grpc-status"
    })
    void everyOtherAnswerFails(String hex, String status, String error) {
        server.enqueue(answer(hex, status));

        var reply = endpoint.ping();
        assertThat(reply.outcome()).isEqualTo(Op.Outcome.FAIL);
        assertThat(reply.error()).contains(error);
    }

    @Test
    void aWebPageAndAnErrorInTheHeadersFail() {
        server.enqueue(new MockResponse.Builder().body("Welcome").build());
        server.enqueue(grpc().addHeader("grpc-status", "16")
                .addHeader("grpc-message", "s3cret has expired")
                .build());

        assertThat(endpoint.ping().error()).isEqualTo("not a gRPC response: HTTP 200 Welcome");
        assertThat(endpoint.ping().error()).isEqualTo("gRPC status 16 (UNAUTHENTICATED) [redacted] has expired");
    }

    @Test
    void overlappingRequestsOfTheNewStreamDoNotShareAConnection() throws Exception {
        // The server records a request before it takes a response, so a queue could give the silence to the second one.
        server.setDispatcher(new Dispatcher() {
            @Override
            public MockResponse dispatch(RecordedRequest request) {
                return request.getConnectionIndex() == 0 ? SILENCE : answer(SERVING, "0");
            }
        });
        try (var session = endpoint.open(Op.Connection.NEW)) {
            var pending = CompletableFuture.supplyAsync(() -> session.read(LONG));
            var first = server.takeRequest();

            assertThat(session.read(LONG).error()).isEmpty();
            assertThat(server.takeRequest().getConnectionIndex()).isNotEqualTo(first.getConnectionIndex());
            server.close();
            assertThat(pending.get().outcome()).isEqualTo(Op.Outcome.FAIL);
        }
    }

    @Test
    void theReusedStreamKeepsItsConnectionUntilATimeout() throws Exception {
        List.of(answer(SERVING, "0"), SILENCE, answer(SERVING, "0")).forEach(server::enqueue);
        try (var session = endpoint.open(Op.Connection.REUSED)) {
            assertThat(session.read(LONG).error()).isEmpty();
            assertThat(session.read(Duration.ofSeconds(1)).outcome()).isEqualTo(Op.Outcome.FAIL);
            var first = server.takeRequest().getConnectionIndex();
            assertThat(server.takeRequest().getConnectionIndex()).isEqualTo(first);

            assertThat(session.read(LONG).error()).isEmpty();
            assertThat(server.takeRequest().getConnectionIndex()).isNotEqualTo(first);
        }
    }
}
