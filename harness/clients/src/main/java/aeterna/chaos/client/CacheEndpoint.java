package aeterna.chaos.client;

import aeterna.chaos.client.EndpointSpec.Credentials;
import aeterna.chaos.model.Op;
import aeterna.chaos.time.Clock;
import aeterna.chaos.time.Timekeeper;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import redis.clients.jedis.BuilderFactory;
import redis.clients.jedis.ClientSetInfoConfig;
import redis.clients.jedis.CommandArguments;
import redis.clients.jedis.CommandObject;
import redis.clients.jedis.Connection;
import redis.clients.jedis.DefaultJedisClientConfig;
import redis.clients.jedis.DefaultJedisSocketFactory;
import redis.clients.jedis.HostAndPort;
import redis.clients.jedis.JedisClientConfig;
import redis.clients.jedis.Pipeline;
import redis.clients.jedis.Protocol;
import redis.clients.jedis.Response;
import redis.clients.jedis.exceptions.JedisConnectionException;
import redis.clients.jedis.exceptions.JedisDataException;
import redis.clients.jedis.exceptions.JedisException;
import redis.clients.jedis.params.ScanParams;
import redis.clients.jedis.resps.ScanResult;

/** A Redis-compatible cache. Each write sets a new key. Replication is asynchronous, so a failover may lose acknowledged writes. */
public class CacheEndpoint implements CustomEndpoint {
    /**
     * The substitute operator stores the timeline and the primary here at each promotion, as {@code 4 aeterna-dragonfly-1}. With
     * Dragonfly's own operator, the instance that acknowledged a write is unknown.
     */
    private static final String PROMOTION = "dragonfly-operator:promotion";

    /** Never {@code aeterna:}, which the API clears when its version changes. */
    public static final String OURS = "chaos:";

    private static final Pattern PROMOTED = Pattern.compile("([0-9]{1,9}) (\\S+)");

    /** Errors that Redis gives instead of running a command. Any other may come from a proxy that has passed the command on. */
    private static final Pattern NOT_RUN = Pattern.compile(
            "-?(READONLY|LOADING|OOM|MISCONF|NOREPLICAS|MASTERDOWN|BUSY|NOAUTH|NOPERM|DENIED|MOVED|ASK|TRYAGAIN|CLUSTERDOWN)\\b");

    private static final Duration LISTING = Duration.ofSeconds(20);
    private static final int AT_ONCE = 1000;

    private final String name;
    private final HostAndPort address;
    private final Optional<Credentials> login;
    private final Duration timeout;
    private final Optional<TlsSockets> tls;

    /** @param address host and port, such as {@code 127.0.0.1:30379} */
    public CacheEndpoint(String name, String address) {
        this(name, address, Optional.empty(), Timeouts.QUESTION, Optional.empty());
    }

    /** @param login an empty user name means the default user */
    public CacheEndpoint(
            String name, String address, Optional<Credentials> login, Duration deadline, Optional<TlsSettings> tls) {
        this.tls = tls.map(TlsSockets::new);
        this.name = name;
        this.address = HostAndPort.from(address);
        this.login = login;
        timeout = Timeouts.question(deadline);
    }

    public CacheEndpoint(CacheEndpoint other, HostAndPort address, Optional<Credentials> login) {
        name = other.name;
        this.address = address;
        this.login = login;
        timeout = other.timeout;
        tls = other.tls;
    }

    /** An endpoint with the same settings at another host and port. */
    public CacheEndpoint at(String other) {
        return new CacheEndpoint(this, HostAndPort.from(other), login);
    }

    public Optional<Credentials> login() {
        return login;
    }

    protected boolean reconnectsOnError() {
        return false;
    }

    /** The TLS for {@link #server}. */
    protected TlsSockets tlsForServer(TlsSockets configured) {
        return configured;
    }

    /** Where a new connection goes. */
    public HostAndPort server() {
        return address;
    }

    /** Waits until the connection's writes are as durable as the client requires. If they are not, returns their result. */
    public Optional<Reply> unconfirmed(Connection cache) {
        return Optional.empty();
    }

    @Override
    public Optional<RegisterStore> registers() {
        return Optional.of(new RedisRegisters(this));
    }

    @Override
    public Duration timeout() {
        return timeout;
    }

    @Override
    public ClientSession open(Op.Connection connection) {
        return open(connection, Timekeeper.system());
    }

    ClientSession open(Op.Connection connection, Clock clock) {
        return new CacheSession(connection, clock);
    }

