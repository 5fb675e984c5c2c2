package aeterna.chaos.client.redis;

import aeterna.chaos.client.ClientAdvice;
import aeterna.chaos.client.ClientDraft;
import aeterna.chaos.client.ClientDraft.PortMatch;
import aeterna.chaos.client.ClientKeys;
import aeterna.chaos.client.ClientProtocol;
import aeterna.chaos.client.CustomEndpoint;
import aeterna.chaos.client.EndpointSpec;
import aeterna.chaos.client.ServicePort;
import aeterna.chaos.client.ServicePort.Variable;
import aeterna.chaos.client.tcp.TcpGreeting;
import aeterna.chaos.extension.Arguments;
import aeterna.chaos.extension.Key;
import aeterna.chaos.extension.ValueType;
import aeterna.chaos.model.Problem;
import aeterna.chaos.time.Timekeeper;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;

/** {@code redis}: SET and GET on a Service's primary, or on those that Sentinel or Redis Cluster names. */
public record RedisProtocol() implements ClientProtocol {
    private static final Key<String> SENTINEL = Key.optional(
            "sentinel",
            ValueType.text()
                    .where(
                            name -> name.matches("(?!(?i:true|false)$)[!-~]+"),
                            "Use the name after `sentinel monitor`, such as mymaster."),
            "The name of the master to ask Sentinel for. The address is then Sentinel's.");
    private static final Key<Boolean> CLUSTER = Key.optional(
                    "cluster", ValueType.flag(), "Follow the hash slots of Redis Cluster.")
            .withDefault("false");
    private static final Key<Integer> WAIT = Key.optional(
                    "wait", ValueType.integer(0, 100), "How many replicas must confirm each write, with `WAIT`.")
            .withDefault("0");

    private static final Pattern MASTER = Pattern.compile(
            "sentinel (?:monitor|down-after-milliseconds|failover-timeout|parallel-syncs) \"?(\\w[\\w.-]*+)\"? ");
    public static final Key<Boolean> RISK_EVICTION = Key.optional(
                    "riskEviction",
                    ValueType.flag(),
                    "`true` consents to writes in an existing cluster whose Redis is nearly full, or does not show its free memory.")
            .withDefault("false");

    private static final Pattern CLUSTERED = Pattern.compile("cluster-enabled\\W{1,3}yes");
    private static final Pattern REQUIREPASS = Pattern.compile("(?:^\\s*|--)requirepass\\s+[\"']?([^\\s\"']+)");

    @Override
    public String name() {
        return "redis";
    }

    @Override
    public String description() {
        return "`SERVICE:PORT`. The client writes keys that start with `chaos:` to database 0. Its Secret needs no user name.";
    }

    @Override
    public Set<Feature> features() {
        return Set.of(Feature.WRITES, Feature.TLS, Feature.NAMES_INSTANCE, Feature.REGISTERS);
    }

    @Override
    public Authentication authentication() {
        return Authentication.PASSWORD;
    }

    @Override
    public List<Key<?>> keys() {
        return List.of(
                ClientKeys.RECONNECT_ON_ERROR,
                SENTINEL,
                ClientKeys.SENTINEL_SECRET,
                ClientKeys.SENTINEL_USERNAME,
                ClientKeys.SENTINEL_PASSWORD_KEY,
                CLUSTER,
                WAIT,
                RISK_EVICTION);
    }

    @Override
    public List<UrlScheme> schemes() {
        return List.of(new UrlScheme("redis", 6379, false), new UrlScheme("rediss", 6379, true));
    }

    @Override
    public void validate(String path, Arguments client) {
        if (!path.matches("0?")) {
            throw new Problem("a redis client uses only database 0", "Use SERVICE:PORT.");
        }
        if (client.has(SENTINEL) && client.get(CLUSTER)) {
            throw client.problem(CLUSTER, "both 'sentinel' and 'cluster' are set", "Keep one of them.");
        }
        ClientKeys.requireWith(client, SENTINEL, ClientKeys.SENTINEL_SECRET);
        ClientKeys.requireWith(
                client, ClientKeys.SENTINEL_SECRET, ClientKeys.SENTINEL_USERNAME, ClientKeys.SENTINEL_PASSWORD_KEY);
    }

