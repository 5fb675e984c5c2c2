package aeterna.chaos.cluster.kube;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import aeterna.chaos.cluster.ObjectId;
import aeterna.chaos.fakes.FakeTime;
import aeterna.chaos.model.Problem;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import mockwebserver3.Dispatcher;
import mockwebserver3.MockResponse;
import mockwebserver3.MockWebServer;
import mockwebserver3.RecordedRequest;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class RestObjectsTest {
    private static final ObjectId ID = new ObjectId("v1", "Secret", "shop", "login");
    private static final String PATH = "/api/v1/namespaces/shop/secrets";
    private static final String SECRET =
            "{'apiVersion':'v1','kind':'Secret','metadata':{'name':'login','namespace':'shop','resourceVersion':'7'}}";
    private static final Map<String, String> BODIES = Map.of(
            "/apis/apiregistration.k8s.io/v1/apiservices",
            "{'items':[{'spec':{'version':'v1'}},{'spec':{'group':'metrics.k8s.io','version':'v1','service':{}}}]}",
            "/api/v1",
            "{'resources':[{'name':'secrets','kind':'Secret','namespaced':true,'verbs':['list','update']}]}",
            PATH,
            "{'items':[{'metadata':{'name':'login','namespace':'shop','uid':'1'}}]}",
            PATH + "/login",
            SECRET);

    private final MockWebServer server = new MockWebServer();
    private final List<String> writes = new CopyOnWriteArrayList<>();
    /** The next responses for the object itself; 200 after those. */
    private final List<Integer> codes = new CopyOnWriteArrayList<>();

    private KubeCluster cluster;

    @BeforeEach
    void start() throws IOException {
        server.setDispatcher(new Dispatcher() {
            @Override
            public MockResponse dispatch(RecordedRequest request) {
                var path = request.getUrl().encodedPath();
                if (!request.getMethod().equals("GET")) {
                    writes.add(request.getMethod() + " " + path + " "
                            + request.getBody().utf8().replace('"', '\''));
                }
                int code = path.endsWith("login") && !codes.isEmpty() ? codes.removeFirst() : 200;
                var body = code == 200
                        ? BODIES.get(path)
                        : "{'apiVersion':'v1','kind':'Status','message':'no','code':" + code + "}";
                return new MockResponse.Builder()
                        .code(code)
                        .body(body.replace('\'', '"'))
                        .build();
            }
        });
        server.start();
        cluster = KubeCluster.connect("""
                current-context: a
                contexts: [{name: a, context: {cluster: a, user: a}}]
                users: [{name: a, user: {token: a}}]
                clusters: [{name: a, cluster: {server: "%s"}}]
                """.formatted(server.url("/")), new FakeTime());
    }

    @AfterEach
    void stop() {
        cluster.close();
        server.close();
    }

    @Test
    void aFailedReadIsNotAMissingObject() {
        codes.addAll(List.of(404, 403));
        assertThat(cluster.objects().read(ID)).isEmpty();
        assertThatThrownBy(() -> cluster.objects().read(ID)).isInstanceOf(Problem.class);
    }

    @Test
    void writesRetryConflictsAndRecreateWhatIsMissing() {
        var objects = cluster.objects();
        var secret = objects.read(ID).orElseThrow();
        codes.addAll(List.of(200, 409, 404, 404));
        objects.put(secret);
        objects.delete(ID);
        assertThat(writes)
                .hasSize(3)
                .startsWith(
                        "PUT " + PATH + "/login " + SECRET,
                        "POST " + PATH + " " + SECRET.replace(",'resourceVersion':'7'", ""));
    }

    @Test
    void listedObjectsHaveTheirKind() {
        assertThat(cluster.objects().list("shop", Set.of()))
                .extracting(ObjectId::of)
                .containsExactly(ID);
        assertThat(cluster.objects().list("shop", Set.of("Secret"))).isEmpty();
    }
}
