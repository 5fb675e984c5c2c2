package aeterna.chaos.fakes;

import aeterna.chaos.cluster.state.PodStatus;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Collectors;
import mockwebserver3.Dispatcher;
import mockwebserver3.MockResponse;
import mockwebserver3.MockWebServer;
import mockwebserver3.RecordedRequest;
import okhttp3.WebSocket;
import okhttp3.WebSocketListener;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** The API server of a cluster that belongs to others: it knows namespaces, pods and rights, and remembers what was changed. */
public final class FakeApiServer implements AutoCloseable {
    /** It never tells of a change: whoever relies on what was seen once is wrong. */
    private static final MockResponse SILENT_WATCH = new MockResponse.Builder()
            .webSocketUpgrade(new WebSocketListener() {
                @Override
                public void onClosing(WebSocket socket, int code, String reason) {
                    socket.close(code, reason);
                }
            })
            .build();

    /** Labels by namespace. */
    public final Map<String, Map<String, String>> namespaces = new TreeMap<>();

    /** By uid; those that are deleted come back at once under another name and uid, if they are replaced. */
    public final Map<String, PodStatus> pods = new LinkedHashMap<>();

    /** How many pods each Deployment wants, as {@code namespace/name}; it has as many. */
    public final Map<String, Integer> deployments = new TreeMap<>();

    /** The Jobs of runs, as {@code namespace/name}. */
    public final List<String> jobs = new ArrayList<>();

    /** What was changed or tried to be, in order, such as {@code delete pods shop/web-1}; dry runs left out. */
    public final List<String> acts = new ArrayList<>();

    /** Every right that was made use of. */
    public final List<Asked> asked = new ArrayList<>();

    /** What a webhook says to deletions and evictions; empty when it agrees. */
    public String objection = "";

    /** The names of the pods that use their node's network. */
    public final List<String> hostNetwork = new ArrayList<>();

    public String uid = "cluster-1";

    /** Told of each of them before it is judged. */
    public Consumer<Asked> beforeAct = asked -> {};

    public final FakeChaosMesh chaosMesh = new FakeChaosMesh(pods, this::hit);

    /** With which exit codes containers ended that were started again since, by their pods' uids. */
    private final Map<String, Integer> ended = new TreeMap<>();

    private final MockWebServer server = new MockWebServer();
    private FakeRoles roles = new FakeRoles(List.of());
    private int incarnation;

    /** A request as authorization sees it. */
    public record Asked(String verb, String namespace, String group, String resource, String name) {}

    public FakeApiServer() {
        server.setDispatcher(new Dispatcher() {
            @Override
            public MockResponse dispatch(RecordedRequest request) {
                synchronized (FakeApiServer.this) {
                    return answer(request);
                }
            }
        });
        server.setServerSocketFactory(new PromptSockets());
        try {
            server.start();
        } catch (IOException noPort) {
            throw new IllegalStateException(noPort);
        }
    }

    /** Its address. */
    public String url() {
        return server.url("/").toString();
    }

    /** A kubeconfig with those contexts, all of which lead here. */
    public String kubeconfig(String current, String... contexts) {
        return "apiVersion: v1\nkind: Config\ncurrent-context: " + current
                + "\nclusters:\n- {name: here, cluster: {server: \""
                + url() + "\"}}\nusers:\n- {name: jane, user: {token: secret}}\ncontexts:\n"
                + Arrays.stream(contexts)
                        .map(name -> "- {name: \"" + name + "\", context: {cluster: here, user: jane}}\n")
                        .collect(Collectors.joining());
    }

    /** Only what the roles of that manifest allow is allowed from now on. */
    public void grant(String manifest) {
        roles = FakeRoles.of(manifest);
    }

    /** Allows everything. */
    public void grantAll() {
        grant("{kind: ClusterRole, rules: [{apiGroups: ['*'], resources: ['*'], verbs: ['*']}]}");
    }

    /** A Ready pod. */
    public PodStatus pod(String namespace, String name, String node, String owner) {
        return put(new PodStatus(
                namespace,
                name,
                node,
                "Running",
                true,
                false,
                name + "#" + ++incarnation,
                0,
                "10.0.0." + incarnation,
                Map.of(),
                owner,
                ""));
    }

    public PodStatus put(PodStatus pod) {
        pods.put(pod.uid(), pod);
        return pod;
    }

