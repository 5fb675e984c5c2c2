package aeterna.chaos.simulation.http;

import static aeterna.chaos.simulation.http.DocumentedShop.answer;
import static org.assertj.core.api.Assertions.assertThat;

import aeterna.chaos.client.ApiCalls.WorkingCalls;
import aeterna.chaos.client.http.HttpProtocol;
import aeterna.chaos.custom.connect.ClientSecrets;
import aeterna.chaos.fakes.Rig;
import aeterna.chaos.model.OperationResult;
import aeterna.chaos.model.OperationResult.CallOutcome;
import aeterna.chaos.stackfile.StackFile;
import aeterna.chaos.yaml.Yaml;
import java.io.IOException;
import java.net.InetAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import mockwebserver3.Dispatcher;
import mockwebserver3.MockResponse;
import mockwebserver3.MockWebServer;
import mockwebserver3.RecordedRequest;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** The search for requests that work, against an application with rules that its document does not state. */
class ApiDiscoveryTest {
    private static final String OTHERS = "staff";

    @TempDir
    Path folder;

    private final Hub hub = new Hub();
    private final MockWebServer server = new MockWebServer();

    @AfterEach
    void stop() {
        server.close();
    }

    private WorkingCalls learn() throws IOException, InterruptedException {
        server.setDispatcher(hub);
        server.start(InetAddress.getLoopbackAddress(), 0);
        try (var text = getClass().getResourceAsStream("/openapi/hub.yaml")) {
            Files.copy(text, folder.resolve("hub.yaml"));
        }
        var client =
                StackFile.read(Yaml.parse("stack.yaml", """
                        stack: hub
                        clients: {api: {http: "hub:80/teams", deadline: 20s, openapi: hub.yaml}}
                        promises: {recoveryTime: 10s, redundancyTime: 1m}
                        """), folder).clients().get(0);
        var time = new Rig(folder).time;
        var spec = new ClientSecrets((_, _) -> Map.of(), "hub", client).endpoint("127.0.0.1:" + server.getPort());
        return new HttpProtocol(false)
                .endpoint(spec, time)
                .apiCalls()
                .orElseThrow()
                .learn(client.api().orElseThrow(), Optional.empty(), false, time);
    }

    private static List<String> leftOut(List<OperationResult> results) {
        return results.stream()
                .filter(result -> result.outcome() != CallOutcome.WORKED)
                .map(OperationResult::operation)
                .toList();
    }

    @Test
    void itFindsRequestsThatKeepWorkingAndTouchOnlyItsOwnRecords() throws Exception {
        var calls = learn();

        assertThat(leftOut(calls.before())).containsExactly("POST /tokens");
        assertThat(leftOut(calls.again(OperationResult.CallPass.AT_END, () -> true)))
                .isEmpty();
        assertThat(hub.requests).noneMatch(request -> request.contains(OTHERS) || request.startsWith("POST /tokens"));
    }

    @Test
    void aRequestThatWasGuessedIsJudged() throws Exception {
        var calls = learn();
        hub.failures.put("POST /grants", 500);

        assertThat(leftOut(calls.again(OperationResult.CallPass.AT_END, () -> true)))
                .containsExactly("POST /grants");
    }

    @Test
    void itDoesNotGuessWhereNoValueHelps() throws Exception {
        hub.failures.put("POST /grants", 501);
        var _ = learn();

        assertThat(hub.requests)
                .filteredOn(request -> request.startsWith("POST /grants"))
                .hasSize(2);
    }

    @Test
    void aQueryThatChangesRecordsIsLeftOutWithThoseThatSharedItsCheck() throws Exception {
        hub.countDeletes = true;

        assertThat(leftOut(learn().before()))
                .containsExactlyInAnyOrder("POST /tokens", "POST /disks/count", "POST /teams/count");
        assertThat(hub.requests)
                .filteredOn(request -> request.startsWith("POST /disks/count"))
                .hasSize(1);
    }

    private static final class Hub extends Dispatcher {
        final List<String> requests = new ArrayList<>();
        final Map<String, Integer> failures = new HashMap<>();
        boolean countDeletes;

        private final Set<String> teams = new HashSet<>(Set.of(OTHERS));
        private final Set<String> disks = new HashSet<>();

        @Override
        public synchronized MockResponse dispatch(RecordedRequest request) {
            var path = request.getUrl().pathSegments();
            var body = request.getBody() == null ? "" : request.getBody().utf8();
            requests.add(request.getMethod() + " " + request.getUrl().encodedPath() + " " + body);
            var name = path.size() > 1 && !path.get(1).equals("count") ? path.get(1) : "";
            var route = request.getMethod() + " "
                    + request.getUrl()
                            .encodedPath()
                            .replaceFirst("^(/\\w+/)(?!count)[^/]+", "$1*")
                            .replaceFirst("\\d+$", "*");
            return failures.containsKey(route)
                    ? answer(failures.get(route), "{}")
                    : serve(route, name, JsonMapper.shared().readTree(body));
        }

        private MockResponse serve(String route, String name, JsonNode body) {
            return switch (route) {
                case "GET /teams" -> answer(200, "[{\"name\": \"" + OTHERS + "\"}]");
                // Its id is not what the paths want.
                case "POST /teams/*" -> answer(teams.add(name) ? 201 : 409, "{\"id\": 7}");
                case "GET /teams/*", "POST /teams/*/tokens", "DELETE /teams/*/drafts/*" ->
                    accepts(teams.contains(name));
                case "DELETE /teams/*" -> accepts(teams.remove(name));
                // Drafts of different teams have the same number.
                case "POST /teams/*/drafts" -> answer(201, "{\"number\": 1}");
                case "POST /disks" -> createDisk(body);
                case "GET /disks/*" -> answer(disks.contains(name) ? 200 : 404, "{}");
                case "POST /mounts" -> accepts(body.path("disk_id").asString().startsWith("id-"));
                case "POST /grants" ->
                    accepts(body.size() == 1 && teams.contains(body.path("team").asString("")));
                case "POST /disks/count" -> {
                    disks.removeIf(_ -> countDeletes);
                    yield accepts(true);
                }
                default -> accepts(route.equals("POST /teams/count"));
            };
        }

        private MockResponse createDisk(JsonNode body) {
            var name = body.path("name").asString();
            return body.path("kind").asString().equals("local") && disks.add("main." + name)
                    ? answer(201, "{\"disk_id\": \"id-%s\", \"full_name\": \"main.%s\"}".formatted(name, name))
                    : accepts(false);
        }

        private static MockResponse accepts(boolean valid) {
            return answer(valid ? 200 : 400, "{}");
        }
    }
}