    @Override
    public Map<String, Integer> storedKeys(String prefix) throws IOException {
        try (var cache = connect(LISTING)) {
            var before = primary(cache);
            var keys = new TreeMap<String, Integer>();
            // SCAN may return a key twice.
            each(cache, prefix, batch -> batch.forEach(key -> keys.put(key.substring(OURS.length()), 1)));
            var after = primary(cache);
            if (!after.equals(before)) {
                throw new IOException("the primary changed while its keys were read: first " + promotion(before)
                        + ", then " + promotion(after));
            }
            return keys;
        } catch (JedisException failed) {
            throw new IOException(said(failed), failed);
        }
    }

    private static String promotion(Reply primary) {
        return primary.instance() + " after promotion " + primary.timeline();
    }

    /** Deletes all keys that clients wrote. */
    @Override
    public void deleteAll() throws IOException {
        delete("");
    }

    public void delete(String prefix) throws IOException {
        try (var cache = connect(LISTING)) {
            each(cache, prefix, batch -> {
                var removal = new Pipeline(cache);
                // Redis Cluster refuses a command with keys of several slots.
                var removed = batch.stream().map(removal::unlink).toList();
                removal.sync();
                removed.forEach(Response::get);
            });
        } catch (JedisException failed) {
            throw new IOException(said(failed), failed);
        }
    }

    /** The output of {@code INFO replication}. */
    public String replication() throws IOException {
        return info("replication");
    }

    /** One section of {@code INFO}. An error reply is the cause of the exception. */
    protected String info(String section) throws IOException {
        try (var cache = connect(timeout)) {
            var pipeline = new Pipeline(cache);
            var said = pipeline.appendCommand(new CommandObject<>(
                    new CommandArguments(Protocol.Command.INFO).add(section), BuilderFactory.STRING));
            pipeline.sync();
            return said.get();
        } catch (JedisException failed) {
            throw new IOException(said(failed), failed);
        }
    }

    /** Adds a command that identifies the instance to a request's pipeline. */
    protected Response<String> origin(Pipeline pipeline) {
        return pipeline.get(PROMOTION);
    }

    /** The reply to a write, given the response to {@link #origin}. */
    protected Reply acknowledged(Response<String> origin) {
        try {
            var promoted = PROMOTED.matcher(String.valueOf(origin.get()));
            return promoted.matches()
                    ? Reply.ok(promoted.group(2), Integer.parseInt(promoted.group(1)))
                    : Reply.ok("", 0);
        } catch (JedisDataException untold) {
            // The request before this command succeeded, whatever became of the server since.
            return Reply.ok("", 0);
        }
    }

    /** Identifies the connection's instance. It fails for a replica, which may lag. */
    protected Reply primary(Connection cache) throws IOException {
        var pipeline = new Pipeline(cache);
        var replication = pipeline.appendCommand(new CommandObject<>(
                new CommandArguments(Protocol.Command.INFO).add("replication"), BuilderFactory.STRING));
        var origin = origin(pipeline);
        pipeline.sync();
        if (!replication.get().contains("role:master")) {
            throw new IOException("a replica answered, which may lag");
        }
        return acknowledged(origin);
    }

    private static void each(Connection cache, String prefix, Consumer<List<String>> batch) {
        var matching = new ScanParams()
                .match(OURS + prefix.replaceAll("([\\\\*?\\[\\]])", "\\\\$1") + "*")
                .count(AT_ONCE);
        var cursor = ScanParams.SCAN_POINTER_START;
        do {
            var pipeline = new Pipeline(cache);
            Response<ScanResult<String>> found = pipeline.scan(cursor, matching);
            pipeline.sync();
            cursor = found.get().getCursor();
            if (!found.get().getResult().isEmpty()) {
                batch.accept(found.get().getResult());
            }
        } while (!cursor.equals(ScanParams.SCAN_POINTER_START));
    }

    @Override
    public String describe(ClientOperation operation) {
        return operation == ClientOperation.WRITE ? "SET" : "GET";
    }

    @Override
    public Optional<KeyLookup> lookup() {
        return Optional.of(keys -> {
            try (var cache = connect(LISTING)) {
                var pipeline = new Pipeline(cache);
                var values = keys.stream().collect(Collectors.toMap(key -> key, key -> pipeline.get(OURS + key)));
                pipeline.sync();
                var answers = new HashMap<String, Boolean>();
                values.forEach((key, value) -> answers.put(key, value.get() != null));
                return answers;
            }
        });
    }