    /** That many Ready pods of a Deployment, on two nodes. */
    public void deployment(String namespace, String name, int replicas) {
        deployments.put(namespace + "/" + name, replicas);
        for (var number = 0; number < replicas; number++) {
            pod(namespace, name + "-5f-" + number, "node-" + (number % 2 + 1), "ReplicaSet/" + name + "-5f");
        }
    }

    private MockResponse answer(RecordedRequest request) {
        var path = List.of(request.getUrl()
                .encodedPath()
                .replaceFirst("^/(api/|apis/)", "")
                .split("/", -1));
        var core = request.getUrl().encodedPath().startsWith("/api/");
        var group = core ? "" : path.get(0);
        var rest = new ArrayList<>(path.subList(core ? 1 : Math.min(2, path.size()), path.size()));
        var body = request.getBody() == null || request.getBody().size() == 0
                ? JsonMapper.shared().createObjectNode()
                : JsonMapper.shared().readTree(request.getBody().utf8());
        if (rest.isEmpty()) {
            return kinds(request.getUrl().encodedPath());
        }
        if (rest.get(0).equals("selfsubjectaccessreviews")) {
            return json(
                    "{\"kind\":\"SelfSubjectAccessReview\",\"apiVersion\":\"authorization.k8s.io/v1\",\"status\":{\"allowed\":"
                            + roles.allow(asked(body.path("spec").path("resourceAttributes"))) + "}}");
        }
        if (rest.get(0).equals("selfsubjectreviews")) {
            return json("{\"kind\":\"SelfSubjectReview\",\"apiVersion\":\"authentication.k8s.io/v1\","
                    + "\"status\":{\"userInfo\":{\"username\":\"jane\"}}}");
        }
        var namespace = "";
        if (rest.get(0).equals("namespaces") && rest.size() > 1) {
            namespace = rest.get(1);
            if (rest.size() > 2) {
                rest.subList(0, 2).clear();
            }
        }
        var name = rest.size() > 1 ? rest.get(1) : "";
        var resource = rest.get(0) + (rest.size() > 2 ? "/" + rest.get(2) : "");
        var watched = request.getUrl().queryParameter("watch") != null;
        var asked = new Asked(watched ? "watch" : verb(request.getMethod(), name), namespace, group, resource, name);
        this.asked.add(asked);
        var dry = body.toString().contains("\"dryRun\":[\"All\"]")
                || "All".equals(request.getUrl().queryParameter("dryRun"));
        if (!List.of("get", "list", "watch").contains(asked.verb()) && !dry) {
            beforeAct.accept(asked);
            acts.add(asked.verb() + " " + resource + " " + namespace + "/" + name);
        }
        if (!roles.allow(asked)) {
            return status(403, asked + " is forbidden");
        }
        if (watched) {
            return SILENT_WATCH;
        }
        var making = asked.verb().equals("patch");
        var refusal = making && asked.group().equals("chaos-mesh.org") ? chaosMeshObjection(asked, body) : "";
        if (!refusal.isEmpty()) {
            return status(403, refusal);
        }
        return making && dry ? json(body.toString()) : carryOut(asked, body);
    }

    /** Chaos Mesh's webhook requires the permission to create the object in each namespace that it targets. */
    private String chaosMeshObjection(Asked asked, JsonNode object) {
        return object.path("spec").path("selector").path("pods").propertyNames().stream()
                .filter(target -> !roles.allow(new Asked("create", target, asked.group(), asked.resource(), "")))
                .map(target -> "admission webhook \"vauth.kb.io\" denied the request: jane is forbidden on namespace "
                        + target)
                .findFirst()
                .orElse(chaosMesh.objection);
    }

    private static String verb(String method, String name) {
        return switch (method) {
            case "GET" -> name.isEmpty() ? "list" : "get";
            case "POST" -> "create";
            case "DELETE" -> name.isEmpty() ? "deletecollection" : "delete";
            default -> method.equals("PATCH") ? "patch" : "update";
        };
    }

    private static Asked asked(JsonNode attributes) {
        var part = attributes.path("subresource").asString("");
        return new Asked(
                attributes.path("verb").asString(""),
                attributes.path("namespace").asString(""),
                attributes.path("group").asString(""),
                attributes.path("resource").asString("") + (part.isEmpty() ? "" : "/" + part),
                attributes.path("name").asString(""));
    }

