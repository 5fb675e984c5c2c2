package aeterna.chaos.client.http;

import aeterna.chaos.client.ClientDraft;
import aeterna.chaos.client.ClientDraft.PortMatch;
import aeterna.chaos.client.ClientKeys;
import aeterna.chaos.client.ClientProtocol;
import aeterna.chaos.client.CustomEndpoint;
import aeterna.chaos.client.EndpointSpec;
import aeterna.chaos.client.Placeholder;
import aeterna.chaos.client.ServicePort;
import aeterna.chaos.client.tcp.TcpGreeting;
import aeterna.chaos.extension.Arguments;
import aeterna.chaos.extension.Key;
import aeterna.chaos.extension.ValueType;
import aeterna.chaos.model.Problem;
import aeterna.chaos.time.Timekeeper;
import aeterna.chaos.yaml.Yaml;
import aeterna.chaos.yaml.YamlText;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** {@code http} and {@code https}: requests that the stack file describes. */
public record HttpProtocol(boolean secure) implements ClientProtocol {
    private static final Key<Boolean> HTTP2 = Key.optional("http2", ValueType.flag(), "Use HTTP/2 instead of HTTP/1.1.")
            .withDefault("false");
    private static final UrlScheme HTTPS = new UrlScheme("https", 443, true);
    private static final String PORTS =
            "https?|h2c|http2|web|websecure|api|ui|rest|wss?|80|[689]?443|2379|3000|5000|8000|8080|8081|8888|9200";

    /** In a readiness probe such as {@code curl localhost:8080/ready}. */
    private static final Pattern LOCAL_URL =
            Pattern.compile("(?<!https://)(?:localhost|127\\.0\\.0\\.1):(\\d+)(/[\\w./-]*)");

    /** Text that may contain these placeholders. */
    public static ValueType<String> template(Placeholder... allowed) {
        return ValueType.text().map(text -> Placeholder.allowOnly(text, allowed));
    }

    @Override
    public String name() {
        return secure ? "https" : "http";
    }

    @Override
    public String description() {
        return secure
                ? "Like `http`, with TLS."
                : "`SERVICE:PORT/PATH`. The client sends GET requests to the path, and writes if it has"
                        + " `write`. `secret` is for `login` or basic authentication.";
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
        return List.of(
                HTTP2,
                ApiKeys.OPENAPI,
                HttpPlanKeys.EXPECT,
                HttpPlanKeys.LOGIN,
                HttpPlanKeys.LOGGED_OUT,
                HttpPlanKeys.LOGIN_EVERY,
                HttpPlanKeys.WRITE,
                HttpPlanKeys.READ,
                HttpPlanKeys.NOT_FOUND,
                HttpPlanKeys.STORED,
                HttpPlanKeys.MENTIONS,
                HttpPlanKeys.IGNORE,
                ClientKeys.UNCHECKED_WRITES);
    }

    @Override
    public boolean writes(Arguments client) {
        return declaresWrite(client) ? client.has(HttpPlanKeys.READ) : generatesRecords(client);
    }

    @Override
    public boolean generatesRecords(Arguments client) {
        return !declaresWrite(client) && ApiKeys.generatesWrites(client);
    }

    @Override
    public void validateInExistingCluster(String path, Arguments client) {
        ApiKeys.validateInExistingCluster(client);
    }

    @Override
    public boolean declaresWrite(Arguments client) {
        return client.has(HttpPlanKeys.WRITE);
    }

    @Override
    public boolean mayChangeData(Arguments client) {
        return declaresWrite(client)
                || ApiKeys.generatesWrites(client)
                || client.has(HttpPlanKeys.LOGIN)
                || !HttpPlanKeys.plan("", client).poll().stream().allMatch(HttpStep::safe);
    }

    @Override
    public void validate(String path, Arguments client) {
        // A read requests this path without a value.
        path("/" + Placeholder.fill(path, ""));
        if (client.get(HTTP2)) {
            ClientHeader.rejectHttp1Only(client);
        }
        if (HttpPlanKeys.plan(path, client).write().isEmpty()
                && !Placeholder.in(path).isEmpty()) {
            throw new Problem(
                    Placeholder.in(path).get(0) + " has no value in a client that does not write",
                    "Add 'write' and 'read', or remove it.");
        }
    }

    @Override
    public CustomEndpoint endpoint(EndpointSpec client) {
        return endpoint(client, Timekeeper.system());
    }

    /** The same on any clock. */
    public CustomEndpoint endpoint(EndpointSpec client, Timekeeper clock) {
        var transport = HttpTransport.of(client, client.get(HTTP2));
        var keys = new ArrayList<>(keys());
        keys.addAll(List.of(ClientKeys.SECRET, ClientKeys.CONFIG_MAP, ClientKeys.CREDENTIALS_FROM));
        keys.addAll(List.of(ClientKeys.EXPIRY, ClientHeader.HEADERS));
        var arguments = client.read(keys);
        var endpoint = new HttpPlanEndpoint(
                client.name(),
                transport.url(client.address()),
                HttpPlanKeys.plan(client, arguments),
                client.deadline(),
                transport,
                clock);
        return generatesRecords(arguments)
                ? new ApiEndpoint(
                        endpoint,
                        arguments.find(HttpPlanKeys.IGNORE).orElse(List.of()),
                        arguments.has(ClientKeys.EXPIRY))
                : endpoint;
    }

    /** Checks that a path stays on the client's Service. A URL, or a path that starts with two slashes, names another host. */
    public static String path(String path) {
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
            ClientHeader.validate(client, this);
            validate(path, client);
        } catch (Problem rejected) {
            return Optional.empty();
        }
        var draft = ClientDraft.of(this, port.address() + "/" + path);
        return Optional.of(headers.equals("{}") ? draft : draft.withYaml("headers", headers));
    }
}
