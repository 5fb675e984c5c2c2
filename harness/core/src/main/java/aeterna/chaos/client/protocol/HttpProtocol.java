package aeterna.chaos.client.protocol;

import static aeterna.chaos.client.TemplateEndpoint.ID;

import aeterna.chaos.client.ClientDraft;
import aeterna.chaos.client.ClientDraft.PortMatch;
import aeterna.chaos.client.ClientProtocol;
import aeterna.chaos.client.CustomEndpoint;
import aeterna.chaos.client.EndpointSpec;
import aeterna.chaos.client.ExpectedAnswer;
import aeterna.chaos.client.HttpTransport;
import aeterna.chaos.client.Placeholder;
import aeterna.chaos.client.ServicePort;
import aeterna.chaos.client.TemplateEndpoint;
import aeterna.chaos.client.TemplateEndpoint.Dialogue;
import aeterna.chaos.client.TemplateEndpoint.Write;
import aeterna.chaos.client.TestData;
import aeterna.chaos.extension.Arguments;
import aeterna.chaos.extension.Key;
import aeterna.chaos.extension.ValueType;
import aeterna.chaos.model.Problem;
import aeterna.chaos.yaml.Yaml;
import aeterna.chaos.yaml.YamlText;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** {@code http} and {@code https}: requests that the stack file describes. */
record HttpProtocol(boolean secure) implements ClientProtocol {
    private static final ValueType<String> TEMPLATE = template(Placeholder.values());
    private static final ValueType<String> PATH = TEMPLATE.map(HttpProtocol::path);

    /** A server could echo a value that the read sends. */
    private static final ValueType<String> QUERY = template(Placeholder.ID, Placeholder.UUID, Placeholder.INT);

    private static final Key<Boolean> HTTP2 = Key.optional("http2", ValueType.flag(), "Use HTTP/2 instead of HTTP/1.1.")
            .withDefault("false");
    private static final Key<ExpectedAnswer> EXPECT =
            expect(599, template(Placeholder.ID), "The expected response to a GET of the path.");
    private static final Key<String> POST = Key.optional("post", TEMPLATE, "The body of a POST request.");
    private static final Key<String> PUT = Key.optional("put", TEMPLATE, "The body of a PUT request.");
    private static final Key<String> TO =
            Key.optional("to", PATH, "The path for writes, if it is not the client's. It starts with a single `/`.");
    private static final Key<ExpectedAnswer> ACKNOWLEDGEMENT =
            expect(399, TEMPLATE, "The response that acknowledges a write.");
    private static final Key<Arguments> WRITE = Key.optional(
            "write",
            ValueType.mapping(POST, PUT, TO, ACKNOWLEDGEMENT)
                    .withSchema("{'oneOf': [{'required': ['post']}, {'required': ['put']}]}"),
            "The request that writes a value, with either `post` or `put`. Requires `read`.");
    private static final Key<String> READ_BODY = Key.required("post", QUERY, "The body of a POST request that reads.");
    private static final Key<String> READ_PATH =
            Key.optional("to", QUERY.map(HttpProtocol::path), "Its path, if it is not the client's.");
    private static final Key<ReadRequest> READ = Key.optional(
            "read",
            READ_PATH
                    .type()
                    .map(path -> new ReadRequest(Optional.of(path), Optional.empty()))
                    .orMapping(ValueType.mapping(READ_BODY, READ_PATH)
                            .map(read -> new ReadRequest(read.find(READ_PATH), read.find(READ_BODY)))),
            "The request that returns a written record by its key. A string is the path of a GET. The response may be one record"
                    + " or a list. Requires `write`.");
    private static final Key<Integer> MENTIONS = Key.optional(
            "mentions",
            ValueType.custom(
                    "1 to 999, or `any`",
                    "{'anyOf': [{'type': 'integer', 'minimum': 1, 'maximum': 999}, {'const': 'any'}]}",
                    HttpProtocol::mentions),
            "How often the response to `read` contains one stored value; by default, learned from the first"
                    + " writes. `any` turns the duplicate count off.");

    private static final UrlScheme HTTPS = new UrlScheme("https", 443, true);
    private static final String PORTS =
            "https?|h2c|http2|web|websecure|api|ui|rest|wss?|80|[689]?443|2379|3000|5000|8000|8080|8081|8888|9200";

    /** In a readiness probe such as {@code curl localhost:8080/ready}. */
    private static final Pattern LOCAL_URL =
            Pattern.compile("(?<!https://)(?:localhost|127\\.0\\.0\\.1):(\\d+)(/[\\w./-]*)");

    private record ReadRequest(Optional<String> path, Optional<String> body) {}