    /** What Chaos Mesh does is judged as deletion is: it is the same to the pod's owner. */
    private void hit(PodStatus pod, int exitCode) {
        beforeAct.accept(new Asked("delete", pod.namespace(), "", "pods", pod.name()));
        if (exitCode != 0) {
            ended.put(pod.uid(), exitCode);
        }
    }

    /** What there is in a group, as far as clients ask for it. */
    private MockResponse kinds(String path) {
        var kinds = new TreeMap<>(Map.of("/api/v1", List.of("Pod"), "/apis/batch/v1", List.of("Job")));
        if (chaosMesh.installed) {
            kinds.put("/apis/chaos-mesh.org/v1alpha1", List.of("PodChaos", "NetworkChaos"));
        }
        return kinds.containsKey(path)
                ? json("{\"kind\":\"APIResourceList\",\"apiVersion\":\"v1\",\"groupVersion\":\""
                        + path.replaceFirst("^/apis?/", "") + "\",\"resources\":["
                        + kinds.get(path).stream()
                                .map(kind -> "{\"name\":\""
                                        + kind.toLowerCase(Locale.ROOT).replaceFirst("([^s])$", "$1s")
                                        + "\",\"namespaced\":true,\"kind\":\"" + kind + "\",\"verbs\":[]}")
                                .collect(Collectors.joining(","))
                        + "]}")
                : status(404, "no such group");
    }

    private MockResponse carryOut(Asked asked, JsonNode body) {
        if (asked.group().equals("chaos-mesh.org")) {
            return chaosMesh.answer(asked, body).map(FakeApiServer::json).orElseGet(() -> status(404, "not here"));
        }
        var here = asked.namespace();
        return switch (asked.verb() + " " + asked.resource()) {
            case "get namespaces" ->
                here.equals("kube-system") || namespaces.containsKey(here)
                        ? json("{\"kind\":\"Namespace\",\"apiVersion\":\"v1\",\"metadata\":{\"name\":\"" + here
                                + "\",\"uid\":\"" + uid + "\",\"labels\":"
                                + JsonMapper.shared().writeValueAsString(namespaces.getOrDefault(here, Map.of()))
                                + "}}")
                        : status(404, "no such namespace");
            case "list nodes" -> list("Node", List.of(1, 2), FakeApiServer::node);
            case "get pods" ->
                pods.values().stream()
                        .filter(pod -> pod.id().equals(here + "/" + asked.name()))
                        .findFirst()
                        .map(pod -> json("{\"kind\":\"Pod\",\"apiVersion\":\"v1\"," + pod(pod).substring(1)))
                        .orElseGet(() -> status(404, "no such pod"));
            case "list pods" ->
                list(
                        "Pod",
                        pods.values().stream()
                                .filter(pod -> here.isEmpty() || pod.namespace().equals(here))
                                .toList(),
                        this::pod);
            case "get jobs" ->
                jobs.contains(here + "/" + asked.name())
                        ? json("{\"apiVersion\":\"batch/v1\",\"kind\":\"Job\",\"metadata\":{\"name\":\"" + asked.name()
                                + "\",\"uid\":\"job-1\",\"labels\":{\"aeterna.chaos/run\":\"run-1\"}},"
                                + "\"spec\":{\"template\":{\"spec\":{\"containers\":[{\"name\":\"main\"}]}}}}")
                        : status(404, "no such Job");
            case "list deployments" ->
                list(
                        "Deployment",
                        deployments.keySet().stream()
                                .filter(id -> id.startsWith(here + "/"))
                                .toList(),
                        this::deployment);
            case "list jobs" ->
                list(
                        "Job",
                        jobs.stream().filter(id -> id.startsWith(here + "/")).toList(),
                        id -> "{\"metadata\":{\"name\":\"" + id.replaceFirst(".*/", "") + "\"}}");
            case "delete pods" -> remove(asked.name(), body, body.path("preconditions"), body);
            case "create pods/eviction" ->
                remove(
                        asked.name(),
                        body,
                        body.path("deleteOptions").path("preconditions"),
                        body.path("deleteOptions"));
            case "patch jobs" -> {
                pod(here, asked.name() + "-1", "node-1", "Job/" + asked.name());
                yield json(body.toString());
            }
            case "delete jobs" -> {
                jobs.remove(here + "/" + asked.name());
                pods.values().removeIf(pod -> pod.owner().equals("Job/" + asked.name()));
                yield status(200, "deleted");
            }
            default -> asked.verb().equals("list") ? list("Thing", List.of(), one -> "") : status(404, "not here");
        };
    }

