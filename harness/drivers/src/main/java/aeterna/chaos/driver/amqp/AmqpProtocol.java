package aeterna.chaos.driver.amqp;

import aeterna.chaos.client.ClientAdvice;
import aeterna.chaos.client.ClientDraft;
import aeterna.chaos.client.ClientKeys;
import aeterna.chaos.client.ClientProtocol;
import aeterna.chaos.client.Endpoint;
import aeterna.chaos.client.EndpointSpec;
import aeterna.chaos.client.ServicePort;
import aeterna.chaos.client.ServicePort.Variable;
import aeterna.chaos.client.tcp.TcpGreeting;
import aeterna.chaos.driver.DraftLogin;
import aeterna.chaos.extension.Arguments;
import aeterna.chaos.extension.Key;
import aeterna.chaos.extension.ValueType;
import aeterna.chaos.model.Problem;
import aeterna.chaos.time.Timekeeper;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;

/** {@code amqp}: publishes to a queue of its own, and consumes it. */
public record AmqpProtocol() implements ClientProtocol {
    static final Key<String> QUEUE_TYPE = Key.optional(
                    "queueType", ValueType.oneOf("quorum", "classic"), "The type of the client's durable queue.")
            .withDefault("quorum");
    static final Key<String> QUEUE_PREFIX = Key.optional(
            "queuePrefix",
            ValueType.text()
                    .where(
                            text -> text.matches("(?!amq\\.)[\\w.:-]{1,100}"),
                            "Use at most 100 letters, digits, dots, colons, dashes or underscores. The prefix 'amq.' is reserved."),
            "Text before the queue's name, so that the application's policies and permissions match it.");
    static final Key<Boolean> CONFIRMS = Key.optional(
                    "confirms",
                    ValueType.flag(),
                    "Whether a write waits for the publisher confirm. If not, it counts as acknowledged once it is sent.")
            .withDefault("true");
    static final Key<Boolean> PERSISTENT = Key.optional(
                    "persistent",
                    ValueType.flag(),
                    "Whether messages are published as persistent. `false` requires a classic queue.")
            .withDefault("true");
    static final Key<Boolean> MANDATORY = Key.optional(
                    "mandatory",
                    ValueType.flag(),
                    "Whether an unroutable message fails its write. If not, the broker confirms and drops it. Requires `confirms`.")
            .withDefault("true");
    static final Key<Integer> MANAGEMENT_PORT = Key.optional(
            "managementPort",
            ValueType.integer(1, 65_535),
            "The port of the management API on the same Service. The client needs it to find the queue's leader.");

    @Override
    public String name() {
        return "amqp";
    }

    @Override
    public String description() {
        return "`SERVICE:PORT` or `SERVICE:PORT/VHOST` of RabbitMQ. The client declares a queue of its own, publishes"
                + " to it and consumes it. Without `secret`, it logs in with its client certificate, or else as `guest`.";
    }

    @Override
    public Set<Feature> features() {
        return Set.of(Feature.WRITES, Feature.DURABLE, Feature.TLS, Feature.NAMES_INSTANCE, Feature.QUEUE);
    }

    @Override
    public Authentication authentication() {
        return Authentication.USER_AND_PASSWORD;
    }

    @Override
    public List<Key<?>> keys() {
        return List.of(
                QUEUE_TYPE,
                QUEUE_PREFIX,
                CONFIRMS,
                PERSISTENT,
                MANDATORY,
                MANAGEMENT_PORT,
                ClientKeys.RECONNECT_ON_ERROR);
    }

    @Override
    public List<UrlScheme> schemes() {
        return List.of(new UrlScheme("amqp", 5672, false), new UrlScheme("amqps", 5671, true));
    }