    /** Text that may contain these placeholders. */
    static ValueType<String> template(Placeholder... allowed) {
        return ValueType.text().map(text -> Placeholder.allowOnly(text, allowed));
    }

    @Override
    public String name() {
        return secure ? "https" : "http";
    }

    @Override
    public Optional<TestData> testData() {
        return Optional.of(new TestData(
                "With `write`, sends that request for each new key. Only `${id}` starts with `chaos-`. `read` may be a POST too",
                "Nothing"));
    }

    @Override
    public String description() {
        return secure
                ? "Like `http`, with TLS."
                : "`SERVICE:PORT/PATH`. The client sends GET requests to the path, and writes if it has"
                        + " `write`. `secret` is for basic authentication.";
    }

    @Override
    public Set<Feature> features() {
        return Set.of(Feature.WRITES, Feature.TLS, Feature.HEADERS);
    }

    @Override
    public Authentication authentication() {
        return Authentication.USER_AND_PASSWORD;
    }

    @Override
    public List<UrlScheme> schemes() {
        return secure ? List.of(HTTPS) : List.of(new UrlScheme("http", 80, false), HTTPS);
    }

    @Override
    public List<Key<?>> keys() {
        return List.of(HTTP2, EXPECT, WRITE, READ, MENTIONS);
    }

    @Override
    public boolean writes(Arguments client) {
        return client.has(WRITE);
    }

    @Override
    public void validate(String path, Arguments client) {
        // A read requests this path without a value.
        path("/"
                + Placeholder.fill(Placeholder.allowOnly(path, Placeholder.ID, Placeholder.UUID, Placeholder.INT), ""));
        if (client.has(READ) && !client.has(WRITE)) {
            throw client.problem(
                    READ,
                    "'read' has no effect without 'write'",
                    "Add 'write', or remove 'read'. A client that only reads requests the path in its address.");
        }
        ClientKeys.requireWith(client, WRITE, MENTIONS);
        if (client.get(HTTP2)) {
            ClientHeader.rejectHttp1Only(client);
        }
        if (dialogue(path, client, Map.of()).write().isEmpty()
                && !Placeholder.in(path).isEmpty()) {
            throw new Problem(
                    Placeholder.in(path).get(0) + " has no value in a client that does not write",
                    "Add 'write' and 'read', or remove it.");
        }
    }

    @Override
    public CustomEndpoint endpoint(EndpointSpec client) {
        var transport = HttpTransport.of(client, client.get(HTTP2));
        var dialogue = dialogue(client.path(), client.read(keys()), HttpTransport.headers(client));
        return new TemplateEndpoint(
                client.name(), transport.url(client.address()), dialogue, client.deadline(), transport);
    }

    static Dialogue dialogue(String path, Arguments client, Map<String, String> headers) {
        return new Dialogue(
                "/" + path,
                client.find(WRITE).map(write -> write(write, "/" + path, client)),
                headers,
                client.find(EXPECT).orElse(ExpectedAnswer.SUCCESS));
    }

    private static Write write(Arguments write, String path, Arguments client) {
        if (write.has(POST) == write.has(PUT)) {
            throw client.problem(
                    WRITE,
                    "'write' needs either 'post' or 'put'",
                    "Specify one of them with the request body, such as post: '" + ID + "'.");
        }
        var method = write.has(PUT) ? PUT : POST;
        var to = write.find(TO).orElse(path);
        var sent = Placeholder.in(to + " " + write.get(method));
        if (sent.stream().allMatch(Placeholder.VALUE::equals)) {
            throw write.problem(
                    method,
                    "the write does not contain " + ID,
                    "Put " + ID + ", ${uuid} or ${int} in the body or the path, where the key belongs.");
        }
        var read = client.get(READ);
        var from = read.path().orElse(path);
        var asked = Placeholder.in(from + " " + read.body().orElse(""));
        var key = sent.stream()
                .filter(form -> form != Placeholder.VALUE)
                .findFirst()
                .orElseThrow();
        if (asked.isEmpty()) {
            throw client.problem(
                    READ,
                    (read.body().isPresent() ? "the read" : "the path '" + from + "'") + " does not contain " + key,
                    "Specify the request that returns a written value, such as \"/orders/" + key + "\".");
        }
        for (var form : asked) {
            if (!sent.contains(form)) {
                throw client.problem(
                        READ,
                        "the read asks for " + form + ", which the write does not send",
                        "Use " + key + " in both.");
            }
        }
        return new Write(
                method.name().toUpperCase(Locale.ROOT),
                to,
                write.get(method),
                from,
                write.find(ACKNOWLEDGEMENT).orElse(ExpectedAnswer.SUCCESS),
                client.find(MENTIONS).orElse(0),
                read.body());
    }