    private MockResponse remove(String name, JsonNode body, JsonNode preconditions, JsonNode options) {
        var pod = pods.get(preconditions.path("uid").asString(""));
        if (pod == null || !pod.name().equals(name)) {
            return status(409, "another pod, or none: " + body);
        }
        if (!objection.isEmpty()) {
            return status(403, objection);
        }
        if (options.path("dryRun").isEmpty()) {
            pods.remove(pod.uid());
            if (pod.isReschedulable()) {
                pod(pod.namespace(), pod.name() + "x", pod.node(), pod.owner());
            }
        }
        return status(200, "removed");
    }

    private static String node(int number) {
        return "{\"metadata\":{\"name\":\"node-%1$d\",\"uid\":\"n%1$d\",\"labels\":{\"topology.kubernetes.io/zone\":\"zone-%1$d\"}},"
                        .formatted(number)
                + "\"spec\":{},\"status\":{\"addresses\":[],\"conditions\":[{\"type\":\"Ready\",\"status\":\"True\"}]}}";
    }

    private String pod(PodStatus pod) {
        var main = "\"containerID\":\"containerd://" + pod.uid();
        var container = "{\"name\":\"main\",\"state\":{\"running\":{}},\"restartCount\":"
                + (ended.containsKey(pod.uid())
                        ? "1," + main + "-again\",\"lastState\":{\"terminated\":{\"exitCode\":" + ended.get(pod.uid())
                                + "," + main + "\"}}}"
                        : "0," + main + "\"}");
        var owner = pod.owner().split("/", 2);
        return "{\"apiVersion\":\"v1\",\"kind\":\"Pod\",\"metadata\":{\"name\":\"" + pod.name() + "\",\"namespace\":\""
                + pod.namespace() + "\",\"uid\":\""
                + pod.uid() + "\",\"labels\":" + JsonMapper.shared().writeValueAsString(pod.labels())
                + ",\"ownerReferences\":["
                + (owner.length < 2
                        ? ""
                        : "{\"apiVersion\":\"v1\",\"kind\":\"" + owner[0] + "\",\"name\":\"" + owner[1]
                                + "\",\"uid\":\"o\",\"controller\":true}")
                + "]},\"spec\":{\"hostNetwork\":" + hostNetwork.contains(pod.name()) + ",\"nodeName\":\"" + pod.node()
                + "\"},\"status\":{\"phase\":\"" + pod.phase()
                + "\",\"podIP\":\"" + pod.address() + "\",\"containerStatuses\":[" + container
                + "],\"conditions\":[{\"type\":\"Ready\",\"status\":\""
                + (pod.ready() ? "True" : "False") + "\"}]}}";
    }

    private String deployment(String id) {
        var replicas = deployments.get(id);
        return ("{\"metadata\":{\"name\":\"%1$s\",\"generation\":1},\"spec\":{\"replicas\":%2$d},\"status\":{"
                        + "\"replicas\":%2$d,\"updatedReplicas\":%2$d,\"readyReplicas\":%2$d,\"observedGeneration\":1}}")
                .formatted(id.replaceFirst(".*/", ""), replicas);
    }

    private static <T> MockResponse list(String kind, List<T> items, Function<T, String> item) {
        return json("{\"kind\":\"" + kind
                + "List\",\"apiVersion\":\"v1\",\"metadata\":{\"resourceVersion\":\"1\"},\"items\":["
                + items.stream().map(item).collect(Collectors.joining(",")) + "]}");
    }

    private static MockResponse status(int code, String message) {
        return json("{\"kind\":\"Status\",\"apiVersion\":\"v1\",\"code\":" + code + ",\"status\":\""
                        + (code < 400 ? "Success" : "Failure") + "\",\"message\":"
                        + JsonMapper.shared().writeValueAsString(message) + "}")
                .newBuilder()
                .code(code)
                .build();
    }

    private static MockResponse json(String text) {
        return new MockResponse.Builder()
                .addHeader("Content-Type", "application/json")
                .body(text)
                .build();
    }

    @Override
    public void close() {
        server.close();
    }
}