    @Override
    public void validate(String path, Arguments client) {
        if (!path.matches("([^?%]|%\\p{XDigit}{2}){0,255}")) {
            throw new Problem(
                    "invalid virtual host '" + path + "'",
                    "Use SERVICE:PORT/VHOST, percent-encoded and without parameters.");
        }
        if (!client.get(PERSISTENT) && client.get(QUEUE_TYPE).equals("quorum")) {
            throw client.problem(
                    PERSISTENT,
                    "a quorum queue persists every message",
                    "Set queueType: classic, or remove 'persistent'.");
        }
        if (!client.get(CONFIRMS) && client.has(MANDATORY)) {
            throw client.problem(
                    MANDATORY, "'mandatory' has no effect without 'confirms'", "Remove one of the two keys.");
        }
    }

    @Override
    public Optional<Key<?>> leaderKey() {
        return Optional.of(MANAGEMENT_PORT);
    }

    @Override
    public Endpoint endpoint(EndpointSpec client) {
        return new AmqpEndpoint(client, Timekeeper.system());
    }

    @Override
    public Optional<String> advice(String error, boolean tls) {
        return ClientAdvice.when(error, "Login was refused", "check the client's 'secret' and 'username'")
                .or(() -> ClientAdvice.when(
                        error,
                        "ACCESS_REFUSED",
                        "the user must configure and read the queue, and write to amq.default; see 'queuePrefix'"))
                .or(() -> ClientAdvice.when(
                        error, "NOT_ALLOWED", "use SERVICE:PORT/VHOST with a virtual host that the user may access"))
                .or(() -> ClientAdvice.aboutTls(error, tls));
    }

    @Override
    public Optional<ClientDraft> draft(ServicePort port) {
        if (!port.named("567[12]|amqps?")) {
            return Optional.empty();
        }
        var vhost = port.variable("RABBITMQ_(DEFAULT_)?VHOST")
                .flatMap(Variable::text)
                .filter(text -> !text.equals("/"));
        var draft = ClientDraft.of(
                        this,
                        port.address()
                                + vhost.map(text -> "/"
                                                + URLEncoder.encode(text, StandardCharsets.UTF_8)
                                                        .replace("+", "%20"))
                                        .orElse(""))
                .with(QUEUE_TYPE.name(), "quorum")
                .guessed("the type of the application's queues");
        // The management API would need the same TLS settings, and 15672 is its plain port.
        if (port.serviceHasPort(15_672) && !port.tls() && !port.named("5671|amqps")) {
            draft = draft.withYaml(MANAGEMENT_PORT.name(), "15672");
        }
        draft = withLogin(draft, port);
        return Optional.of(port.named("5671|amqps") ? port.withTls(draft) : port.withTlsIfNeeded(draft));
    }

    private static ClientDraft withLogin(ClientDraft draft, ServicePort port) {
        var user = "RABBITMQ_(DEFAULT_USER|USERNAME)";
        var password = "RABBITMQ_(DEFAULT_PASS|PASSWORD)";
        if (port.variable(user, password).isEmpty()) {
            return configured(port, "default_pass")
                    .map(word -> port.valueOf(word)
                            .filter(Variable::stored)
                            .map(stored -> draft.withPassword(stored, true)
                                    .with(
                                            "username",
                                            configured(port, "default_user")
                                                    .flatMap(port::valueOf)
                                                    .flatMap(Variable::text)
                                                    .orElse("guest")))
                            .orElseGet(() -> TcpGreeting.AMQP.draft(port.address(), TcpGreeting.NO_SECRET)))
                    .orElse(draft);
        }
        var defaultUser = port.variable("RABBITMQ_PASSWORD").isPresent() ? "user" : "guest";
        return DraftLogin.ofRoot(port, user, password)
                .map(login -> login.user().isPresent()
                        ? login.addTo(draft)
                        : draft.withPassword(login.password(), true)
                                .with("username", defaultUser)
                                .guessed("the image's default user"))
                .orElseGet(() -> TcpGreeting.AMQP.draft(port.address(), TcpGreeting.NO_SECRET));
    }

    /** A setting in {@code rabbitmq.conf}. */
    private static Optional<String> configured(ServicePort port, String setting) {
        return port.configured(Pattern.compile("^\\s*" + setting + "\\s*=\\s*[\"']?([^\\s\"']*)"))
                .map(found -> found.group(1));
    }
}