    private static Key<ExpectedAnswer> expect(int maxStatus, ValueType<String> text, String description) {
        var status = Key.optional(
                "status",
                ValueType.integer(200, maxStatus).named("200 to " + maxStatus),
                "The exact status code, instead of any 2xx.");
        var body = Key.optional("body", text, "Text that the body must contain.");
        var type = ValueType.mapping(status, body)
                .withSchema("{'minProperties': 1}")
                .checkedFirst(value -> {
                    if (!value.isMapping() || value.map().isEmpty()) {
                        throw value.problem(
                                "'expect' has neither a status nor a body",
                                "Write expect: {status: 200, body: TEXT}. Either key is optional.");
                    }
                });
        return Key.optional(
                "expect",
                type.map(expect -> new ExpectedAnswer(
                        expect.find(status).orElse(0), expect.find(body).orElse(""))),
                description);
    }

    private static int mentions(Yaml value) {
        if (!value.text().matches("any|[1-9][0-9]{0,2}")) {
            throw value.problem(
                    "invalid value '" + value.text() + "' for 'mentions'",
                    "Specify how often the response to 'read' contains one stored value, such as 2, or 'any' if that"
                            + " varies.");
        }
        return value.text().equals("any") ? Write.ANY_MENTIONS : Integer.parseInt(value.text());
    }

    /** Checks that a path stays on the client's Service. A URL, or a path that starts with two slashes, names another host. */
    static String path(String path) {
        if (!path.matches("/(?![/\\\\])\\P{Cntrl}*")) {
            throw new Problem(
                    "invalid path '" + path + "'",
                    "Use a path on the client's Service that starts with a single slash, such as /orders.");
        }
        return path;
    }

    @Override
    public List<String> writeExample() {
        return List.of("write: {to: /orders, post: '{\"id\": \"${id}\"}'}", "read: \"/orders/${id}\"");
    }

    @Override
    public Optional<ClientDraft> draft(ServicePort port) {
        var probe = port.probe("httpGet");
        var commandPath = port.readinessCommand(LOCAL_URL).map(url -> url.group(2));
        var probed = probe.isPresent() || (commandPath.isPresent() && !secure);
        if (port.tls() != secure || !(probed || port.named(PORTS))) {
            return Optional.empty();
        }
        var draft = probe.flatMap(found -> fromProbe(port, found))
                .orElseGet(() -> ClientDraft.of(this, port.address() + commandPath.orElse("/"))
                        .guessed("a path that returns 2xx"))
                .matchedBy(probed ? PortMatch.WEB_PROBE : PortMatch.WEB_NAME);
        if (probe.isEmpty() && port.named("9200")) {
            draft = withSearchLogin(port, draft);
        }
        return Optional.of(
                !secure && port.named("h2c|http2") ? draft.withYaml("http2", "true") : port.withTlsIfNeeded(draft));
    }

    /** Elasticsearch and OpenSearch have no path that is open without a login. */
    private ClientDraft withSearchLogin(ServicePort port, ClientDraft draft) {
        var elastic = port.variable("ELASTIC(SEARCH)?_PASSWORD");
        return elastic.or(() ->
                        port.variable("OPENSEARCH_(INITIAL_ADMIN_)?PASSWORD").filter(any -> secure))
                .filter(ServicePort.Variable::stored)
                .map(password ->
                        draft.withPassword(password, true).with("username", elastic.isPresent() ? "elastic" : "admin"))
                .orElseGet(() -> secure || elastic.isPresent() ? draft.blockedBy(TcpGreeting.NO_SECRET) : draft);
    }

    /** Empty if the probe has a path or a header that the kubelet accepts and a client does not. */
    private Optional<ClientDraft> fromProbe(ServicePort port, Yaml probe) {
        var path = probe.textAt("path").orElse("").replaceFirst("^/*", "");
        var headers = probe.listAt("httpHeaders").stream()
                .map(header -> YamlText.of(header.textAt("name").orElse("")) + ": "
                        + YamlText.of(header.textAt("value").orElse("")))
                .collect(Collectors.joining(", ", "{", "}"));
        try {
            var client = Arguments.parse("headers: " + headers, List.of(ClientHeader.HEADERS));
            ClientHeader.validate(client);
            validate(path, client);
        } catch (Problem rejected) {
            return Optional.empty();
        }
        var draft = ClientDraft.of(this, port.address() + "/" + path);
        return Optional.of(headers.equals("{}") ? draft : draft.withYaml("headers", headers));
    }
}