    @Override
    public Reply ping() {
        try (var cache = connect(timeout)) {
            return primary(cache);
        } catch (JedisException | IOException failed) {
            return Reply.fail(said(failed));
        }
    }

    /** @throws JedisException if connecting fails */
    private Connection connect(Duration socketTimeout) {
        return connect(socketTimeout, Timeouts.CONNECT);
    }

    public Connection connect(Duration socketTimeout, Duration connect) {
        var settings = DefaultJedisClientConfig.builder()
                // Without HELLO and CLIENT SETINFO, connecting sends only AUTH.
                .serverDefaultProtocol()
                .autoNegotiateProtocol(false)
                .clientSetInfoConfig(ClientSetInfoConfig.DISABLED)
                .connectionTimeoutMillis(Math.toIntExact(connect.toMillis()))
                .socketTimeoutMillis(Math.toIntExact(Math.max(1, socketTimeout.toMillis())));
        login.ifPresent(known -> settings.user(known.username().isEmpty() ? null : known.username())
                .password(known.password()));
        var config = settings.build();
        try {
            return new BoundedRedisConnection(
                    tls.isPresent() ? () -> tlsSocket(config) : new DefaultJedisSocketFactory(server(), config),
                    config);
        } catch (JedisDataException refused) {
            // A server that does not know AUTH quotes its arguments.
            var passwords = login.stream().map(Credentials::password).toList();
            throw new JedisDataException(new Redaction(passwords).of(said(refused)));
        }
    }

    private Socket tlsSocket(JedisClientConfig config) {
        try {
            var target = server();
            var server = new InetSocketAddress(target.getHost(), target.getPort());
            return tlsForServer(tls.orElseThrow())
                    .secure(new PromptSockets()
                            .connect(
                                    server,
                                    null,
                                    config.getConnectionTimeoutMillis(),
                                    config.getSocketTimeoutMillis()));
        } catch (IOException failed) {
            throw new JedisConnectionException("cannot open a TLS connection", failed);
        }
    }

    /** What an error reply means for the command. */
    public static Reply refused(JedisDataException refused) {
        var error = said(refused);
        return NOT_RUN.matcher(error).lookingAt() ? Reply.fail(error) : Reply.unknown(error);
    }

    public static String said(Exception failed) {
        var cause = failed.getCause() == null ? "" : " (" + failed.getCause().getMessage() + ")";
        return failed.getMessage() + cause;
    }

    @Override
    public String toString() {
        return name;
    }

    private final class CacheSession implements ClientSession {
        private final ConnectionPool<Connection> idle;

        CacheSession(Op.Connection connection, Clock clock) {
            idle = new ConnectionPool<>(connection, reconnectsOnError(), clock);
        }

        private static void check(Connection cache) {
            try {
                cache.ping();
            } catch (JedisDataException refused) {
                // An error reply shows that the connection works.
            }
        }

        @Override
        public Reply write(String key, Duration within) {
            return with(within, true, key, pipeline -> pipeline.set(OURS + key, key));
        }

        @Override
        public Reply read(Duration within) {
            return readKey("", within);
        }

        @Override
        public Reply readKey(String key, Duration within) {
            return with(within, false, key, pipeline -> pipeline.get(OURS + key))
                    .ofRead();
        }

        private Reply with(Duration within, boolean writes, String key, Function<Pipeline, Response<String>> request) {
            Connection cache;
            try {
                var reused = idle.poll(CacheSession::check);
                cache = reused != null ? reused : connect(within, Timeouts.connect(within));
            } catch (JedisException refused) {
                return Reply.fail("not sent: " + said(refused));
            }
            try {
                var pipeline = new Pipeline(cache);
                var answer = request.apply(pipeline);
                var origin = origin(pipeline);
                pipeline.sync();
                // An error reply is raised here: read-only, loading, full.
                var value = answer.get();
                var unconfirmed = writes ? unconfirmed(cache) : Optional.<Reply>empty();
                if (unconfirmed.isPresent()) {
                    idle.releaseAfterError(cache, cache.isBroken());
                    return unconfirmed.get();
                }
                var reply = acknowledged(origin);
                idle.release(cache);
                return writes ? reply : reply.withValue(key, value);
            } catch (JedisDataException refused) {
                idle.releaseAfterError(cache, cache.isBroken());
                return refused(refused);
            } catch (JedisException broken) {
                IdleConnections.discard(cache);
                return Reply.unknown(said(broken));
            }
        }

        @Override
        public void close() {
            idle.close();
        }
    }
}