    @Override
    public void validateInstanceReads(Arguments client) {
        if (client.get(CLUSTER)) {
            throw client.problem(
                    CLUSTER,
                    "a pod of Redis Cluster has only some keys, so the reads of single pods cannot be checked",
                    "Promise 'linearizable' or 'noDataLoss' instead.");
        }
        if (client.has(SENTINEL) && !client.written().containsKey("instances")) {
            throw client.problem(
                    SENTINEL,
                    "the client's Service leads to Sentinels, which have no keys to read",
                    "Add 'instances' with the labels and the port of the Redis pods.");
        }
    }

    @Override
    public CustomEndpoint endpoint(EndpointSpec client) {
        return client.get(CLUSTER) || client.find(SENTINEL).isPresent()
                ? new RoutedRedisEndpoint(client, client.find(SENTINEL), client.get(WAIT), Timekeeper.system())
                : new RedisEndpoint(client, client.get(WAIT));
    }

    @Override
    public Optional<String> advice(String error, boolean tls) {
        return ClientAdvice.when(
                        error, "READONLY ", ClientAdvice.USE_PRIMARY + ", or Sentinel's Service and the key 'sentinel'")
                .or(() -> ClientAdvice.when(
                        error, "\\b(MOVED|ASK) \\d+ |CROSSSLOT ", "a client of Redis Cluster needs cluster: true"))
                .or(() -> ClientAdvice.when(
                        error,
                        "(?i)unknown command .(unlink|set|get|scan).",
                        "if this is Sentinel, set 'sentinel' to the name of its master"))
                .or(() -> ClientAdvice.when(
                        error,
                        "(?i)unknown command .sentinel.",
                        "with 'sentinel', use Sentinel's Service and port, usually 26379"))
                .or(
                        () -> ClientAdvice.when(
                                error,
                                "Sentinel refused the login",
                                "set 'sentinelSecret' to the Secret with Sentinel's password, or remove it if Sentinel has none"))
                .or(() -> ClientAdvice.aboutTls(error, tls));
    }

    @Override
    public Optional<ClientDraft> draft(ServicePort port) {
        if (port.named("sentinel|26379")) {
            var master = port.variable("(REDIS|VALKEY)_(MASTER|PRIMARY)_SET", ".*MASTER_(GROUP|(GROUP_)?NAME)")
                    .flatMap(Variable::text)
                    .or(() -> port.configured(MASTER).map(found -> found.group(1)));
            var draft = ClientDraft.of(this, port.address())
                    .with(SENTINEL.name(), master.orElse("mymaster"))
                    .guessedUnless(master.isPresent(), "the name of the master");
            return Optional.of(port.withTlsIfNeeded(withLogin(port, draft)));
        }
        return port.named("6379|rediss?|valkey")
                ? Optional.of(port.withTlsIfNeeded(client(port)).matchedBy(PortMatch.STORE_NAME))
                : Optional.empty();
    }

    private ClientDraft client(ServicePort port) {
        var draft = ClientDraft.of(this, port.address());
        if (port.configured(CLUSTERED).isPresent()
                || port.variable("(REDIS|VALKEY)_NODES").isPresent()) {
            return withLogin(port, draft.withYaml(CLUSTER.name(), "true"));
        }
        var writer = withLogin(port, draft);
        var greeting =
                writer.settings().size() > draft.settings().size() ? TcpGreeting.REDIS_WITH_LOGIN : TcpGreeting.REDIS;
        return port.mayReachReplica() ? greeting.draft(port.address(), TcpGreeting.REPLICA) : writer;
    }

    private static ClientDraft withLogin(ServicePort port, ClientDraft draft) {
        var required = port.configured(REQUIREPASS).flatMap(found -> port.valueOf(found.group(1)));
        var known = required.filter(Variable::stored).or(() -> port.variable("(REDIS|VALKEY)_PASSWORD|REDISCLI_AUTH"));
        // The client logs in as the default user, whose password a chart with ACLs keeps among those of other users.
        var password =
                known.or(() -> port.variable("DEFAULT(_PASSWORD)?", "AUTH|(?!.*(TLS|KEY_|SENTINEL)).*PASS(WORD)?"));
        if (password.filter(Variable::stored).isPresent()) {
            return draft.withPassword(password.get(), known.isPresent());
        }
        return known.isPresent() || required.isPresent() || port.containersMention("requirepass")
                ? TcpGreeting.REDIS_WITH_LOGIN.draft(port.address(), TcpGreeting.NO_SECRET)
                : draft.guessed("no password is required");
    }
}
