package aeterna.chaos.cluster.kube;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import aeterna.chaos.cluster.Refusal;
import aeterna.chaos.time.Timekeeper;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** What is made of refusals, as the API server of Kubernetes 1.34 words them. */
class ServerSideApplyTest {
    private static final String SERVICE = "apiVersion: v1\nkind: Service\nmetadata: {name: web, namespace: shop}\n";

    private HttpServer server;
    private KubeCluster cluster;
    private String asked = "";
    private String body = "";
    private String patchError = "";
    private int code = 200;
    private int silences;
    private String status = SERVICE;

    @BeforeEach
    void serve() throws IOException {
        server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/", exchange -> {
            try (exchange) {
                asked = exchange.getRequestMethod() + " " + exchange.getRequestURI();
                if (silences-- > 0) {
                    return;
                }
                body = new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8);
                var refused = !patchError.isEmpty() && asked.startsWith("PATCH");
                var answer = (refused ? failure(500, patchError, "{}") : status).getBytes(StandardCharsets.UTF_8);
                exchange.sendResponseHeaders(refused ? 500 : code, answer.length);
                exchange.getResponseBody().write(answer);
            }
        });
        server.start();
        cluster = KubeCluster.connect("""
            apiVersion: v1
            kind: Config
            clusters: [{name: here, cluster: {server: "http://127.0.0.1:%d"}}]
            contexts: [{name: here, context: {cluster: here, user: me}}]
            users: [{name: me, user: {}}]
            current-context: here
            """.formatted(server.getAddress().getPort()), Timekeeper.system());
    }

    @AfterEach
    void stop() {
        cluster.close();
        server.stop(0);
    }

    private void answers(int code, String message, String details) {
        this.code = code;
        status = failure(code, message, details);
    }

    private static String failure(int code, String message, String details) {
        return "{\"kind\": \"Status\", \"apiVersion\": \"v1\", \"status\": \"Failure\", \"code\": " + code
                + ", \"message\": \"" + message + "\", \"details\": " + details + "}";
    }

    @Test
    void nothingIsChangedByAsking() {
        assertThat(cluster.dryRunErrors(SERVICE)).isEmpty();
        assertThat(asked)
                .startsWith("PATCH /api/v1/namespaces/shop/services/web?")
                .contains("dryRun=All");
    }

    @Test
    void whatWasNotAnsweredIsAppliedAgain() {
        silences = 2;
        cluster.apply(SERVICE);
        assertThat(asked).startsWith("PATCH /api/v1/namespaces/shop/services/web?");
        silences = 100;
        assertThatThrownBy(() -> cluster.apply(SERVICE)).hasMessageStartingWith("the cluster refused Service web: ");
    }

    @Test
    void eachCauseNamesItsField() {
        answers(
                422,
                "Service is invalid",
                "{\"causes\": [{\"field\": \"spec.ports[0].nodePort\", \"message\": \"Invalid value: 1\"},"
                        + "{\"field\": \"spec.type\", \"message\": \"Unsupported value\"}]}");
        assertThat(cluster.dryRunErrors(SERVICE))
                .containsExactly(
                        new Refusal("spec.ports[0].nodePort", "Invalid value: 1"),
                        new Refusal("spec.type", "Unsupported value"));
    }

    @Test
    void unknownFieldsAndKindsAreNamed() {
        answers(
                500,
                "failed to create typed patch object (shop/web; v1): .spec.prots: field not declared in schema",
                "{}");
        assertThat(cluster.dryRunErrors(SERVICE))
                .containsExactly(new Refusal("spec.prots", "unknown field spec.prots"));

        answers(404, "the server could not find the requested resource", "{}");
        assertThat(cluster.dryRunErrors(SERVICE))
                .containsExactly(new Refusal("kind", "there is no kind Service of v1"));
    }

    @Test
    void aValueOfTheWrongTypeIsNotRetried() {
        answers(500, "failed to create typed patch object (shop/web; v1): .spec.ports: expected list", "{}");
        assertThat(cluster.dryRunErrors(SERVICE)).hasSize(1);
    }

    @Test
    void anExportedObjectIsSentWithoutTheFieldsOfTheServer() {
        cluster.apply(SERVICE.replace("name: web,", "name: web, uid: a, resourceVersion: '7', managedFields: [{}],")
                + "spec: {ports: [], selector: {}}");
        assertThat(body)
                .doesNotContain("uid", "resourceVersion", "managedFields")
                .contains("\"ports\":[]", "\"selector\":{}");
    }

    @Test
    void aListWithTwoEqualKeysIsWrittenWhole() {
        patchError = "failed to create typed patch object: .spec.ports: duplicate entries for key [port=80]";
        cluster.apply(SERVICE);
        assertThat(asked)
                .startsWith("PUT /api/v1/namespaces/shop/services/web?")
                .doesNotContain("dryRun");
        assertThat(cluster.dryRunErrors(SERVICE)).isEmpty();
        assertThat(asked).startsWith("PUT ").contains("dryRun=All");
    }

    @Test
    void whatMayPassIsNoRefusal() {
        answers(500, "failed calling webhook", "{}");
        assertThat(cluster.dryRunErrors(SERVICE)).isEmpty();
        answers(403, "services is forbidden: status unknown for quota: small", "{}");
        assertThat(cluster.dryRunErrors(SERVICE)).isEmpty();
    }
}
