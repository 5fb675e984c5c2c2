package aeterna.chaos.cluster.kube;

import static org.assertj.core.api.Assertions.assertThat;

import aeterna.chaos.fakes.FakeTime;
import aeterna.chaos.manifest.KubeObjects;
import java.io.IOException;
import java.net.InetAddress;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import mockwebserver3.Dispatcher;
import mockwebserver3.MockResponse;
import mockwebserver3.MockWebServer;
import mockwebserver3.RecordedRequest;
import okhttp3.Response;
import okhttp3.WebSocket;
import okhttp3.WebSocketListener;
import org.junit.jupiter.api.Test;

class SecretsAndLogsTest {
    private static KubeCluster connect(MockWebServer server) throws IOException {
        server.start(InetAddress.getLoopbackAddress(), 0);
        return KubeCluster.connect("""
                current-context: a
                contexts: [{name: a, context: {cluster: a, user: a}}]
                users: [{name: a, user: {token: a}}]
                clusters: [{name: a, cluster: {server: "%s"}}]
                """.formatted(server.url("/")), new FakeTime());
    }

    private static String secret(String value) {
        return "{'apiVersion':'v1','kind':'Secret','metadata':{'name':'db','resourceVersion':'" + value
                + "'},'data':{'password':'" + value + "'}}";
    }

    @Test
    void existingAndRotatedSecretsArePassedOn() throws Exception {
        try (var server = new MockWebServer();
                var cluster = connect(server)) {
            server.setDispatcher(new Dispatcher() {
                @Override
                public MockResponse dispatch(RecordedRequest request) {
                    var secrets = request.getUrl().encodedPath().endsWith("/secrets");
                    if (request.getUrl().queryParameter("watch") == null) {
                        var list = "{'metadata':{'resourceVersion':'1'},'items':[" + (secrets ? secret("1111") : "")
                                + "]}";
                        return new MockResponse.Builder()
                                .body(list.replace('\'', '"'))
                                .build();
                    }
                    return new MockResponse.Builder()
                            .webSocketUpgrade(new WebSocketListener() {
                                @Override
                                public void onOpen(WebSocket socket, Response response) {
                                    if (secrets) {
                                        socket.send(("{'type':'MODIFIED','object':" + secret("2222") + "}")
                                                .replace('\'', '"'));
                                    }
                                }

                                @Override
                                public void onClosing(WebSocket socket, int code, String reason) {
                                    socket.close(code, reason);
                                }
                            })
                            .build();
                }
            });
            var seen = new LinkedBlockingQueue<String>();

            try (var watch = cluster.watchConfiguration(secret -> seen.add(
                    KubeObjects.kind(secret) + " " + secret.textsAt("data").get("password")))) {
                assertThat(seen.poll(1, TimeUnit.MINUTES)).isEqualTo("Secret 1111");
                assertThat(seen.poll(1, TimeUnit.MINUTES)).isEqualTo("Secret 2222");
            }
        }
    }

    @Test
    void aLogHasNoColourCodes() throws IOException {
        try (var server = new MockWebServer();
                var cluster = connect(server)) {
            server.setDispatcher(new Dispatcher() {
                @Override
                public MockResponse dispatch(RecordedRequest request) {
                    return new MockResponse.Builder()
                            .code(request.getUrl().encodedPath().endsWith("/log") ? 200 : 404)
                            .body("\u001b[1;31mERROR\u001b[0m no [key]\n")
                            .build();
                }
            });
            assertThat(cluster.containerLog("shop", "web", "app", false, 5)).isEqualTo("ERROR no [key]\n");
        }
    }
}
